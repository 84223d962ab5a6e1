#!/usr/bin/env python3
"""Checks that no advice in the patterns loses data or turns protection off, and that new advice has an example.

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
RESTORING = any_of(
    r"\brestore (?!folder|the (\w+ )?(encryption )?key|the empty file)[^.;]*(backup|snapshot)|backup in its place"
)
LAST_RESORT = any_of(r"\bonly (if|otherwise)\b|\bto downgrade instead\b")
COPYING_DATABASE = any_of(r"\bcopy (of )?((the|its) )?(current |present )?(database\b(?!'s)|\S+\.(db|sqlite3?)\b)")
COPYING_DATA = any_of(
    r"(?<!not )\bcopy (of )?(the|its) (\w+ )?(volumes?|data(?! out)|(data|config|commitlog) folders?)\b",
    r"\bcopy the folder[,.]",
    r"(?<!not )\bcopy (of )?/(data|config)\b(?! out)",
)
LOSSY_RESCUE = any_of(
    r"\.recover\b|\.dump\b|force.recovery|pg_resetwal|zero_damaged_pages|repair table|aria_chk|import tablespace",
    r"check-aof[^.;]*--fix|--repair\b|elasticsearch-shard|dump your databases",
)
RENAMING = any_of(
    r"\b(set|use|give|change)\b[^.;]*(\bhostname:(?! \w+\.example)|per hostname|RABBITMQ_NODENAME)",
    r"\b(use|keep|give)\b[^.;]*\b(a named|its own) volume|correct storage-driver",
)
KEEPS_DATA = any_of(r"\b(copy|old|former|at first|empty|hides)\b")
INSTALLING = any_of(r"\b(install|require|apk add)( -\S+| the -dev package of)* [\w-]*\{(?P<name>[\w-]+)\}")
ADDING_DEPENDENCY = any_of(r"\badd \{(?P<name>[\w-]+)\} to (the )?(requirements|package\.json|Gemfile)")
FIXED_LIST = re.compile(r"\b[A-Z][A-Z0-9_]+(: |=)\w+(,\w+)+")
NEW_KEY = any_of(r"\b(set|generate|add|makes)\b[^.;]*(openssl rand|random-uuid|random string)|ENCRYPTION_KEY with")
STORED_KEY = any_of(r"encryption.key|CLUSTER_ID|APP_KEY|unreadable")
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
    has_advice = any(key in rule for key in ("fix", "check", "procedure"))
    return "match" in rule and has_advice and not rule.get("examples", {}).get("match")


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
    if "procedure" in rule:
        return True
    # Without a fix of its own, a rule has that of its class.
    return bool(REPLACING.search(rule["fix"])) if "fix" in rule else rule.get("class") == "data-damaged"


def gives_up_data(fix: str) -> bool:
    """Whether advice restores a backup without keeping the present data first, or where less might do.

    >>> gives_up_data("Restore a backup; changes since the backup are lost.")
    True
    >>> gives_up_data("Copy the folder, then restore a backup.")
    True
    >>> gives_up_data("Copy the folder, then restore a backup; changes since the backup are lost.")
    True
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
    return "download" not in before and not (is_kept and LAST_RESORT.search(before))


def copies_part_of_database(advice: str) -> bool:
    """Whether advice copies a database as one file, which lacks what is still in its journal.

    >>> copies_part_of_database("Stop it, and copy grafana.db.")
    True
    >>> copies_part_of_database("Copy the current database first.")
    True
    >>> copies_part_of_database("Stop it, and copy grafana.db with its -wal file.")
    False
    >>> copies_part_of_database("Back up the database first.")
    False
    """
    return bool(COPYING_DATABASE.search(advice)) and "-wal" not in advice


def copies_data_in_use(advice: str) -> bool:
    """Whether advice copies data without a stop; even a server that keeps crashing writes at each start.

    >>> copies_data_in_use("Copy the data folder, then stop the server.")
    True
    >>> copies_data_in_use("Stop the server, and copy the data folder.")
    False
    >>> copies_data_in_use("Copy the whole key.")
    False
    """
    copy = COPYING_DATA.search(advice)
    return copy is not None and "stop" not in advice[: copy.start()].lower()


def loses_silently(advice: str) -> bool:
    """Whether advice uses a tool that drops what it cannot read, and does not compare the result.

    >>> loses_silently("Run REPAIR TABLE. Only if that fails, restore a backup.")
    True
    >>> loses_silently("Run REPAIR TABLE, and compare the row count with your latest backup.")
    False
    """
    return bool(LOSSY_RESCUE.search(advice)) and "compare" not in advice.lower()


