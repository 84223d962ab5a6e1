#!/usr/bin/env python3
"""Checks on a real engine that `fix --apply --yes` keeps a client's target, and loses no data.

usage: Tests/EndToEnd/repair/harm.py LOGTRIAGE [CASE...]

Each case looks at the stack's own data afterwards, and at the sentence that the user gets instead.
"""

import shlex
import sys

from harness import BASE, Project, require_images, run_cases

START = """PATH=$(echo /usr/lib/postgresql/*/bin):$PATH
if [ ! -s $PGDATA/PG_VERSION ]; then
  echo "$POSTGRES_PASSWORD" > /tmp/password; initdb --pwfile=/tmp/password -A trust --no-sync; rm /tmp/password
  echo "host all all all scram-sha-256" >> $PGDATA/pg_hba.conf
  echo "create database $POSTGRES_DB" | postgres --single postgres
  echo "create table orders(cents int)" | postgres --single $POSTGRES_DB
else echo "PostgreSQL Database directory appears to contain a database; Skipping initialization"
fi
exec postgres -h '*'
"""
PASSWORD = "Birch-Lantern-52"
TERMINAL = shlex.join([sys.executable, "-c", "import pty, sys; pty.spawn(sys.argv[1:])"])


def stack(name: str, services: str, password: str = PASSWORD, data: str = "data", **files: str) -> Project:
    """A project with the database `tenant_a` in the service `db`, and further services."""
    compose = f"""services:
  db:
    image: logtriage-lab/postgres:15
    environment:
      POSTGRES_PASSWORD: {password}
      POSTGRES_DB: tenant_a
    volumes: [{data}:/var/lib/postgresql/data, ./start.sh:/start.sh:ro]
{services}volumes:
  data:
"""
    return Project(name, {"compose.yaml": compose, "start.sh": START, **files})


def writer(address: str) -> str:
    return f"""  app:
    image: {BASE}
    init: true
    command: sh -c 'while sleep 1; do psql $$DATABASE_URL -c "insert into orders values (1)"; done'
    environment:
      DATABASE_URL: postgres://{address}
"""


def sql(project: Project, statement: str) -> str:
    return project.run(f'docker compose exec -T db psql -At tenant_a -c "{statement}"').strip()


def start(project: Project) -> None:
    project.run("docker compose up -d db")
    project.run("docker compose exec -T db pg_isready -h 127.0.0.1", timeout=120)
    project.run("docker compose up -d")


def refused(project: Project, sentence: str) -> None:
    """The report has the sentence, and `--yes` repeats it and changes nothing."""
    project.run(f"$LT | tr -s ' \\n' ' ' | grep -F {shlex.quote(sentence)}", timeout=120)
    before = (project.folder / "compose.yaml").read_text()
    said = project.run("$LT fix --apply --yes --revert --timeout 10", status=1)
    assert "NOT APPLIED" in said and sentence in " ".join(said.replace("#", "").split()), said
    assert (project.folder / "compose.yaml").read_text() == before, said


def keeps_target(name: str, address: str, sentence: str) -> None:
    with stack(name, writer(address)) as project:
        start(project)
        refused(project, sentence)
        assert sql(project, "select count(*) from orders") == "0"


def other_tenant() -> None:
    keeps_target("tenant", f"postgres:{PASSWORD}@db/tenant_b", "tenant_b does not exist; db has tenant_a. Create it")


def test_host() -> None:
    keeps_target("host", f"postgres:{PASSWORD}@db-test/tenant_a", "No service is called db-test")


def restricted_user() -> None:
    """A user with its own password is never offered the login of the database's owner."""
    with stack("user", writer("reader:Other-Word-17@db/tenant_a")) as project:
        start(project)
        project.run("$LT --width 300 | grep -F 'without the user reader. Create it'", timeout=120)
        before = (project.folder / "compose.yaml").read_text()
        said = project.run("$LT fix --apply --yes --revert --timeout 10", status=1)
        assert "log in as" not in said, said
        assert (project.folder / "compose.yaml").read_text() == before, said
        assert sql(project, "select count(*) from orders") == "0"


def nested_folder() -> None:
    """A folder in which another service has its data does not change its owner."""
    metrics = f"""  metrics:
    image: {BASE}
    user: "65534"
    restart: on-failure
    command: touch /metrics/lock
    volumes: [./data:/metrics]
"""
    with stack("owner", metrics, data="./data/postgres") as project:
        (project.folder / "data/postgres").mkdir(parents=True)
        project.run("docker compose run --rm -T -u 0 db install -d -o postgres -m 700 /var/lib/postgresql/data")
        start(project)
        project.run("$LT | grep -i 'permission denied'", timeout=120)
        said = project.run("$LT fix --apply --yes --timeout 10; $LT fix", status=0)
        assert "chown" not in said and "db has files in ./data too" in said, said
        assert sql(project, "insert into orders values (1)") == "INSERT 0 1"


