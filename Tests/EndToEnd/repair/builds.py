#!/usr/bin/env python3
"""Checks on a real engine that a mistake in a Dockerfile is shown with its diff, and repaired after a question.

usage: Tests/EndToEnd/repair/builds.py LOGTRIAGE [CASE...]
"""

import shlex
import shutil
import sys

from harness import BASE, Project, Skip, require_images, run_cases, shell

TERMINAL = shlex.join([sys.executable, "-c", "import pty, sys; pty.spawn(sys.argv[1:])"])
AGREE = f"echo y | {TERMINAL} $LT fix --apply"
COMPOSE = "services:\n  api:\n    build: .\n    init: true\n"
SERVER = "import http.server as h\nh.test(h.SimpleHTTPRequestHandler, port=8000)\n"
TOKEN = "kq7-walnut-93xv"
REPAIRED = "REPAIRED  No fault is left"


def made(name: str, steps: str, compose: str = COMPOSE) -> Project:
    dockerfile = f'FROM {BASE}\nENV API_TOKEN {TOKEN}\n{steps}\nCMD ["python3", "-u", "/app/server.py"]\n'
    return Project(name, {"compose.yaml": compose, "Dockerfile": dockerfile, "src/server.py": SERVER})


def expect(text: str, *parts: str) -> None:
    assert all(part in text for part in parts) and TOKEN not in text, text


def wrong_path() -> None:
    """The pipe, the bundle and the ticket have the diff; --yes only shows it, and an answer applies it."""
    with made("wrong-path", "COPY src /app/src") as project:
        added = '+CMD ["python3", "-u", "/app/src/server.py"]'
        expect(project.run("docker compose up --build 2>&1 | $LT", status=1), "Dockerfile:4", added)
        project.run("$LT collect -o bundle.tar.gz")
        expect(project.run("tar -xzOf bundle.tar.gz"), "COPY src")
        expect(project.run("$LT bundle.tar.gz --format markdown", status=1), added)
        expect(project.run("$LT fix --apply --yes", status=1), "NOT APPLIED")
        expect(project.run(AGREE), REPAIRED)


def missing_source() -> None:
    """The files alone show why a COPY has failed."""
    with made("missing-source", "COPY server.py /app/") as project:
        added = "+COPY src/server.py /app/"
        expect(project.run("docker compose up --build 2>&1 | $LT", status=1), "api cannot be built", added)
        expect(project.run("$LT", status=1), "api cannot be built", added)
        expect(project.run(AGREE), REPAIRED)


def failed_run() -> None:
    """A saved build log is repaired beside a container that still has the old image."""
    with made("failed-run", "COPY src /app") as project:
        project.run("docker compose up -d --build && sed -i '3a RUN source /etc/profile' Dockerfile")
        project.run("! docker compose build > build.log 2>&1")
        expect(project.run("$LT build.log", status=1), "source: not found", "+RUN . /etc/profile")
        expect(project.run(AGREE + " build.log"), REPAIRED)


def second_failure() -> None:
    """An edit after which the build still fails is taken back."""
    with made("second-failure", "COPY server.py /app/\nRUN false") as project:
        before = (project.folder / "Dockerfile").read_text()
        expect(project.run(AGREE), "NOT REPAIRED", "\nTAKEN BACK")
        assert (project.folder / "Dockerfile").read_text() == before


NOTES = """import http.server as h, money, traceback
class Page(h.BaseHTTPRequestHandler):
    def do_GET(self):
        status = 200
        try:
            if self.path == "/notes": open("/app/data/visits.txt", "a").close()
        except OSError:
            traceback.print_exc()
            status = 500
        self.send_response(status)
        self.end_headers()
h.HTTPServer(("", 8000), Page).serve_forever()
"""


