#!/usr/bin/env python3
"""Follows the printed advice for a damaged SQLite database with the real sqlite3, and checks what it keeps and shows.

usage: Tests/EndToEnd/repair/sqlite_rescue.py LOGTRIAGE

The commands are taken from the report. The sqlite3 is the first in PATH; it need not support .recover.
"""

import contextlib
import os
import pathlib
import re
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import unittest

ERROR = "app-1  | sqlite3.DatabaseError: database disk image is malformed\n"
COMMAND = re.compile(r"^#? +((?:rm|sqlite3|for) .*\.db\b.*)$", re.MULTILINE)
PAGE = 4096
OLDER, NEWER = 10_000, 500
RESCUED = ("recovered.db", "dumped.db")
# An application that is killed, and leaves its newest rows in the -wal file or half a transaction in the database.
APPLICATION = f"""
import os, shutil, sqlite3
database = sqlite3.connect("app.db", isolation_level=None)
def add(rows):
    database.execute("begin")
    database.executemany('insert into "order items"(text) values (?)', [("x" * 100,)] * rows)
    database.execute("commit")
database.executescript('''
    pragma page_size = {PAGE}; pragma journal_mode = {{mode}}; pragma user_version = 7;
    create table "order items"(id integer primary key, text); create table notes(text);
    create index by_text on notes(text); insert into notes values ('a' || char(10) || 'ROLLBACK;')''')
add({OLDER})
database.execute("pragma wal_checkpoint(truncate)")
shutil.copy("app.db", "backup.db")
add({NEWER})
database.executescript('pragma cache_size = 1; {{unfinished}}')
os._exit(0)
"""


def query(file: pathlib.Path, statement: str) -> list[tuple[object, ...]]:
    with contextlib.closing(sqlite3.connect(file)) as database:
        return database.execute(statement).fetchall()


class Rescue(unittest.TestCase):
    program = ""

    def setUp(self) -> None:
        self.data = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.data)
        self.work = self.data / "rescue"
        self.work.mkdir()

    def printed(self, *words: str) -> list[str]:
        environment = {"XDG_STATE_HOME": str(self.data), "DOCKER_HOST": f"unix://{self.data}/none.sock"}
        (self.data / "app.log").write_text(ERROR)
        result = subprocess.run(
            [self.program, *words, "app.log"], cwd=self.data, env=environment, capture_output=True, text=True, check=False
        )
        return COMMAND.findall(result.stdout)

    def crash(self, damaged_pages: tuple[int, ...], mode: str = "wal", unfinished: str = "") -> None:
        subprocess.run([sys.executable, "-c", APPLICATION.format(mode=mode, unfinished=unfinished)], cwd=self.data, check=True)
        with (self.data / "app.db").open("r+b") as file:
            for page in damaged_pages:
                file.seek(PAGE * (page - 1))
                file.write(b"\xff" * PAGE)

    def follow(self, has_backup: bool = True) -> dict[tuple[str, str], int]:
        """Does what the steps say, and returns the printed row counts by table and file."""
        for ending in ("", "-wal", "-journal"):
            if (self.data / f"app.db{ending}").exists():
                shutil.copy(self.data / f"app.db{ending}", self.work / f"old.db{ending}")
        if has_backup:
            shutil.copy(self.data / "backup.db", self.work)
        script = "\n".join(self.printed("--verbose"))
        result = subprocess.run(["sh", "-c", script], cwd=self.work, capture_output=True, text=True, check=False)
        rows = re.findall(r"^(.+)\|(\w+\.db)\|(\d+)$", result.stdout, re.MULTILINE)
        return {(table, file): int(count) for table, file, count in rows}

    def test_every_format_prints_the_same_commands(self) -> None:
        commands = self.printed("--verbose")
        self.assertTrue(commands)
        self.assertEqual(self.printed("fix"), commands)
        self.assertEqual(self.printed("--format", "markdown"), commands)

    def test_the_counts_show_what_a_rescue_has_lost(self) -> None:
        self.crash((21, 251))
        counts = self.follow()
        self.assertEqual(counts["order items", "backup.db"], OLDER)
        self.assertLess(counts["order items", "dumped.db"], OLDER)
        for (table, file), count in counts.items():
            self.assertEqual(query(self.work / file, f'select count(*) from "{table}"'), [(count,)])

    def test_a_damaged_index_loses_no_row_of_the_wal_file(self) -> None:
        self.crash((4,))
        counts = self.follow()
        self.assertEqual(counts["order items", "dumped.db"], OLDER + NEWER)
        self.assertEqual(query(self.work / "dumped.db", "select * from notes"), [("a\nROLLBACK;",)])
        self.assertEqual(query(self.work / "dumped.db", "pragma integrity_check"), [("ok",)])

    def test_an_unfinished_transaction_is_not_rescued(self) -> None:
        self.crash((4,), "delete", 'begin; update "order items" set text = 0')
        self.follow()
        self.assertEqual(query(self.work / "dumped.db", 'select count(*) from "order items" where text = 0'), [(0,)])

    def test_each_result_is_intact_and_keeps_the_schema_version(self) -> None:
        self.crash((21, 251))
        for file in {file for _, file in self.follow()}:
            self.assertEqual(query(self.work / file, "pragma integrity_check"), [("ok",)])
            self.assertEqual(query(self.work / file, "pragma user_version"), [(7,)])

    def test_the_original_files_stay_as_they_are(self) -> None:
        self.crash((21, 251))
        before = {file: file.read_bytes() for file in self.data.glob("*.db*")}
        self.follow()
        self.assertEqual({file: file.read_bytes() for file in self.data.glob("*.db*")}, before)

    def test_a_second_run_gives_the_same_counts(self) -> None:
        self.crash((21, 251))
        self.assertEqual(self.follow(), self.follow())

    def test_without_a_backup_only_the_rescues_are_listed(self) -> None:
        self.crash((21, 251))
        files = {file for _, file in self.follow(has_backup=False)}
        self.assertIn("dumped.db", files)
        self.assertLessEqual(files, set(RESCUED))


if __name__ == "__main__":
    if len(sys.argv) < 2:
        sys.exit(__doc__)
    Rescue.program = os.path.abspath(sys.argv.pop(1))
    unittest.main()
