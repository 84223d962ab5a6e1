#!/usr/bin/env python3
"""Edits a stack that logtriage has seen work, on a real engine, and has the bad edit taken back.

usage: Tests/EndToEnd/repair/memory.py LOGTRIAGE [CASE...]

The program in the stack fails without saying why, so only the remembered files can explain it.
"""

import functools
import json
import subprocess
import sys
from collections.abc import Callable

from harness import Project, require_images, run_cases

SETTINGS = "colour=red\nlow=1\nhigh=9\n"
FILES = {
    "compose.yaml": """services:
  db:
    image: logtriage-lab/redis:7
    command: redis-server --protected-mode no
  app:
    image: logtriage-lab/redis:7
    init: true
    depends_on: [db]
    entrypoint: sh /app.sh
    volumes: [./app.sh:/app.sh:ro, ./app.conf:/app.conf:ro]
""",
    "app.sh": """. /app.conf
[ "$low" -lt "$high" ] || exit 3
while sleep 1; do redis-cli -h db ping; done
""",
    "app.conf": SETTINGS,
}


class Stack(Project):
    def __init__(self, name: str) -> None:
        super().__init__(name, FILES)
        self.settings = self.folder / "app.conf"
        self.store = self.root / "logtriage" / "good"

    def deploy(self, settings: str) -> None:
        self.settings.write_text(settings)
        self.run("docker compose restart app")

    def repair(self, edited: str, wanted: str) -> None:
        self.deploy(edited)
        report = self.run("$LT", status=1, timeout=120)
        assert "compose/changed" in report and "worked without it" in report, report
        refusal = self.run("$LT fix --apply --yes --timeout 15", status=1)
        assert "--yes --revert" in refusal and self.settings.read_text() == edited, refusal
        said = self.run("$LT fix --apply --yes --revert --timeout 15")
        assert self.settings.read_text() == wanted, said
        self.run("$LT fix --undo")
        assert self.settings.read_text() == edited


def one_of_three(stack: Stack) -> None:
    stack.repair("colour=blue\nlow=20\nhigh=8\n", "colour=blue\nlow=1\nhigh=8\n")


def bad_together(stack: Stack) -> None:
    stack.repair("colour=red\nlow=6\nhigh=5\n", "colour=red\nlow=1\nhigh=5\n")


def stopped_database(stack: Stack) -> None:
    edited = SETTINGS.replace("red", "blue")
    stack.deploy(edited)
    stack.run("docker compose stop db")
    report = stack.run("$LT", status=1, timeout=120)
    assert "app.conf" not in report, report
    said = stack.run("$LT fix --apply --yes --revert --timeout 15 || true")
    assert stack.settings.read_text() == edited, said


def concurrent_and_killed(stack: Stack) -> None:
    stack.run("$LT & $LT & $LT & wait")
    (file,) = stack.store.iterdir()
    whole = file.read_text()
    assert set(json.loads(whole)["services"]) == {"app", "db"}
    # The kernel ends the write after its first 512 bytes.
    stack.run("(ulimit -c 0; ulimit -f 1; $LT) || true")
    assert file.read_text() == whole
    assert "damaged" not in stack.run("$LT", timeout=120)
    stack.run("$LT memory --forget .")
    assert not list(stack.store.iterdir())


def watched(stack: Stack) -> None:
    stack.run("$LT memory --forget")
    command = f"exec $LT watch -p {stack.folder.name} > ../watch.txt"
    with subprocess.Popen(command, shell=True, cwd=stack.folder, env=stack.environment, stdin=subprocess.DEVNULL) as watch:
        try:
            stack.run(f"ls {stack.store}/*.json", timeout=400)
            stack.deploy(SETTINGS.replace("low=1", "low=20"))
            stack.run("cat ../watch.txt; grep -q 'changed: app.conf:2' ../watch.txt", timeout=200)
        finally:
            watch.terminate()


def on_working_stack(case: Callable[[Stack], None]) -> None:
    with Stack(case.__name__) as stack:
        stack.run("docker compose up -d")
        # Only a state in which the service has worked can make a change the cause.
        stack.run("[ $(docker compose logs app | grep -c PONG) -ge 15 ]", timeout=120)
        stack.run("$LT --wait 5m")
        case(stack)


CASES = [one_of_three, bad_together, stopped_database, concurrent_and_killed, watched]

if __name__ == "__main__":
    require_images()
    cases = {case.__name__: functools.partial(on_working_stack, case) for case in CASES}
    sys.exit(run_cases(cases, sys.argv[2:], at_once=3))
