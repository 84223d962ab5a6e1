#!/usr/bin/env python3
"""Provokes the refusals of the cluster commands, follows their advice, and checks that all data is kept.

usage: Tests/EndToEnd/cluster/refusals.py LOGTRIAGE [CASE...]

The engine and the nodes are those of Tests/EndToEnd/cluster/standin_stack.py. Advice that needs real containers is followed
by Tests/EndToEnd/cluster/cluster-lab. A run of all cases fails if neither script follows a kind of `Refusal`.
"""

import contextlib
import json
import os
import re
import sys
import tempfile
import traceback
from collections.abc import Callable
from pathlib import Path
from typing import Any

import yaml
from standin_stack import DATA, Stack

ROOT = Path(__file__).resolve().parents[3]
NODES = ["node1", "node2", "node3"]
SEGMENT = "article/a/lsm/objects/1.db"
REPAIR_SEGMENT = f"repair-shards --yes --segment {SEGMENT} node1"
REPAIR_COLLECTION = "repair-shards --yes --collection Article node1"
SET_ASIDE = "set-aside --yes node2 node3"
START = "start --yes --first node1 --kept node1 node1 node2"
RECOVER = "recover --yes --to node1 node2 node3"
RESTORE_VOTERS = "restore-voters --yes node2 node3 --into"
SPLIT: dict[str, Any] = {"was_split": True, "old": {"node2": {"Article": {2: ("two", 100)}}}}

cases: dict[str, Callable[[], None]] = {}
followed: set[str] = set()
cleanup = contextlib.ExitStack()


def service(number: int) -> dict[str, Any]:
    return {
        "image": "semitechnologies/weaviate:1.32.5",
        "ports": [f"900{number}:8080"],
        "volumes": [f"weaviate-data-{number}:{DATA}"],
        "environment": {"PERSISTENCE_DATA_PATH": DATA, "CLUSTER_HOSTNAME": f"node{number}", "RAFT_JOIN": "node1"},
    }


def owners(**names: str) -> dict[str, str]:
    """By volume, a RAFT state that gives its shard to a name."""
    return {
        volume: json.dumps({"name": "a", "belongsToNodes": [name]}, separators=(",", ":"))
        for volume, name in names.items()
    }


class Cluster:
    """Stand-in nodes with one object in the collection Article; `state` is that of `Stack`."""

    def __init__(self, size: int = 3, **state: Any) -> None:
        folder = Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
        services = {f"node{n}": service(n) for n in range(1, size + 1)}
        volumes: dict[str, Any] = {f"weaviate-data-{n}": {} for n in range(1, size + 1)}
        (folder / "docker-compose.yaml").write_text(yaml.dump({"services": services, "volumes": volumes}))
        self.stack: Any = Stack(folder, Path(sys.argv[1]).resolve(), **state)  # type: ignore[no-untyped-call]
        cleanup.callback(self.stack.close)
        self.stack.cluster.add("Article", {1: ("kept", 500)}, self.stack.factor)  # type: ignore[no-untyped-call, unused-ignore]
        self.file: Path = self.stack.home / "docker-compose.yaml"
        self.message = self.refused_command = ""
        cleanup.callback(self.require_files, self.segments())

    def segments(self) -> set[tuple[int, str]]:
        """The files with objects, wherever they were moved."""
        return {(path.stat().st_ino, path.name) for path in self.stack.home.glob("volumes/**/[0-9].db")}

    def require_files(self, before: set[tuple[int, str]]) -> None:
        assert before and before <= self.segments(), "a file with objects is gone"

    def shell(self, line: str, status: int = 0) -> str:
        # What the test has edited is no change of a command.
        self.stack.output, self.stack.seen = "", self.stack.snapshot()
        assert self.stack.run(line) == status, f"{line}\n{self.stack.output}"
        return str(self.stack.output)

    def run(self, command: str) -> str:
        return self.shell(f"logtriage cluster {command}")

    def refuses(self, kind: str, command: str) -> list[str]:
        """Runs a command that must be refused, and returns the commands in the advice."""
        before = list(self.stack.changes)
        self.message, self.refused_command = self.shell(f"logtriage cluster {command}", 1), command
        assert f"({kind})\nnext: " in self.message, self.message
        if "nothing was changed" in self.message:
            assert self.stack.changes == before, self.stack.changes
        followed.add(kind)
        return re.findall(r"`([^`]+)`", self.message.split("\nnext: ")[1])

    def again(self, more: str = "") -> str:
        return self.run(f"{self.refused_command} {more}")

    def edit(self, node: str, **settings: Any) -> None:
        project = yaml.safe_load(self.file.read_text())
        project["services"].setdefault(node, {}).update(settings)
        self.file.write_text(yaml.dump(project))

    def set_variables(self, node: str, **variables: str) -> None:
        self.edit(node, environment=self.stack.config()[node]["environment"] | variables)

    def did(self, text: str) -> bool:
        return any(text in change for change in self.stack.changes)

    def titles(self) -> list[str]:
        return sorted(title for title, _ in self.stack.cluster.objects["Article"].values())

    def joins(self) -> None:
        """Repairs the split from its first command."""
        for command in SET_ASIDE, START, RECOVER:
            self.run(command)
        assert "verified" in self.run("verify") and self.titles() == ["kept", "two"]

    def moves_to_new_cluster(self, command: str) -> None:
        copy = self.refuses("no-repair-in-place", command)[0]
        new = Cluster(leader_host="new")
        new.stack.cluster.schema.clear()
        new.stack.cluster.objects.clear()
        new.stack.listen()
        self.shell(copy.replace("NEW_URL", f"localhost:{new.stack.ports['node1']}"))
        assert new.titles() == ["kept"] and not self.stack.changes


