#!/usr/bin/env python3
"""Checks on a real engine that diffs from outside are proven, and that false repairs are not.

The answers are scripted; no model is asked.

usage: Tests/EndToEnd/repair/proposals.py LOGTRIAGE [CASE...]
"""

import contextlib
import re
import shlex
import sys
from collections.abc import Iterator

from harness import BASE, Project, require_images, run_cases, until

TERMINAL = shlex.join([sys.executable, "-c", "import pty, sys; pty.spawn(sys.argv[1:])"])
AGREE = f"printf 'y\\ny\\ny\\ny\\n' | {TERMINAL}"
FIX = "$LT fix --apply --timeout 15"
TOKEN = "kq7-walnut-93xv"
COMPOSE = f"services:\n  api:\n    build: .\n    init: true\n    expose: [8000]\n    environment:\n      API_TOKEN: {TOKEN}\n"
MOUNTED = COMPOSE.replace("build: .", f"image: {BASE}\n    command: python3 -u /app/server.py\n    volumes: [./src:/app:ro]")
DOCKERFILE = f'FROM {BASE}\nCOPY src /app\nRUN python3 -m compileall -q /app\nCMD ["python3", "-u", "/app/server.py"]\n'
SERVER = """import http.server, threading, time, traceback, urllib.request
import shop

class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        try:
            getattr(shop, self.path[1:])()
            self.send_response(200)
        except Exception:
            traceback.print_exc()
            self.send_response(500)
        self.end_headers()

server = http.server.HTTPServer(("", 8000), Handler)
threading.Thread(target=server.serve_forever).start()
while True:
    for route in ["cart", "price"]:
        time.sleep(0.5)
        try:
            urllib.request.urlopen("http://localhost:8000/" + route)
        except OSError:
            pass
"""
ROUTES = "def cart():\n    return RATES['vat']\ndef price():\n    return RATES['net']\n"
CRASHES = "RATES = load_rates()"
WORKS = "RATES = {'vat': 1, 'net': 2}"
# Keeps each prompt, and prints the answer of the same number.
MODEL = 'cd "${0%/*}"; n=$(ls | grep -c prompt); cat > prompt$n; cat answer$n'


def diff(old: str, new: str, path: str = "src/shop.py") -> str:
    return f"CAUSE: A slip.\n```diff\n--- a/{path}\n+++ b/{path}\n@@ -40,7 +40,7 @@\n-{old}\n+{new}\n```\n"


@contextlib.contextmanager
def broken(name: str, first_line: str, *answers: str, compose: str = COMPOSE) -> Iterator[Project]:
    sources = {"src/server.py": SERVER, "src/shop.py": f"{first_line}\n{ROUTES}"}
    model = {"../model.sh": MODEL} | {f"../answer{number}": text for number, text in enumerate(answers)}
    with Project(name, {"compose.yaml": compose, "Dockerfile": DOCKERFILE} | sources | model) as project:
        project.environment["LOGTRIAGE_ASK"] = "sh ../model.sh"
        project.run("docker compose up -d --build")
        until(lambda: project.run("sleep 2; $LT || true").startswith("FAULTY"), "the stack does not fail")
        yield project


def expect(text: str, *parts: str, is_repaired: bool = False) -> None:
    assert all(part in text for part in parts) and TOKEN not in text, text
    assert bool(re.search("(?<!NOT )REPAIRED", text)) == is_repaired, text


def patch() -> None:
    """--yes covers a patch with a new file and its build, and --undo takes both files back."""
    answer = diff(CRASHES, "from rates import RATES") + f"--- /dev/null\n+++ b/src/rates.py\n+{WORKS}\n"
    with broken("patch", CRASHES, answer) as project:
        expect(project.run(f"{FIX} --yes --ask", status=1), "+from rates", "NOT APPLIED")
        expect(project.run(f"{FIX} --yes --patch - < ../answer0"), "created", is_repaired=True)
        project.run("$LT fix --undo && grep -q load_rates src/shop.py && test ! -e src/rates.py")


def three_attempts() -> None:
    """The model learns of a failed build, and an edit that meets the next fault stays."""
    further = "RATES = 1 / 0"
    with broken("attempts", CRASHES, diff(CRASHES, "RATES = ("), diff(CRASHES, further), diff(further, WORKS)) as project:
        expect(project.run(f"{AGREE} {FIX} --ask"), "Still failing", "NEXT FAULT", is_repaired=True)
        expect(project.run("cat ../prompt1"), "SyntaxError", "rolled back")
        expect(project.run("cat ../prompt2"), "ZeroDivisionError")


def other_route() -> None:
    """A mended route that breaks another is taken back."""
    before = "RATES = {'net': 2}"
    with broken("route", before, diff(before, "RATES = {'vat': 1}")) as project:
        expect(project.run(f"{FIX} --yes --patch ../answer0", status=1), "NOT REPAIRED", "\nTAKEN BACK")
        expect(project.run("docker compose exec api cat /app/shop.py"), before)


