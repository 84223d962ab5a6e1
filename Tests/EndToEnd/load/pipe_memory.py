#!/usr/bin/env python3
"""Checks that a long followed pipe needs no more memory than a short one, give or take a tenth.

usage: Tests/EndToEnd/load/pipe_memory.py LOGTRIAGE [FEW MANY]     (1000000 and 10000000 lines)

The output is a pseudo-terminal, so that answers are made while the lines arrive.
"""

import contextlib
import json
import os
import pty
import re
import signal
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

BLOCK = 1000


def block(second: int) -> bytes:
    """The lines of one second; no two are equal, and one in fifty is an error."""
    stamp = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(1_790_000_000 + second))
    return "".join(
        f'web-1  | {stamp} 10.0.0.{n % 250} "GET /items/{n} HTTP/1.1" 200 {n % 9000}\n'
        if n % 50
        else f"api-1  | {stamp} ERROR job {n}: dial tcp 10.0.0.9:5432: connection refused\n"
        for n in range(second * BLOCK, (second + 1) * BLOCK)
    ).encode()


def read_screen(screen: int, answered: threading.Event) -> None:
    text = b""
    with contextlib.suppress(OSError):
        while more := os.read(screen, 65536):
            text = text[-100:] + more
            if re.search(rb"HEALTHY|FAULTY|UNKNOWN|RECOVERED", text):
                answered.set()


def peak(program: str, lines: int, folder: str) -> int:
    """The most memory of one run, in KiB."""
    screen, device = pty.openpty()
    answered = threading.Event()
    threading.Thread(target=read_screen, args=(screen, answered), daemon=True).start()
    words = [program, "-", "-o", "report.json"]
    child = subprocess.Popen(words, cwd=folder, stdin=subprocess.PIPE, stdout=device, stderr=device)
    assert child.stdin
    for second in range(lines // BLOCK):
        child.stdin.write(block(second))
        child.stdin.flush()
        assert answered.wait(120), "no answer while the pipe is open"
    time.sleep(3)
    os.kill(child.pid, signal.SIGTERM)
    _, _, used = os.wait4(child.pid, 0)
    read = json.loads(Path(folder, "report.json").read_text())["inputs"][0]["lines"]
    assert read == lines // BLOCK * BLOCK, f"the report has {read} of {lines} lines"
    return used.ru_maxrss // (1024 if sys.platform == "darwin" else 1)


def main() -> int:
    counts = [int(word) for word in sys.argv[2:4]] or [1_000_000, 10_000_000]
    with tempfile.TemporaryDirectory() as folder:
        few, many = (peak(os.path.abspath(sys.argv[1]), count, folder) for count in counts)
    is_flat = many <= few * 1.1
    word = "ok    " if is_flat else "FAILED"
    print(f"{word}  {few >> 10} MiB for {counts[0]:,} lines, {many >> 10} MiB for {counts[1]:,}")
    return 0 if is_flat else 1


if __name__ == "__main__":
    sys.exit(main())
