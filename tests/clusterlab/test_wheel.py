"""A wheel built here runs elsewhere: without the checkout, without Node, with its state among the user's data."""

import json
import os
import re
import shutil
import signal
import subprocess
import sys
import sysconfig
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from playwright.sync_api import sync_playwright

from tests.support.browser.chromium import CHROMIUM_FLAGS
from tests.support.browser.limits import WAIT_MAX_S
from tests.support.decks import download_deck, is_drawn, read_deck
from tests.support.manual import PAGES
from tests.support.server.running import PATIENCE_S, ROOT, Visitor, free_port
from tools.machine import find_chromium, headless_shell
from tools.smoke import check_site
from tools.version import version

pytestmark = pytest.mark.slow

NAME = "lab.school.example"
OURS = ("REDIS_URL", "CLUSTERLAB_STATE", "DJANGO_SETTINGS_MODULE", "PYTHONPATH")
NOT_SOURCES = shutil.ignore_patterns(
    ".git", ".venv", ".run", ".*_cache", "__pycache__", "node_modules"
)
PRINT_USAGES = """
import runpy, sys
program, *lines = sys.argv[1:]
for line in lines:
    print(end="\\0")
    sys.argv = [program, *line.split(), "--help"]
    try:
        runpy.run_path(program, run_name="__main__")
    except SystemExit as exited:
        assert not exited.code, line
"""
"""Runs many commands in one process, because each start takes seconds."""


def run(*argv: object, **options: object) -> str:
    """Run a program and return what it prints."""
    result = subprocess.run(list(map(str, argv)), capture_output=True, text=True, **options)  # type: ignore[call-overload]
    assert result.returncode == 0, result.stdout[-2000:] + result.stderr[-2000:]
    return str(result.stdout)


def list_ignored(folder, names):
    """Leave out only the project's own tests, because a chart has a tests folder too."""
    return NOT_SOURCES(folder, names) | ({"tests"} if Path(folder) == ROOT else set())