def case(function: Callable[[], None]) -> None:
    cases[function.__name__] = function


# The stack


@case
def remote_engine() -> None:
    cluster = Cluster(variables={"DOCKER_HOST": "ssh://engine.invalid"})
    cluster.refuses("remote-engine", "save --yes node1")
    cluster.stack.variables = {}
    assert "2 shards" in cluster.again()


@case
def image_of_another_name() -> None:
    cluster = Cluster(1)
    cluster.edit("node1", image="search:1")
    cluster.refuses("no-nodes", "save --yes")
    assert "2 shards" in cluster.again("--services node1")


@case
def independent_servers() -> None:
    cluster = Cluster(**SPLIT)
    cluster.set_variables("node3", RAFT_JOIN="node3")
    assert "add --yes" in cluster.shell("logtriage cluster set-aside node2 node3", 1), "gossip links them"
    cluster.stack.has_gossip = False
    assert cluster.refuses("servers-apart", SET_ASIDE) == ["--services node1,node2", "--services node3"]
    cluster.refuses("servers-apart", "verify")
    assert "ready" in cluster.run("wait")
    cluster.run("verify --no-split --services node3")


@case
def mistyped_node() -> None:
    cluster = Cluster(1)
    cluster.refuses("unknown-node", "save --yes nod1")
    assert "2 shards" in cluster.run("save --yes " + re.findall(r"Name one of (\w+)", cluster.message)[0])


@case
def refused_key() -> None:
    cluster = Cluster(flags="--no-container-key", **SPLIT)
    cluster.stack.keys = dict.fromkeys(NODES, "admin-secret")
    cluster.refuses("key-refused", SET_ASIDE)
    cluster.stack.variables = {"WEAVIATE_API_KEY": "admin-secret"}
    cluster.joins()


@case
def stopped_nodes() -> None:
    for down, command, change in [
        (NODES, "fill --yes", "PUT schema/Article"),
        (NODES, "copy-raft --yes --from node1 node2", "raft.broken"),
        (["node3"], REPAIR_SEGMENT, "node1/damaged"),
    ]:
        cluster = Cluster(down=down, stale=["node2"])
        cluster.shell(cluster.refuses("nodes-not-ready", command)[0])
        assert not cluster.did("up"), "a container was recreated"
        if change == "raft.broken":
            # A node with a damaged RAFT store ends right after its start.
            cluster.stack.stopped.add("node2")
        cluster.again()
        assert cluster.did(change), cluster.stack.changes


# Joining a split cluster


