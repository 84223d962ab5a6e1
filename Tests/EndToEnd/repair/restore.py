#!/usr/bin/env python3
"""Checks on real servers that a snapshot comes back exactly, and that a failed or killed restore loses nothing.

usage: Tests/EndToEnd/repair/restore.py LOGTRIAGE [CASE...]

The image of MongoDB is made from conda-forge's package, with micromamba.
"""

import contextlib
import dataclasses
import json
import os
import pathlib
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping

from harness import (
    BASE,
    Project,
    Skip,
    make_debian_image,
    require_images,
    run_cases,
    shell,
    until,
)

MARIADB = "logtriage-lab/mariadb:10"
MONGO = "logtriage-lab/mongo:1"
FIX = "$LT fix --apply --yes --patch ../fix.diff"
TERMINAL = shlex.join([sys.executable, "-c", "import pty, sys; pty.spawn(sys.argv[1:])"])
# A person agrees to the change, and to the stop for its snapshot.
AGREED = f"printf 'y\\ny\\n' | TERM=dumb {TERMINAL} $LT fix --apply --patch ../fix.diff"
APP = f"""volumes: {{data: null, wal: null}}
services:
  api:
    image: {BASE}
    init: true
    command: python3 -u /app/server.py
    volumes: [./src:/app]
"""
CRASHES = "import http.server\nPORT = port()\nhttp.server.HTTPServer(('', PORT), None).serve_forever()\n"
PATCH = "--- a/src/server.py\n+++ b/src/server.py\n@@ -2 +2 @@\n-PORT = port()\n+PORT = 8000\n"


@dataclasses.dataclass(frozen=True)
class Server:
    settings: str
    client: str
    ping: str
    start: str = ""


POSTGRES = Server(
    """image: logtriage-lab/postgres:15, user: root, command: sh /start.sh, environment: {POSTGRES_PASSWORD: walnut},
    volumes: [./start.sh:/start.sh:ro, "data:/var/lib/postgresql/data", "./wal:/wal"]""",
    "env PGPASSWORD=walnut psql -h 127.0.0.1 -U postgres -XAtq -v ON_ERROR_STOP=1",
    "select 1;",
    'PATH=$(echo /usr/lib/postgresql/*/bin):$PATH; chown postgres /wal; echo walnut > /tmp/password; as="setpriv --reuid postgres"\n'
    '[ -e "$PGDATA/PG_VERSION" ] || $as initdb -A scram-sha-256 --pwfile /tmp/password --no-sync -E UTF8 --waldir /wal\n'
    "exec $as postgres -h 0.0.0.0",
)
MYSQL = Server(
    f"""image: {MARIADB}, command: sh /start.sh, environment: {{MYSQL_ROOT_PASSWORD: walnut}},
    volumes: [./start.sh:/start.sh:ro, "data:/data"]""",
    "env MYSQL_PWD=walnut mysql -uroot -NB",
    "select 1;",
    "mkdir -p /run/mysqld; echo \"alter user root@localhost identified by 'walnut';\" > /tmp/init.sql\n"
    "[ -d /data/mysql ] || mariadb-install-db --datadir=/data --skip-test-db --auth-root-authentication-method=normal\n"
    "exec mariadbd --user=root --datadir=/data --bind-address=0.0.0.0 --init-file=/tmp/init.sql",
)
REDIS = Server(
    "image: logtriage-lab/redis:7, command: redis-server --requirepass walnut, volumes: [/data]",
    "env REDISCLI_AUTH=walnut redis-cli -e",
    "ping",
)
MONGODB = Server(
    f'image: {MONGO}, command: mongod --bind_ip_all --dbpath /data/db, volumes: ["data:/data/db"]',
    "python -c \"import pymongo, sys; shop = pymongo.MongoClient().shop; exec(sys.stdin.read())\"",
    "shop.command('ping')",
)


