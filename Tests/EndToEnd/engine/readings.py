#!/usr/bin/env python3
"""Lets running containers stand still or use a limit up, and checks the cause that the readings give.

usage: Tests/EndToEnd/engine/readings.py LOGTRIAGE [CASE...]
"""

import json
import os
import shlex
import subprocess
import sys

from harness import Project, require_images, run_cases

CACHE = """services:
  cache:
    image: logtriage-lab/redis:7
    init: true
    command: redis-server
"""
DATABASE = """services:
  db:
    image: logtriage-lab/postgres:15
    environment: {POSTGRES_PASSWORD: maple-3-lantern}
    volumes: [./start.sh:/start.sh:ro]
"""
START = "PATH=/usr/lib/postgresql/15/bin:$PATH; initdb --no-sync -A trust > /dev/null; exec postgres\n"
ROTATED = "--auth scram-sha-256 -U postgres --pwfile /etc/hostname"
OPEN = "echo host all all all trust >> $PGDATA/pg_hba.conf; exec postgres -c listen_addresses=* -c log_connections=on"
BACKUP = """  backup:
    image: logtriage-lab/postgres:15
    init: true
    command: sleep 600
    environment: {PGHOST: db}
"""
APP = """services:
  app:
    image: logtriage-lab/base:1
    command: python3 -u /app.py
    cpus: 0.1
    ulimits: {nofile: 100}
    volumes: [./app.py:/app.py:ro]
"""
WORK = """import time
held = []
for number in range(12):
    print("INFO made thumbnail", number)
    time.sleep(1)
"""
LEAK = """while True:
    try:
        held.append(open("/etc/hostname"))
    except OSError as error:
        print("ERROR", error)
        time.sleep(1)
"""
SPIN = """while True:
    end = time.time() + 1
    while time.time() < end:
        pass
    print("ERROR thumbnail timed out")
"""
IDLE_POOL = """import multiprocessing
pool = multiprocessing.Pool(3)
time.sleep(600)
"""
LITERAL = "a-customers-name"


def follow(project: Project, options: str, cause: str) -> None:
    """The stack and its bundle have the cause, `fix` leaves it alone, and its command ends it."""
    project.run(f"$LT {options} | grep {cause}", timeout=90)
    project.run(f"$LT collect {options} -o ../bundle.tar.gz")
    project.run(f"tar xzOf ../bundle.tar.gz | grep {LITERAL}", status=1)
    assert "Resource usage" in project.run("$LT ../bundle.tar.gz --format markdown", status=1)
    project.run(f"$LT fix {options} --apply --yes || true")
    for source in ("../bundle.tar.gz", options):
        report = json.loads(project.run(f"$LT {source} --format json 2> /dev/null", status=1))
        assert report["causes"][0]["id"] == cause, report["causes"]
    project.run(report["remedies"][0]["steps"][0]["command"])
    project.run(f"$LT {options}", timeout=60)


def stopped() -> None:
    with Project("stopped", {"compose.yaml": CACHE}) as project:
        project.run("docker compose up -d && docker compose exec cache redis-cli ping", timeout=60)
        project.run("docker compose exec cache sh -c 'kill -STOP $(cat /proc/1/task/1/children)'")
        follow(project, "", "reading/process-stopped")


def watched() -> None:
    """No log tells of the freeze, nor of its end."""
    with Project("watched", {"compose.yaml": CACHE}) as project:
        project.run("docker compose up -d && docker compose exec cache redis-cli ping", timeout=60)
        command = f"exec $LT watch -p {project.name} > ../watch.txt"
        with subprocess.Popen(command, shell=True, cwd=project.folder, env=project.environment, stdin=subprocess.DEVNULL) as watch:
            try:
                for signal, words in ("STOP", "process-stopped"), ("CONT", "process-stopped.*(HEALTHY|RECOVERED)"):
                    project.run(f"docker compose exec cache sh -c 'kill -{signal} $(cat /proc/1/task/1/children)'")
                    project.run(f"cat ../watch.txt; grep -qizE '{words}' ../watch.txt", timeout=120)
            finally:
                watch.terminate()


