"""What the suites share: commands, waiting, the engine and its images, projects, and the run of cases."""

import concurrent.futures
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time
import traceback
from collections.abc import Callable, Mapping, Sequence
from typing import Any, Self

# The images are Debian's packages under the products' names, so that no registry is needed.
BASE = "logtriage-lab/base:1"
PACKAGES = "postgresql,redis-server,nginx-light,python3,curl"
IMAGES = {
    "logtriage-lab/postgres:15": [
        "RUN install -d -o postgres -m 700 /var/lib/postgresql/data",
        "USER postgres",
        "STOPSIGNAL SIGINT",
        "ENV PGDATA=/var/lib/postgresql/data",
        "CMD sh /start.sh",
    ],
    "logtriage-lab/redis:7": ["RUN install -d -o redis /data", "USER redis", "WORKDIR /data"],
    "logtriage-lab/nginx:1": [
        "RUN rm /etc/nginx/sites-enabled/*",
        "RUN ln -sf /dev/stdout /var/log/nginx/access.log && ln -sf /dev/stderr /var/log/nginx/error.log",
        'CMD ["nginx", "-g", "daemon off;"]',
    ],
}


class Skip(Exception):
    """A case cannot run on this machine; the message says why."""


def shell(command: str, **options: Any) -> subprocess.CompletedProcess[str]:
    """Runs a command line without a terminal, and captures its output."""
    streams: dict[str, Any] = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
    if "input" not in options:
        streams["stdin"] = subprocess.DEVNULL
    return subprocess.run(command, shell=True, text=True, check=False, **(streams | options))


def until(condition: Callable[[], object], message: str | Callable[[], str], seconds: float = 120) -> None:
    """Waits for the condition, and fails with the message after the timeout."""
    end, pause = time.monotonic() + seconds, 0.1
    while not condition():
        assert time.monotonic() < end, message() if callable(message) else message
        time.sleep(pause)
        pause = min(pause * 1.5, 0.5)


def start_engine(
    log: pathlib.Path, options: Sequence[str] = (), environment: Mapping[str, str] | None = None
) -> subprocess.Popen[bytes] | None:
    """Starts an engine for a suite that restarts or configures it. The others use the one of `run`."""
    if not shutil.which("dockerd"):
        return None
    with log.open("ab") as output:
        engine = subprocess.Popen(["dockerd", *options], stdout=output, stderr=output, start_new_session=True)
    until(lambda: engine.poll() is not None or engine_answers(environment), "dockerd does not answer")
    return engine if engine.poll() is None else None


def engine_answers(environment: Mapping[str, str] | None = None) -> bool:
    return shell("docker version", env=environment).returncode == 0


def _has_image(name: str) -> bool:
    return shell(f"docker image inspect {name}").returncode == 0


def make_debian_image(name: str, packages: str) -> bool:
    """Makes an image of Debian with some packages, unless it exists; false if that is not possible."""
    if _has_image(name):
        return True
    sources = shell("cat /etc/apt/sources.list.d/* /etc/apt/sources.list").stdout
    mirror = re.search(r"(?m)^[^#\n]*?(https?://\S+/debian)/?(\s|$)", sources)
    if not mirror:
        return False
    with tempfile.TemporaryDirectory() as folder:
        install = f"debootstrap --variant=minbase --include={packages} bookworm root {mirror[1]}"
        return shell(f"{install} && tar -C root -c . | docker import - {name}", cwd=folder).returncode == 0


def require_images() -> None:
    """Makes the missing images. Where that is not possible, it ends the suite as skipped."""
    if not engine_answers():
        reason = "no engine answers"
    elif shell("docker compose version").returncode:
        reason = "docker compose is not installed"
    elif not make_debian_image(BASE, PACKAGES):
        reason = "its image needs root and debootstrap"
    else:
        for name, lines in IMAGES.items():
            if _has_image(name):
                continue
            built = shell(f"DOCKER_BUILDKIT=0 docker build -q -t {name} -", input="\n".join([f"FROM {BASE}", *lines]))
            assert not built.returncode, built.stderr
        return
    print(f"skipped  {pathlib.Path(sys.argv[0]).name}: {reason}")
    sys.exit(0)


class Project:
    """A compose project in a temporary folder, with a state folder of its own. `with` takes it down."""

    def __init__(self, name: str, files: Mapping[str, str]) -> None:
        self.root = pathlib.Path(tempfile.mkdtemp(prefix="project-"))
        self.name = f"logtriage{os.getpid()}-{name}"
        self.folder = self.root / self.name
        self.environment = os.environ | {
            "LT": os.path.abspath(sys.argv[1]),
            "XDG_STATE_HOME": str(self.root),
            "LOGTRIAGE_NO_REMEMBER": "",
            "COLUMNS": "200",
        }
        self.folder.mkdir()
        for path, text in files.items():
            (self.folder / path).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / path).write_text(text)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        shell(f"docker compose -p {self.name} down -v -t 1 --remove-orphans", cwd=self.root)
        shell(f"docker images --format 'logtriage-kept:{{{{.Tag}}}}' 'logtriage-kept:{self.name}-*' | xargs -r docker rmi")
        shutil.rmtree(self.root, ignore_errors=True)

    def run(self, command: str, status: int = 0, timeout: float = 0) -> str:
        """The output of a command, which is repeated until it ends with the status. `$LT` is the program."""
        end = time.monotonic() + timeout
        while True:
            done = shell(command, cwd=self.folder, env=self.environment, stderr=subprocess.STDOUT)
            if done.returncode == status:
                return done.stdout
            assert time.monotonic() < end, f"{command}: status {done.returncode}\n{done.stdout}"
            time.sleep(1)


def _outcome(name: str, case: Callable[[], object]) -> str:
    began = time.monotonic()
    try:
        summary = case()
        outcome, detail = "ok", f"{time.monotonic() - began:.0f} s" + (f", {summary}" if summary else "")
    except Skip as reason:
        outcome, detail = "skipped", str(reason)
    except Exception:  # noqa: BLE001 - one failed case must not end the others
        outcome, detail = "FAILED", traceback.format_exc(limit=-2)
    print(f"{outcome:8} {name}: {detail}", flush=True)
    return outcome


def run_cases(
    cases: Mapping[str, Callable[[], object]], chosen: Sequence[str] = (), at_once: int = 1, alone: Sequence[str] = ()
) -> int:
    """Runs the chosen cases, or all, with a line for each; those of `alone` run last. Returns the suite's exit status."""
    if unknown := set(chosen) - set(cases):
        print(f"no case is called {', '.join(sorted(unknown))}; the cases are {', '.join(cases)}")
        return 2
    names = list(chosen or cases)
    with concurrent.futures.ThreadPoolExecutor(at_once) as pool:
        outcomes = list(pool.map(lambda name: _outcome(name, cases[name]), [name for name in names if name not in alone]))
    outcomes += [_outcome(name, cases[name]) for name in names if name in alone]
    print(f"{outcomes.count('ok')} passed, {outcomes.count('FAILED')} failed, {outcomes.count('skipped')} skipped")
    return int("FAILED" in outcomes)
