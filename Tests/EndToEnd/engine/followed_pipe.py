#!/usr/bin/env python3
"""Follows `docker compose logs -f | logtriage` in a pseudo-terminal: fault, repair, Ctrl-C, ticket.

usage: Tests/EndToEnd/engine/followed_pipe.py LOGTRIAGE [IMAGE]

IMAGE needs python3; the default is the base image of the harness.
"""

import contextlib
import json
import os
import pty
import re
import select
import signal
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from harness import require_images, shell

PATIENCE = 120
PROJECT = f"pipetest{os.getpid()}"
COMPOSE = """name: {project}
services:
  api:
    image: {image}
    init: true
    command: python3 -u -m http.server 8000
  worker:
    image: {image}
    init: true
    command: python3 -u /app/worker.py
    environment:
      API_URL: http://api:{port}/
      API_PASSWORD: Kx93-hidden-Pw
    volumes: [./app:/app:ro]
    depends_on: [api]
"""
WORKER = """import logging, os, socket, time, urllib.request
logging.basicConfig(level="INFO", format="%(asctime)s %(levelname)s %(message)s")
url, password = os.environ["API_URL"], os.environ["API_PASSWORD"]
while socket.socket().connect_ex(("api", 8000)):
    time.sleep(0.2)
while True:
    try:
        logging.info('"GET / HTTP/1.1" %d 0', urllib.request.urlopen(url).status)
    except OSError as error:
        logging.error("cannot connect to %s with %s: %s", url, password, error)
    time.sleep(0.2)
"""


class Terminal:
    """A command line in a pseudo-terminal."""

    def __init__(self, line: str) -> None:
        self.text = ""
        self.seen = 0
        self.pid, self.device = pty.fork()
        if self.pid == 0:
            # A CI job in the background ignores Ctrl-C.
            signal.signal(signal.SIGINT, signal.SIG_DFL)
            os.execvp("bash", ["bash", "-c", f'trap : INT; {line}; echo "status $?."'])

    def expect(self, pattern: str) -> str:
        """Waits for a pattern, and returns the output from the last match up to this one."""
        start = time.monotonic()
        while not (match := re.compile(pattern).search(self.text, self.seen)):
            assert time.monotonic() - start < PATIENCE, f"no {pattern!r} in:\n{self.text}"
            if select.select([self.device], [], [], 1)[0]:
                try:
                    self.text += os.read(self.device, 65536).decode(errors="replace")
                except OSError:
                    raise AssertionError(f"ended before {pattern!r}:\n{self.text}") from None
        print(f"ok      {time.monotonic() - start:4.1f} s  {match.group()}", flush=True)
        text, self.seen = self.text[self.seen : match.end()], match.end()
        return text

    def interrupt(self, status: int) -> str:
        os.write(self.device, b"\x03")
        return self.expect(rf"status {status}\.")


@contextlib.contextmanager
def following(options: str = "", line: str = 'docker compose logs -f | "$LOGTRIAGE"') -> Iterator[Terminal]:
    terminal = Terminal(f"{line} {options}")
    try:
        yield terminal
    finally:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(terminal.pid, signal.SIGKILL)
        os.waitpid(terminal.pid, 0)
        os.close(terminal.device)


def start(image: str, port: int) -> None:
    Path("compose.yaml").write_text(COMPOSE.format(project=PROJECT, image=image, port=port))
    result = shell("docker compose up -d")
    assert result.returncode == 0, result.stderr


def check_ticket(image: str) -> None:
    with following("-o ticket.md") as terminal:
        terminal.expect(r"FAULTY[^\x1b]*8001")
        terminal.interrupt(status=1)
    ticket = Path("ticket.md").read_text()
    screen = "\n".join(ticket.splitlines()[:30])
    version = shell("docker version --format '{{.Server.Version}}'").stdout.strip()
    for part in "## FAULTY", PROJECT, " UTC", image, version, "compose.yaml:", "8001":
        assert part in screen, f"no {part!r} in:\n{screen}"
    assert "\n   ```diff" in ticket and "Kx93" not in ticket, ticket


def check_other_readers() -> None:
    with following("--no-project") as terminal:
        terminal.expect(r"FAULTY[^\x1b]*refused")
        terminal.interrupt(status=1)
        assert "compose.yaml:" not in terminal.text, terminal.text
    # The same names and words at other times fit the files, but are not those of these containers.
    for edit, is_own in ("", True), ("s/:[0-9][0-9]:/:61:/", False):
        result = shell(f'docker compose logs | sed "{edit}" | "$LOGTRIAGE"')
        assert "compose.yaml:" in result.stdout and ("files and containers" in result.stdout) == is_own, result
    shell("docker compose logs > saved")
    result = shell('(cat saved; sleep 11) | timeout 10 "$LOGTRIAGE" --json --no-project')
    assert json.loads(result.stdout)["verdict"] == "faulty", result
    print("ok      another run's log gets no containers, and a program gets one report at SIGTERM")


def check_view() -> None:
    shown = shell('"$LOGTRIAGE" view').stdout
    for part in "api    | ", "worker | *** started", "with <password":
        assert part in shown and "Kx93" not in shown, f"no {part!r} in:\n{shown}"
    with following(line='"$LOGTRIAGE" view -f --since 1s --service worker --no-fold') as terminal:
        for _ in range(10):
            terminal.expect(r"worker \| ERROR cannot connect to \S+ with <password")
        terminal.interrupt(status=0)


def walk(image: str) -> None:
    Path("app").mkdir()
    Path("app/worker.py").write_text(WORKER)
    start(image, 8000)
    with following() as terminal:
        terminal.expect("HEALTHY|RECOVERED")
        start(image, 8001)
        terminal.expect(r"FAULTY[^\x1b]*8001")
        terminal.expect(r"worker +\| ERROR cannot connect to \S+8001/ with <password")
        check_ticket(image)
        check_other_readers()
        check_view()
        start(image, 8000)
        terminal.expect("HEALTHY|RECOVERED")
        # The lines may show the recovery while the new container still counts as starting.
        shell('"$LOGTRIAGE" --no-remember')
        assert re.search("HEALTHY|RECOVERED", terminal.interrupt(status=0)), terminal.text
        assert "Kx93" not in terminal.text, terminal.text


def main() -> None:
    image = (sys.argv[2:] or ["logtriage-lab/base:1"])[0]
    require_images()
    with tempfile.TemporaryDirectory(prefix="followed-pipe-") as folder:
        program = os.path.abspath(sys.argv[1])
        os.environ.update(LOGTRIAGE=program, NO_COLOR="1", XDG_STATE_HOME=f"{folder}/.state")
        os.chdir(folder)
        signal.signal(signal.SIGTERM, lambda *_: sys.exit("ended by SIGTERM"))
        try:
            walk(image)
        finally:
            shell("docker compose down -v -t 1")


if __name__ == "__main__":
    main()
