#!/usr/bin/env python3
"""Replaces an image under the same tag on a real engine, and has that explained without a remembered state.

usage: Tests/EndToEnd/repair/upgrade.py LOGTRIAGE [CASE...]
"""

import contextlib
import re
import shlex
import sys
from collections.abc import Iterator

from harness import BASE, Project, require_images, run_cases, shell, until

COMPOSE = """services:
  app:
    image: {image}
    init: true
    volumes: [./app.conf:/app.conf:ro, data:/data]
volumes:
  data:
"""
WORKS = "echo listening on :8000; exec sleep 600"
REFUSES = """echo "FATAL unknown option 'shelf_count'"; exit 1"""


class Stack(Project):
    def __init__(self, name: str) -> None:
        super().__init__(name, {"app.conf": "colour=red\nshelf_count=4\n"})
        self.image = f"{self.name}/pantry"
        self.compose = self.folder / "compose.yaml"
        self.compose.write_text(COMPOSE.format(image=self.image))
        self.released: list[str] = []

    def release(self, version: str, command: str) -> None:
        labels = f"org.opencontainers.image.title=pantry org.opencontainers.image.version={version}"
        container = self.run(f"docker create {BASE} sh -c {shlex.quote(command)}").strip()
        self.released.append(self.run(f"docker commit -c 'LABEL {labels}' {container} {self.image}").strip())
        self.run(f"docker rm {container}")

    def start(self) -> None:
        self.run("docker compose up -d")
        until(lambda: "listening" in self.run("docker compose logs"), "app does not listen")

    def crash(self) -> str:
        self.run("docker compose up --exit-code-from app", status=1)
        return self.run("$LT --width 400", status=1)


@contextlib.contextmanager
def new_stack(name: str) -> Iterator[Stack]:
    stack = Stack(name)
    try:
        with stack:
            yield stack
    finally:
        shell(f"docker rmi -f {' '.join(stack.released)}")


def same_tag() -> None:
    with new_stack("upgrade") as stack:
        stack.release("1.4.0", WORKS)
        stack.start()
        stack.release("2.0.0", REFUSES)
        report = stack.crash()
        for text in ["compose/image-upgraded", "from 1.4.0 to 2.0.0", "compose.yaml:3", "app.conf:2", "danger:"]:
            assert text in report, report
        stack.run("$LT collect -o ../bundle.tar.gz")
        assert "from 1.4.0 to 2.0.0" in stack.run("$LT ../bundle.tar.gz", status=1)
        assert "needs a backup" in report and "sha256:" not in report, report


def without_data() -> None:
    with new_stack("no-data") as stack:
        compose = COMPOSE.replace(", data:/data", "")
        stack.compose.write_text(compose.format(image=stack.image))
        stack.release("1.4.0", WORKS)
        stack.start()
        stack.release("2.0.0", REFUSES)
        report = stack.crash()
        # Without the prefix, some ids are numbers in YAML.
        pin = re.search(r"with image: (\S*sha256:\w+)", report)
        assert pin, report
        stack.compose.write_text(compose.format(image=pin[1]))
        stack.start()


def first_start() -> None:
    with new_stack("first-start") as stack:
        stack.release("1.4.0", WORKS)
        stack.release("2.0.0", REFUSES)
        report = stack.crash()
        assert "failure/setting-invalid" in report, report


def piped() -> None:
    with Project("piped", {}) as project:
        for former, is_upgrade in ("1.4.0", True), ("2.0.0", False):
            lines = [f"Starting pantry version {former}", "Starting pantry version 2.0.0", "FATAL unknown option 'shelf_count'"]
            report = project.run(f"printf '%s\\n' {shlex.join(lines)} | $LT", status=1)
            assert ("compose/image-upgraded" in report) == is_upgrade, report


if __name__ == "__main__":
    require_images()
    sys.exit(run_cases({"same-tag": same_tag, "without-data": without_data, "first-start": first_start, "piped": piped}, sys.argv[2:]))
