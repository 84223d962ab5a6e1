#!/usr/bin/env python3
"""Pipes logs into logtriage outside the project's folder, where the lines are all that it has.

usage: Tests/EndToEnd/engine/pipe_elsewhere.py LOGTRIAGE [CASE...]
"""

import os
import re
import sys
import tempfile

from followed_pipe import following
from harness import BASE, Project, require_images, run_cases, until

SHOP = f"""services:
  api:
    image: {BASE}
    init: true
    command: python3 -u -m http.server 8000
  worker:
    image: {BASE}
    command: python3 -u /app/worker.py
    stop_grace_period: 1s
    depends_on: [api]
    volumes: [./app:/app:ro]
"""
# It logs neither times nor a ready line, and ignores SIGTERM, so a restart ends it with 137.
WORKER = """import itertools, socket, time, urllib.request
while socket.socket().connect_ex(("api", 8000)):
    time.sleep(0.2)
for order in itertools.count():
    url = open("/app/url").read()
    try:
        urllib.request.urlopen(url)
        print(f"order {order} processed")
    except OSError as error:
        print(f"ERROR cannot connect to {url}: {error}")
    time.sleep(0.3)
"""
DATABASE = """services:
  db:
    image: logtriage-lab/postgres:15
    user: root
    command: runuser -u postgres -- sh /start.sh
    volumes: [./start.sh:/start.sh:ro]
    healthcheck: {test: /usr/lib/postgresql/15/bin/pg_isready, interval: 3s, retries: 100}
"""
START = "PATH=/usr/lib/postgresql/15/bin:$PATH; initdb --no-sync > /dev/null 2>&1; exec postgres -h 0.0.0.0\n"


def two_faults() -> None:
    """A crash, its repair, and then failing connections: one answer for each."""
    with Project("pipe", {"compose.yaml": SHOP, "app/worker.py": WORKER, "app/url": "http://api:8000/"}) as project:
        project.run("docker compose up -d")
        project.run("docker compose logs | grep 'order 5 '", timeout=120)
        os.environ["COMPOSE_PROJECT_NAME"] = project.name
        with following() as terminal:
            del os.environ["COMPOSE_PROJECT_NAME"]
            terminal.expect("HEALTHY")
            project.run("mv app/url app/gone")
            terminal.expect("FAULTY +worker")
            # The verdict can come before the engine has seen the exit, and until then `start` does nothing.
            project.run("docker compose ps --status exited | grep worker", timeout=120)
            project.run("mv app/gone app/url && docker compose start worker")
            # The verdict is drawn again below each new line, so only another fault would be wrong.
            headlines = re.findall(r"FAULTY [^\x1b]*", terminal.expect("RECOVERED"))
            assert all("/app/url" in headline for headline in headlines), headlines
            project.run("printf http://api:8001/ > new && docker compose restart worker && mv new app/url")
            terminal.expect(r"FAULTY[^\x1b]*refused")
            report = terminal.interrupt(status=1)
            assert re.search(r"\bline \d+", report) and "8001" in report, report
            assert re.search(r"worker +\| order \d+ processed", terminal.text), terminal.text
            assert not re.search(r"status 137|memory|compose\.yaml", terminal.text), terminal.text


def own_health_check() -> None:
    """`pg_isready` without a user is a note, live and in a pipe."""
    with Project("check", {"compose.yaml": DATABASE, "start.sh": START}) as project:
        project.run("docker compose up -d --wait")
        until(lambda: project.run("docker compose logs").count('role "root"') >= 5, "no probe is logged")
        for command in "$LT", "docker compose logs | $LT --no-project":
            report = project.run(command, timeout=30)
            assert report.startswith("HEALTHY") and "pg_isready -U" in report, report


if __name__ == "__main__":
    require_images()
    sys.argv[1] = os.path.abspath(sys.argv[1])
    with tempfile.TemporaryDirectory() as elsewhere:
        os.chdir(elsewhere)
        os.environ.update(LOGTRIAGE=sys.argv[1], NO_COLOR="1", COLUMNS="80", XDG_STATE_HOME=elsewhere)
        sys.exit(run_cases({"two-faults": two_faults, "own-health-check": own_health_check}, sys.argv[2:]))
