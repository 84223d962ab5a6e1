#!/usr/bin/env python3
"""Makes the packages of a release, installs each in a container without Swift, and runs it there.

usage: Tests/EndToEnd/engine/packages.py LOGTRIAGE [CASE...]

LOGTRIAGE has to be the static program that .ci/package builds.
"""

import functools
import os
import shlex
import sys
import tempfile

from harness import BASE, require_images, run_cases, shell

ARGUMENTS = "samples/quorum-lost --format json --reproducible"
DOCUMENTS = ["man/man1/logtriage.1.gz", "bash-completion/completions/logtriage", "zsh/*/_logtriage"]


def output_of(command: str, status: int = 0) -> str:
    done = shell(command)
    assert done.returncode == status, f"{command}: status {done.returncode}\n{done.stdout}{done.stderr}"
    return done.stdout


def installs(packages: str, command: str, prefix: str) -> None:
    """The installed program writes the same report as the built one, and has its pages and Docker's plugin."""
    script = [f"{command} >&2", *(f"test -s {prefix}/share/{path}" for path in DOCUMENTS)]
    script += [f"{prefix}/libexec/docker/cli-plugins/docker-triage docker-cli-plugin-metadata | grep -q SchemaVersion"]
    script += [f"env -i {prefix}/bin/logtriage {ARGUMENTS}"]
    mounts = f'-v {packages}:/packages:ro -v "$PWD/samples:/samples:ro"'
    installed = output_of(f"docker run --rm --network none {mounts} {BASE} sh -exc {shlex.quote('; '.join(script))}", 1)
    assert installed == output_of(f"{shlex.quote(sys.argv[1])} {ARGUMENTS}", 1), installed[:500]


def image_asks_the_engine(packages: str) -> None:
    name = f"logtriage{os.getpid()}-packed"
    socket = output_of("docker context inspect --format '{{.Endpoints.docker.Host}}'").strip().removeprefix("unix://")
    crash = "echo Fatal glibc error: CPU does not support x86-64-v2; exit 127"
    try:
        output_of(f"docker import {packages}/*-image.tar.gz {name}")
        output_of(f"docker run --name {name} --network none {BASE} sh -c '{crash}'", 127)
        report = output_of(f"docker run --rm --network none -v {socket}:/var/run/docker.sock {name} logtriage {name}", 1)
    finally:
        shell(f"docker rm -f {name}; docker rmi {name}")
    assert report.startswith("FAULTY") and "x86-64-v2" in report, report


def main() -> int:
    require_images()
    with tempfile.TemporaryDirectory(prefix="packages-") as packages:
        output_of(f".ci/package {packages} {shlex.quote(sys.argv[1])} && cd {packages} && sha256sum -c *.sha256")
        unpack = "tar xzf /packages/*64.tar.gz --strip-components 1 -C /usr/local"
        cases = {
            "debian": functools.partial(installs, packages, "dpkg --install /packages/*.deb", "/usr"),
            "archive": functools.partial(installs, packages, unpack, "/usr/local"),
            "image": functools.partial(image_asks_the_engine, packages),
        }
        return run_cases(cases, sys.argv[2:], at_once=3)


if __name__ == "__main__":
    sys.exit(main())
