#!/usr/bin/env python3
"""Checks on real database servers that a restore brings the data back, and that a failed one loses nothing.

usage: Tests/EndToEnd/repair/restore.py LOGTRIAGE [CASE...]

MYSQL_IMAGE names an image of MySQL for the cases of MariaDB; it needs the server's programs in its PATH.
"""

import contextlib
import dataclasses
import os
import pathlib
import re
import shlex
import sys
from collections.abc import Iterator

from harness import (
    BASE,
    Project,
    Skip,
    make_debian_image,
    require_images,
    run_cases,
    until,
)

MARIADB = os.environ.get("MYSQL_IMAGE", "logtriage-lab/mariadb:10")
APP = f"""services:
  api:
    image: {BASE}
    init: true
    command: python3 -u /app/server.py
    volumes: [./src:/app:ro]
    depends_on: [db]
"""
CRASHES = "import http.server\nPORT = port()\nhttp.server.HTTPServer(('', PORT), None).serve_forever()\n"
PATCH = "--- a/src/server.py\n+++ b/src/server.py\n@@ -2 +2 @@\n-PORT = port()\n+PORT = 8000\n"


@dataclasses.dataclass(frozen=True)
class Server:
    image: str
    start: str
    client: str


POSTGRES = Server(
    "logtriage-lab/postgres:15",
    "PATH=$(echo /usr/lib/postgresql/*/bin):$PATH\n"
    "initdb -A scram-sha-256 --pwfile /password --no-sync -E UTF8 && exec postgres -h 0.0.0.0 -c fsync=off",
    "env PGPASSWORD=walnut psql -h 127.0.0.1 -U postgres -XAtq -v ON_ERROR_STOP=1",
)
MYSQL = Server(
    MARIADB,
    "mkdir -p /run/mysqld; echo \"alter user root@localhost identified by 'walnut';\" > /tmp/init.sql\n"
    "if command -v mariadbd; then mariadb-install-db --datadir=/data --skip-test-db --auth-root-authentication-method=normal\n"
    "else mysqld --initialize-insecure --datadir=/data --user=root; fi\n"
    "exec mysqld --user=root --datadir=/data --bind-address=0.0.0.0 --init-file=/tmp/init.sql --log-bin=log --server-id=1",
    "env MYSQL_PWD=walnut mysql -uroot -NB",
)


@dataclasses.dataclass
class Backup:
    """A project after a patch, and what `fix` has said about its backup."""

    project: Project
    server: Server
    said: str = ""

    def sql(self, text: str, timeout: float = 0) -> str:
        command = f"printf '%s\\n' {shlex.quote(text)} | docker compose exec -T db {self.server.client}"
        return self.project.run(command, timeout=timeout).strip()

    def restore(self, status: int = 0) -> str:
        return self.project.run(re.findall(r"from its backup: (sh .*)", self.said)[0], status=status)

    @contextlib.contextmanager
    def spoiled(self, old: str, new: str) -> Iterator[None]:
        dump = pathlib.Path(re.findall(r"saved a backup of db as (.*)", self.said)[0])
        whole = dump.read_bytes()
        assert old.encode() in whole
        dump.write_bytes(whole.replace(old.encode(), new.encode()))
        yield
        dump.write_bytes(whole)


@contextlib.contextmanager
def backed_up(name: str, server: Server, variables: str, content: str) -> Iterator[Backup]:
    if server is MYSQL and not make_debian_image(MARIADB, "mariadb-server"):
        raise Skip("the image of MariaDB needs root and debootstrap")
    database = f"""  db:
    image: {server.image}
    command: sh /start.sh
    environment: {{{variables}}}
    volumes: [./start.sh:/start.sh:ro, ./password:/password:ro]
"""
    files = {"compose.yaml": APP + database, "start.sh": server.start, "password": "walnut\n", "src/server.py": CRASHES}
    with Project(name, files | {"../fix.diff": PATCH}) as project:
        backup = Backup(project, server)
        project.run("docker compose up -d")
        backup.sql("select 1;", timeout=180)
        backup.sql(content)
        until(lambda: project.run("$LT || true").startswith("FAULTY"), "the stack does not fail")
        backup.said = project.run("$LT fix --apply --yes --patch ../fix.diff")
        assert "walnut" not in backup.said and "has fewer rows than before" in backup.said, backup.said
        yield backup


SHOP = r"""
create role clerk login password 'pear'; create role "night shift"; grant clerk to "night shift";
create database shop owner clerk; alter database shop set work_mem = '7MB';
create database "it's = ödd";
\connect shop
create extension unaccent;
create function plain(text) returns text immutable language sql as 'select unaccent($1)';
set role clerk;
create table buyers (id int primary key); insert into buyers values (1);
create table orders (buyer int references buyers, item text, key text generated always as (plain(item)) stored);
insert into orders values (1, 'crème'), (1, 'kale');
"""