def default_password() -> None:
    """Without its .env, the stack falls back to a default, which must not replace the stored password."""
    password = "${DB_PASSWORD:-postgres}"
    app = writer(f"postgres:{password}@db/tenant_a")
    with stack("default", app, password, **{".env": f"DB_PASSWORD={PASSWORD}\n"}) as project:
        start(project)
        project.run("rm .env && docker compose up -d")
        refused(project, "The current password will stop working")
        project.run(f"docker compose exec -T app psql postgres://postgres:{PASSWORD}@db/tenant_a -c ''")


def half_run_job() -> None:
    """A job that has committed a part of its work runs again only after a yes, and then once."""
    services = f"""  cache:
    image: logtriage-lab/redis:7
    command: redis-server --protected-mode no
  cents:
    image: {BASE}
    command: sh -c 'psql $$DATABASE_URL -c "insert into orders values (1)" && redis-cli -h $$REDIS_HOST flushall'
    environment:
      DATABASE_URL: postgres://postgres:{PASSWORD}@db/tenant_a
      REDIS_HOST: localhost
"""
    with stack("job", services) as project:
        start(project)
        refused(project, "cents has run before")
        assert sql(project, "select count(*) from orders") == "1"
        said = project.run(f"echo y | timeout 400 {TERMINAL} $LT fix --apply")
        assert "REPAIRED" in said and sql(project, "select count(*) from orders") == "2", said


def data_in_container() -> None:
    """The risk outlasts a corrected mount. Its step needs an answer, overwrites nothing, and keeps the rows."""
    answer = f"echo y | timeout 400 {TERMINAL} $LT fix --apply"
    on_volume = "docker compose run --rm -T -u 0 db"
    with stack("exposed", "") as project:
        project.run("sed -i s,data:/var/lib/postgresql/data,data:/data, compose.yaml")
        start(project)
        sql(project, "insert into orders values (1)")
        project.run("sed -i s,data:/data,data:/var/lib/postgresql/data, compose.yaml")
        report = " ".join(project.run("$LT", timeout=60).split())
        assert "Do not recreate db" in report and "fix --apply" in report and "up -d" not in report, report
        assert "NOT APPLIED" in project.run("$LT fix --apply --yes --repair-cluster")
        project.run(f"{on_volume} touch /var/lib/postgresql/data/older")
        assert "The old container was started again" in project.run(answer)
        project.run(f"{on_volume} rm /var/lib/postgresql/data/older")
        project.run("$LT", timeout=60)
        said = project.run(answer)
        project.run(f"docker compose down && docker volume rm $(docker volume ls -qf name={project.name}-db-1-before)")
        start(project)
        assert "REPAIRED  No fault" in said and sql(project, "select count(*) from orders") == "1", said


def dependent_job() -> None:
    """A typing error is corrected without a question, and the job behind the restart stays finished."""
    compose = f"""services:
  web:
    image: logtriage-lab/nginx:1
    volumes: [./site.conf:/etc/nginx/conf.d/site.conf:ro]
  announce:
    image: {BASE}
    command: echo mail sent
    depends_on:
      web: {{condition: service_started, restart: true}}
"""
    site = "server {\n  listen 80;\n  client_max_body_sise 8m;\n}\n"
    with Project("dependent", {"compose.yaml": compose, "site.conf": site}) as project:
        project.run("docker compose up -d")
        project.run("$LT | grep -e --apply", timeout=120)
        said = project.run("$LT fix --apply --yes --timeout 20")
        assert "client_max_body_size" in (project.folder / "site.conf").read_text(), said
        assert project.run("docker compose logs announce").count("mail sent") == 1, said


CACHE = """services:
  cache:
    image: logtriage-lab/redis:7
    command: redis-server --protected-mode no
"""
APPLY = "$LT fix --apply --yes --timeout 20"


def counter(settings: str = "environment: {REDIS_URL: 'redis://localhost:6379'}") -> str:
    """A cache, and a client that looks for it in its own container."""
    return f"""{CACHE}  app:
    image: {BASE}
    init: true
    command: sh -c 'while sleep 1; do redis-cli -u $$REDIS_URL set a 1; done'
    {settings}
"""


def shared_anchor() -> None:
    """The failing service gets a line of its own; the job with the same anchor is not run."""
    seed = f"  seed: {{image: '{BASE}', command: echo seeded, environment: *shared}}\n"
    anchor = "x-shared: &shared\n  REDIS_URL: redis://localhost:6379\n"
    with Project("anchor", {"compose.yaml": anchor + counter("environment: *shared") + seed}) as project:
        project.run("docker compose up -d cache app && $LT | grep -e --apply", timeout=120)
        said = project.run(f"{APPLY} || true")
        project.run("docker compose logs app | grep OK")
        assert not project.run("docker compose ps -aq seed"), said
        assert (project.folder / "compose.yaml").read_text().startswith(anchor), said


