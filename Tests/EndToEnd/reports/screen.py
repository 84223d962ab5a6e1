#!/usr/bin/env python3
"""Reads the screen of a real terminal, tmux, behind a followed pipe and behind `view`.

usage: Tests/EndToEnd/reports/screen.py LOGTRIAGE [CASE...]
"""

import contextlib
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from harness import Skip, run_cases, shell, until

COMPOSE = "services:\n  api:\n    image: shop\n    environment: [DB_PASSWORD=Kx93-hidden-Pw]\n"


class Window:
    """A shell in a window of 80 by 24, with a tmux server of its own."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.tmux("new-session", "-d", "-x", "80", "-y", "24", "-c", str(folder), "env PS1='$ ' sh")

    def tmux(self, *words: str) -> str:
        command = ["tmux", "-S", str(self.folder / "tmux"), "-f", os.devnull, *words]
        return subprocess.check_output(command, text=True)

    def type(self, line: str) -> None:
        self.tmux("send-keys", "-l", line + "\n")

    def screen(self) -> str:
        return self.tmux("capture-pane", "-p").rstrip()

    def history(self) -> str:
        return self.tmux("capture-pane", "-p", "-J", "-S", "-")

    def expect(self, pattern: str) -> None:
        until(lambda: re.search(pattern, self.screen()), lambda: f"no {pattern!r} in:\n{self.screen()}")

    def log(self, *lines: str) -> None:
        stamp = time.strftime("%Y-%m-%dT%H:%M:%S.000000000Z", time.gmtime())
        with (self.folder / "live.log").open("a") as file:
            file.writelines(f"api-1  | {stamp} {line}\n" for line in lines)


@contextlib.contextmanager
def window() -> Iterator[Window]:
    if not shutil.which("tmux"):
        raise Skip("tmux is not installed")
    with tempfile.TemporaryDirectory() as folder:
        opened = Window(Path(folder))
        try:
            yield opened
        finally:
            opened.tmux("kill-server")


def orders(numbers: range) -> list[str]:
    return [f'"GET /orders/{number} HTTP/1.1" 200 12' for number in numbers]


def pipe() -> str:
    """The lines scroll above one verdict, and the scrollback has each of them and no verdict."""
    with window() as shown:
        (shown.folder / "compose.yaml").write_text(COMPOSE)
        shown.log('{"level":"info","msg":"listening on :80","mode":"test"}', "using Kx93-hidden-Pw")
        began = time.monotonic()
        shown.type('tail -f live.log | "$LOGTRIAGE" --no-project; echo "status $?"')
        shown.expect(r"api \| INFO listening on :80 mode=test")
        first = time.monotonic() - began
        shown.log(*orders(range(100)))
        shown.expect(r"/orders/99 .*\n-- .* 102 lines so far.*\nHEALTHY.*$")
        shown.log(*orders(range(100, 200)))
        shown.expect(r"/orders/199 .*\n-- .* 202 lines so far.*\nHEALTHY.*$")
        for number in range(12):
            shown.log(f"ERROR job {number}: dial tcp 10.0.0.9:5432: connection refused")
            time.sleep(0.5)
        shown.expect(r"job 11: .*\n-- .*\nFAULTY")
        history = shown.history()
        assert re.findall(r"/orders/(\d+)", history) == [str(number) for number in range(200)], history
        assert history.count("so far") == 1 and "HEALTHY" not in history and "Kx93" not in history, history
        shown.tmux("send-keys", "C-c")
        until(lambda: re.search(r"UTC: the report\nFAULTY", shown.history()), shown.history)
        assert "so far" not in shown.history(), shown.history()
        return f"the first line after {first:.1f} s"


def ended_pipe() -> None:
    """A pipe that ends gives the report alone, also if it was slow to start."""
    with window() as shown:
        shown.log("listening on :80", *orders(range(5)))
        shown.type('(sleep 2; cat live.log) | "$LOGTRIAGE"; echo "status $?"')
        shown.expect("status 0")
        assert "HEALTHY" in shown.history() and "/orders/1" not in shown.history(), shown.history()


def pipe_into_pipe() -> None:
    """With its output in another pipe, it answers on standard error."""
    with window() as shown:
        shown.log("listening on :80", *orders(range(5)))
        shown.type('tail -f live.log | "$LOGTRIAGE" | cat')
        shown.expect("so far.*\nHEALTHY")


def pager() -> None:
    """A long log waits in the pager, which ends the program; a short one does not."""
    if not shutil.which("less"):
        raise Skip("less is not installed")
    with window() as shown:
        shown.log(*orders(range(3)))
        shown.type('"$LOGTRIAGE" view live.log; echo "short $?"')
        shown.expect(r"/orders/2 .*\nshort 0")
        shown.log(*orders(range(3, 50_000)))
        shown.type('"$LOGTRIAGE" view live.log; echo "long $?"')
        shown.expect(r"/orders/21 .*\n:$")
        shown.tmux("send-keys", "q")
        shown.expect("long 0")
        done = shell('"$LOGTRIAGE" view live.log | head -2', cwd=shown.folder)
        assert done.stdout.count("\n") == 2 and not done.stderr, done


def follow() -> None:
    """`view` follows a file with -f, and an open pipe without."""
    for command in '"$LOGTRIAGE" view -f live.log --errors', 'tail -f live.log | "$LOGTRIAGE" view --errors':
        with window() as shown:
            shown.log("ERROR before", "INFO quiet")
            shown.type(command)
            shown.expect(r"api +\| ERROR before")
            shown.log("INFO quiet", "ERROR after")
            shown.expect(r"ERROR before\n.* api +\| ERROR after$")


def late_label() -> None:
    """Whatever follows a log hides a password that the next line labels."""
    commands = (
        'tail -f live.log | "$LOGTRIAGE" --no-project',
        'tail -f live.log | "$LOGTRIAGE" view',
        '"$LOGTRIAGE" view -f live.log',
    )
    for command in commands:
        with window() as shown:
            shown.log("listening on :80", "ERROR open /etc/shop: permission denied")
            shown.type(command)
            shown.expect("permission denied")
            shown.log("FATAL dial tcp 10.0.0.9:5432: connection refused for Zq7xK2mW9pLt")
            time.sleep(0.5)
            shown.log("INFO password=Zq7xK2mW9pLt")
            until(lambda: "<password" in shown.history(), shown.history)
            assert "Zq7x" not in shown.history(), shown.history()


if __name__ == "__main__":
    for name in "PAGER", "LESS", "TMUX":
        os.environ.pop(name, None)
    os.environ.update(LOGTRIAGE=os.path.abspath(sys.argv[1]))
    cases = {"pipe": pipe, "ended-pipe": ended_pipe, "pipe-into-pipe": pipe_into_pipe, "pager": pager, "follow": follow}
    cases["late-label"] = late_label
    sys.exit(run_cases(cases, sys.argv[2:]))