def postgres() -> None:
    """The owner was renamed, sessions are open, and a generated column needs the search path."""
    with backed_up("postgres", POSTGRES, "POSTGRES_PASSWORD_FILE: /password", SHOP) as backup:
        backup.sql("alter role clerk rename to teller;\n\\connect shop\ndelete from orders; insert into orders values (1, 'new');")
        for name in ["postgres", "shop"]:
            backup.project.run(f"docker compose exec -d db {POSTGRES.client} -d {name} -c 'select pg_sleep(600)'")
        state = "select datname from pg_database order by 1; select rolname from pg_roles order by 1;\n\\connect shop\ntable orders;"
        present = backup.sql(state)
        for old, new in [("COPY public.orders", "COPY public.missing"), ("-- end of the dump", "")]:
            with backup.spoiled(old, new):
                backup.restore(status=1)
            assert backup.sql(state) == present

        said = backup.restore()
        assert "Created the missing role clerk" in said, said
        assert backup.sql("\\connect shop\nselect key from orders order by 1; show work_mem;").split() == ["creme", "kale", "7MB"]
        assert backup.sql("\\connect shop\nselect count(*) from pg_constraint where contype = 'f';") == "1"
        assert backup.sql("select pg_has_role('night shift', 'clerk', 'member');") == "t"
        backup.project.run("docker compose exec -T -e PGPASSWORD=pear db psql -h 127.0.0.1 -U clerk shop -c 'table orders'")
        former = backup.sql("select datname from pg_database where datname like 'before_restore%shop';")
        assert backup.sql(f"\\connect {former}\nselect item from orders;") == "new"


def postgres_dropped() -> None:
    """A database that is gone comes back, and a password that was changed since stays."""
    with backed_up("dropped", POSTGRES, "POSTGRESQL_USERNAME: clerk, POSTGRESQL_POSTGRES_PASSWORD: walnut", SHOP) as backup:
        backup.sql("drop database shop; alter role clerk password 'plum';")
        with backup.spoiled("COPY public.orders", "COPY public.missing"):
            backup.restore(status=1)
        assert not backup.sql("select 1 from pg_database where datname ~ 'shop|before';")
        backup.restore()
        backup.project.run("docker compose exec -T -e PGPASSWORD=plum db psql -h 127.0.0.1 -U clerk shop -c 'table orders'")


def postgres_ordinary_user() -> None:
    content = "create role clerk login password 'pear'; create database shop owner clerk;"
    with backed_up("user", POSTGRES, "POSTGRESQL_USERNAME: clerk, POSTGRESQL_PASSWORD: pear", content) as backup:
        assert "clerk is no superuser" in backup.said and "a backup of" not in backup.said, backup.said
        assert "restore.sh" not in backup.said


STORE = """
create database shop; use shop;
create user clerk@localhost identified by 'walnut'; grant all on shop.* to clerk@localhost;
create table buyers (id int primary key, orders int); insert into buyers values (1, 0);
create table orders (buyer int, item blob, foreign key (buyer) references buyers (id));
create trigger counting after insert on orders for each row update buyers set orders = orders + 1;
insert into orders values (1, x'00ff0d0a'), (1, 'kale');
"""
EXTRAS = """
create table prices (cents int); create view cheap as select cents from prices;
create procedure nothing() select 1;
create event nightly on schedule every 1 day starts '2037-01-01' do delete from prices;
"""


def mariadb() -> None:
    """An account and the table of a view were dropped; a restore fails in its trial, and one after it."""
    with backed_up("mariadb", MYSQL, "MYSQL_ROOT_PASSWORD_FILE: /password", STORE + EXTRAS) as backup:
        backup.sql("use shop; delete from orders; insert into orders values (1, 'new'); drop table prices;")
        state = "show databases; use shop; select * from orders; select * from buyers; select trigger_name from information_schema.triggers;"
        present = backup.sql(state)
        for old, new, ending in [
            ("INSERT INTO `orders`", "INSERT INTO `missing`", "cannot load this dump"),
            ("-- triggers and events", "-- triggers and events\nwrong;", "as they were before"),
        ]:
            with backup.spoiled(old, new):
                assert ending in backup.restore(status=1)
            assert backup.sql(state) == present

        backup.sql("drop user clerk@localhost;")
        said = backup.restore()
        assert "Created the missing account" in said and "root" not in said.partition("Created")[2].split("\n")[0], said
        assert backup.sql("select hex(item) from shop.orders order by 1; select orders from shop.buyers;").split() == [
            "00FF0D0A", "6B616C65", "2"]
        assert backup.sql("use shop; call nothing(); select * from cheap; select event_name from information_schema.events;").split() == [
            "1", "nightly"]
        backup.project.run("docker compose exec -T -e MYSQL_PWD=walnut db mysql -uclerk shop -e \"insert into orders values (1, 'a')\"")
        assert backup.sql("select orders from shop.buyers;") == "3"
        assert b"new".hex().upper() in pathlib.Path(re.findall(r"still in (.*)\.", said)[0]).read_text()


def mariadb_ordinary_user() -> None:
    variables = "MYSQL_RANDOM_ROOT_PASSWORD: 'yes', MYSQL_USER: clerk, MYSQL_PASSWORD_FILE: /password"
    with backed_up("clerk", MYSQL, variables, STORE) as backup:
        assert "clerk is no administrator" in backup.said and "restore.sh" not in backup.said, backup.said
        assert "Access denied" not in backup.project.run("docker compose logs db")


if __name__ == "__main__":
    require_images()
    make_debian_image(MARIADB, "mariadb-server")
    CASES = [postgres, mariadb, postgres_dropped, postgres_ordinary_user, mariadb_ordinary_user]
    sys.exit(run_cases({case.__name__: case for case in CASES}, sys.argv[2:], at_once=2))
