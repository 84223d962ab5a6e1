#!/usr/bin/env python3
"""A server's background job fails: only the job's success ends the fault, and a watch says what its log lacks.

usage: Tests/EndToEnd/engine/unproven_restart.py LOGTRIAGE [CASE...]
"""

import os
import sys
import tempfile

from harness import BASE, Project, require_images, run_cases, until

COMPOSE = f"""services:
  web:
    image: {BASE}
    init: true
    command: python3 -u /app/web.py
    environment: {{DB_PASSWORD: Kx93-hidden-Pw}}
    volumes: [./app:/app]
"""
# The job runs when a file orders it, so silence says nothing about it.
WEB = """import logging, os, time
logging.basicConfig(level="INFO", format="%(asctime)s %(levelname)s %(message)s")
logging.info("Listening on 0.0.0.0:8000")
while True:
    time.sleep(1)
    logging.info('127.0.0.1 "GET /health HTTP/1.1" 200 2')
    if os.path.exists("/app/order"):
        os.remove("/app/order")
        try:
            assert os.path.exists("/app/prices"), "no prices for " + os.environ["DB_PASSWORD"]
            logging.info("invoices sent")
        except AssertionError:
            logging.exception("invoices failed")
"""
FILES = {"compose.yaml": COMPOSE, "app/web.py": WEB, "app/order": ""}


def await_probes(project: Project, count: int) -> None:
    def logged() -> int:
        return project.run("docker compose logs").count("/health")

    wanted = logged() + count
    until(lambda: logged() >= wanted, "no probe is logged")


def expect(project: Project, status: int) -> None:
    for command in "$LT", "docker compose logs | $LT --no-project":
        report = project.run(f"{command}; echo status $?")
        assert f"status {status}" in report and "no prices" in report and "Kx93" not in report, report


def restart() -> None:
    """The live stack and its pipe agree before the restart, after it, and after the job's success."""
    with Project("restart", FILES) as project:
        project.run("docker compose up -d")
        await_probes(project, 8)
        expect(project, 1)
        project.run("docker compose restart")
        await_probes(project, 8)
        expect(project, 1)
        project.run("touch app/prices app/order")
        await_probes(project, 3)
        expect(project, 0)


def cut() -> None:
    """A whole log gets no note; one that a limit or a recreation has cut does."""
    with Project("cut", FILES) as project:
        for start, options, note in ("", "", None), ("", "--tail 2", "--tail"), ("--force-recreate", "", "Recreating"):
            project.run(f"docker compose up -d {start}")
            await_probes(project, 3)
            output = project.run(f"$LT watch -f compose.yaml --for 8s {options} 2>&1 || true")
            assert note in output if note else "counts may be higher" not in " ".join(output.split()), output


if __name__ == "__main__":
    require_images()
    with tempfile.TemporaryDirectory() as state:
        os.environ.update(NO_COLOR="1", COLUMNS="80", XDG_STATE_HOME=state)
        sys.exit(run_cases({"restart": restart, "cut": cut}, sys.argv[2:]))