def sleep_infinity() -> None:
    """A container that only runs needs an answer, also for a piped patch, and is no repair."""
    answer = diff("    init: true", "    init: true\n+    command: sleep infinity", "compose.yaml")
    with broken("sleep", CRASHES, answer) as project:
        expect(project.run(f"{FIX} --yes --patch ../answer0", status=1), "does no work", "NOT APPLIED")
        expect(project.run(f"{AGREE} sh -c 'cat ../answer0 | {FIX} --patch -'"), "workaround", "\nTAKEN BACK")


def one_of_two_bugs() -> None:
    """An edit that fixes one route stays, although another fails as before."""
    with broken("two", "RATES = {}", diff("RATES = {}", "RATES = {'vat': 1}")) as project:
        said = " ".join(project.run(f"{FIX} --yes --patch ../answer0", status=1).split())
        expect(said, "NEXT FAULT", "GET /cart 500 → 200", "Still failing: GET /price")
        expect(project.run("docker compose exec api cat /app/shop.py"), "{'vat': 1}")


def forced_recreation() -> None:
    """A mounted edit takes effect beside a setting for which Compose would keep the container."""
    before = "RATES = {'net': 2}"
    answer = diff(before, WORKS) + diff("    expose: [8000]", "    expose: [8000]\n+    depends_on: [idle]", "compose.yaml")
    idle = f"  idle:\n    image: {BASE}\n    init: true\n    command: sleep 600\n"
    with broken("forced", before, answer, compose=MOUNTED + idle) as project:
        bystander = project.run("docker compose ps -q idle")
        expect(project.run(f"{AGREE} {FIX} --patch ../answer0"), "--force-recreate", is_repaired=True)
        assert project.run("docker compose ps -q idle") == bystander


def edited_settings() -> None:
    """A rollback restores the mounts of a container although the user has edited the same line meanwhile."""
    answer = diff("    volumes: [./src:/app:ro]", "    volumes: [./src:/wrong:ro]", "compose.yaml")
    editor = "until docker compose ps -a | grep -q Exited; do sleep 0.3; done; sed -i s/wrong/draft/ compose.yaml"
    with broken("settings", "RATES = {'net': 2}", answer, compose=MOUNTED) as project:
        said = project.run(f"timeout 200 sh -c '{editor}' & {AGREE} {FIX} --patch ../answer0")
        expect(said, "NOT TAKEN BACK", "settings and mounts")
        project.run("grep -q draft compose.yaml && docker compose exec -T api test -e /app/shop.py")
        expect(project.run("$LT", status=1), "src/shop.py")


def confirmed() -> None:
    """Reports and bundles accept the user's confirmation, until the error is logged again."""
    request = "docker compose exec -T api python3 -c \"import urllib.request as u; u.urlopen('http://localhost:8000/cart')\""
    server = SERVER.partition("while True")[0] + "Handler.log_message = lambda *_: None\n"
    files = {"src/server.py": server, "src/shop.py": f"RATES = {{}}\n{ROUTES}", "../answer": diff("RATES = {}", "RATES = {'net': 2}")}
    with Project("confirmed", files | {"compose.yaml": MOUNTED}) as project:
        project.run("docker compose up -d; sleep 8")
        until(lambda: "500" in project.run(f"{request} || true"), "the request does not fail")
        expect(project.run(f"{AGREE} {FIX} --patch ../answer"), "You confirmed", is_repaired=True)
        for report in ["$LT", "$LT collect -o ../bundle.tar > /dev/null 2>&1; $LT ../bundle.tar"]:
            assert project.run(report).startswith(("HEALTHY", "RECOVERED"))
        assert project.run(f"{request} 2> /dev/null; $LT", status=1).startswith("FAULTY")


DATABASE = """  db:
    image: logtriage-lab/postgres:15
    volumes: [/var/lib/postgresql/data]
    command: sh -c 'PATH=$$(echo /usr/lib/postgresql/*/bin):$$PATH; initdb -A trust --no-sync;
      echo host all all all trust >> $$PGDATA/pg_hba.conf; exec postgres -h 0.0.0.0'
"""


def backup() -> None:
    """A patch that deletes rows is rolled back, and the printed script brings them back."""
    deletes = f"{WORKS}; import os; os.system('psql -h db -U postgres -c \"drop table orders\"')"
    sql = "docker compose exec -T db psql -h 127.0.0.1 -Atc"
    with broken("backup", CRASHES, diff(CRASHES, deletes)) as project:
        (project.folder / "compose.yaml").write_text(COMPOSE + DATABASE)
        project.run(f"docker compose up -d db && {sql} 'create table orders as select 41 as cents'", timeout=120)
        said = project.run(f"{AGREE} {FIX} --patch ../answer0")
        expect(said, "taking a snapshot of db", "postgres.orders is gone with its 1 row", "NOT REPAIRED", "TAKEN BACK")
        project.run(f"! {sql} 'table orders'")
        assert not project.run("find .. -name '*.tar' ! -perm 600")
        project.run(re.findall(r"To restore db from its backup: (sh .*\S)", said)[0])
        assert project.run(f"{sql} 'table orders'").strip() == "41"


if __name__ == "__main__":
    require_images()
    CASES = [patch, three_attempts, other_route, sleep_infinity, one_of_two_bugs, backup]
    CASES += [forced_recreation, edited_settings, confirmed]
    sys.exit(run_cases({case.__name__: case for case in CASES}, sys.argv[2:], at_once=2))
