"""`manage.py up`: one command, one address, and nothing left behind."""

import contextlib
import errno
import os
import resource
import signal
import socket
import subprocess
import sys
import time
import urllib.error
import urllib.request
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml
from django.core.management import CommandError
from django.test import override_settings

from clusterlab import addresses
from clusterlab.runtime.management.commands.up import (
    _explain_bind_error,
    _host_workers,
    _lock_state_folder,
)
from clusterlab.runtime.site import state_folder, supervisor
from clusterlab.runtime.site.web import direct_url, public_url
from tests.support.server.migrated_database import FILE_NAME, copy_migrated_database
from tests.support.server.processes import children_of, descendants_of, is_alive, ps_field
from tests.support.server.running import (
    PATIENCE_S,
    ROOT,
    TEST_SETTINGS,
    Visitor,
    free_port,
    is_ready,
    run,
    wait_until,
)

PATIENTLY = """
import resource, runpy, sys
from clusterlab.runtime.site import supervisor
supervisor.STOP_GRACE_S = 3600
resource.setrlimit(resource.RLIMIT_NOFILE, (256, 1000))
sys.argv = ["manage.py", "up"]
runpy.run_path("manage.py", run_name="__main__")
"""
"""It kills no part that is slow to end: if it ends at all, each part ended by itself.
It starts with the 256 open files that a Mac's terminal allows."""


@pytest.fixture
def up(tmp_path: Path, short_tmp_path: Path) -> Iterator[tuple[subprocess.Popen[str], int]]:
    """A started `manage.py up` with an embedded server of its own, and its port."""
    port = free_port()
    environ = {k: v for k, v in os.environ.items() if k != "REDIS_URL"}
    process = subprocess.Popen(
        [sys.executable, "-c", PATIENTLY],
        cwd=ROOT,
        env={
            **environ,
            "PORT": str(port),
            "CLUSTERLAB_STATE": str(tmp_path / "state"),
            "TMPDIR": str(short_tmp_path),
            **TEST_SETTINGS,
        },
        stdout=subprocess.PIPE,
        stderr=(tmp_path / "log").open("wb"),
        text=True,
    )
    try:
        yield process, port
    finally:
        process.kill()
        process.wait()


def wait_for_address(process: subprocess.Popen[str]) -> str:
    """Return the line with the address."""
    assert process.stdout is not None
    deadline = time.monotonic() + PATIENCE_S
    for line in process.stdout:
        if "http://" in line:
            return line
        assert time.monotonic() < deadline
    raise AssertionError("it ended without an address")


def refused(**environ: str) -> str:
    """Return why a start ends at once."""
    inherited = {k: v for k, v in os.environ.items() if k != "REDIS_URL"}
    code, output = run(["manage.py", "up"], inherited | environ)
    assert code == 1
    assert "Traceback" not in output
    return output


def use_an_api_key(site: str) -> str:
    """Send a good and a bad request with a new key in their paths, and return the key's secret."""
    visitor = Visitor(site)
    server = yaml.safe_load(visitor.kubeconfig(*visitor.open_lab()))["clusters"][0]["cluster"][
        "server"
    ]
    urllib.request.urlopen(f"{server}/version").close()
    with pytest.raises(urllib.error.HTTPError, match="404"):
        urllib.request.urlopen(f"{server}/nothing")
    return server.rpartition(".")[2]


@pytest.mark.slow
def test_it_prints_the_address_when_a_lab_ticks_and_ends_on_ctrl_c(
    up: tuple, tmp_path: Path
) -> None:
    process, port = up

    line = wait_for_address(process)
    wait_until(lambda: is_ready(f"http://127.0.0.1:{port}"))
    link = wait_for_address(process).strip()
    proxied = urllib.request.Request(link, headers={"X-Real-IP": "192.0.2.7"})
    with urllib.request.urlopen(proxied) as answer:
        setup_page = answer.read().decode()
    key = use_an_api_key(f"http://127.0.0.1:{port}")
    other = refused(PORT=str(free_port()), CLUSTERLAB_STATE=str(tmp_path / "state"))
    children = descendants_of(process.pid)
    names = {ps_field(pid, "comm") for pid in children_of(process.pid)}
    process.send_signal(signal.SIGINT)
    process.wait(timeout=PATIENCE_S)

    assert str(port) in line
    assert 'name="password2"' in setup_page
    assert f"already using this state folder: http://127.0.0.1:{port}/" in other
    assert len(children) >= 4
    if sys.platform == "linux":
        forked = {"daphne", "replay", "tasks", "interactive", "tries-0", "heavy-0", "beat"}
        assert forked <= names
    assert process.returncode == 0
    wait_until(lambda: not any(map(is_alive, children)))
    assert key not in process.stdout.read() + (tmp_path / "log").read_text()