def unfinished_draft() -> None:
    """The question names a draft that the build takes in, and the rollback returns to the image without it."""
    steps = "WORKDIR /app\nCOPY src /app\nRUN useradd app && mkdir /app/data\nUSER app"
    visit = "docker compose exec -T api curl -fsS localhost:8000/notes localhost:8000/other"
    with made("draft", steps) as project:
        (project.folder / "src/server.py").write_text(NOTES)
        project.run("touch src/money.py && docker compose up -d --build")
        project.run(f"{visit}; $LT | grep -e --apply", timeout=120)
        project.run("echo 'import taxes' > src/money.py")
        draft = "saved since the last one: src/money.py."
        said = " ".join(project.run(AGREE + " --timeout 20").split())
        expect(said, draft, "NOT REPAIRED", "Running as before: api.")
        project.run(visit, timeout=60)
        assert project.name not in project.run("docker images --format '{{.Tag}}' logtriage-kept")
        project.run(f"{visit}; $LT fix | tr -s '# \\n' ' ' | grep -F '{draft}'", timeout=60)


def refused_file() -> None:
    """Compose's refusal finds the project, and its edit lets the project start under the name that the shell gives."""
    with made("refused-file", "COPY src /app", COMPOSE + "    volumes: [files:/files]\n") as project:
        expect(project.run("docker compose up 2>&1 | $LT", status=1), "Compose refuses", "+  files:")
        project.name = project.environment["COMPOSE_PROJECT_NAME"] = project.name + "-named"
        expect(project.run(AGREE), REPAIRED)
        assert project.run("docker compose ps -q")


def long_pipe() -> None:
    """The end of a long log without prefixes finds the project, and that of another program does not."""
    with made("long-pipe", "COPY src /app/src") as project:
        for script, fits in [("server.py", True), ("blog.py", False)]:
            error = f"python3: can't open file '/app/{script}': [Errno 2] No such file or directory"
            report = project.run(f'{{ seq -f "loading part %g of the price list" 4000; echo "{error}"; }} | $LT', status=1)
            assert ("Dockerfile" in report and "api:" in report) == fits, report


def remembered_build() -> None:
    """A build that failed in a pipe is known, and repaired, without its output."""
    with made("remembered-build", "COPY src /app\nRUN source /etc/profile") as project:
        project.run("docker compose up --build 2>&1 | $LT", status=1)
        expect(project.run("$LT", status=1), "source: not found")
        expect(project.run(AGREE), REPAIRED)


def recorded_build() -> None:
    """A failed build that nobody piped is the fault beside the old container, until its files change."""
    with made("recorded-build", "COPY src /app") as project:
        if shell("docker buildx history ls").returncode:
            raise Skip("buildx has no history")
        project.run("docker compose up -d --build && sed -i '3a RUN source /etc/profile' Dockerfile")
        project.run("! docker compose up -d --build")
        expect(project.run("$LT", status=1), "api cannot be built", "+RUN . /etc/profile")
        project.run("$LT collect -o bundle.tar.gz")
        expect(project.run("$LT bundle.tar.gz --format markdown", status=1), "source: not found")
        # A later build of a project with the same name, in another folder, is not this one's.
        other = project.root / "other" / project.name
        shutil.copytree(project.folder, other)
        project.run(f"cd {other} && sed -i s/source/nonesuch/ Dockerfile && ! docker compose build")
        expect(project.run("$LT", status=1), "source: not found")
        project.run("sed -i /source/d Dockerfile")
        assert "cannot be built" not in project.run("$LT || true")


def missing_env_file() -> None:
    """The file is private, and its new secret is in no output."""
    with made("missing-env-file", "COPY src /app", COMPOSE + "    env_file: .env\n") as project:
        (project.folder / ".env.example").write_text("SECRET_KEY=\n")
        dialogue = project.run(AGREE)
        created = project.folder / ".env"
        secret = created.read_text().strip().removeprefix("SECRET_KEY=")
        expect(dialogue, "Create .env from .env.example", REPAIRED)
        assert secret.isalnum() and secret not in dialogue and created.stat().st_mode & 0o077 == 0


if __name__ == "__main__":
    require_images()
    CASES = [wrong_path, missing_source, failed_run, second_failure, unfinished_draft, refused_file, long_pipe]
    CASES += [remembered_build, recorded_build, missing_env_file]
    sys.exit(run_cases({case.__name__: case for case in CASES}, sys.argv[2:], at_once=2))
