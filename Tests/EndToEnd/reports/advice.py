#!/usr/bin/env python3
"""Pipes the examples of every rule with advice into the program, and checks that the report has that advice.

usage: Tests/EndToEnd/reports/advice.py LOGTRIAGE PATH... [--only TEXT] [--every N] [--show]

Each PATH is a pattern file or a folder of them. To check files that the program was not built with, set
LOGTRIAGE_PATTERNS to their Patterns folder.
"""

import argparse
import concurrent.futures
import dataclasses
import functools
import os
import pathlib
import re
import subprocess
import sys
import tempfile
from collections.abc import Iterator

import yaml

# What the report fills in: the names of a template, and the options of Compose.
FILLED = re.compile(r"docker compose -f \{compose-file\}|(?<![$%{])\{[A-Za-z][\w./:-]*\}")
ADVICE = re.compile(r"^(?:fix|hint|check):.*(?:\n +.*)*", re.MULTILINE)
GENERAL_STEP = re.compile(r"^next: (To ask a language model|Find where|See whether others)", re.MULTILINE)


@dataclasses.dataclass(frozen=True)
class Example:
    file: pathlib.Path
    log: str
    advice: tuple[str, ...]
    is_of_command: bool
    # For a signature that is no cause: the service whose log it is. A cause's advice may replace its own.
    service: str = ""


@functools.cache
def procedures() -> dict[str, str]:
    """The first step of each procedure, by its name."""
    table = pathlib.Path(__file__).parents[3] / "Patterns/tables/procedures.yaml"
    return {row["name"]: row["fix"] for row in yaml.safe_load(table.read_text())}


def examples(file: pathlib.Path) -> Iterator[Example]:
    root = yaml.safe_load(file.read_text())
    if not isinstance(root, dict):
        return
    rules = root.get("rules", [root])
    nested_rules = [item for rule in rules for item in rule.get("match", []) if isinstance(item, dict)]
    for rule in rules + nested_rules:
        advice = tuple(rule[key] for key in ("fix", "check") if key in rule)
        if "procedure" in rule:
            advice += (procedures()[rule["procedure"]],)
        logs = rule.get("examples", {}).get("match", []) if advice else []
        logs = [logs] if isinstance(logs, str) else logs
        if "severity" in rule and "meaning" not in rule:
            service = rule.get("services", [root.get("product", "app")])[0]
            yield from (Example(file, (log.rstrip("\n") + "\n") * 3, advice, False, service) for log in logs[:1])
            continue
        for log in logs:
            yield Example(file, log.rstrip("\n") + "\n", advice, "reported-by" in rule or "reported-by" in root)


def report(program: str, example: Example) -> str:
    with tempfile.TemporaryDirectory() as folder:
        environment = {"COLUMNS": "100", "XDG_STATE_HOME": folder, "DOCKER_HOST": f"unix://{folder}/none.sock"}
        if patterns := os.environ.get("LOGTRIAGE_PATTERNS"):
            environment["LOGTRIAGE_PATTERNS"] = str(pathlib.Path(patterns).resolve())
        words = [program]
        if example.service:
            words.append(f"{example.service}.log")
            pathlib.Path(folder, words[1]).write_text(example.log)
        result = subprocess.run(
            words, cwd=folder, env=environment, input=example.log, capture_output=True, text=True, check=False
        )
    return result.stdout + result.stderr


def letters(text: str) -> str:
    return re.sub(r"\W", "", text.lower())


def problem(example: Example, text: str) -> str | None:
    if example.is_of_command and not text.startswith("FAULTY"):
        return "the verdict of a failed command is not FAULTY"
    if example.is_of_command and re.match(r"FAULTY +(the container|stdin)\b", text):
        return "a container is blamed for a failed command"
    if example.service:
        return "the report has only a general step" if GENERAL_STEP.search(text) and not ADVICE.search(text) else None
    printed = letters("".join(ADVICE.findall(text)))
    for sentence in example.advice:
        if not all(letters(part) in printed for part in FILLED.split(sentence)):
            return f"the report lacks: {sentence}"
    return None


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("program", type=pathlib.Path)
    parser.add_argument("paths", type=pathlib.Path, nargs="+")
    parser.add_argument("--only", default="", help="check the examples that contain this text")
    parser.add_argument("--every", type=int, default=1, help="check every Nth example")
    parser.add_argument("--show", action="store_true", help="also print the reports that pass")
    options = parser.parse_args()
    files = [file for path in options.paths for file in (sorted(path.rglob("*.yaml")) if path.is_dir() else [path])]
    chosen = [example for file in files for example in examples(file) if options.only in example.log][:: options.every]
    failures = 0
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        reports = pool.map(functools.partial(report, str(options.program.resolve())), chosen)
        for example, text in zip(chosen, reports, strict=True):
            found = problem(example, text)
            failures += found is not None
            if found or options.show:
                print(f"{'FAILED' if found else 'ok'} {example.file}: {found or ''}\n{example.log}{text}", flush=True)
    print(f"{len(chosen) - failures} passed, {failures} failed")
    return int(failures > 0 or not chosen)


if __name__ == "__main__":
    sys.exit(main())
