#!/usr/bin/env python3
"""Runs a worker that prints nothing and logs to a mounted file, in another time zone; edits a mounted file.

usage: Tests/EndToEnd/engine/log_files.py LOGTRIAGE [CASE...]
"""

import sys

from harness import BASE, Project, require_images, run_cases

SERVICE = f"""
    image: {BASE}
    init: true
    environment: [TZ=EST5]
    volumes: [./logs:/logs, ./work.sh:/work.sh:ro]
"""
COMPOSE = f"services:\n  worker:{SERVICE}    command: sh /work.sh\n  idle:{SERVICE}    command: sleep 600\n"
ERROR = "ERROR could not translate host name dbb to address: Name or service not known"
OLD_ERRORS = f"2020-01-02 03:04:05 {ERROR}\n" * 9


def worker(name: str, message: str, first: str = "") -> Project:
    script = f'{first}\nwhile sleep 1; do echo "$(date "+%F %T") {message}" >> /logs/worker.log; done\n'
    return Project(name, {"compose.yaml": COMPOSE, "work.sh": script, "logs/worker.log": OLD_ERRORS})


def start(project: Project) -> None:
    project.run("docker compose up -d")
    project.run("test $(wc -l < logs/worker.log) -gt 20", timeout=120)


def errors_of_this_run() -> None:
    with worker("failing", ERROR) as project:
        start(project)
        report = project.run("$LT", status=1, timeout=60)
        assert "worker:/logs/worker.log" in report and "idle" not in report.splitlines()[0], report
        saved = project.run("$LT collect -o ../b.tar.gz && $LT ../b.tar.gz", status=1)
        assert "in-files/worker/logs/worker.log" in saved, saved


def old_errors_and_a_link() -> None:
    with worker("well", "INFO job done", "mkdir /logs/worker; ln -s ../../private /logs/worker/a.log") as project:
        start(project)
        (project.folder / "private").write_text(f"{ERROR}\n")
        project.run("$LT", timeout=60)
        saved = project.run("$LT collect -o ../b.tar.gz && tar xzOf ../b.tar.gz")
        assert "job done" in saved and ERROR not in saved


def in_a_volume() -> None:
    """Only root can read it from the host."""
    with worker("volume", ERROR) as project:
        (project.folder / "compose.yaml").write_text(COMPOSE.replace("./logs", "logs") + "volumes: {logs: }\n")
        project.run("docker compose up -d")
        project.run("$LT | tee /dev/stderr | grep worker:/logs/worker.log", timeout=90)
        # For a copy, the engine would create a folder in the place of a mounted file that is gone.
        project.run("rm work.sh; $LT; test ! -e work.sh")


def replaced_file() -> None:
    """An edit in place reaches the container, and a new file of the same name does not."""
    with worker("replaced", "INFO job done") as project:
        start(project)
        assert "still has the old" not in project.run("echo '# one' >> work.sh && $LT", timeout=60)
        project.run("sed -i s/one/two/ work.sh")
        assert "still has the old work.sh" in project.run("$LT")
        project.run("docker compose restart -t 0")
        assert "still has the old" not in project.run("$LT", timeout=60)


if __name__ == "__main__":
    require_images()
    cases = {case.__name__: case for case in (errors_of_this_run, old_errors_and_a_link, in_a_volume, replaced_file)}
    sys.exit(run_cases(cases, sys.argv[2:], at_once=2))