@dataclasses.dataclass
class Stack:
    """A project whose application crashes, with a patch for it."""

    project: Project
    server: Server
    said: str = ""

    def ask(self, text: str, timeout: float = 0) -> str:
        command = f"printf '%s\\n' {shlex.quote(text)} | docker compose exec -T db {self.server.client}"
        return self.project.run(command, timeout=timeout).strip()

    def fix(self, *parts: str, status: int = 0, command: str = FIX) -> None:
        self.said = self.project.run(command, status=status)
        assert all(part in " ".join(self.said.split()) for part in parts) and "walnut" not in self.said, self.said

    def refuses(self, reason: str, command: str = FIX) -> None:
        self.fix(reason, "--no-backup", status=1, command=command)
        assert (self.project.folder / "src/server.py").read_text() == CRASHES and "To restore" not in self.said

    @property
    def script(self) -> pathlib.Path:
        return pathlib.Path(re.findall(r"To restore \w+ from its backup: sh (\S+)", self.said)[0])

    def restore(self, status: int = 0) -> str:
        return self.project.run(f"sh {self.script}", status=status)

    def engine_that(self, action: str, at: str) -> Mapping[str, str]:
        """The environment with an engine that does something else at the first call that matches a pattern."""
        folder = pathlib.Path(tempfile.mkdtemp(dir=self.project.root))
        (folder / "docker").write_text(
            f'#!/bin/sh\ncase "$*" in {at}) ! mkdir {folder}/done 2> /dev/null || {{ {action}; }} ;; esac\n'
            f'exec {shutil.which("docker")} "$@"\n'
        )
        (folder / "docker").chmod(0o755)
        return self.project.environment | {"PATH": f"{folder}:{os.environ['PATH']}"}

    def disturbed(self, command: str, action: str, at: str) -> subprocess.CompletedProcess[str]:
        environment = self.engine_that(action, at)
        return shell(command, cwd=self.project.folder, env=environment, stderr=subprocess.STDOUT, start_new_session=True)

    def state(self) -> str:
        return self.project.run("docker compose ps -a --format '{{.State}}' db").strip()


@contextlib.contextmanager
def broken(name: str, server: Server | None, content: str = "", app: str = APP) -> Iterator[Stack]:
    compose = app + (f"  db: {{{server.settings}}}\n" if server else "")
    files = {"compose.yaml": compose, "start.sh": server.start if server else "", "src/server.py": CRASHES, "../fix.diff": PATCH}
    with Project(name, files) as project:
        stack = Stack(project, server or REDIS)
        try:
            project.run("docker compose up -d")
            if server:
                stack.ask(server.ping, timeout=180)
                stack.ask(content)
            until(lambda: project.run("$LT || true").startswith("FAULTY"), "the stack does not fail")
            yield stack
        finally:
            project.run(f"docker compose down -v -t 1; docker run --rm -v .:/project {BASE} rm -rf /project/wal /project/src")


ORDERS = "create table orders as select g id, md5(g::text) item from generate_series(1, 20000) g;"
SUM = "select count(*), md5(string_agg(item, '' order by id)) from orders;"
UNPACKING = "cp\\ --archive*:/snapshot*"


def postgres() -> None:
    """The data and the write-ahead log are on two mounts; the restore can be undone, and a damaged archive is refused."""
    with broken("postgres", POSTGRES, ORDERS) as stack:
        saved = stack.ask(SUM)
        stack.fix("pauses it for up to", "has fewer rows than before")
        stack.ask("delete from orders where id > 5; insert into orders values (0, 'new');")
        present = stack.ask(SUM)
        archive = stack.script.parent / "1.tar"
        assert archive.stat().st_mode & 0o077 == 0
        size = archive.stat().st_size
        os.truncate(archive, size + 1)
        assert "damaged. Nothing was changed" in stack.restore(status=1) and stack.ask(SUM) == present
        os.truncate(archive, size)
        said = stack.restore()
        assert stack.ask(SUM) == saved and "checksum" not in said, said
        stack.project.run(re.findall(r"(?m)^  (sh .*)", said)[0])
        assert stack.ask(SUM) == present


def unlogged_table() -> None:
    """Recovery would empty the table, so the server is stopped, and only if a person agrees."""
    with broken("unlogged", POSTGRES, ORDERS.replace("create", "create unlogged")) as stack:
        saved = stack.ask(SUM)
        stack.refuses("unlogged tables")
        stack.fix("stops it for up to", command=AGREED)
        stack.ask("drop table orders;")
        stack.restore()
        assert stack.ask(SUM) == saved


def interruptions() -> None:
    """A failure puts the present data back, Ctrl-C ends at a whole state, and a killed restore continues."""
    with broken("signals", POSTGRES, ORDERS) as stack:
        saved = stack.ask(SUM)
        stack.fix()
        stack.ask("insert into orders values (0, 'new');")
        present, restore = stack.ask(SUM), f"sh {stack.script}"
        for action, at, ending in [("exit 1", UNPACKING, "as it was before"), ("kill -INT 0", "cp\\ logtriage*", "Interrupted")]:
            said = stack.disturbed(restore, action, at).stdout
            assert ending in said and stack.ask(SUM, timeout=60) == present, said

        copies = len(list(stack.script.parent.glob("before-restore-*")))
        assert stack.disturbed(restore, "kill -KILL 0", UNPACKING).returncode == -signal.SIGKILL
        assert "until its interrupted restore" in stack.project.run("$LT memory --forget --delete-backups")
        for command in ["$LT", FIX]:
            assert "Start no container" in " ".join(stack.project.run(command, status=1).split())
        said = stack.disturbed(restore, "kill -INT 0", UNPACKING).stdout
        assert "Continuing" in said and "Restored" in said and stack.ask(SUM) == saved, said
        assert "Start no" not in stack.project.run("$LT || true")
        undo = re.findall(r"(?m)^  (sh .*)", said)
        assert len(undo) == copies + 1, said
        stack.project.run(undo[-1])
        assert stack.ask(SUM) == present
        assert not shell(f"docker ps -aq --filter name=logtriage-snapshot-{stack.script.parent.name[-8:]}").stdout