@case
def missing_image() -> None:
    cluster = Cluster(has_images=False, **SPLIT)
    cluster.shell(cluster.refuses("image-missing", SET_ASIDE)[0])
    cluster.joins()


@case
def older_image() -> None:
    cluster = Cluster(image="semitechnologies/weaviate:1.39.0", room=90_000, **SPLIT)
    for node in NODES:
        cluster.refuses("image-older", SET_ASIDE)
        cluster.edit(node, image=re.findall(r"back to (\S+),", cluster.message)[0])
    cluster.joins()


@case
def taken_port() -> None:
    cluster = Cluster(down=["node3"], taken=["node3"], **SPLIT)
    cluster.refuses("port-taken", SET_ASIDE)
    cluster.stack.taken = ()
    cluster.joins()


@case
def node_that_does_not_answer() -> None:
    cluster = Cluster(silent=["node3"], **SPLIT)
    cluster.shell(cluster.refuses("node-silent", SET_ASIDE)[0])
    cluster.stack.silent = ()
    cluster.stack.changes.clear()
    cluster.joins()


@case
def no_room() -> None:
    cluster = Cluster(room=1, **SPLIT)
    cluster.refuses("no-room", SET_ASIDE)
    cluster.stack.room = 9000
    cluster.joins()


@case
def snapshot_that_fails() -> None:
    cluster = Cluster(**SPLIT, waives_snapshot=False)
    cluster.refuses("no-snapshot", SET_ASIDE)
    assert not cluster.did("before-repair") and not cluster.stack.stopped
    # These nodes are split until the first change.
    cluster.stack.changes.clear()
    cluster.again("--no-backup")
    cluster.joins()


@case
def no_room_below_the_read_only_threshold() -> None:
    cluster = Cluster(**SPLIT)
    cluster.set_variables("node3", DISK_USE_READONLY_PERCENTAGE="10")
    cluster.refuses("no-room", SET_ASIDE)
    cluster.set_variables("node3", DISK_USE_READONLY_PERCENTAGE="50")
    cluster.joins()


@case
def no_port_for_temporary_nodes() -> None:
    cluster = Cluster(**SPLIT)
    cluster.run(SET_ASIDE)
    cluster.run(START)
    ports = yaml.safe_load(cluster.file.read_text())["services"]["node1"]["ports"]
    cluster.edit("node1", ports=ports + [f"{n}:{n}" for n in range(64000, 64500)])
    cluster.refuses("no-free-ports", f"{RECOVER} --port 64000")
    cluster.joins()


@case
def kept_node_named_for_recovery() -> None:
    cluster = Cluster(**SPLIT)
    cluster.run(SET_ASIDE)
    cluster.run(START)
    cluster.refuses("no-old-data", f"{RECOVER} node1")
    cluster.joins()


@case
def start_before_the_data_is_aside() -> None:
    cluster = Cluster(fails="stop", **SPLIT)
    cluster.shell(f"logtriage cluster {SET_ASIDE}", 1)
    cluster.stack.fails = None
    cluster.stack.changes.clear()
    cluster.shell(cluster.refuses("not-set-aside", START)[0])
    cluster.joins()


@case
def marks_stand_in_for_the_journal() -> None:
    for loss in "rm *-repair.json", "truncate -s 20 *-repair.json":
        cluster = Cluster(**SPLIT)
        cluster.run(SET_ASIDE)
        cluster.shell(loss)
        cluster.refuses("repair-open", "verify")
        cluster.joins()


@case
def damaged_journal_of_an_older_release() -> None:
    cluster = Cluster(**SPLIT)
    cluster.run(SET_ASIDE)
    cluster.run(START)
    cluster.shell("truncate -s 20 *-repair.json && rm -r volumes/*/before-repair/.repair")
    _, rename, recover = cluster.refuses("journal-unreadable", "verify")
    cluster.shell(rename)
    early = cluster.again()
    assert "rm -r" not in early and "verified" not in early and "before-repair of node2" in early, early
    cluster.shell(f"{recover} --port {cluster.stack.free_port}")
    assert f"rm -r {DATA}/before-repair" in cluster.again() and cluster.titles() == ["kept", "two"]


# Names and compose files


