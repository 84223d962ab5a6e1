#!/usr/bin/env python3
"""Checks that no import points to a later layer, and that the pages' links and paths lead somewhere."""

import pathlib
import re
import subprocess
import sys
from collections.abc import Iterator


def wrong_imports() -> Iterator[str]:
    # The manifest has the order of the layers.
    layers = list(dict.fromkeys(re.findall(r'module\(\s*"(\w+)/', pathlib.Path("Package.swift").read_text())))
    rank = {module.name: layers.index(module.parent.name) for module in pathlib.Path("Sources").glob("*/*")}
    for file in pathlib.Path("Sources").rglob("*.swift"):
        for name in re.findall(r"(?m)^(?:[@\w]+ )*import (?:[a-z]+ )?(\w+)", file.read_text()):
            if rank.get(name, 0) > rank[file.parts[2]]:
                yield f"{file}: {name} is in the later layer {layers[rank[name]]}"


def anchors(page: pathlib.Path) -> set[str]:
    headings = re.findall(r"(?m)^#+ (.*)", page.read_text())
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def dead_links(page: pathlib.Path) -> Iterator[str]:
    text = page.read_text()
    links = re.findall(r"\]\((?!https?:)([^)#\s]*)#?([^)\s]*)\)", text)
    for path, anchor in links + [(f"{name}.md", "") for name in re.findall(r"<doc:(\w+)>", text)]:
        target = page.parent / path if path else page
        if not target.exists() or (anchor and anchor not in anchors(target)):
            yield f"{page}: the link to {path}#{anchor} leads nowhere"
    for path in re.findall(r"`((?:Sources|Tests|\.ci)/[\w./+-]+)[` ]", text):
        if not pathlib.Path(path).exists():
            yield f"{page}: {path} does not exist"


pages = subprocess.check_output(["git", "ls-files", "*.md", ":!*/Goldens/*"], text=True).splitlines()
problems = [*wrong_imports(), *(problem for page in pages for problem in dead_links(pathlib.Path(page)))]
sys.exit("\n".join(problems) or 0)
