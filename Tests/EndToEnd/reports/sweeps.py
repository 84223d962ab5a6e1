#!/usr/bin/env python3
"""Checks on every recording and sample what the unit tests check on a few.

usage: Tests/EndToEnd/reports/sweeps.py LOGTRIAGE RECORDINGS [CASE...]
"""

import collections
import functools
import json
import pathlib
import random
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable
from typing import Any

from harness import run_cases

COMPOSE = "docker-compose.yaml"
RISKS = {
    "labels": "['team=${TEAM}']",
    "dns_search": "${SEARCH_DOMAIN}",
    "cpus": "0.1",
    "stop_signal": "SIGKILL",
    "pids_limit": "12",
    "shm_size": "1m",
    "read_only": "true",
    "ulimits": "{nofile: 32}",
    "cap_drop": "[ALL]",
}


def analyze(path: pathlib.Path, *options: str) -> subprocess.CompletedProcess[str]:
    command = [sys.argv[1], "analyze", str(path), "--no-redact", *options]
    return subprocess.run(command, capture_output=True, text=True, stdin=subprocess.DEVNULL, check=False)


@functools.cache
def report(path: pathlib.Path) -> Any:
    return json.loads(analyze(path, "--json").stdout)


def first_cause(path: pathlib.Path) -> str | None:
    return next((cause["id"] for cause in report(path)["causes"]), None)


def explanation_agrees(stack: pathlib.Path) -> None:
    """`--explain` calls the report's first cause chosen, and no other cause where the report has none."""
    cause = first_cause(stack)
    asked = cause or "docker/env-missing"
    done = analyze(stack, "--explain", asked)
    is_chosen = re.search(rf"(?m)^{re.escape(asked)} \[.*chosen$", done.stdout + done.stderr)
    assert bool(is_chosen) == bool(cause), asked


def risk_changes_nothing(stack: pathlib.Path) -> None:
    """A risky setting that no symptom points to changes neither the verdict nor the cause."""
    generator = random.Random(stack.name)
    text = (stack / COMPOSE).read_text()
    key = generator.choice([key for key in RISKS if key not in text])
    line = generator.choice(list(re.finditer(r"(?m)^( *)(image|build):", text)))
    with tempfile.TemporaryDirectory() as folder:
        copy = pathlib.Path(folder) / stack.name
        shutil.copytree(stack, copy, copy_function=shutil.copyfile)
        (copy / COMPOSE).write_text(f"{text[: line.start()]}{line[1]}{key}: {RISKS[key]}\n{text[line.start() :]}")
        assert (report(copy)["verdict"], first_cause(copy)) == (report(stack)["verdict"], first_cause(stack)), key


def log_findings(path: pathlib.Path) -> collections.Counter[str]:
    """Counts the findings of rules. Those that rest on a log's last lines depend on when it was saved."""
    counts: collections.Counter[str] = collections.Counter()
    for finding in report(path)["findings"]:
        if finding["kind"] == "log" and not finding["id"].startswith(("container/", "failure/")):
            counts[finding["id"]] += finding["count"]
    return counts


def shapes_agree(recording: pathlib.Path) -> None:
    """The engine's files and Compose's output were saved after the stamped logs, and hold at least their findings."""
    stamped, files, compose = (log_findings(recording / shape) for shape in ("logs", "json-file", "compose-logs.txt"))
    assert not stamped - files, f"json-file lacks {stamped - files}"
    assert not stamped - compose, f"Compose's output lacks {stamped - compose}"
    assert set(files) == set(stamped), f"only json-file has {set(files) - set(stamped)}"


def threads_agree(log: pathlib.Path) -> None:
    """A log that is long enough to be divided gives the same report with any number of threads."""
    with tempfile.TemporaryDirectory() as folder:
        long_log = pathlib.Path(folder) / "node.log"
        long_log.write_bytes(log.read_bytes() * ((40 << 20) // log.stat().st_size + 1))
        reports = {analyze(long_log, "--json", "--reproducible", "--threads", count).stdout for count in ("1", "2", "7")}
    assert len(reports) == 1 and len(reports.pop()) > 1000


def sweep(check: Callable[[pathlib.Path], None], inputs: list[pathlib.Path]) -> str:
    assert inputs, "there is no input"
    failures = []
    for path in inputs:
        try:
            check(path)
        except AssertionError as failure:
            failures.append(f"{path.name}: {failure}")
    assert not failures, "\n".join(failures)
    return f"{len(inputs)} inputs"


def main() -> int:
    recordings = sorted(path for path in pathlib.Path(sys.argv[2]).iterdir() if path.is_dir())
    stacks = [path for path in sorted(pathlib.Path("samples").iterdir()) + recordings if (path / COMPOSE).exists()]
    sweeps: dict[Callable[[pathlib.Path], None], list[pathlib.Path]] = {
        explanation_agrees: stacks,
        risk_changes_nothing: stacks,
        shapes_agree: recordings,
        threads_agree: [pathlib.Path("samples/quorum-lost/logs/weaviate-node1.log")],
    }
    cases = {check.__name__: functools.partial(sweep, check, inputs) for check, inputs in sweeps.items()}
    return run_cases(cases, sys.argv[3:])


if __name__ == "__main__":
    sys.exit(main())
