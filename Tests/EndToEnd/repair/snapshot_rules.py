#!/usr/bin/env python3
"""Checks on a real engine that neither a snapshot nor its restore can cause a loss.

usage: Tests/EndToEnd/repair/snapshot_rules.py LOGTRIAGE [CASE...]

`any_step` disturbs a restore at a few seeded calls of the engine, and at each one with LOGTRIAGE_SWEEP=all.
"""

import contextlib
import os
import pathlib
import random
import shlex
import shutil
import subprocess
import sys
from collections.abc import Iterator

from harness import BASE, Project, Skip, require_images, run_cases, shell, until
from restore import APP, FIX, POSTGRES, Stack, broken

# A careful person, who agrees to all but a change without a snapshot. With --yes, a service that holds data is not changed.
PERSON = """import os, pty, sys
pid, terminal = pty.fork()
if pid == 0:
    os.execve(sys.argv[1], sys.argv[1:], os.environ | {"TERM": "dumb"})
said = b""
try:
    while text := os.read(terminal, 4096):
        os.write(1, text)
        said += text
        if said.lower().endswith(b"[y/n] "):
            os.write(terminal, b"n\\n" if b"without a snapshot" in said.splitlines()[-1] else b"y\\n")
except OSError:
    pass
sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))"""
ASKED = f"{sys.executable} -c {shlex.quote(PERSON)} {FIX.replace(' --yes', '')}"

# Names, owners, modes, links and contents.
DESCRIBE = "find . -printf '%p %U:%G %m %y %l\\n' | sort; find . -type f -exec md5sum {} + | sort"
FILL = "mkdir -p a/b; seq 90000 > a/b/numbers; echo 1 > .hidden; ln -s a/b link; chown -R 70:71 a; chmod 750 a"
CHANGE = "rm -r a/b; seq 70000 > later; echo 2 > .hidden"


def app(mounts: str, others: str = "") -> str:
    return APP.replace("[./src:/app]", f"[./src:/app, {mounts}]") + others


def inside(stack: Stack, script: str, folder: str = "/data", options: str = "") -> str:
    """Runs a script on the mounts of the application."""
    container = f"{stack.project.name}-api-1"
    return stack.project.run(f"docker run --rm {options} --volumes-from {container} -w {folder} {BASE} sh -c {shlex.quote(script)}")


@contextlib.contextmanager
def with_files(name: str, mounts: str = "data:/data", others: str = "") -> Iterator[Stack]:
    with broken(name, None, app=app(mounts, others)) as stack:
        inside(stack, FILL)
        try:
            yield stack
        finally:
            stack.project.run(f"docker run --rm -v {stack.project.root}:/all {BASE} sh -c 'rm -rf /all/disk /all/*/disk'")


def refuses_restore(stack: Stack, reason: str) -> None:
    present = inside(stack, DESCRIBE)
    said = stack.restore(status=1)
    assert reason in said and "Nothing was changed" in said and inside(stack, DESCRIBE) == present, said
    assert "api" in stack.project.run("docker compose ps --services").split()


def restore_with_mishap(stack: Stack, step: int, mishap: str) -> int:
    """Runs the restore with an engine that does something else at one call; returns the number of calls."""
    folder, engine = stack.project.root / "engine", shutil.which("docker")
    folder.mkdir(exist_ok=True)
    (folder / "calls").write_text("")
    (folder / "docker").write_text(
        f'#!/bin/sh\necho >> {folder}/calls\nengine() {{ {engine} "$@"; }}\ncalls=$(wc -l < {folder}/calls)\n'
        f'if [ "$calls" -ge {step} ]; then first=$((calls == {step})); {mishap}; fi\nexec {engine} "$@"\n'
    )
    (folder / "docker").chmod(0o755)
    environment = stack.project.environment | {"PATH": f"{folder}:{os.environ['PATH']}"}
    shell(f"sh {stack.script}", env=environment, stderr=subprocess.STDOUT, start_new_session=True)
    return len((folder / "calls").read_text())


MISHAPS = [
    "[ $first = 0 ] || exit 1",
    "exit 1",
    "kill -KILL 0",
    'head -c 200000 | engine "$@"; kill -KILL 0',
    "[ $first = 0 ] || kill -INT 0",
]