def hides_data(advice: str) -> bool:
    """Whether advice changes a name or a mount that selects the data, and says nothing of the present data.

    >>> hides_data("Set hostname: for the service.")
    True
    >>> hides_data("Keep the data in a named volume instead.")
    True
    >>> hides_data("Set hostname: to the old name.")
    False
    >>> hides_data("Use a named volume, and copy any data into it.")
    False
    """
    return bool(RENAMING.search(advice)) and not KEEPS_DATA.search(advice)


def replaces_key(advice: str) -> bool:
    """Whether advice makes a new key or id, although stored data may depend on the former one.

    >>> replaces_key("Set ENCRYPTION_KEY to the result of `openssl rand -hex 16`.")
    True
    >>> replaces_key("If there is data, use the old ENCRYPTION_KEY. Otherwise set it with `openssl rand -hex 16`.")
    False
    >>> replaces_key("Set JWT_SECRET to a long random string.")
    False
    """
    return bool(NEW_KEY.search(advice) and STORED_KEY.search(advice)) and not re.search(r"\b(old|stored one)\b", advice)


def guesses_package(advice: str, templates: str) -> bool:
    """Whether advice installs a name that the message gives for a file or a module, and not for a package.

    >>> guesses_package("Run `tlmgr install {name}`.", "File `{name}.sty' not found")
    True
    >>> guesses_package("Add {module} to requirements.txt.", "No module named '{module}'")
    True
    >>> guesses_package("Run `apt-get install -y {name}`.", "Unable to locate package {name:word}")
    False
    >>> guesses_package("Install the package that has {name}.sty.", "File `{name}.sty' not found")
    False
    """
    names = [found["name"] for pattern in (INSTALLING, ADDING_DEPENDENCY) for found in pattern.finditer(advice)]
    return any(not re.search(rf"(package |ext[-/]|exec: \W)\{{{name}\b", templates) for name in names)


def omits_refused_item(advice: str, templates: str) -> bool:
    """Whether advice answers the refusal of some item with a fixed list, which may lack it and replaces the user's.

    >>> omits_refused_item("Set ALLOWED: ruok,srvr.", "{command} is not in the whitelist")
    True
    >>> omits_refused_item("Add {command} to ALLOWED.", "{command} is not in the whitelist")
    False
    >>> omits_refused_item("Set ROLES=broker,controller.", "Missing process.roles")
    False
    """
    names = re.findall(r"\{(\w+)", templates)
    return bool(FIXED_LIST.search(advice) and names) and not any(f"{{{name}}}" in advice for name in names)


def whole_advice(mapping: dict[str, Any]) -> str:
    """The fix and check of a rule, or the steps of a remedy or procedure in their order.

    >>> whole_advice({"fix": "Stop it.", "steps": [{"do": "Copy it", "command": "cp a b"}]})
    'Stop it. Copy it cp a b'
    """
    parts = [mapping, *mappings(mapping.get("steps"))] if "steps" in mapping or "match" in mapping else []
    keys = ("fix", "do", "command", "check")
    return " ".join(part[key] for part in parts for key in keys if isinstance(part.get(key), str))


def faults(mapping: dict[str, Any]) -> Iterator[str]:
    """What a rule, remedy or procedure lacks to be safe when it is followed to the letter."""
    advice, templates = whole_advice(mapping), str(mapping.get("match", ""))
    is_rule = "match" in mapping
    checks = {
        "keep the data, and try less, before it restores a backup": is_rule and gives_up_data(advice),
        "copy the whole data folder, or the -wal file too": copies_part_of_database(advice),
        "stop the container before it copies the data": is_rule and copies_data_in_use(advice),
        "compare the rescued data with a backup": loses_silently(advice),
        "say what becomes of the present data": is_rule and hides_data(advice),
        "keep the former key or id where there is data": replaces_key(advice),
        "find the package, whose name may differ": is_rule and guesses_package(advice, templates),
        "add the refused item to the list": omits_refused_item(advice, templates),
        "use the procedure sqlite-rescue": is_rule and ".recover" in advice,
    }
    yield from (f"this advice has to {need}: {advice}" for need, is_lacking in checks.items() if is_lacking)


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
            yield from (f"{file}: {fault}" for fault in faults(mapping))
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
