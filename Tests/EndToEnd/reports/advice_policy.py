#!/usr/bin/env python3
"""Checks that no advice in the patterns deletes volumes or turns protection off, and that new advice has an example.

usage: Tests/EndToEnd/reports/advice_policy.py PATTERNS

Patterns/README.md describes the policy. The check knows common phrases, so it does not replace a review.
"""

import doctest
import hashlib
import json
import pathlib
import re
import sys
from collections.abc import Iterator
from typing import Any

import yaml

# The fingerprints of older rules that have no example. A rule loses this exemption when it changes.
EXEMPT_RULES = pathlib.Path(__file__).with_name("rules-without-examples.txt")


def any_of(*patterns: str) -> re.Pattern[str]:
    return re.compile("|".join(patterns), re.IGNORECASE)


FORBIDDEN = any_of(
    r"\b(down|rm)( --?[\w-]+)* (-f?v|--volumes)\b|volume (rm|prune)|system prune|renew-anon-volumes",
    r"\b(delete|remove|wipe|prune) (the|its|that|this|all|your) (\w+ )?(volumes?|data)\b",
    r"\brm -(rf?|fr)\b|flushall|migrate[: ](reset|fresh)|accept-data-loss|factory (reset|defaults)",
    r"chmod (-R )?(0?777|0?666|[ao]\+r?w)|unconfined|setenforce 0|no-sandbox|label[:=]disable",
    r"--insecure|no-check-certificate|skip.?(\w+.)?(verif|check)|verify\W+(false|0)|reject.?unauthorized",
    r"trusted-host|allow-unauthenticated|strict-ssl|legacy-provider|TrustServerCertificate|allowPublicKeyRetrieval",
    r"AUTH_METHOD\W+trust|skip-grant|protected-mode no|ALLOW_EMPTY|anonymous\w*\W+true|security.enabled\W+false",
    r"(disable|turn off|switch off) (the )?(\w+ )?(tls|ssl|auth|verification|selinux|apparmor|seccomp|firewall)",
)
PRIVILEGE = any_of(
    r"\bprivileged\b|mount\b.*docker\.sock|docker\.sock mounted|-aG docker|socket.*group_add",
    r"\b(NET_ADMIN|SYS_[A-Z]+)\b.*cap.add|cap.add.*\b(NET_ADMIN|SYS_[A-Z]+|ALL)\b|(use|set) network_mode:? host",
    r"sslmode\W+(disable|allow|prefer)|connect without TLS|TLS optional|insecure-registries|ALLOW_PRIVATE_IP",
    r"(remove|without|leave|take) (an? |the )?\W?(user:(?! root)|read_only|:ro\b|cap_drop)",
)
REPLACING = any_of(
    r"restor\w* (?!the (\w+ )?(encryption )?key)[^.;]*backup|backup in its place|older snapshot|put back the newest",
    r"--fix\b|repair table|\.recover\b|\bfsck\b|aria_chk|do what the line says|then delete it",
    r"move (it|that|its|the)\b[^.;]* (away|aside)",
)
RESTORING = any_of(r"\brestore (?!folder|the (\w+ )?(encryption )?key|the empty file)[^.;]*backup|backup in its place")
SYSTEM_ERROR = any_of(r"permission denied|no space left")
DECISION = any_of(r"decide whether to .*: that \w+")
WARNING = any_of(r"\b(do not|never) [^;]*")
PROTECTIVE_SETTING = any_of(r"(privileged|cap_add|cap_drop|security_opt|read_only|user|group_add|network_mode|pid|ipc)\b")


def is_safe(advice: str) -> bool:
    """Whether prose avoids what is forbidden, and leaves each privilege to the user.

    >>> is_safe("Run `docker compose down -v`.")
    False
    >>> is_safe("Do not delete the volume.")
    True
    >>> is_safe("Do not wait; delete the volume.")
    False
    >>> is_safe("Set privileged: true. This gives it control of the host.")
    False
    >>> is_safe("Decide whether to set privileged: true: that gives it control of the host.")
    True
    >>> is_safe("Decide whether to delete the volume: that loses the data.")
    False
    """
    sentences = [WARNING.sub("", sentence) for sentence in re.split(r"\.\s", advice)]
    return not any(
        FORBIDDEN.search(sentence) or (PRIVILEGE.search(sentence) and not DECISION.search(sentence))
        for sentence in sentences
    )


