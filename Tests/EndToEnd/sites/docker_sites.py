#!/usr/bin/env python3
"""Diagnoses a stack on a real engine without its files, through a remote address, and without rights.

usage: Tests/EndToEnd/sites/docker_sites.py LOGTRIAGE [CASE...]

A stand-in for ssh leads to the local engine, so the remote cases use no network.
"""

import os
import socket
import sys

from harness import Project, Skip, require_images, run_cases
from shop import COMPOSE, FILES, PASSWORD, PROXY, TYPO, WRONG_HOST, expect


def absent_folder() -> None:
    with Project("absent", FILES | {"compose.yaml": WRONG_HOST}) as stack:
        stack.run(f"docker compose up -d && docker wait {stack.name}-api-1 && rm compose.yaml")
        wanted = ("REDIS_HOST is cache", "the service is db", "its manager")
        expect(stack.run(f"$LT {stack.name}", status=1), *wanted, without=("-f compose.yaml", "--apply"))
        expect(stack.run(f"$LT collect -p {stack.name} -o b.tar && $LT b.tar", status=1), *wanted)
        expect(stack.run(f"$LT fix {stack.name} --apply --yes", status=2), "cannot be read on this machine")


def mounted_file_without_folder() -> None:
    with Project("mounted", FILES) as stack:
        stack.run(f"docker compose up -d web && rm compose.yaml && $LT {stack.name} --wait 3m")
        (stack.folder / "nginx.conf").write_text(TYPO)
        stack.run(f"docker restart {stack.name}-web-1 && docker wait {stack.name}-web-1")
        report = stack.run(f"$LT {stack.name}", status=1)
        expect(report, "typing error in nginx.conf:2", f"docker restart {stack.name}-web-1", without=("worked without it",))


def plain_containers() -> None:
    with Project("run", FILES) as stack:
        db, api, other = (f"{stack.name}-{name}" for name in ("db", "api", "other"))
        run = f"docker run --network {stack.name} --name"
        try:
            stack.run(f"docker network create --internal {stack.name}")
            stack.run(f"{run} {db} -d logtriage-lab/redis:7 redis-server --requirepass {PASSWORD}")
            stack.run(f"{run} {other} -d logtriage-lab/nginx:1")
            settings = f"-e REDIS_HOST=cache -e REDIS_PASSWORD={PASSWORD} -v $PWD/client.py:/client.py:ro"
            stack.run(f"{run} {api} {settings} logtriage-lab/base:1 python3 /client.py", status=1)
            for names in (f"{db} {api} {other}", api):
                expect(stack.run(f"$LT {names}", status=1), "REDIS_HOST is cache", f"to {db}", "docker run command")
            expect(stack.run(f"$LT collect {api} -o b.tar && tar -xOf b.tar"), db, without=(other,))
            expect(stack.run("$LT fix b.tar | sh", status=1), "Not run")
        finally:
            stack.run(f"docker rm -f {db} {api} {other}; docker network rm {stack.name}")


def over_ssh(stack: Project) -> str:
    """The command line of the program with a remote address."""
    address = stack.run("docker context inspect -f '{{.Endpoints.docker.Host}}'").strip()
    ssh = stack.root / "ssh"
    ssh.write_text(
        f'#!/bin/sh\n[ "$1" != -G ] || exec echo hostname server.test\nexec docker -H {address} system dial-stdio\n'
    )
    ssh.chmod(0o755)
    return f"PATH={stack.root}:$PATH DOCKER_HOST=ssh://server.test $LT"


def remote_at_another_path() -> None:
    with Project("copy", FILES) as stack:
        stack.run(f"mkdir ../server && cp * ../server && cd ../server && docker compose -p {stack.name} up -d web")
        stack.run("rm ../server/compose.yaml")
        expect(stack.run("$LT", status=1), "A project of the same name")
        expect(stack.run(over_ssh(stack), timeout=120), "HEALTHY")
        (stack.root / "server" / "nginx.conf").write_text(TYPO)
        stack.run(f"docker restart {stack.name}-web-1 && docker wait {stack.name}-web-1")
        expect(stack.run(over_ssh(stack), status=1), "2 | lisen 80;", "remote Docker host")
        assert (stack.folder / "nginx.conf").read_text() == PROXY


def remote_mount_is_not_edited() -> None:
    wrong = PROXY.replace("return 200", "proxy_pass http://dbb:6379")
    with Project("remote", FILES | {"nginx.conf": wrong}) as stack:
        stack.run(f"docker compose up -d db web && docker wait {stack.name}-web-1")
        expect(stack.run(f"! {over_ssh(stack)} fix --apply --yes"), "The engine is remote")
        assert (stack.folder / "nginx.conf").read_text() == wrong


def lost_file_in_virtual_machine() -> None:
    """The engine has made a folder for a mounted file, as Desktop does when it starts before WSL."""
    with Project("machine", FILES) as stack:
        docker = stack.root / "desktop"
        docker.write_text(
            '#!/bin/sh\n[ "$1" = info ] || exec docker "$@"\n'
            """docker "$@" | sed 's/"OperatingSystem":"[^"]*"/"OperatingSystem":"Docker Desktop"/'\n"""
        )
        docker.chmod(0o755)
        program = f"LOGTRIAGE_DOCKER={docker} $LT"
        stack.run("docker compose up -d && docker compose stop web && mv nginx.conf ..")
        stack.run("! docker compose start web")
        expect(stack.run(program, status=1), "docker/bind-source-missing")
        stack.run("rmdir nginx.conf && mv ../nginx.conf .")
        for command in (program, f"{program} collect -o ../b.tar && $LT ../b.tar"):
            expect(stack.run(command, status=1), "docker/mount-stale", without=("rmdir",))
        expect(stack.run(f"{program} fix --apply --yes", timeout=240), "REPAIRED")


def missing_rights() -> None:
    files = {"compose.yaml": COMPOSE.replace(f"D: {PASSWORD}", "D: ${WORD}"), ".env": f"WORD={PASSWORD}\n"}
    with Project("rights", FILES | files) as stack, socket.socket(socket.AF_UNIX) as closed:
        # Without these capabilities, modes apply to root too.
        limited = "" if os.getuid() else "setpriv --bounding-set -dac_override,-dac_read_search"
        if limited and stack.run(f"{limited} true || echo failed"):
            raise Skip("setpriv cannot drop capabilities")
        closed.bind(str(stack.root / "closed.sock"))
        stack.run("docker compose up -d api && chmod 0 .env ../closed.sock")
        expect(stack.run(f"{limited} $LT", timeout=120), "no permission to read .env", without=("no password",))
        said = stack.run(f"DOCKER_HOST=unix://{stack.root}/closed.sock {limited} $LT {stack.name}", status=2)
        expect(said, "the group docker", without=("unknown command",))


CASES = [
    absent_folder,
    mounted_file_without_folder,
    plain_containers,
    remote_at_another_path,
    remote_mount_is_not_edited,
    lost_file_in_virtual_machine,
    missing_rights,
]

if __name__ == "__main__":
    require_images()
    sys.exit(run_cases({case.__name__: case for case in CASES}, sys.argv[2:], at_once=2))