@pytest.fixture
def migrated(tmp_path: Path) -> Path:
    """The state folder of `up`, as an earlier start left it."""
    (tmp_path / "state").mkdir()
    copy_migrated_database(tmp_path / "state" / FILE_NAME)
    return tmp_path / "state"


@pytest.fixture
def two_web_servers(monkeypatch):
    monkeypatch.setenv("WEB_WORKERS", "2")


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="only Linux shares the port")
def test_web_servers_share_the_port_and_each_can_serve_alone(two_web_servers, migrated, up):
    process, port = up
    wait_for_address(process)
    pids = {ps_field(pid, "comm"): pid for pid in children_of(process.pid)}
    # Otherwise it would replace the server.
    process.send_signal(signal.SIGSTOP)

    os.kill(pids["daphne"], signal.SIGKILL)

    wait_until(lambda: not is_alive(pids["daphne"]))
    wait_until(lambda: is_ready(f"http://127.0.0.1:{port}"))
    use_an_api_key(f"http://127.0.0.1:{port}")


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="only Linux has prlimit")
def test_children_get_more_open_files_and_die_when_it_is_killed(
    migrated: Path, up: tuple, short_tmp_path: Path
) -> None:
    process, _ = up
    wait_for_address(process)
    children = descendants_of(process.pid)
    open_files = set()
    for pid in children:
        # Some are short-lived helpers of a worker that is starting.
        with contextlib.suppress(ProcessLookupError):
            open_files.add(resource.prlimit(pid, resource.RLIMIT_NOFILE)[0])
    folders = list(short_tmp_path.glob("clusterlab-*"))

    process.kill()
    process.wait()

    assert open_files == {1000}
    assert len(folders) == 1
    wait_until(lambda: not any(map(is_alive, children)))
    wait_until(lambda: not list(short_tmp_path.glob("clusterlab-*")))