@case
def name_on_the_wrong_volume() -> None:
    cluster = Cluster(content=owners(node1="node2", node2="node1"))
    cluster.refuses("wrong-name", "verify --names")
    cluster.set_variables("node1", CLUSTER_HOSTNAME="node2")
    cluster.set_variables("node2", CLUSTER_HOSTNAME="node1")
    cluster.again()


@case
def kept_node_without_a_name() -> None:
    cluster = Cluster(**SPLIT)
    cluster.edit("node1", environment={"PERSISTENCE_DATA_PATH": DATA})
    cluster.refuses("no-node-name", SET_ASIDE)
    cluster.set_variables("node1", CLUSTER_HOSTNAME=re.findall(r'"(.*)" for node1', cluster.message)[0])
    cluster.joins()


@case
def forgotten_name() -> None:
    cluster = Cluster(content=owners(node1="ash", node2="birch", node3="cedar"))
    cluster.shell(cluster.refuses("no-fitting-name", "restore-names --yes ash birch")[0])
    cluster.run("verify --names")


@case
def two_volumes_of_one_name() -> None:
    cluster = Cluster(2, files=["own/raft/raft.db"], content=owners(node1="ash", node2="ash", own="birch"))
    assert not cluster.refuses("no-fitting-name", "restore-names --yes ash birch")
    cluster.shell("cd volumes && mv node2 other && mv own node2")
    cluster.again()
    cluster.run("verify --names")


@case
def setting_that_cannot_be_edited() -> None:
    cluster = Cluster(2, content=owners(node1="ash", node2="birch"))
    # Compose reads such a file from a registry; the stand-in reads the one in its folder.
    cluster.refuses("file-not-editable", "restore-names --yes -f oci://registry.invalid/stack ash birch")
    for node, name in re.findall(r"(node\d) (\w+)", cluster.message.splitlines()[0]):
        cluster.set_variables(node, CLUSTER_HOSTNAME=name)
    assert "has its old name" in cluster.again()


def survivor() -> Cluster:
    """One node, beside the volumes of two voters whose services were removed."""
    names = {f"shop_weaviate-data-{n}": f"node{n}" for n in (2, 3)}
    files = [f"{volume}/{path}" for volume in names for path in ("raft/raft.db", SEGMENT)]
    return Cluster(1, files=files, content=owners(**names))


@case
def mistyped_compose_file() -> None:
    cluster = survivor()
    cluster.refuses("file-unreadable", f"{RESTORE_VOTERS} compose.yaml")
    cluster.run(f"{RESTORE_VOTERS} {cluster.file.name} --port {cluster.stack.free_port}")
    assert "shop_weaviate-data-3" in cluster.file.read_text()


@case
def service_that_cannot_be_copied() -> None:
    cluster = survivor()
    cluster.file.write_text(json.dumps(yaml.safe_load(cluster.file.read_text())))
    cluster.refuses("file-not-editable", f"{RESTORE_VOTERS} {cluster.file.name} --port {cluster.stack.free_port}")
    for number in re.findall(r"node(\d) with the external volume shop_weaviate-data-\1", cluster.message):
        cluster.edit(f"node{number}", **service(int(number)))
    assert "each voting node has a service" in cluster.again()


@case
def voters_without_volumes() -> None:
    cluster = Cluster(1)
    cluster.refuses("no-voter-volume", f"{RESTORE_VOTERS} {cluster.file.name}")
    for number in 2, 3:
        cluster.edit(f"node{number}", **service(number))
    assert "each voting node has a service" in cluster.again()


# Shards and disks


@case
def segment_without_its_path() -> None:
    cluster = Cluster()
    cluster.refuses("not-a-segment", "repair-shards --yes --segment 1.db node1")
    cluster.run(f"repair-shards --yes --segment {DATA}/{SEGMENT} node1")
    assert cluster.did("node1/damaged")


@case
def mistyped_collection() -> None:
    cluster = Cluster()
    cluster.shell(cluster.refuses("unknown-collection", "repair-shards --yes --collection Articles node1")[0])
    assert "it has (Article)" in cluster.message
    cluster.run(REPAIR_COLLECTION)
    assert cluster.did("node1/damaged")