@pytest.fixture(scope="module")
def wheel(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A wheel built from a copy, because the build rewrites files that other tests are reading."""
    folder = tmp_path_factory.mktemp("wheel")
    sources = shutil.copytree(ROOT, folder / "sources", ignore=list_ignored)
    (sources / ".git").symlink_to(ROOT / ".git")
    run(sys.executable, "-m", "pip", "wheel", "-q", "--no-deps", "-w", folder, sources)
    shutil.rmtree(sources)
    (built,) = folder.glob("clusterlab-*.whl")
    return built


@pytest.fixture(
    scope="module",
    params=[
        "borrowed packages",
        pytest.param("its own packages", marks=pytest.mark.soak),
        pytest.param("a git URL", marks=pytest.mark.soak),
    ],
)
def installed(
    request: pytest.FixtureRequest, wheel: Path, tmp_path_factory: pytest.TempPathFactory
) -> tuple[Path, dict[str, str]]:
    """A folder with a new virtual environment that has the wheel, and the variables to run it with."""
    folder = tmp_path_factory.mktemp("elsewhere")
    run(sys.executable, "-m", "venv", "--without-pip", folder / "venv")
    install = (
        sys.executable,
        "-m",
        "pip",
        "--python",
        folder / "venv/bin/python",
        "install",
        "-q",
        "--no-compile",
    )
    if request.param == "borrowed packages":
        (packages,) = folder.glob("venv/lib/*/site-packages")
        (packages / "borrowed.pth").write_text(sysconfig.get_path("purelib"))
        # Without an index, this fails if the wheel needs a package that the project doesn't have.
        install += ("--no-index",)
    run(*install, f"git+{ROOT.as_uri()}" if request.param == "a git URL" else wheel)
    environ = {name: value for name, value in os.environ.items() if name not in OURS}
    return folder, {**environ, "HOME": str(folder), "XDG_DATA_HOME": str(folder / "data")}


def test_the_version_is_the_commit_time_in_utc(tmp_path: Path) -> None:
    run("git", "init", "-q", tmp_path)
    who = {**os.environ, "EMAIL": "ada@school.example"}
    versions = []
    for day in ("2026-07-01T08:00:00+09:00", "2026-07-01T00:00:00+00:00"):
        dated = {**who, "GIT_COMMITTER_DATE": day}
        run("git", "commit", "-q", "--allow-empty", "-m", "A release", cwd=tmp_path, env=dated)
        versions.append(version(tmp_path))

    assert versions == ["0.1.20260630230000", "0.1.20260701000000"]


def test_the_installed_package_plays_a_script(installed: tuple[Path, dict[str, str]]) -> None:
    folder, environ = installed
    (folder / "script.txt").write_text(
        "power-off worker-3\nwait 1m\nkubectl get nodes\nkubectl explain pod.spec\n"
    )

    result = run(folder / "venv/bin/clusterlab", "play", "script.txt", cwd=folder, env=environ)

    assert "worker-3   NotReady" in result
    assert "containers\t<[]Container> -required-" in result


def test_the_bundled_charts_are_installed(installed: tuple[Path, dict[str, str]]) -> None:
    (package,) = installed[0].glob("venv/lib/*/site-packages/simulation/helm")

    def chart_files(folder: Path) -> set[Path]:
        paths = (*folder.glob("repository/**/*"), *folder.glob("starter/**/*"))
        return {each.relative_to(folder) for each in paths}

    assert chart_files(package) == chart_files(ROOT / "simulation/helm")


def test_the_installed_command_records_a_replay(installed: tuple[Path, dict[str, str]]) -> None:
    folder, environ = installed
    script = folder / "demo.txt"
    script.write_text("kubectl scale deployment pay --replicas=3\nwait 10s\n")

    run(folder / "venv/bin/clusterlab", "replay", script, "-o", "a.html", cwd=folder, env=environ)

    assert "data:font/woff2" in (folder / "a.html").read_text("utf-8")


def test_the_installed_command_runs_a_chaos_test(installed: tuple[Path, dict[str, str]]) -> None:
    folder, environ = installed
    command = [
        folder / "venv/bin/clusterlab",
        "chaos",
        "--scenario=default",
        "--only=drain",
        "--json",
    ]

    result = subprocess.run(command, cwd=folder, env=environ, capture_output=True, text=True)

    assert json.loads(result.stdout)["failures"][0]["cells"]


def test_every_command_in_the_docs_is_installed(installed: tuple[Path, dict[str, str]]) -> None:
    folder, environ = installed
    command = re.compile(
        r"(?m)(?:(?:^|`|\$ |bin/|=\S+ )clusterlab|manage\.py) ((?:lesson )?[a-z][\w-]+)"
    )
    documented = {each for page in PAGES for each in command.findall(page.read_text("utf-8"))}

    assert documented >= {"up", "regrade", "lesson prove", "setup-link"}
    program, lines = folder / "venv/bin/clusterlab", sorted(documented)
    python = program.with_name("python")
    usages = run(python, "-c", PRINT_USAGES, program, *lines, cwd=folder, env=environ)
    for line, usage in zip(lines, usages.split("\0")[1:], strict=True):
        assert line.split()[-1].replace("-", "_") in usage


def test_the_installed_package_creates_and_proves_a_lesson(
    installed: tuple[Path, dict[str, str]],
) -> None:
    folder, environ = installed
    program = folder / "venv/bin/clusterlab"

    run(program, "lesson", "new", "our-shop", cwd=folder, env=environ)

    assert "All checks passed." in run(
        program, "lesson", "prove", "our-shop", cwd=folder, env=environ
    )


def test_every_archived_edition_is_installed(installed: tuple[Path, dict[str, str]]) -> None:
    (archive,) = installed[0].glob("venv/lib/*/site-packages/clusterlab/packed/lessons/archive")

    assert {each.name: each.read_bytes() for each in archive.iterdir()} == {
        each.name: each.read_bytes() for each in (ROOT / "lessons" / "archive").glob("*.zip")
    }


def export_slides(port: int) -> bytes:
    """Download a deck over plain HTTP, under a name that the browser doesn't treat as secure."""
    binary = headless_shell() or find_chromium()
    if binary is None:
        pytest.skip("Chromium isn't installed")
    flags = [*CHROMIUM_FLAGS, "--no-proxy-server", f"--host-resolver-rules=MAP {NAME} 127.0.0.1"]
    with sync_playwright() as playwright:
        page = playwright.chromium.launch(executable_path=binary, args=flags).new_page()
        # A new site builds its large clusters while it records the replay.
        page.set_default_timeout(5 * WAIT_MAX_S * 1000)
        page.emulate_media(reduced_motion="reduce")
        page.goto(f"http://{NAME}:{port}/replay/scene-ingress/share")
        assert not page.evaluate("isSecureContext")
        return download_deck(page)[1]


def test_what_was_installed_serves_a_lesson_and_an_alert_and_exports_slides(
    installed: tuple[Path, dict[str, str]],
) -> None:
    folder, environ = installed
    port = free_port()
    server = subprocess.Popen(
        [folder / "venv/bin/clusterlab", "up"],
        cwd=folder,
        env={
            **environ,
            "PORT": str(port),
            "HOST_WORKERS": "1",
            "ALLOWED_HOSTS": f"127.0.0.1,{NAME}",
        },
        stdout=subprocess.PIPE,
        text=True,
        # Otherwise, its low-priority workers would wait for the other tests.
        start_new_session=True,
    )
    try:
        assert server.stdout is not None
        deadline = time.monotonic() + PATIENCE_S
        while "ClusterLab is running" not in server.stdout.readline():
            assert server.poll() is None and time.monotonic() < deadline
        at = f"http://127.0.0.1:{port}"
        request = urllib.request.Request(f"{at}/", headers={"Accept-Language": "ko"})
        with urllib.request.urlopen(request) as page:
            text = page.read().decode()
        with urllib.request.urlopen(f"{at}/static/vendor/built.json") as built:
            assert built.status == 200
        for path, words in (
            ("manual/contributing.md", "<article"),
            ("manual/images/architecture.svg", "<svg"),
            ("tasks", "deploy-an-app"),
        ):
            with urllib.request.urlopen(f"{at}/{path}") as page:
                assert words in page.read().decode()
        check_site(at)
        visitor = Visitor(at)
        lesson = visitor.post("/lesson/a-node-dies/start").read().decode()
        assets = set(re.findall(r'(?:src|href)="(/static/[^"]+)"', lesson))
        assert {Path(each.partition("?")[0]).suffix for each in assets} >= {".js", ".css"}
        (packed,) = folder.glob("venv/lib/*/site-packages/clusterlab/packed")
        for asset in assets:
            with urllib.request.urlopen(f"{at}{asset}") as response:
                assert response.read() == (packed / asset[1:].partition("?")[0]).read_bytes(), asset
        task = visitor.post("/tasks/start", mode="practice", task="deploy-an-app")
        assert "/tasks/attempts/" in task.geturl()
        account = ("--noinput", "--username", "ada", "--email", "ada@school.example")
        secret = {"DJANGO_SUPERUSER_PASSWORD": "a long enough word"}
        run(folder / "venv/bin/clusterlab", "createsuperuser", *account, env={**environ, **secret})
        # Playwright can't start in a thread whose event loop is running.
        with ThreadPoolExecutor() as pool:
            slides = read_deck(pool.submit(export_slides, port).result())
        assert len(slides) >= 4 and all(map(is_drawn, slides))
    finally:
        server.send_signal(signal.SIGINT)
        server.wait(PATIENCE_S)

    assert "쿠버네티스" in text
    assert "/lesson/a-node-dies" in text
    assert (folder / "data" / "clusterlab" / "clusterlab.sqlite3").exists()