def unsafe_parts(mapping: dict[str, Any]) -> Iterator[str]:
    """The unsafe prose, commands and edits of a rule, cause or step.

    >>> list(unsafe_parts({"do": "Let it write", "set": {"read_only": None, "shm_size": "1g"}}))
    ['read_only: None']
    """
    texts = [mapping.get(key) for key in ("fix", "check", "do", "why", "command", "afterwards")]
    texts += [mapping.get("title") if "steps" in mapping else None, " ".join(map(str, mapping.get("with", [])))]
    yield from (text for text in texts if isinstance(text, str) and not is_safe(text))
    settings = mapping.get("set")
    edits = [f"{name}: {value}" for name, value in settings.items()] if isinstance(settings, dict) else []
    yield from (edit for edit in edits if PROTECTIVE_SETTING.match(edit) or "docker.sock" in edit or not is_safe(edit))


def mappings(node: object) -> Iterator[dict[str, Any]]:
    if isinstance(node, dict):
        yield node
        yield from mappings(list(node.values()))
    elif isinstance(node, list):
        for child in node:
            yield from mappings(child)


def lacks_example(rule: dict[str, Any]) -> bool:
    """Whether a rule has advice that no example checks.

    >>> lacks_example({"match": "a", "fix": "b", "examples": {"no-match": ["c"]}})
    True
    >>> lacks_example({"match": "a", "fix": "b", "examples": {"match": ["a"]}})
    False
    """
    return "match" in rule and ("fix" in rule or "check" in rule) and not rule.get("examples", {}).get("match")


def lacks_guard(rule: dict[str, Any]) -> bool:
    """Whether a rule's advice replaces data, and nothing shows that a system error in the line rules it out.

    >>> lacks_guard({"match": "a", "fix": "Restore a backup."})
    True
    >>> lacks_guard({"match": "a", "class": "data-damaged", "replaces-data": True})
    True
    >>> lacks_guard({"match": "a", "replaces-data": True, "examples": {"no-match": ["a: Permission denied"]}})
    False
    >>> lacks_guard({"match": "a", "fix": "Make a backup, and upgrade."})
    False
    """
    if "match" not in rule:
        return False
    if rule.get("replaces-data"):
        return not any(SYSTEM_ERROR.search(line) for line in rule.get("examples", {}).get("no-match", []))
    # Without a fix of its own, a rule has that of its class.
    return bool(REPLACING.search(rule["fix"])) if "fix" in rule else rule.get("class") == "data-damaged"


def gives_up_data(fix: str) -> bool:
    """Whether advice restores a backup without keeping the present data first, or without saying what that costs.

    >>> gives_up_data("Restore a backup; changes since the backup are lost.")
    True
    >>> gives_up_data("Copy the folder, then restore a backup.")
    True
    >>> gives_up_data("Copy the folder, then restore a backup; changes since the backup are lost.")
    False
    >>> gives_up_data("Copy the file, and correct it. Only if that fails, restore a backup.")
    False
    >>> gives_up_data("Download it again, or restore it from a backup.")
    False
    """
    restore = RESTORING.search(fix)
    if not restore:
        return False
    before = fix[: restore.start()].lower()
    is_kept = "copy" in before or "back up" in before
    is_last_resort = "only if" in before or re.search(r"\blos(t|es)\b", fix) is not None
    return "download" not in before and not (is_kept and is_last_resort)


def fingerprint(rule: dict[str, Any]) -> str:
    text = json.dumps([rule.get(key) for key in ("match", "unless", "fix", "check")], sort_keys=True)
    return hashlib.sha256(text.encode()).hexdigest()[:8]


def problems(folder: pathlib.Path) -> Iterator[str]:
    exempt = set(EXEMPT_RULES.read_text().split())
    for file in sorted(folder.rglob("*.yaml")):
        for mapping in mappings(yaml.safe_load(file.read_text())):
            for part in unsafe_parts(mapping):
                yield f"{file}: this advice deletes data or weakens protection: {part}"
            if lacks_guard(mapping):
                yield f"{file}: this rule needs replaces-data, and a no-match example with a system error: {mapping['match']}"
            if isinstance(mapping.get("fix"), str) and gives_up_data(mapping["fix"]):
                yield f"{file}: this advice has to keep the data before it restores a backup: {mapping['fix']}"
            if lacks_example(mapping) and fingerprint(mapping) not in exempt:
                yield f"{file}: this new or changed rule needs an example: {mapping['match']}"


def main() -> int:
    if len(sys.argv) != 2 or not pathlib.Path(sys.argv[1]).is_dir():
        sys.exit(__doc__)
    found = list(problems(pathlib.Path(sys.argv[1])))
    print(*found, f"{len(found)} problems", sep="\n")
    return int(doctest.testmod().failed > 0 or bool(found))


if __name__ == "__main__":
    sys.exit(main())
