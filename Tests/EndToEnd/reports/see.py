#!/usr/bin/env python3
"""Checks that each report's `see:` command prints the line that it quotes, and as many failures as it counts.

usage: Tests/EndToEnd/reports/see.py LOGTRIAGE FOLDER...

A FOLDER is a stack, or holds cases that each have a case.yaml or a truth.json.
"""

import collections
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tarfile
import tempfile
from collections.abc import Iterator
from typing import Any


def run(*words: str) -> str:
    environment = os.environ | {"COLUMNS": "200", "NO_COLOR": "1"}
    done = subprocess.run([sys.argv[1], *words, "--no-redact"], stdin=subprocess.DEVNULL, capture_output=True, env=environment, check=False)
    return done.stdout.decode(errors="replace")


def inputs(folder: pathlib.Path) -> Iterator[pathlib.Path]:
    """Each case as an archive, since a report has no `see:` for a file that the reader can open."""
    for case in sorted({path.parent for name in ("case.yaml", "truth.json") for path in folder.rglob(name)}) or [folder]:
        if (case / "bundle.tar.gz").exists():
            yield case / "bundle.tar.gz"
            continue
        with tempfile.TemporaryDirectory() as temporary:
            archive = pathlib.Path(temporary, f"{case.name}.tar")
            with tarfile.open(archive, "w") as contents:
                for member in sorted(case.iterdir()):
                    contents.add(member, arcname=member.name)
            yield archive


def has_quote(quote: str, shown: str) -> bool:
    """A report shortens a line and unpacks its fields, so the words count, apart from those at a cut."""
    words = re.findall(r"[a-z]{3,}", re.sub(r"^\w+: |\w*…\w*", " ", quote.lower()))
    records = re.split(r"\n(?=\S)", shown.lower())
    return any(all(word in "".join(records[at : at + 3]) for word in words) for at in range(len(records)))


def counted_fault(report: Any, see: list[str]) -> Any:
    """The fault that `see:` is about: the first present one, or else the largest past one in its period."""
    if report["verdict"] != "recovered":
        return next(iter(report["incidents"]), None)
    past = report["recovered"]
    if "--until" in see:
        since, until = (see[see.index(option) + 1] for option in ("--since", "--until"))
        past = [fault for fault in past if since <= (fault.get("first") or "") and (fault.get("last") or "") <= until] or past
    return max(past, key=size, default=None)


def size(fault: Any) -> int:
    return int(fault.get("failedRequests") or (fault.get("outage") or {}).get("errors") or 0)


def shown_failures(fault: Any, see: list[str]) -> int:
    """The failures that the command prints from the first line of the outage to its last."""
    outage = fault["outage"]
    records = [json.loads(line) for line in run(*see, "--json").split("\n") if line]
    own = [
        record
        for record in records
        if record["service"] == outage["front"] and outage["firstLine"] <= record.get("line", 0) <= outage["lastLine"]
    ]
    failed = sum(record.get("outcome") == "failed" and not record["isRepeat"] for record in own)
    return failed or sum(record["role"] == "error" for record in own)


def error_in_headline(text: str) -> str:
    """A line that the headline has whole is cited, and not quoted again."""
    error = re.search(r"(?:crashing:|crashed:|logged:|fails:|fails with) (.*?)(?:  +\[\S+\])?$", text.split("\n")[0])
    return error[1] if error else ""


def group_sizes(see: list[str]) -> list[int]:
    records = [json.loads(line) for line in run(*see, "--json").split("\n") if line]
    return list(collections.Counter((record["service"], record["errorGroup"]) for record in records if "errorGroup" in record).values())


def checks(path: pathlib.Path) -> Iterator[tuple[str, str | None]]:
    """Each check that applies to the report of an input, with what is wrong."""
    text = run(str(path))
    command = re.search(r"(?m)^see: logtriage (.*)", text)
    if not command:
        return
    see, report = shlex.split(command[1]), json.loads(run(str(path), "--json"))
    fault = counted_fault(report, see)
    if report["verdict"] == "recovered":
        quote = (fault.get("outage") or {}).get("line")
    else:
        # An event of the engine is no log line, and `view` has its own words for it.
        first = re.search(r"(?m)^  (?:Logged at )?(?!events\.jsonl)\S+:\d+(?: \((?:at least )?([\d,]+) times.*)?\n(?: +\| (.*)|(?! +\d+ \|))", re.split(r"\n(?:FAULTY|UNKNOWN)", text)[0])
        quote = first and (first[2] or error_in_headline(text)).removesuffix(" (a side effect, not the cause)")
        if first and first[1]:
            counted = int(first[1].replace(",", ""))
            yield "counts", None if counted in group_sizes(see) else f"{command[1]} prints no error {counted} times"
    if quote:
        shown = run(*see)
        is_shown = has_quote(quote, shown) or has_quote(quote, run(*see, "--raw"))
        yield "quotes", None if is_shown else f"{command[1]} lacks: {quote[:120]}"
    if fault and size(fault):
        count = shown_failures(fault, see)
        yield "counts", None if count == size(fault) else f"{command[1]} prints {count} failures, not {size(fault)}"


def main() -> None:
    totals: collections.Counter[str] = collections.Counter()
    for path in (path for folder in sys.argv[2:] for path in inputs(pathlib.Path(folder))):
        for name, problem in checks(path):
            totals[name] += 1
            if problem:
                totals["wrong"] += 1
                print(problem, flush=True)
    print(f"{totals['quotes']} quotes and {totals['counts']} counts, {totals['wrong']} wrong")
    sys.exit(1 if totals["wrong"] or not totals["quotes"] else 0)


if __name__ == "__main__":
    main()
