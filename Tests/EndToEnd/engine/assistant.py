#!/usr/bin/env python3
"""Asks `logtriage mcp` about a real stack, with the protocol's official client.

usage: Tests/EndToEnd/engine/assistant.py LOGTRIAGE [STACK [PREFIX]]

STACK is a working project with a service `redis`, its redis.conf, and REDIS_PASSWORD in .env. If it
or its images are missing, such a project is made. Needs the package `mcp` of PyPI and openssl.
PREFIX is the name of the project.
"""

import asyncio
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time

from harness import require_images
from mcp import Client, StdioServerParameters
from mcp.types import TextContent

PROGRAM = os.path.abspath(sys.argv[1])
STACK = pathlib.Path(sys.argv[2]) if len(sys.argv) > 2 else None
PREFIX = sys.argv[3] if len(sys.argv) > 3 else "logtriageassistant"
IMAGE = "logtriage-lab/redis:7"
OWN_STACK = {
    "compose.yaml": f"""services:
  redis:
    image: {IMAGE}
    restart: unless-stopped
    command: redis-server /etc/redis.conf --requirepass ${{REDIS_PASSWORD}}
    volumes: [./redis.conf:/etc/redis.conf:ro, redis:/data]
volumes:
  redis:
""",
    "redis.conf": "appendonly yes\n",
    ".env": "REDIS_PASSWORD=otter-shelf-63\n",
}
# Once the file `fail` is there, it keeps failing; its later runs have mostly just begun.
WORKER = {
    "compose.override.yaml": f"""services:
  worker:
    image: {IMAGE}
    init: true
    restart: always
    depends_on: [redis]
    command: sh /etc/worker/run.sh
    volumes: [./worker:/etc/worker:ro, ./rows:/var/lib/rows]
""",
    "worker/run.sh": """echo opening the ledger
until [ -e /etc/worker/fail ]; do echo job done; sleep 1; done
echo >> /tmp/runs; [ $(wc -l < /tmp/runs) -le 4 ] || sleep 11
echo the tariffs of redis are out of step; exit 3
""",
    "worker/login.conf": "password = maple-stone-17\n",
    "rows/people.yml": "name: row-of-data\n",
}


def succeeds(command: str, folder: pathlib.Path | None = None) -> bool:
    done = subprocess.run(
        command, shell=True, cwd=folder, stdin=subprocess.DEVNULL, capture_output=True, check=False
    )
    return done.returncode == 0


def make_project(folder: pathlib.Path) -> list[str]:
    """Writes the files, and returns what no answer may have."""
    files = OWN_STACK | WORKER
    has_images = "docker image inspect $(docker compose config --images)"
    if STACK and STACK.is_dir() and succeeds(has_images, STACK):
        shutil.copytree(STACK, folder)
        files = WORKER
    elif STACK:
        print(f"note     {STACK} or its images are missing; a stack of its own is used")
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)
    (folder.parent / "other.conf").write_text("text-from-outside\n")
    (folder / "worker/link.conf").symlink_to("../../other.conf")
    request = "openssl req -x509 -newkey ed25519 -nodes -subj /CN=a -keyout tls.key -out tls.crt"
    assert succeeds(request, folder / "worker"), request
    key = (folder / "worker/tls.key").read_text().splitlines()[1]
    passwords: list[str] = re.findall(r"PASSWORD=(.+)", (folder / ".env").read_text())
    return [*passwords, key, "maple-stone", "row-of-data", "text-from-outside"]


async def converse(client: Client, folder: pathlib.Path, secrets: list[str]) -> None:
    async def ask(tool: str, *patterns: str, patience: int = 0, **arguments: str | int) -> str:
        """Repeats a call until its answer has all patterns; returns what the first one matched."""
        end = time.monotonic() + patience
        while True:
            content = (await client.call_tool(tool, arguments)).content[0]
            assert isinstance(content, TextContent)
            assert not any(secret in content.text for secret in secrets), content.text
            found = [match[0] for each in patterns if (match := re.search(each, content.text))]
            if len(found) == len(patterns):
                return found[0]
            assert time.monotonic() < end, f"{tool} lacks one of {patterns}:\n{content.text}"
            await asyncio.sleep(1)

    await ask("diagnose", "\n(HEALTHY|RECOVERED)", patience=90)
    await asyncio.gather(
        ask("file", r"\| appendonly yes", r"owner \d+:\d+, mode \d+", path="redis.conf"),
        ask("file", r"\n\n2 \| until", path="/etc/worker/run.sh", line=2),
        ask("file", r"certificate from 2\S+Z to 2\S+Z\n", path="worker/tls.crt"),
        ask("file", "refused: it holds a key", "mode 600", path="worker/tls.key"),
        ask("file", "refused: .* data", path="rows/people.yml"),
        ask("file", "leads outside", path="worker/link.conf"),
    )

    same, again, other = await asyncio.gather(
        ask("file", "(?<=REDIS_PASSWORD=)<.*>", path=".env"),
        ask("stack", "(?<=requirepass )<.*?>", "/data: .*owner", service="redis", patience=60),
        ask("file", "(?<=password = )<.*>", path="worker/login.conf"),
    )
    assert same == again != other, (same, again, other)

    file = folder / "redis.conf"
    well = file.read_text()
    file.write_text(well.replace("appendonly yes", "apendonly yes"))
    assert succeeds("docker compose restart -t 1 redis", folder)
    await ask("diagnose", "\nFAULTY", r"redis\.conf:\d", "appendonly yes", patience=60)
    file.write_text(well)
    assert succeeds("docker compose restart -t 1 redis", folder)

    (folder / "worker/fail").touch()
    run = "out of step\n\nAfter that:\n.*opening the ledger"
    await ask("log_lines", run, service="worker", patience=60)
    await ask("diagnose", "out of step", r"\d \| +redis:", patience=60)


async def main() -> None:
    require_images()
    if not succeeds("openssl version"):
        print("skipped  an assistant's calls: openssl is not installed")
        return
    with tempfile.TemporaryDirectory() as root:
        os.environ["XDG_STATE_HOME"] = f"{root}/state"
        os.environ.pop("LOGTRIAGE_NO_REMEMBER", None)
        os.environ.setdefault("PORT", "0")
        folder = pathlib.Path(root, PREFIX)
        secrets = make_project(folder)
        server = StdioServerParameters(
            command=PROGRAM, args=["mcp", str(folder)], env=dict(os.environ)
        )
        try:
            assert succeeds("docker compose up -d", folder), "the stack does not start"
            async with Client(server) as client:
                await converse(client, folder, secrets)
        finally:
            succeeds("docker compose down -v -t 0", folder)
    print("ok       an assistant's calls")


if __name__ == "__main__":
    asyncio.run(main())
