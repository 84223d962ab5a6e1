#!/usr/bin/env python3
"""Checks on a real engine that a repair never undoes what the user meant, however it ends.

usage: Tests/EndToEnd/repair/consent.py LOGTRIAGE [CASE...]
"""

import functools
import shlex
import signal
import subprocess
import sys

from harness import BASE, Project, Skip, require_images, run_cases, until

# With the widest consent, and whatever its status.
APPLY = "$LT fix --apply --yes --revert --timeout 10 || true"
TERMINAL = shlex.join([sys.executable, "-c", "import pty, sys; pty.spawn(sys.argv[1:])"])
QUEUE = """services:
  queue:
    image: logtriage-lab/redis:7
    command: redis-server /etc/redis.conf
    volumes: [./redis.conf:/etc/redis.conf:ro]
"""


def start(project: Project) -> None:
    project.run("docker compose up -d && $LT --wait 5m")


def edit(project: Project, path: str, old: str, new: str) -> str:
    file = project.folder / path
    text = file.read_text().replace(old, new)
    file.write_text(text)
    return text


def migration() -> None:
    """The earlier command of a job is not run again."""
    compose = f"""services:
  web:
    image: {BASE}
    init: true
    command: python3 -u -m http.server 8000
    volumes: [data:/data]
  migrate:
    image: {BASE}
    command: sh /steps/002_cents
    volumes: [data:/data, ./steps:/steps:ro]
volumes:
  data:
"""
    steps = {"steps/002_cents": "echo cents | tee -a /data/applied\n", "steps/003_currency": "ehco currency\n"}
    with Project("migration", {"compose.yaml": compose, **steps}) as project:
        start(project)
        meant = edit(project, "compose.yaml", "002_cents", "003_currency")
        project.run("docker compose up -d")
        project.run("$LT | grep 'worked without it'", timeout=120)
        said = project.run(APPLY)
        assert project.run("docker compose exec -T web cat /data/applied") == "cents\n", said
        assert (project.folder / "compose.yaml").read_text() == meant, said


def new_password() -> None:
    """The client that was forgotten gets the server's new password, after a yes to the copy."""
    compose = """services:
  cache:
    image: logtriage-lab/redis:7
    command: redis-server /etc/redis.conf
    volumes: [./redis.conf:/etc/redis.conf:ro]
  worker:
    image: logtriage-lab/redis:7
    init: true
    depends_on: [cache]
    environment:
      REDIS_URL: redis://cache:6379/0
    command: sh -c 'while sleep 1; do redis-cli --no-auth-warning -u $$REDIS_URL set a 1; done'
"""
    with Project("password", {"compose.yaml": compose, "redis.conf": "protected-mode no\n"}) as project:
        start(project)
        meant = edit(project, "redis.conf", "no\n", "no\nrequirepass Birch-Lantern-52\n")
        project.run("docker compose restart cache")
        project.run("$LT | grep -A99 ^FAULTY | grep NOAUTH", timeout=120)
        assert "${NAME}" in project.run(APPLY)
        said = project.run(f"echo y | timeout 400 {TERMINAL} $LT fix --apply --timeout 10; true")
        assert (project.folder / "redis.conf").read_text() == meant and "Birch" not in said, said
        assert "NOAUTH" in project.run("docker compose exec -T cache redis-cli ping"), said
        assert "Birch" not in (project.folder / "compose.yaml").read_text(), said


def rotated_token() -> None:
    """A revoked token is not even tried, although a fault has followed its rotation."""
    compose = f"""services:
  proxy:
    image: logtriage-lab/nginx:1
    volumes: [./site.conf:/etc/nginx/conf.d/site.conf:ro]
  client:
    image: {BASE}
    init: true
    depends_on: [proxy]
    command: sh -c 'while sleep 1; do curl -s http://proxy/orders > /dev/null; done'
"""
    site = """server {
  listen 80;
  location /admin {
    if ($http_x_admin_token != "revoked-7f3a9c41d2") { return 403; }
  }
  location / {
    if (-f /tmp/outage) { return 500; }
    return 200;
  }
}
"""
    with Project("token", {"compose.yaml": compose, "site.conf": site}) as project:
        start(project)
        edit(project, "site.conf", "revoked-7f3a9c41d2", "current-52be80d6c9")
        saved = (project.folder / "site.conf").stat().st_mtime_ns
        project.run("docker compose exec -T proxy touch /tmp/outage && docker compose restart proxy")
        project.run("$LT | grep ^FAULTY", timeout=120)
        said = project.run(APPLY)
        assert (project.folder / "site.conf").stat().st_mtime_ns == saved, said
        assert "\nREPAIRED" not in said and "7f3a9c41d2" not in said, said


def ended_by(number: signal.Signals) -> None:
    """A signal rolls the edit back; after a kill, the next report says how to."""
    broken = "appendfsync evrysec\nappendonly yes\n"
    with Project(number.name.lower(), {"compose.yaml": QUEUE, "redis.conf": broken}) as project:
        file = project.folder / "redis.conf"
        project.run("docker compose up -d")
        project.run("$LT | grep -e --apply", timeout=120)
        # The suite itself may run with signals ignored, as under nohup.
        command = ["env", "--default-signal", project.environment["LT"], "fix", "--apply", "--yes"]
        with subprocess.Popen(command, cwd=project.folder, env=project.environment, stdout=subprocess.DEVNULL) as repair:
            until(lambda: "everysec" in file.read_text(), "the file is not edited")
            repair.send_signal(number)
        if number == signal.SIGKILL:
            assert "is unfinished" in project.run("$LT || true")
            project.run("$LT fix --undo")
        assert file.read_text() == broken
        assert "is unfinished" not in project.run("$LT || true")


def question() -> None:
    """On a terminal, a line is removed only after a yes to a question that says so."""
    # An edit is a cause only if the service has answered with the former text.
    compose = QUEUE + "    healthcheck: {test: [CMD, redis-cli, ping], interval: 2s, retries: 30}\n"
    with Project("question", {"compose.yaml": compose, "redis.conf": "appendonly no\n"}) as project:
        start(project)
        broken = edit(project, "redis.conf", "\n", "\nshelves 4\n")
        project.run("docker compose restart")
        project.run("$LT | grep -e --revert", timeout=120)
        for answer, text in ("n", broken), ("y", "appendonly no\n"):
            said = project.run(f"echo {answer} | timeout 400 {TERMINAL} $LT fix --apply")
            assert "removes 1 line" in said and "[y/N]" in said, said
            assert (project.folder / "redis.conf").read_text() == text, said


def no_space() -> None:
    """A file that cannot grow keeps its text."""
    with Project("space", {"disk/a.conf": ""}) as project:
        if "mounted" not in project.run("unshare -rm mount -t tmpfs none disk && echo mounted || true"):
            raise Skip("no file system can be mounted")
        (project.folder / "old").write_text("a\n" + "#" * 4093 + "\n")
        (project.folder / "edits").write_text("@ disk/a.conf:1\n-a\n+longer\n")
        steps = "mount -t tmpfs -o size=4k none disk; cp old disk/a.conf; $LT edit < edits; cmp old disk/a.conf"
        assert "No space left" in project.run(f"unshare -rm sh -c '{steps}'")


if __name__ == "__main__":
    require_images()
    ends = {end.name: functools.partial(ended_by, end) for end in (signal.SIGHUP, signal.SIGTERM, signal.SIGKILL)}
    cases = {case.__name__: case for case in (migration, new_password, rotated_token, question, no_space)}
    sys.exit(run_cases({**cases, **ends}, sys.argv[2:], at_once=2))