def killed_snapshot() -> None:
    """The server runs again after Ctrl-C and after a kill, and nothing is edited."""
    with broken("killed", POSTGRES, ORDERS) as stack:
        for action in ["kill -INT 0", "kill -KILL 0"]:
            said = stack.disturbed(FIX, action, "cp\\ logtriage-snapshot*").stdout
            until(lambda: stack.state() == "running", "the server stays paused", seconds=30)
            assert "taking a snapshot" in said and (stack.project.folder / "src/server.py").read_text() == CRASHES, said
        stack.refuses("its snapshot failed", f"trap '' XFSZ; ulimit -f 2000; {FIX}")
        assert stack.state() == "running" and "restore.sh" not in stack.project.run("$LT memory")


def other_image() -> None:
    """The restore returns to the image of the snapshot, also when the containers and volumes are gone."""
    with broken("image", POSTGRES, ORDERS) as stack:
        saved, image = stack.ask(SUM), "docker inspect -f '{{.Image}}' $(docker compose ps -q db)"
        stack.fix()
        before, tag = stack.project.run(image), f"logtriage-kept:{stack.project.name}-next"
        stack.project.run(f"printf 'FROM logtriage-lab/postgres:15\\nENV NEXT=1' | DOCKER_BUILDKIT=0 docker build -q -t {tag} -")
        stack.project.run(f"sed -i 's|logtriage-lab/postgres:15|{tag}|' compose.yaml && docker compose up -d")
        stack.project.run("docker compose exec -T db sh -c 'echo only-here > /opt/note'")
        stack.restore()
        assert stack.ask(SUM) == saved and stack.project.run(image) == before
        stack.project.run(f"grep -rq only-here {stack.script.parent} && docker compose down -v -t 1")
        stack.restore()
        assert stack.ask(SUM) == saved and stack.project.run(image) == before


def replicas() -> None:
    with broken("replicas", POSTGRES, "select pg_create_physical_replication_slot('standby');") as stack:
        stack.refuses("it has replicas")
        stack.fix("REPAIRED", "There is no snapshot of db", command=f"{FIX} --no-backup")
        assert "To restore" not in stack.said


def mariadb() -> None:
    """Values of FLOAT and the history of rows come back, which a dump would change."""
    if not make_debian_image(MARIADB, "mariadb-server"):
        raise Skip("the image of MariaDB needs root and debootstrap")
    content = """create database shop; create table shop.prices (value float) with system versioning;
        insert into shop.prices values (1); update shop.prices set value = 2; update shop.prices set value = 1234567;"""
    with broken("mariadb", MYSQL, content) as stack:
        stack.fix("pauses it", "has fewer rows than before")
        stack.ask("drop database shop;")
        stack.restore()
        assert stack.ask("select value + 0e0 from shop.prices for system_time all order by 1;").split() == ["1", "2", "1234567"]


def redis() -> None:
    """Keys that were only in memory are in the snapshot; a server that would not load them again gets none."""
    with broken("redis", REDIS, "set cart 41\nrpush jobs a b c") as stack:
        stack.ask('config set save ""')
        stack.refuses("only in memory")
        stack.ask("config set appendonly yes")
        stack.refuses("starts with appendonly no")
        stack.ask('config set appendonly no\nconfig set save "3600 1"\nset cart 42')
        stack.fix("pauses it")
        stack.ask("flushall\nset later 1")
        stack.restore()
        assert stack.ask("get cart\nlrange jobs 0 -1\ndbsize").split() == ["42", "a", "b", "c", "2"]


CLIENT = """import socket, sys, time, traceback
if sys.argv[1] == "web":
    server = socket.create_server(("", 80))
time.sleep(5)
while True:
    try:
        with socket.create_connection(("db", 6379)) as link:
            print("INFO connected to db")
            link.recv(1)
            raise ConnectionError("db has closed the connection")
    except OSError:
        if sys.argv[1] != "worker":
            raise
        traceback.print_exc()
        time.sleep(0.5)
"""