def lock() -> None:
    with Project("lock", {"compose.yaml": DATABASE, "start.sh": START}) as project:
        project.run("docker compose up -d && docker compose logs | grep 'ready to accept'", timeout=90)
        project.run("""docker compose exec db psql -c "create table t as select 'x' as name" """)
        statement = f"begin; update t set name = '{LITERAL}';"
        session = shlex.quote(f'(echo "{statement}"; sleep 300) | psql')
        for _ in range(2):
            project.run(f"docker compose exec -d db sh -c {session}")
        follow(project, "--exec", "reading/lock-held")


def refused_login() -> None:
    """The password in the container's variables is no longer the server's."""
    with Project("refused", {"compose.yaml": DATABASE, "start.sh": START.replace("-A trust", ROTATED)}) as project:
        project.run("docker compose up -d && docker compose logs | grep 'ready to accept'", timeout=90)
        for _ in range(4):
            project.run("$LT --exec | grep 'refused the login'", timeout=60)
        assert project.run("docker compose logs").count("authentication failed") == 1
        assert "authentication failed" not in project.run("$LT --format markdown")
        project.run("docker compose exec -e PGPASSWORD=wrong db psql", status=2)
        saved = project.run("$LT collect -o ../bundle.tar.gz && tar xzOf ../bundle.tar.gz")
        assert saved.count("authentication failed") == 1, "the refusal of another client must stay"


def other_host() -> None:
    """The server is asked over its socket, and a container that only has its image is not asked."""
    compose = DATABASE.replace("{POSTGRES_PASSWORD", "{PGHOST: db, POSTGRES_PASSWORD") + BACKUP
    with Project("other-host", {"compose.yaml": compose, "start.sh": START.replace("exec postgres", OPEN)}) as project:
        project.run("docker compose up -d && docker compose logs | grep 'ready to accept'", timeout=90)
        project.run("$LT --exec; docker compose logs db | grep application_name=logtriage", timeout=60)
        logins = [line for line in project.run("docker compose logs db").splitlines() if "connection received" in line]
        assert all("[local]" in line for line in logins), logins
        assert "backup gave no answer" not in project.run("$LT --exec || true")


def used_up(name: str, program: str, words: str) -> None:
    with Project(name, {"compose.yaml": APP, "app.py": WORK + program}) as project:
        project.run("docker compose up -d")
        project.run(f"$LT | tee /dev/stderr | grep '{words}'", timeout=90)


def leak() -> None:
    """Only root sees from the host what the program has open; nobody gets a higher limit for it."""
    compose = APP.replace("    cpus: 0.1\n", "")
    program = WORK + "import os\nos.setgid(33); os.setuid(33)\nos.execlp('python3', 'python3', '-u', '/leak.py')\n"
    files = {"compose.yaml": compose.replace("[./app", "[./leak.py:/leak.py:ro, ./app"), "app.py": program}
    with Project("leak", files | {"leak.py": "import time\nheld = []\n" + LEAK}) as project:
        project.run("docker compose up -d")
        named = "/etc/hostname is open"
        project.run(f"$LT | tee /dev/stderr | grep '{'ran out of file' if os.geteuid() else named}'", timeout=90)
        project.run(f"$LT --exec | tee /dev/stderr | grep '{named}'", timeout=30)
        assert "REPAIRED" not in project.run("$LT fix --apply --yes", status=1)
        project.run("grep 'nofile: 100}' compose.yaml")


def idle_pool() -> None:
    """Its members wait for a lock without a timeout, as deadlocked ones would."""
    with Project("idle", {"compose.yaml": APP, "app.py": WORK + IDLE_POOL}) as project:
        project.run("docker compose up -d && docker compose logs | grep 'thumbnail 11'", timeout=90)
        project.run("sleep 35; $LT")


CASES = {
    "stopped": stopped,
    "watched": watched,
    "lock": lock,
    "refused_login": refused_login,
    "other_host": other_host,
    "leak": leak,
    "idle_pool": idle_pool,
    "throttled": lambda: used_up("throttled", SPIN, "is throttled"),
}

if __name__ == "__main__":
    require_images()
    sys.exit(run_cases(CASES, sys.argv[2:], at_once=2))