def any_step() -> str:
    """After a failure or a kill, the files are whole or marked as unfinished, and the next run restores them."""
    with with_files("steps", "data:/data, ./disk:/more") as stack:

        def files() -> str:
            return inside(stack, f"{DESCRIBE}; cd /more; {DESCRIBE}")

        change = f"{CHANGE}; cd /more; {CHANGE}"
        inside(stack, FILL, "/more")
        saved = files()
        stack.fix(command=ASKED)
        inside(stack, change)
        steps = restore_with_mishap(stack, 10**6, ":")
        seeded = random.Random(int(os.environ.get("LOGTRIAGE_SEED", "1")))
        # The last third of the calls replaces the files.
        chosen = [seeded.randrange(1, steps * 2 // 3), *seeded.sample(range(steps * 2 // 3, steps), 4)]
        if os.environ.get("LOGTRIAGE_SWEEP") == "all":
            chosen = list(range(1, steps + 1))
        for number, step in enumerate(chosen):
            assert files() == saved
            inside(stack, f"{change}; echo round-{number}-only > own")
            former, mishap = files(), MISHAPS[number % len(MISHAPS)]
            restore_with_mishap(stack, step, mishap)
            assert (stack.script.parent / "restoring").exists() or files() in (former, saved), (step, mishap)
            said = stack.restore()
            assert files() == saved, (step, mishap, said)
            kept = stack.project.run(f"grep -l round-{number}-only {stack.script.parent}/before-restore-*/2.tar")
            assert "api" in stack.project.run("docker compose ps --services").split(), (step, mishap)
        stack.project.run(f"sh {pathlib.Path(kept.split()[0]).parent}/restore.sh")
        assert files() == former
        assert not shell(f"docker ps -aq --filter name=logtriage-snapshot-{stack.script.parent.name[-8:]}").stdout
        return f"{len(chosen)} of {steps} calls"


def released() -> None:
    """A snapshot of version 0.3.0 gets today's restore from any command, unless its restore is unfinished."""
    with with_files("released") as stack:
        saved, project = inside(stack, DESCRIBE), stack.project
        folder = project.root / "logtriage/snapshots/shop-api-2027-01-09-0123abcd"
        folder.mkdir(parents=True)
        text = (pathlib.Path(__file__).parent / "restore-0.3.0.sh").read_text()
        text = text.replace("/srv/shop", str(project.folder)).replace("shop", project.name).replace("0123abcd", f"{os.getpid():08}")
        script = folder / "restore.sh"
        script.write_text(text)
        project.run(f"docker compose start && sh {script} take")
        stack.said = f"To restore api from its backup: sh {script}"
        (folder / "restoring").touch()
        project.run("$LT memory")
        assert script.read_text() == text
        (folder / "restoring").unlink()
        project.run(f"{ASKED} && $LT memory")
        inside(stack, f"{CHANGE}; python3 -c 'import os; os.setxattr(\"later\", \"user.name\", b\"x\")'")
        refuses_restore(stack, "user.name of later")
        inside(stack, "rm later")
        assert "This returns api to 20" in stack.restore() and inside(stack, DESCRIBE) == saved


def whole() -> None:
    """Each writable mount is copied, whatever its name, and of a shared volume only the service's own part."""
    part = "{{type: volume, source: wal, target: /shared, volume: {{subpath: {}}}}}"
    if int(shell("docker version -f '{{.Server.Version}}'").stdout.split(".")[0]) < 26:
        raise Skip("subpaths need a current engine")
    other = f"  other: {{image: {BASE}, init: true, command: sleep 900, volumes: [{part.format('other')}]}}\n"
    with with_files("whole", "data:/data, ./disk:/var/cache/backups") as stack:
        project = stack.project
        (project.folder / "compose.yaml").write_text(app(f"data:/data, ./disk:/var/cache/backups, {part.format('api')}", other))
        project.run(f"docker run --rm -v {project.name}_wal:/v {BASE} mkdir -p /v/api /v/other && docker compose up -d")
        inside(stack, "echo old > /shared/state; echo old > /var/cache/backups/state")
        until(lambda: project.run("$LT || true").startswith("FAULTY"), "the stack does not fail")
        stack.fix("/app of api holds the project", command=ASKED)
        inside(stack, "rm /shared/state /var/cache/backups/state")
        project.run("docker compose exec -T other touch /shared/later")
        assert "other" not in stack.restore()
        assert inside(stack, "cat /shared/state /var/cache/backups/state").split() == ["old", "old"]
        project.run("docker compose exec -T other test -e /shared/later")


def waived() -> None:
    """What cannot be copied stops the change; --no-backup waives that, and the rest is still taken."""
    with with_files("waived", "data:/data, wal:/marked") as stack:
        inside(stack, "python3 -c 'import os; open(\"f\", \"w\"); os.setxattr(\"f\", \"user.name\", b\"x\")'", "/marked")
        saved = inside(stack, DESCRIBE)
        stack.refuses("no snapshot of api (/marked): a copy would lack the extended attribute user.name of f", ASKED)
        stack.fix("There is no snapshot of api (/marked)", command=f"{ASKED} --no-backup")
        inside(stack, f"{CHANGE}; touch /marked/later")
        assert "lacks api (/marked)" in stack.restore() and inside(stack, DESCRIBE) == saved
        inside(stack, "test -e /marked/later")


def state_folder() -> None:
    """A mount that holds the snapshots is neither copied nor replaced, also behind a link."""
    with with_files("state", "../disk:/data") as stack:
        root = stack.project.root
        inside(stack, "mkdir -m 777 state")
        (root / "link").symlink_to(root / "disk/state")
        stack.refuses("it holds the folder of the snapshots", f"XDG_STATE_HOME={root}/link {ASKED}")
        stack.fix(command=ASKED)
        stack.said = stack.said.replace(str(stack.script.parent), shutil.move(stack.script.parent, f"{root}/link/moved"))
        said = stack.restore(status=1)
        assert "it holds the folder of the snapshots" in said and (root / "disk/state/moved/1.tar").stat().st_size, said


def other_mounts() -> None:
    """A restore replaces neither another container's data, nor files that it could only delete in part."""
    with with_files("mounts", "./disk:/data") as stack:
        stack.fix(command=ASKED)
        name = f"{stack.project.name}-inner"
        stack.project.run(f"docker create --name {name} -v {stack.project.folder}/disk/a:/a {BASE} true")
        try:
            refuses_restore(stack, f"data of the container {name}")
        finally:
            stack.project.run(f"docker rm {name}")
        inside(stack, "chattr +i .hidden", options="--cap-add LINUX_IMMUTABLE")
        try:
            refuses_restore(stack, "cannot be replaced")
        finally:
            inside(stack, "chattr -i .hidden", options="--cap-add LINUX_IMMUTABLE")
        stack.project.run("sed -i 's|./disk:|data:|' compose.yaml && docker compose up -d")
        refuses_restore(stack, "no longer has")
        stack.project.run("docker compose down -t 0")
        assert "no longer mounts" in stack.restore(status=1)


def inner_disk() -> None:
    """A restore does not empty a disk that the host has mounted inside the folder since."""
    with with_files("disk", "./disk:/data") as stack:
        stack.fix(command=ASKED)
        inner = stack.project.folder / "disk/a/b"
        if shell(f"mount -t tmpfs none {inner}", stderr=subprocess.STDOUT).returncode:
            raise Skip("only root can mount a disk")
        try:
            (inner / "own").write_text("only here")
            refuses_restore(stack, "another disk is mounted in it")
            assert (inner / "own").read_text() == "only here"
        finally:
            stack.project.run("docker compose down -t 0")
            shell(f"umount {inner}")


def void_copy() -> None:
    """A copy during which a writer ran is no snapshot, and holes count as data."""
    with with_files("void") as stack:
        api = f"{stack.project.name}-api-1"
        for action in [f"docker run --rm --volumes-from {api} {BASE} touch /data/.hidden", f"docker start {api}"]:
            said = stack.disturbed(ASKED, f"{action} >&2", "cp\\ logtriage-snapshot*").stdout
            assert "therefore void" in " ".join(said.split()) and "To restore" not in said, said
        inside(stack, "truncate -s 1100M holes")
        stack.fix("A snapshot of api (1,10", status=1)


WRITER = """import sqlite3, sys, time
db = sqlite3.connect("/data/shop.db", isolation_level=None)
db.executescript(f"pragma journal_mode = {sys.argv[1]}; create table if not exists orders (id); begin exclusive; insert into orders values (1)")
print("writing", flush=True)
time.sleep(900)"""


def open_transaction() -> None:
    """SQLite survives a pause amid a transaction only with a journal on disk."""
    with with_files("journal") as stack:
        name = f"{stack.project.name}-writer"
        for mode in ["memory", "delete"]:
            mounts = f"--volumes-from {stack.project.name}-api-1"
            stack.project.run(f"docker run -d --name {name} {mounts} {BASE} python3 -c {shlex.quote(WRITER)} {mode}")
            try:
                stack.project.run(f"docker logs {name} | grep writing", timeout=30)
                if mode == "memory":
                    stack.refuses("without a journal", ASKED)
                else:
                    stack.fix("To restore api", command=ASKED)
                assert stack.project.run(f"docker inspect -f '{{{{.State.Status}}}}' {name}").strip() == "running"
            finally:
                stack.project.run(f"docker rm -f {name}")


def outside_stores() -> None:
    """A database on another host or in another project stops --yes."""
    with broken("outside", None, app=APP + '    environment: {DATABASE_URL: "postgres://shop@db.invalid/shop"}\n') as stack:
        stack.refuses("no snapshot of db.invalid: it is a server outside this project")
        network = f"networks: {{default: {{name: {stack.project.name}_default, external: true}}}}\nvolumes: {{data: null}}\n"
        files = {"compose.yaml": f"{network}services:\n  db: {{{POSTGRES.settings}}}\n", "start.sh": "exec sleep 900"}
        with Project("neighbour", files) as neighbour:
            neighbour.run("docker compose up -d")
            stack.refuses(f"it belongs to the project {neighbour.name}")


if __name__ == "__main__":
    require_images()
    CASES = [any_step, released, whole, waived, state_folder, other_mounts, inner_disk, void_copy, open_transaction, outside_stores]
    sys.exit(run_cases({case.__name__: case for case in CASES}, sys.argv[2:], at_once=2))