def redis_without_shell() -> Server:
    """It cannot be asked whether a pause is enough, so it is stopped."""
    image = f"logtriage-kept:logtriage{os.getpid()}-shell-bare"
    lines = f"FROM {BASE}\nRUN rm /bin/sh\nENV REDIS_DOWNLOAD_SHA=1\nWORKDIR /data"
    assert not shell(f"DOCKER_BUILDKIT=0 docker build -q -t {image} -", input=lines).returncode
    return Server(f'image: "{image}", command: redis-server --appendonly yes --protected-mode no, volumes: ["data:/data"]', "redis-cli -e", "ping")


def clients() -> None:
    """Of the clients that the stop ends, a server is started again and a possible job is not; errors meanwhile are no fault."""
    start = f"image: {BASE}, init: true, depends_on: [db], environment: {{CODE: {json.dumps(CLIENT)}}}"
    command = "command: [python3, -uc, \"import os; exec(os.environ['CODE'])\""
    app = APP + "".join(f"  {name}: {{{start}, {command}, {name}]}}\n" for name in ["web", "worker"])
    with broken("clients", redis_without_shell(), "set cart 41", app) as stack:
        until(lambda: stack.project.run("docker compose logs").count("connected") == 2, "the clients do not connect")
        stack.fix("docker start", "REPAIRED", command=AGREED)
        assert "web" in stack.project.run("docker compose ps --services").split()
    with broken("job", redis_without_shell(), "set cart 41", APP + f"  import: {{{start}, {command}, import]}}\n") as stack:
        until(lambda: "connected" in stack.project.run("docker compose logs"), "the job does not connect")
        stack.fix("exited while db was stopped", command=AGREED.replace("y\\n'", "y\\nn\\n'") + " || true")
        assert "import" not in stack.project.run("docker compose ps --services").split()


def make_mongo_image() -> None:
    if shell(f"docker image inspect {MONGO}").returncode == 0:
        return
    with tempfile.TemporaryDirectory() as folder:
        if shell("micromamba create -q -y -p ./mongo -c conda-forge mongodb pymongo", cwd=folder).returncode:
            raise Skip("the image of MongoDB needs micromamba")
        lines = f"FROM {BASE}\nCOPY mongo /opt/mongo\nENV PATH=/opt/mongo/bin:/usr/bin:/bin"
        pathlib.Path(folder, "Dockerfile").write_text(lines)
        built = shell(f"DOCKER_BUILDKIT=0 docker build -q -t {MONGO} .", cwd=folder)
        assert not built.returncode, built.stderr


def mongodb() -> None:
    make_mongo_image()
    with broken("mongo", MONGODB, "shop.orders.insert_many({'n': n / 7} for n in range(5000))") as stack:
        digest = "print(shop.command('dbHash')['collections'])"
        saved = stack.ask(digest)
        stack.fix("pauses it")
        stack.ask("shop.orders.delete_many({'n': {'$gt': 3}}); shop.later.insert_one({})")
        stack.restore()
        assert "orders" in saved and stack.ask(digest) == saved


def sqlite() -> None:
    """The database beside the source code comes back with its write-ahead log, and the patched code stays."""
    with broken("sqlite", None) as stack:

        def query(text: str) -> str:
            script = f"import os, sqlite3; db = sqlite3.connect('/app/shop', isolation_level=None); {text}; os._exit(0)"
            return stack.project.run(f"docker run --rm -v ./src:/app {BASE} python3 -uc {shlex.quote(script)}").strip()

        query("db.executescript('pragma journal_mode = wal; create table orders (id); insert into orders values (41)')")
        stack.project.run(f"docker run --rm -v ./src:/app {BASE} test -s /app/shop-wal")
        stack.fix("A snapshot of api")
        query("db.executescript('drop table orders; pragma journal_mode = delete')")
        stack.restore()
        assert query("print(db.execute('select * from orders').fetchall())") == "[(41,)]"
        assert "8000" in (stack.project.folder / "src/server.py").read_text()


def no_shell() -> None:
    """A server whose image has no shell is restored with another image of the project."""
    with broken("shell", redis_without_shell(), "set cart 41") as stack:
        stack.refuses("only stopped if you confirm")
        stack.fix("stops it", "A stop loses", command=AGREED)
        stack.ask("flushall", timeout=30)
        stack.restore()
        assert stack.ask("get cart", timeout=30) == "41"


def in_memory() -> None:
    server = dataclasses.replace(REDIS, settings=REDIS.settings.replace("volumes: [/data]", 'tmpfs: ["/data:mode=777"]'))
    with broken("tmpfs", server, "set cart 41") as stack:
        stack.refuses("on a tmpfs")
        assert stack.ask("get cart") == "41"


if __name__ == "__main__":
    require_images()
    CASES = [postgres, unlogged_table, interruptions, killed_snapshot, other_image, replicas]
    CASES += [mariadb, redis, clients, mongodb, sqlite, no_shell, in_memory]
    sys.exit(run_cases({case.__name__: case for case in CASES}, sys.argv[2:], at_once=2))