@case
def other_replicas_differ() -> None:
    cluster = Cluster(counts={"node1": None, "node2": 9, "node3": 8})
    cluster.shell(cluster.refuses("counts-differ", REPAIR_SEGMENT)[0])
    cluster.again()
    assert cluster.did("node1/damaged")


@case
def conflict_beside_a_closed_replica() -> None:
    """Async replication would decide the conflict, so it stays off."""
    cluster = Cluster(counts={"node1": None}, deleted=["node3"])
    cluster.refuses("no-repair-in-place", "fill --yes")
    assert not cluster.stack.cluster.schema["Article"]["replicationConfig"].get("asyncEnabled")


@case
def replica_with_newer_objects() -> None:
    cluster = Cluster(stale=["node2", "node3"])
    cluster.shell(cluster.refuses("replicas-differ", REPAIR_COLLECTION)[0])
    cluster.again()
    assert cluster.did("node1/damaged")


@case
def conflicts_on_a_terminal() -> None:
    """Only a choice answers the question; an empty line, "yes" and the end of the input delete nothing."""
    cluster = Cluster(deleted=["node1", "node3"])
    keyboard, terminal = os.openpty()
    for descriptor in keyboard, terminal:
        cleanup.callback(os.close, descriptor)
    for typed in b"\n\x04", b"yes\nskip\n", b"\x04", b"yes\nnode1,node3\n":
        assert cluster.titles() == ["kept"]
        os.write(keyboard, typed)
        cluster.stack.output = ""
        status = cluster.stack.run("logtriage cluster fill --read --yes", stdin=terminal)
        assert re.search("held by node2.*\n *deleted on node1, node3", cluster.stack.output), cluster.stack.output
        assert "Type the nodes to trust" in cluster.stack.output, cluster.stack.output
        assert (status == 0) == typed.endswith(b"node3\n"), cluster.stack.output
    assert cluster.titles() == []


@case
def closed_data_port() -> None:
    cluster = Cluster(deleted=["node1", "node3"], closed_data_ports=["node3"])
    cluster.refuses("replicas-silent", "fill --read --yes --trust node1")
    assert "of node3" in cluster.message and not cluster.stack.changes
    cluster.stack.closed_data_ports = []
    cluster.again()
    assert cluster.titles() == []


@case
def start_after_missed_deletes() -> None:
    """The strategy changes before the stopped node starts, and returns when its conflicts are resolved."""
    cluster = Cluster(deleted=["node1", "node3"], down=["node2"])
    cluster.stack.cluster.schema["Article"]["replicationConfig"]["deletionStrategy"] = "TimeBasedResolution"
    cluster.shell("logtriage cluster up", 1)
    assert not cluster.stack.changes
    cluster.run("up --yes")
    assert "NoAutomatedResolution" in cluster.stack.changes[0] and cluster.stack.changes[1].startswith("up")
    cluster.shell(cluster.refuses("missed-deletes", "fill --yes")[-1])
    assert cluster.titles() == [] and "TimeBasedResolution" in cluster.stack.changes[3], cluster.stack.changes


@case
def start_unprotected() -> None:
    cluster = Cluster(down=["node3"], version="1.27.10")
    settings = cluster.stack.cluster.schema["Article"]["replicationConfig"]
    settings.update(deletionStrategy="TimeBasedResolution", asyncEnabled=True)
    for node in NODES:
        cluster.edit(node, image="semitechnologies/weaviate:1.27.10")
    cluster.shell(cluster.refuses("start-unprotected", "up --yes --no-recreate")[1])
    assert "verified" in cluster.run("verify") and cluster.titles() == ["kept"]


@case
def start_with_runtime_overrides() -> None:
    cluster = Cluster(down=["node3"], version="1.27.27")
    settings = cluster.stack.cluster.schema["Article"]["replicationConfig"]
    settings.update(deletionStrategy="TimeBasedResolution", asyncEnabled=True)
    for node in NODES:
        cluster.edit(node, image="semitechnologies/weaviate:1.27.27")
    cluster.set_variables("node2", RUNTIME_OVERRIDES_ENABLED="true")
    start = cluster.refuses("start-unprotected", "up --yes")[0]
    assert "the runtime overrides of node2" in cluster.message
    cluster.set_variables("node2", RUNTIME_OVERRIDES_ENABLED="false")
    assert "with async replication off" in cluster.shell(start)


