#!/usr/bin/env python3
"""Edits a stack that logtriage has seen work, on a real engine, and has the bad edit taken back.

usage: Tests/EndToEnd/repair/memory.py LOGTRIAGE [PREFIX]

The program in the stack fails without saying why, so only the remembered files can explain it.
Needs the images that Tests/EndToEnd/repair/lab makes. PREFIX begins the names of the projects.
"""

import concurrent.futures
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable

PROGRAM = pathlib.Path(sys.argv[1]).resolve()
PREFIX = sys.argv[2] if len(sys.argv) > 2 else "logtriagememory"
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


class Stack:
    def __init__(self, root: pathlib.Path, name: str) -> None:
        self.folder = root / f"{PREFIX}-{name}"
        self.settings = self.folder / "app.conf"
        self.store = root / "logtriage" / "good"
        self.environment = os.environ | {
            "LT": str(PROGRAM), "XDG_STATE_HOME": str(root), "LOGTRIAGE_NO_REMEMBER": "", "COLUMNS": "200",
        }
        self.folder.mkdir()
        for file, text in FILES.items():
            (self.folder / file).write_text(text)

    def run(self, command: str, status: int = 0, patience: int = 0) -> str:
        """The output of a command, which is repeated until it ends with the status."""
        end = time.monotonic() + patience
        while True:
            done = subprocess.run(
                command, shell=True, cwd=self.folder, env=self.environment, text=True, check=False,
                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            )
            if done.returncode == status:
                return done.stdout
            assert time.monotonic() < end, f"{command}: status {done.returncode}\n{done.stdout}"
            time.sleep(1)

    def deploy(self, settings: str) -> None:
        self.settings.write_text(settings)
        self.run("docker compose restart app")

    def repair(self, edited: str, wanted: str) -> None:
        self.deploy(edited)
        report = self.run("$LT", status=1, patience=120)
        assert "compose/changed" in report and "worked until" in report, report
        said = self.run("$LT fix --apply --yes --timeout 15")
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
    report = stack.run("$LT", status=1, patience=120)
    assert "app.conf" not in report, report
    said = stack.run("$LT fix --apply --yes --timeout 15 || true")
    assert stack.settings.read_text() == edited, said


def concurrent_and_killed(stack: Stack) -> None:
    stack.run("$LT & $LT & $LT & wait")
    (file,) = stack.store.iterdir()
    whole = file.read_text()
    assert set(json.loads(whole)["services"]) == {"app", "db"}
    # The kernel ends the write after its first 512 bytes.
    stack.run("(ulimit -c 0; ulimit -f 1; $LT) || true")
    assert file.read_text() == whole
    assert "damaged" not in stack.run("$LT", patience=120)
    stack.run("$LT memory --forget .")
    assert not list(stack.store.iterdir())


def watched(stack: Stack) -> None:
    stack.run("$LT memory --forget")
    command = f"exec $LT watch -p {stack.folder.name} > ../watch.txt"
    with subprocess.Popen(command, shell=True, cwd=stack.folder, env=stack.environment, stdin=subprocess.DEVNULL) as watch:
        try:
            stack.run(f"ls {stack.store}/*.json", patience=400)
            stack.deploy(SETTINGS.replace("low=1", "low=20"))
            stack.run("cat ../watch.txt; grep -q 'changed: app.conf:2' ../watch.txt", patience=200)
        finally:
            watch.terminate()


def passes(case: Callable[[Stack], None]) -> bool:
    with tempfile.TemporaryDirectory() as root:
        stack = Stack(pathlib.Path(root), case.__name__)
        try:
            stack.run("docker compose up -d")
            stack.run("$LT --wait 5m")
            case(stack)
        except AssertionError as error:
            print(f"FAILED  {case.__name__}: {error}", flush=True)
            return False
        finally:
            stack.run("docker compose down -v -t 1")
    print(f"ok      {case.__name__}", flush=True)
    return True


if __name__ == "__main__":
    if subprocess.run("docker image inspect logtriage-lab/redis:7", shell=True, capture_output=True, check=False).returncode:
        print("skipped  good states: no engine, or Tests/EndToEnd/repair/lab has not made its images")
        sys.exit(0)
    with concurrent.futures.ThreadPoolExecutor(3) as pool:
        results = list(pool.map(passes, [one_of_three, bad_together, stopped_database, concurrent_and_killed, watched]))
    sys.exit(0 if all(results) else 1)