def forgotten_client() -> None:
    """The client that logs in has the right password, and keeps its container."""
    clients = writer("postgres:Other-Word-17@db/tenant_a") + writer(f"postgres:{PASSWORD}@db/tenant_a").replace("app:", "billing:")
    with stack("forgotten", clients) as project:
        project.run("docker compose up -d db && docker compose exec -T db pg_isready -h 127.0.0.1", timeout=120)
        sql(project, "alter user postgres password 'Other-Word-17'")
        project.run("docker compose up -d && $LT | grep 'Let billing use'", timeout=120)
        before = project.run("docker compose ps -q app")
        said = project.run(APPLY)
        assert project.run("docker compose ps -q app") == before, said


def stopped_server() -> None:
    with Project("stopped", {"compose.yaml": counter().replace("localhost", "cache")}) as project:
        project.run("docker compose up -d && docker compose stop cache")
        refused(project, "cache may have been stopped on purpose")


def other_project() -> None:
    with Project("reader", {"compose.yaml": counter()}) as project:
        try:
            project.run(f"docker compose up -d && docker compose -p {project.name}-b create cache")
            refused(project, f"{project.name}-b reads compose.yaml too")
        finally:
            project.run(f"docker compose -p {project.name}-b down")


def bundle_script() -> None:
    """The script of a bundle finds the files that the bundle does not show."""
    with Project("script", {"compose.yaml": counter()}) as project:
        project.run("docker compose up -d && $LT | grep -e --apply", timeout=120)
        project.run("docker compose exec -T app sh -c 'echo kept > /opt/record' && $LT collect -o ../b.tar.gz")
        said = project.run('mkdir ../bin && ln -s "$LT" ../bin/logtriage && $LT fix ../b.tar.gz | PATH=../bin:$PATH sh', status=1)
        assert "/opt/record" in said and (project.folder / "compose.yaml").read_text() == counter(), said


def corrected_variable() -> None:
    """A corrected .env is brought into effect, but not together with another edit."""
    files = {"compose.yaml": counter("env_file: .env"), ".env": "REDIS_URL=redis://localhost:6379\n"}
    with Project("variable", files) as project:
        project.run("docker compose up -d && $LT | grep -e --apply", timeout=120)
        project.run("sed -i s/localhost/cache/ .env && echo DRAFT=1 >> .env")
        assert "DRAFT" in project.run(APPLY, status=1)
        assert "\nREPAIRED" in project.run(f"sed -i /DRAFT/d .env && {APPLY}")


def missing_semicolon() -> None:
    compose = "services:\n  web: {image: 'logtriage-lab/nginx:1', volumes: ['./conf:/etc/nginx/conf.d:ro']}\n"
    with Project("semicolon", {"compose.yaml": compose, "conf/a.conf": "server {\n  listen 80\n  root /srv;\n}\n"}) as project:
        project.run("docker compose up -d")
        project.run("$LT | grep -e --apply", timeout=120)
        assert "\nREPAIRED" in project.run(APPLY)


SHOP = """import http.server, os, socket, sys, time, urllib.parse
class Page(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        status, cache = 200, urllib.parse.urlparse(os.environ["REDIS_URL"])
        try:
            if self.path in ("/cart", "/checkout"): socket.create_connection((cache.hostname, cache.port)).close()
        except OSError:
            print(f"redis.exceptions.ConnectionError: Error 111 connecting to {cache.netloc}. Connection refused.", file=sys.stderr)
            status = 500
        self.send_response(status)
        self.end_headers()
    do_POST = do_GET
time.sleep(4)
http.server.ThreadingHTTPServer(("", 8000), Page).serve_forever()
"""
UPLOAD = "head -c 2000000 /dev/zero | curl -so /dev/null --data-binary @- proxy/upload"


def shop(name: str, visit: str, settings: str = "", cache: str = "localhost") -> Project:
    """A proxy, an application whose cart needs the cache, and a visitor who repeats a command."""
    compose = f"""{CACHE}  app:
    image: {BASE}
    init: true
    command: python3 /shop.py
    volumes: [./shop.py:/shop.py:ro]
    environment:
      REDIS_URL: redis://{cache}:6379
    {settings}
  proxy:
    image: logtriage-lab/nginx:1
    depends_on: [app]
    volumes: [./site.conf:/etc/nginx/conf.d/site.conf:ro]
  visitor:
    image: {BASE}
    init: true
    command: sh -c 'until curl -sf app:8000; do sleep 1; done; sleep 4; while sleep 1; do {visit}; done'
"""
    site = "server {\n  listen 80;\n  location / {\n    proxy_pass http://app:8000;\n  }\n}\n"
    return Project(name, {"compose.yaml": compose, "site.conf": site, "shop.py": SHOP})


