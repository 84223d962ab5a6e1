#!/usr/bin/env python3
"""Measures a followed pipe at ten lines a second, after a minute's lines and after a day's; Linux only.

usage: Tests/EndToEnd/load/pipe_cost.py LOGTRIAGE [MINUTES...]     (1 and 1440)

It prints the share of one core, and how long the verdict then takes to show that all requests fail.
"""

import contextlib
import os
import pty
import subprocess
import sys
import termios
import threading
import time
from pathlib import Path

from traffic import Site

RATE = 10
# The earlier lines come slowly enough for the answers to skip none.
BACKLOG_RATE = 6000
WARM_UP_SECONDS, MEASURED_SECONDS = 60, 90


class Pipe:
    """The program on a pseudo-terminal, behind the combined log of a proxy and an application."""

    def __init__(self, program: str) -> None:
        self.site, self.faulty = Site(), threading.Event()
        screen, device = pty.openpty()
        termios.tcsetwinsize(device, (24, 80))
        environment = os.environ | {"TERM": "xterm", "PAGER": "cat"}
        self.child = subprocess.Popen([program, "--no-project"], stdin=subprocess.PIPE, stdout=device, stderr=device, env=environment)
        os.close(device)
        threading.Thread(target=self.read_screen, args=(screen,), daemon=True).start()

    def read_screen(self, screen: int) -> None:
        with contextlib.suppress(OSError):
            while text := os.read(screen, 65536):
                if b"FAULTY" in text:
                    self.faulty.set()

    def line(self, now: float) -> str:
        if self.site.chance.random() < 0.7:
            return f"proxy-1  | {self.site.access(now)}\n"
        return f"api-1    | {self.site.application(now)}\n"

    def write(self, text: str) -> None:
        """Writes the lines of a tenth of a second."""
        assert self.child.stdin
        self.child.stdin.write(text.encode())
        self.child.stdin.flush()
        time.sleep(1 / RATE)

    def processor_seconds(self) -> float:
        ticks = Path(f"/proc/{self.child.pid}/stat").read_text().split()[13:15]
        return sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK")


def measure(program: str, minutes: int) -> None:
    pipe, block = Pipe(program), BACKLOG_RATE // RATE
    start = time.time() - 60 * minutes
    times = (start + number / RATE for number in range(sys.maxsize))
    for _ in range(60 * minutes * RATE // block):
        pipe.write("".join(pipe.line(next(times)) for _ in range(block)))
    for _ in range(WARM_UP_SECONDS * RATE):
        pipe.write(pipe.line(next(times)))
    used, began = pipe.processor_seconds(), time.monotonic()
    for _ in range(MEASURED_SECONDS * RATE):
        pipe.write(pipe.line(next(times)))
    share = (pipe.processor_seconds() - used) / (time.monotonic() - began)
    pipe.faulty.clear()
    began = time.monotonic()
    while not pipe.faulty.is_set() and time.monotonic() < began + 60:
        pipe.write(pipe.line(next(times)).replace('" 200 ', '" 502 ').replace('" 304 ', '" 502 '))
    delay, is_shown = time.monotonic() - began, pipe.faulty.is_set()
    pipe.child.communicate()
    if not is_shown:
        sys.exit("the outage was not shown")
    print(f"after {minutes:5} min: {100 * share:4.1f} % of a core; an outage shows after {delay:.1f} s", flush=True)


if __name__ == "__main__":
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    for length in sys.argv[2:] or ["1", "1440"]:
        measure(sys.argv[1], int(length))
