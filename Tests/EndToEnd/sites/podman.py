#!/usr/bin/env python3
"""Repairs three faults with rootless Podman and podman-compose, where there is no `docker`.

usage: Tests/EndToEnd/sites/podman.py LOGTRIAGE [CASE...]

As root, it installs Debian's packages, adds the user logtriage-podman, and gives that user the lab's images.
"""

import functools
import os
import pathlib
import shlex
import shutil
import sys

from harness import BASE, IMAGES, require_images, run_cases, shell
from shop import COMPOSE, FILES, PASSWORD, TYPO, WRONG_HOST, WRONG_PASSWORD, expect

PACKAGES = "podman podman-compose netavark aardvark-dns slirp4netns uidmap catatonit runc procps"
USER = "logtriage-podman"
HOME = pathlib.Path("/var/tmp") / USER
FOLDER = HOME / "shop"
CLEAN = "podman rm --all --force --time 0; rm -rf ~/.local/state"
ON_TERMINAL = "/usr/bin/python3 -c 'import os, pty, sys; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))'"
# The proxy logs nothing at its start, so only a request shows that it works.
APPLY_WITH_REQUESTS = (
    "for _ in $(seq 100); do podman exec shop_db_1 curl -sm 2 web; sleep 3; done >/dev/null 2>&1 & "
    "logtriage fix --apply --yes; status=$?; kill $!; exit $status"
)
SETTINGS = {
    "containers.conf": '[engine]\nruntime = "runc"\ncgroup_manager = "cgroupfs"\nevents_logger = "file"\n'
    '[containers]\nlog_driver = "k8s-file"\n[network]\nnetwork_backend = "netavark"\n',
    "storage.conf": '[storage]\ndriver = "overlay"\n',
}


def as_user(command: str) -> str:
    variables = f"HOME={HOME} XDG_RUNTIME_DIR={HOME}/run PATH={HOME}/bin:/usr/sbin COLUMNS=200"
    line = f"runuser -u {USER} -- env -i -C {FOLDER} {variables} /bin/sh -c {shlex.quote(command)}"
    # slirp4netns needs the tun device with the mode that udev gives it. The machine's own node stays as it is.
    device = "mount -t tmpfs tmpfs /dev/net && mknod -m 666 /dev/net/tun c 10 200"
    return f"unshare --mount sh -c {shlex.quote(f'{device} && {line}')}"


def run(command: str, status: int = 0) -> str:
    done = shell(as_user(command) + " 2>&1")
    assert done.returncode == status, f"{command}: status {done.returncode}\n{done.stdout}"
    return done.stdout


def reset_runtime() -> None:
    """Ends the test user's processes and empties its runtime folder, as a reboot does.

    After a killed run, Podman would otherwise list dead containers as running, and refuse every command.
    """
    shell(f"pkill -KILL --uid {USER}")
    shell(f"find {HOME}/run -mindepth 1 -delete")


def prepare() -> str | None:
    """Sets Podman up, or returns why it cannot run here."""
    if os.getuid():
        return "its user and packages need root"
    install = f"apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends {PACKAGES}"
    if shell(f"dpkg -s {PACKAGES} || ({install})").returncode:
        return "Debian's packages cannot be installed"
    if shell(f"id {USER} || useradd --home-dir {HOME} --create-home {USER}").returncode:
        return "its user cannot be added"
    shell(f"install -d -o {USER} -m 700 bin run shop .config .config/containers", cwd=HOME)
    for name, text in SETTINGS.items():
        (HOME / ".config/containers" / name).write_text(text)
    shell("ln -sf /usr/bin/* . && rm -f docker* logtriage", cwd=HOME / "bin")
    reset_runtime()
    shutil.copy(sys.argv[1], HOME / "bin/logtriage")
    shell(f"{as_user(f'podman image exists {BASE}')} || docker save {BASE} | {as_user('podman load')}")
    trial = shell(as_user(f"podman run --rm --pull never --network bridge {BASE} true"))
    if trial.returncode:
        return f"rootless Podman does not run here: {trial.stderr.strip()[-300:]}"
    for name in ("logtriage-lab/redis:7", "logtriage-lab/nginx:1"):
        (HOME / "Containerfile").write_text("\n".join([f"FROM {BASE}", *IMAGES[name]]))
        run(f"podman image exists {name} || podman build --pull-never -t {name} -f ../Containerfile .")
    run(CLEAN)
    return None


def heals(service: str, file: str, spoiled: str, command: str) -> None:
    for name, text in FILES.items():
        (FOLDER / name).write_text(text)
        shutil.chown(FOLDER / name, USER)
    server = "podman inspect --format '{{.Id}} {{.State.StartedAt}}' shop_db_1"
    try:
        expect(run("logtriage; logtriage collect -o b.tar; true"), "podman-compose", without=("docker compose", "podman compose"))
        # Only a good state knows the right spelling. Beside one, a new password would count as meant.
        if spoiled == TYPO:
            run("podman-compose up -d && logtriage --wait 3m && podman stop shop_web_1")
        (FOLDER / file).write_text(spoiled)
        run(f"podman-compose up -d && podman wait shop_{service}_1")
        before = run(server)
        # Another host is another target, which takes a warning and an answer.
        is_asked = spoiled == WRONG_HOST
        answered = APPLY_WITH_REQUESTS.replace("logtriage fix --apply --yes", f"echo y | {ON_TERMINAL} logtriage fix --apply")
        said = run("logtriage fix; logtriage", status=1)
        expect(said, command, without=("docker compose",))
        assert ("DANGER" in said) == is_asked, said
        said = run(answered if is_asked else APPLY_WITH_REQUESTS)
        expect(said, "REPAIRED", command, without=("docker compose", "docker podman"))
        assert (FOLDER / file).read_text() == FILES[file]
        assert run(server) == before, "the server was interrupted"
    finally:
        run(CLEAN)


RECREATE = "podman-compose -p shop -f compose.yaml up -d"
FAULTS = {
    "wrong_host": ("api", "compose.yaml", WRONG_HOST, RECREATE),
    "wrong_password": ("api", "compose.yaml", COMPOSE.replace(f"D: {PASSWORD}", f"D: {WRONG_PASSWORD}"), RECREATE),
    "typo": ("web", "nginx.conf", TYPO, "podman restart shop_web_1"),
}

if __name__ == "__main__":
    require_images()
    if reason := prepare():
        print(f"skipped  podman.py: {reason}")
        sys.exit(0)
    result = run_cases({name: functools.partial(heals, *fault) for name, fault in FAULTS.items()}, sys.argv[2:])
    reset_runtime()
    sys.exit(result)