def test_a_second_site_is_offered_a_port_that_the_first_does_not_use(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    used, spare = free_port(), free_port()
    monkeypatch.setattr(addresses, "SPARE_PORTS", [used, spare])

    with (
        override_settings(STATE_DIR=tmp_path),
        socket.create_server(("127.0.0.1", used)),
        _lock_state_folder("127.0.0.1", used, is_shared=False),
        pytest.raises(CommandError, match=f"PORT={spare} "),
    ):
        _lock_state_folder("127.0.0.1", used, is_shared=False)


def test_the_port_that_is_offered_for_a_taken_one_is_free(monkeypatch: pytest.MonkeyPatch) -> None:
    used, spare = free_port(), free_port()
    monkeypatch.setattr(addresses, "SPARE_PORTS", [used, spare])

    with socket.create_server(("127.0.0.1", used)):
        output = _explain_bind_error("127.0.0.1", used - 1, OSError(errno.EADDRINUSE, "In use"))

    assert "Try another port: " in output
    assert f"PORT={spare} " in output


@pytest.mark.slow
def test_a_port_in_use_is_reported_plainly(tmp_path: Path) -> None:
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        taken.listen()
        port = taken.getsockname()[1]
        output = refused(PORT=str(port), CLUSTERLAB_STATE=str(tmp_path))

    assert f"Port {port}" in output
    assert "already in use" in output


@pytest.mark.parametrize(
    ("name", "url", "expected"),
    [
        ("DATABASE_URL", "postgres://kim@127.0.0.1:1/labs", "Can't connect to the database."),
        ("REDIS_URL", "redis://127.0.0.1:1/0", "Can't connect to Redis."),
    ],
)
@pytest.mark.slow
def test_a_missing_server_is_reported(name: str, url: str, expected: str, migrated: Path) -> None:
    environ = {name: url, "PORT": str(free_port()), "CLUSTERLAB_STATE": str(migrated)}

    assert expected in refused(**environ)


@pytest.mark.parametrize("number", ["0", "65", "two"])
def test_the_number_of_lab_processes_must_be_a_number(
    number: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("HOST_WORKERS", number)

    with pytest.raises(
        CommandError, match=f"HOST_WORKERS must be a number from 1 to 64, not '{number}'"
    ):
        _host_workers()


@pytest.mark.parametrize(
    ("number", "expected"),
    [
        (errno.EADDRINUSE, "Set PORT to a free one"),
        (errno.EACCES, "Choose a port above 1023"),
        (errno.EADDRNOTAVAIL, "HOST must be an address of this machine, not 'here'"),
    ],
)
def test_an_unusable_port_is_reported_with_advice(
    monkeypatch: pytest.MonkeyPatch, number: int, expected: str
) -> None:
    monkeypatch.setattr(addresses, "SPARE_PORTS", [])

    assert expected in _explain_bind_error("here", 80, OSError(number, os.strerror(number)))


@pytest.mark.parametrize(
    ("host", "names", "address"),
    [
        ("127.0.0.1", [], "http://127.0.0.1:8000/"),
        ("::1", [], "http://[::1]:8000/"),
        ("0.0.0.0", ["localhost", "127.0.0.1", "10.0.0.5"], "http://10.0.0.5:8000/"),
        ("0.0.0.0", ["localhost"], "http://localhost:8000/"),
        ("0.0.0.0", ["*"], "http://127.0.0.1:8000/"),
    ],
)
def test_the_address_can_be_typed_into_a_browser(host: str, names: list[str], address: str) -> None:
    with override_settings(ALLOWED_HOSTS=names):
        assert direct_url(host, 8000) == address


@pytest.mark.parametrize(
    ("host", "more", "url"),
    [
        ("127.0.0.1", {"BEHIND_TLS": True}, "https://lab.example/"),
        ("0.0.0.0", {"TRUSTED_PROXIES": 1}, "http://lab.example/"),
        ("127.0.0.1", {}, "http://lab.example/"),
        ("0.0.0.0", {}, "http://lab.example:8000/"),
    ],
)
def test_the_public_url_is_one_that_the_site_accepts(host: str, more: dict, url: str) -> None:
    with override_settings(ALLOWED_HOSTS=["localhost", "lab.example"], **more):
        assert public_url(host, 8000) == url


@pytest.mark.slow
def test_windows_gets_one_sentence_instead_of_an_import_error() -> None:
    code = """
import django, sys
django.setup()
sys.modules["fcntl"] = sys.modules["resource"] = None
from django.core.management import load_command_class
load_command_class("clusterlab.lessons", "lesson")
up = load_command_class("clusterlab.runtime", "up")
up.check()
sys.platform = "win32"
up.run_from_argv(["clusterlab", "up"])
"""
    result = subprocess.run([sys.executable, "-c", code], cwd=ROOT, capture_output=True, text=True)

    (line,) = result.stderr.splitlines()
    assert "use WSL 2 or Docker Desktop" in line


@pytest.mark.slow
def test_an_outdated_redis_is_rejected(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(supervisor, "_from_wheel", lambda: None)
    monkeypatch.setenv("PATH", str(tmp_path))
    for name, version in (("valkey-server", "5.0.6"), ("redis-server", "7.0.15")):
        (tmp_path / name).write_text(f"#!/bin/sh\necho Redis server v={version} sha=0\n")
        (tmp_path / name).chmod(0o755)

    assert supervisor.valkey_binary() == str(tmp_path / "redis-server")


def test_what_a_server_serves_never_changes(tmp_path: Path) -> None:
    page, state = tmp_path / "page", tmp_path / "state"
    page.mkdir()
    state.mkdir()
    with override_settings(STATICFILES_DIRS=[page]):
        (page / "a.js").write_text("one")
        first = state_folder.collect_static_files(state, False)
        again = state_folder.collect_static_files(state, False)
        (page / "a.js").write_text("another")
        second = state_folder.collect_static_files(state, False)
        contents = [(each / "a.js").read_text() for each in (first, second)]
        last = state_folder.collect_static_files(state, True)

    assert first == again
    assert contents == ["one", "another"]
    assert last == second
    assert list(state.iterdir()) == [second], "what nobody serves any more is gone"