@case
def missed_deletes() -> None:
    cluster = Cluster(deleted=["node1", "node3"], variables={"WEAVIATE_API_KEY": "admin-secret"})
    cluster.stack.keys = dict.fromkeys(NODES, "admin-secret")
    cluster.stack.cluster.schema["Article"]["replicationConfig"]["deletionStrategy"] = "NoAutomatedResolution"
    accept = cluster.refuses("missed-deletes", "fill --read --yes")[0].replace("SERVICES", "node1,node3")
    cluster.refuses("unknown-node", "fill --yes --trust node1,node4")
    assert "--trust" in cluster.shell("logtriage cluster fill --yes --conflicts majority", 2)
    assert cluster.titles() == ["kept"]
    output = cluster.shell(accept)
    assert cluster.titles() == []
    assert {path.stat().st_mode & 0o777 for path in cluster.stack.home.glob("*-conflicts-*/*.jsonl")} == {0o600}
    restore = re.findall(r"`([^`]*--restore[^`]*)`", output)[0]
    cluster.shell(restore.replace(" --yes", ""), 1)
    assert cluster.titles() == []
    cluster.shell(restore)
    assert cluster.titles() == ["kept"]
    assert "verified" in cluster.run("verify")


@case
def shard_without_second_replica() -> None:
    Cluster(has_lone_shard=True).moves_to_new_cluster(REPAIR_COLLECTION)


@case
def other_replicas_count_nothing() -> None:
    Cluster(counts={"node2": None}).moves_to_new_cluster(REPAIR_SEGMENT)


@case
def last_copy_of_an_index() -> None:
    path = "article/a/lsm/property_title/3.db"
    Cluster(factor=1, files=[f"node1/{path}"]).moves_to_new_cluster(f"repair-shards --yes --segment {path} node1")


@case
def release_without_rebuild() -> None:
    Cluster(factor=1, version="1.27.27").moves_to_new_cluster(REPAIR_COLLECTION)


@case
def rebuild_without_its_settings() -> None:
    cluster = Cluster(factor=1)
    cluster.refuses("rebuild-disabled", REPAIR_COLLECTION)
    cluster.set_variables("node1", **dict.fromkeys(re.findall(r"[A-Z]+_[A-Z_]+", cluster.message), "true"))
    cluster.again()
    assert cluster.did("rebuild/vector")


@case
def full_disk() -> None:
    for command, change in ("repair-disk --yes", "restart node2"), ("writable --yes", "READY"):
        cluster = Cluster(full=["node2"], read_only=True)
        cluster.refuses("disk-full", command)
        cluster.stack.make_room()
        cluster.again()
        assert cluster.did(change)


@case
def disk_that_has_room_again() -> None:
    cluster = Cluster()
    cluster.refuses("no-disk-full", "repair-disk --yes")
    cluster.again("node2")
    assert cluster.did("restart node2")


def main() -> int:
    names, failures = sys.argv[2:] or list(cases), 0
    for name in names:
        try:
            with cleanup:
                cases[name]()
        except AssertionError:
            failures += 1
            print(f"FAILED  {name}\n{traceback.format_exc(limit=-2)}", flush=True)
    print(f"{len(names) - failures} of {len(names)} cases follow a refusal and keep the data")
    source = (ROOT / "Sources/Weaviate/WeaviateAdmin/Repair/RepairError.swift").read_text()
    kinds = set(re.findall(r'case \w+ = "([\w-]+)"', source))
    in_lab = set(re.findall(r'refusal\("([\w-]+)"', (ROOT / "Tests/EndToEnd/cluster/cluster-lab").read_text()))
    unmatched = set() if sys.argv[2:] else kinds ^ (followed | in_lab)
    if unmatched:
        print("FAILED  these kinds lack a test, or do not exist:", *sorted(unmatched))
    return int(bool(failures or unmatched))


if __name__ == "__main__":
    sys.exit(main())
