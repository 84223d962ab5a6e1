#!/usr/bin/env python3
"""Asks right after `docker compose up`, and about containers of `docker run` that miss each other.

usage: Tests/EndToEnd/engine/just_started.py LOGTRIAGE [CASE...]
"""

import os
import sys

from followed_pipe import following
from harness import BASE, Project, require_images, run_cases

WEB = f"""services:
  web:
    image: {BASE}
    init: true
    command: sh /app/start.sh
    volumes: [./app:/app:ro]
"""
PORT = "    ports: ['127.0.0.1::8000']\n"
PROXY = """  proxy:
    image: logtriage-lab/nginx:1
    volumes: [./site.conf:/etc/nginx/conf.d/site.conf:ro]
    depends_on: [web]
"""
SITE = "server {\n  listen 80;\n  location / {\n    proxy_pass http://web:8000;\n  }\n}\n"
SERVE = "exec python3 -u -m http.server 8000\n"
VISIT = "docker compose exec -T proxy curl -fsS -o /dev/null http://127.0.0.1/"


def crash() -> None:
    """A server that crashes before it listens is never healthy."""
    with Project("crash", {"compose.yaml": WEB + PORT, "app/start.sh": "sleep 2; python3 -c 'import shop'\n"}) as project:
        report = project.run("docker compose up -d 2> /dev/null && $LT", status=1)
        assert report.startswith("FAULTY") and "shop" in report, report


def slow_start() -> None:
    """The refusals of a starting server prove no wrong port: live, in a bundle, at Ctrl-C, and afterwards."""
    script = f"until test -e /app/go; do sleep 0.2; done; {SERVE}"
    with Project("slow", {"compose.yaml": WEB + PROXY, "app/start.sh": script, "site.conf": SITE}) as project:
        project.run("docker compose up -d")
        project.run(f"{VISIT} 2>&1 | grep 502", timeout=30)
        for command in "$LT --no-wait", "$LT collect -o ../b.tar > /dev/null 2>&1; $LT ../b.tar":
            report = project.run(command)
            assert report.startswith("UNKNOWN  web is still starting"), report
        with following(line=f'cd {project.folder} && XDG_STATE_HOME={project.root} "$LOGTRIAGE"') as terminal:
            terminal.expect("waiting for web to start")
            assert "web is still starting" in terminal.interrupt(status=0), terminal.text
        for command in "fix", "fix --apply --yes":
            line = f'cd {project.folder} && XDG_STATE_HOME={project.root} "$LOGTRIAGE" {command}'
            with following(line=line) as terminal:
                terminal.expect("waiting for web to start")
                said = terminal.interrupt(status=3)
                assert "web is still starting" in said and "Nothing was changed" in said, terminal.text
        project.run("touch app/go")
        project.run(VISIT, timeout=30)
        report = project.run(f"{VISIT} && {VISIT} && $LT --wait")
        assert report.startswith("HEALTHY") and "wrong" not in report, report


def piped_start() -> None:
    """Compose says only that a container is unhealthy; its inspection says why."""
    check = "    healthcheck: {test: [CMD, wget, -qO-, 'http://localhost:8000/'], interval: 1s, retries: 2}\n"
    compose = WEB + check + PROXY.replace("[web]", "{web: {condition: service_healthy}}")
    with Project("piped", {"compose.yaml": compose, "app/start.sh": SERVE, "site.conf": SITE}) as project:
        for command in "docker compose up", "docker compose up -d":
            report = project.run(f"docker compose down -t 1 2> /dev/null; {command} 2>&1 | $LT --width 200", status=1)
            assert "docker/healthcheck-broken" in report and "wget" in report, report


def plain_containers() -> None:
    """A container's name resolves only on a network that was created for it."""
    with Project("plain", {}) as project:
        db, client = f"{project.name}-db", f"{project.name}-client"
        connect = """python3 -c 'import os, socket; socket.gethostbyname(os.environ["PGHOST"])'"""
        try:
            project.run(f"docker run -d --name {db} --init logtriage-lab/postgres:15 sleep 600")
            project.run(f"docker run --name {client} -e PGHOST={db} {BASE} {connect}", status=1)
            report = project.run(f"$LT {client} --width 300", status=1)
            assert f"cannot reach {db}" in report and "docker network create" in report, report
            assert "ompose" not in report, report
            project.run(f"docker rm {client} && docker run --name {client} {BASE} sh -c ': ${{KEY:?}}'", status=2)
            report = project.run(f"$LT {client}", status=1)
            assert "ompose" not in report, report
        finally:
            project.run(f"docker rm -f {db} {client}")


if __name__ == "__main__":
    require_images()
    sys.argv[1] = os.path.abspath(sys.argv[1])
    os.environ.update(LOGTRIAGE=sys.argv[1], NO_COLOR="1")
    cases = {case.__name__: case for case in (crash, slow_start, piped_start, plain_containers)}
    sys.exit(run_cases(cases, sys.argv[2:]))
