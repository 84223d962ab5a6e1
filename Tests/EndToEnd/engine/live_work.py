#!/usr/bin/env python3
"""Follows a stack whose work fails, slows and stalls: the pipe's memory, notifications and stats.

usage: Tests/EndToEnd/engine/live_work.py LOGTRIAGE [CASE...]
"""

import contextlib
import json
import os
import re
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

from followed_pipe import following
from harness import BASE, Project, require_images, run_cases, until

COMPOSE = f"""services:
  web:
    image: {BASE}
    init: true
    command: python3 -u /app/web.py
    environment:
      PAGE_SIZE: 20
      DB_PASSWORD: Kx93-hidden-Pw
    volumes: [./app:/app:ro]
  worker:
    image: {BASE}
    init: true
    command: python3 -u /app/worker.py
    volumes: [./app:/app:ro]
"""
WEB = """import logging, os, threading, time
logging.basicConfig(level="INFO", format="%(asctime)s %(levelname)s %(message)s")
def serve():
    start, status = time.time(), 200
    try:
        time.sleep(3 if os.path.exists("/app/slow") else 0.02)
        assert not os.path.exists("/app/fail"), "no prices"
        os.environ["PAGE_SIZE"]
    except Exception:
        logging.exception("search as %s failed", os.environ["DB_PASSWORD"])
        status = 500
    logging.info('10.0.0.7 "GET /search HTTP/1.1" %d 12 %dms', status, 1000 * (time.time() - start))
while True:
    threading.Thread(target=serve).start()
    time.sleep(0.3)
"""
WORKER = """import logging, os, time, uuid
logging.basicConfig(level="INFO", format="[%(asctime)s: %(levelname)s/MainProcess] %(message)s")
while True:
    task = f"Task shop.mail[{uuid.uuid4()}]"
    logging.info("%s received", task)
    time.sleep(0.5)
    if not os.path.exists("/app/stall"):
        logging.info("%s succeeded in 0.5s: None", task)
"""


@contextlib.contextmanager
def shop() -> Iterator[Project]:
    with Project("work", {"compose.yaml": COMPOSE, "app/web.py": WEB, "app/worker.py": WORKER}) as project:
        project.run("docker compose up -d")
        until(lambda: project.run("docker compose logs").count("succeeded") >= 40, "no job is done")
        yield project


def inside(project: Project, command: str) -> str:
    return f"cd {project.folder}; {command}"


def replaced() -> None:
    """The last report has the error of a container that is gone, and not its password."""
    with shop() as project, following(line=inside(project, 'docker compose logs -f | "$LOGTRIAGE"')) as terminal:
        terminal.expect("Used the files")
        project.run("sed -i s/PAGE_SIZE/ROWS/ compose.yaml && docker compose up -d")
        terminal.expect(r"FAULTY.*\n.*PAGE_SIZE.*\n(.*\n)?note: Used the files")
        project.run("sed -i 's/ROWS/PAGE_SIZE/; s/Kx93/Zq41/' compose.yaml && docker compose up -d")
        terminal.expect("RECOVERED")
        report = terminal.interrupt(status=0).split("UTC: the report")[-1]
        print(report)
        assert "never started" not in terminal.text, "an analysis ran during the deployment"
        assert re.search(r"(?s)RECOVERED.*requests failed.*PAGE_SIZE", report), report
        assert "Changed before" in report and "Shown at" not in report, report
        assert "Kx93" not in terminal.text, report


def silent_engine() -> None:
    """The verdict follows the lines while the engine's client does not answer."""
    with shop() as project:
        project.run(
            "mkdir bin && printf '#!/bin/sh\\nwhile [ -e app/fail ]; do sleep 1; done\\nexec %s \"$@\"\\n'"
            ' "$(command -v docker)" > bin/docker && chmod +x bin/docker'
        )
        with following(line=inside(project, 'docker compose logs -f | PATH=$PWD/bin:$PATH "$LOGTRIAGE"')) as terminal:
            terminal.expect("Used the files")
            project.run("touch app/fail")
            terminal.expect("FAULTY")


def stopped() -> None:
    """A stop shows without the engine, and so does the next start."""
    pipe = 'docker compose logs -f | "$LOGTRIAGE" --no-project'
    with shop() as project, following(line=inside(project, pipe)) as terminal:
        terminal.expect("HEALTHY")
        project.run("docker compose stop worker")
        terminal.expect("(STOPPED|FAULTY)  worker")
        project.run("docker compose start worker")
        terminal.expect("HEALTHY|RECOVERED")


def notified() -> None:
    """Slow requests, stalled jobs and a stop each give a message, and so does their end."""
    messages = Path("messages").absolute()
    messages.write_text("")
    watch = f'"$LOGTRIAGE" watch --plain --settle 3s --notify "tee -a {messages}" > /dev/null'
    with shop() as project, following(line=f"{watch} -p {project.name}"):
        project.run("touch app/slow")
        until(lambda: re.search("FAULTY.*web.*slow", messages.read_text()), messages.read_text)
        project.run("rm app/slow")
        until(lambda: re.search("RECOVERED.*web", messages.read_text()), messages.read_text)
        project.run("touch app/stall")
        until(lambda: re.search("FAULTY.*worker", messages.read_text()), messages.read_text)
        project.run("docker compose stop web")
        until(lambda: re.search("STOPPED.*web", messages.read_text()), messages.read_text)
        print(messages.read_text())


def stats() -> None:
    """The command reads a live stack, even if a file or a container has its name."""
    with shop() as project:
        rows = json.loads(project.run("$LT stats --json"))["rows"]
        assert [row["name"] for row in rows] == ["GET /search", "shop.mail"], rows
        assert "rows" in json.loads(project.run("docker compose logs > stats; $LT stats --json"))
        assert "verdict" in json.loads(project.run("$LT ./stats --json"))
        project.run("rm stats; docker rename $(docker compose ps -q web) stats")
        assert "verdict" in json.loads(project.run("$LT analyze stats --json"))


if __name__ == "__main__":
    require_images()
    sys.argv[1] = os.path.abspath(sys.argv[1])
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        os.environ.update(LOGTRIAGE=sys.argv[1], NO_COLOR="1", COLUMNS="80", XDG_STATE_HOME=folder)
        cases = {case.__name__.replace("_", "-"): case for case in (replaced, silent_engine, stopped, notified, stats)}
        sys.exit(run_cases(cases, sys.argv[2:]))