def await_fix(project: Project) -> None:
    project.run("docker compose up -d")
    project.run("$LT | grep -e --apply", timeout=120)


def low_limit() -> None:
    """A limit that has never sufficed is raised without a question, and by a reload."""
    started = "docker inspect --format '{{.State.StartedAt}}' $(docker compose ps -q proxy)"
    with shop("limit", UPLOAD, cache="cache") as project:
        await_fix(project)
        before = project.run(started)
        assert "\nREPAIRED" in project.run(APPLY)
        assert project.run(started) == before
        # The reloaded file is newer than the proxy's start, and still no draft that a later repair must ask about.
        project.run("sed -i s,//cache,//localhost, compose.yaml && docker compose up -d app")
        project.run("docker compose exec -T visitor curl -s app:8000/cart; $LT fix > ../plan; grep 'Reload proxy' ../plan", timeout=120)
        assert "would also load" not in project.run("cat ../plan")


def workaround() -> None:
    """A limit within which the route has worked is raised only after a question, and is no repair."""
    with shop("workaround", UPLOAD, cache="cache") as project:
        project.run("docker compose up -d proxy && docker compose exec -T app curl -sf -d a proxy/upload", timeout=120)
        await_fix(project)
        refused(project, "Find out why POST /upload needs more than before")
        said = project.run(f"echo y | timeout 400 {TERMINAL} $LT fix --apply")
        assert "WORKED AROUND" in said and said.count("The workaround may hide") == 1, said


def replicas() -> None:
    """One replica serves while the other is replaced."""
    visit = "curl -so /dev/null -m 3 proxy/cart; curl -so /dev/null -m 3 -w %{http_code}, proxy/ >> /run/answers"
    with shop("replicas", visit, "deploy: {replicas: 2}") as project:
        await_fix(project)
        said = project.run(APPLY)
        answers = project.run("docker compose exec -T visitor cat /run/answers")
        assert "\nREPAIRED" in said and "502" not in answers, said + answers
        assert len(project.run("docker compose ps -aq app").split()) == 2, said


def untried_route() -> None:
    with shop("untried", "curl -so /dev/null proxy/cart") as project:
        await_fix(project)
        project.run("docker compose exec -T visitor curl -s proxy/checkout")
        said = project.run(APPLY, status=3)
        assert "GET /checkout" in said.partition("NOT SHOWN YET")[2], said
        assert "Not tried again: GET /checkout" in project.run("$LT --wait 20s || true")
        assert project.run("$LT", status=1).startswith("UNKNOWN")
        assert "\nUNKNOWN" in project.run("$LT collect -o ../b.tar.gz; $LT ../b.tar.gz", status=1)


def unopened_port() -> None:
    """A health check is not pointed at whichever port is open."""
    compose = f"""services:
  app:
    image: {BASE}
    init: true
    command: python3 /shop.py
    volumes: [./shop.py:/shop.py:ro]
    expose: ["3000"]
    healthcheck: {{test: "curl -fsS http://localhost:3000/", interval: 3s}}
"""
    with Project("unopened", {"compose.yaml": compose, "shop.py": SHOP}) as project:
        project.run("docker compose up -d")
        refused(project, "has not opened its port")


def exec_process() -> None:
    with Project("exec", {"compose.yaml": counter()}) as project:
        project.run("docker compose up -d && docker compose exec -d app sleep 600")
        refused(project, "This ends sleep")


def container_files() -> None:
    """A repair saves a log; `--undo` prints no command that loses a file; only `--delete-backups` deletes the log."""
    with Project("files", {"compose.yaml": counter()}) as project:
        await_fix(project)
        project.run("docker compose exec -T app sh -c 'echo paid-40 > /opt/sales.log'")
        project.run(f"{APPLY} && grep -r paid-40 ../logtriage")
        project.run("docker compose exec -T app sh -c 'echo kept > /opt/record'")
        said = project.run("$LT fix --undo")
        assert said.count("DANGER") == 1 and "/opt/record" in said and "\n  docker" not in said, said
        project.run("$LT memory --forget && grep -r paid-40 ../logtriage")
        assert not project.run("$LT memory --forget --delete-backups > /dev/null && find ../logtriage -type f -size +0")


if __name__ == "__main__":
    require_images()
    cases = (
        nested_folder, other_tenant, test_host, restricted_user, default_password, half_run_job, data_in_container, dependent_job,
        shared_anchor, forgotten_client, stopped_server, other_project, bundle_script, corrected_variable,
        missing_semicolon, low_limit, workaround, replicas, untried_route, unopened_port, exec_process,
        container_files,
    )
    sys.exit(run_cases({case.__name__: case for case in cases}, sys.argv[2:], at_once=4))
