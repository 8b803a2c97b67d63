"""Settings from the environment, and the host names that the site accepts."""

import os
import runpy
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
from django.core.mail import mailers
from django.http.request import validate_host
from django.test import override_settings

from clusterlab import addresses, settings
from clusterlab.permissions import make_private
from tests.support.server.fake_clock import FakeClock
from tests.support.server.running import ROOT


def read_settings(**environ: str) -> dict[str, Any]:
    """Run the settings module as a process with these environment variables would."""
    with pytest.MonkeyPatch.context() as patch:
        for name, value in environ.items():
            patch.setenv(name, value)
        return runpy.run_path(settings.__file__)


def open_mailer(**environ: str) -> Any:
    with override_settings(MAILERS=read_settings(**environ)["MAILERS"]):
        return mailers.default


@pytest.mark.parametrize(
    ("environ", "allowed", "foreign"),
    [
        ({}, "localhost", "evil.example"),
        ({"HOST": "10.1.2.3"}, "10.1.2.3", "evil.example"),
        ({"HOST": "0.0.0.0"}, "127.0.0.1", "evil.example"),
        ({"ALLOWED_HOSTS": "school.example, lab.example"}, "lab.example", "localhost"),
    ],
)
def test_the_site_answers_to_its_own_names_only(
    environ: dict[str, str], allowed: str, foreign: str
) -> None:
    names = list(read_settings(**{"ALLOWED_HOSTS": "", **environ})["ALLOWED_HOSTS"])

    assert allowed in names
    assert foreign not in names
    assert "*" not in names


@pytest.mark.slow
def test_an_unknown_host_name_is_logged_in_one_line() -> None:
    code = "from django.test import Client; print(Client().get('/', headers={'host': 'a.example'}))"
    result = subprocess.run(
        [sys.executable, "-c", f"import django; django.setup(); {code}"],
        cwd=ROOT,
        env={**os.environ, "ALLOWED_HOSTS": "lab.example", "LOG_LEVEL": "ERROR"},
        capture_output=True,
        text=True,
    )

    assert "status_code=400" in result.stdout, result.stderr
    (line,) = result.stderr.splitlines()
    assert "add 'a.example' to ALLOWED_HOSTS" in line


@pytest.mark.parametrize(
    ("name", "given", "expected"),
    [
        ("LABS_KEPT_DAYS", "for ever", "must be a whole number such as 200, not 'for ever'"),
        ("TRUSTED_PROXIES", "-1", "must be a whole number such as 0, not '-1'"),
        ("BEHIND_TLS", "nginx", "must be 1 or 0, not 'nginx'"),
        ("LOG_LEVEL", "loud", "must be DEBUG, INFO, WARNING or ERROR, not 'loud'"),
        ("REDIS_URL", "127.0.0.1:6379", "must start with redis://, rediss:// or unix://"),
        ("DATABASE_URL", "kim:secret@db", "must look like postgres://USER@SERVER/NAME"),
    ],
)
def test_a_setting_that_is_mistyped_is_named_in_one_line(
    name: str, given: str, expected: str
) -> None:
    with pytest.raises(SystemExit) as exited:
        read_settings(**{name: given})

    assert exited.value.code == f"{name} {expected}."


def test_settings_may_be_lowercase_or_empty() -> None:
    found = read_settings(LOG_LEVEL="info", LABS_PER_HOUR="")

    assert (found["LOGGING"]["root"]["level"], found["LABS_PER_HOUR"]) == ("INFO", 600)


@pytest.mark.parametrize(("given", "is_on"), [("", False), ("1", True), ("true", True)])
def test_behind_tls_cookies_are_secure_and_https_is_required(given: str, is_on: bool) -> None:
    found = read_settings(BEHIND_TLS=given)

    assert found.get("CSRF_COOKIE_SECURE", False) == is_on
    assert found.get("SECURE_HSTS_SECONDS", 0) == (31_536_000 if is_on else 0)


@pytest.mark.parametrize(
    ("given", "broker"),
    [
        ("redis://redis:6379/0", "redis://redis:6379/0"),
        ("unix:///run/valkey.sock", "redis+socket:///run/valkey.sock?virtual_host=0"),
        ("unix:///a.sock?db=3&password=p/w", "redis+socket://:p%2Fw@/a.sock?virtual_host=3"),
        ("unix://me:secret@/a.sock?db=3", "redis+socket://me:secret@/a.sock?virtual_host=3"),
        ("rediss://r/1", "rediss://r/1?ssl_cert_reqs=required"),
        ("rediss://r/1?ssl_cert_reqs=none", "rediss://r/1?ssl_cert_reqs=none"),
    ],
)
def test_celery_uses_the_redis_that_everything_else_uses(given: str, broker: str) -> None:
    assert settings.broker_url(given) == broker


def test_external_addresses_are_distinguished_from_container_addresses() -> None:
    routes = (
        "Iface\tDestination\tGateway\tFlags\n"
        "wlan0\t00000000\t0101A8C0\t0003\n"
        "docker0\t000011AC\t00000000\t0001\n"
    )

    assert addresses.default_route_interfaces(routes) == {"wlan0"}
    assert addresses.default_route_interfaces("") == set()


def test_a_machine_that_gets_another_address_answers_to_that_one(
    monkeypatch: pytest.MonkeyPatch, clock: FakeClock
) -> None:
    monkeypatch.setattr(addresses, "local_ipv4_addresses", lambda: ["192.168.0.7"])
    names = addresses.LocalHostnames()

    monkeypatch.setattr(addresses, "local_ipv4_addresses", lambda: ["10.0.0.9"])
    assert validate_host("192.168.0.7", names)
    clock.advance(addresses.CACHE_TTL_S)

    assert validate_host("10.0.0.9", names)
    assert not validate_host("192.168.0.7", names)


def test_only_caches_move_out_of_an_unwritable_state_folder(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path))
    (tmp_path / "file").touch()
    state = str(tmp_path / "file" / "state")
    environ = {"CLUSTERLAB_STATE": state, "DATABASE_URL": "postgres:///labs", "SECRET_KEY": "key"}

    folder = read_settings(**environ)["STATE_DIR"]

    assert folder.parent == tmp_path and folder.stat().st_mode & 0o777 == 0o700
    for missing in ("DATABASE_URL", "SECRET_KEY"):
        with pytest.raises(SystemExit, match="Choose another folder"):
            read_settings(**environ | {missing: ""})


def test_a_new_state_folder_is_private(tmp_path: Path) -> None:
    folder = read_settings(CLUSTERLAB_STATE=str(tmp_path / "new"))["STATE_DIR"]

    assert folder.stat().st_mode & 0o777 == 0o700


@pytest.mark.parametrize(
    ("before", "after"),
    [
        pytest.param((0o755, 0o644), (0o700, 0o600), id="readable"),
        pytest.param((0o2775, 0o664), (0o2770, 0o660), id="shared with a group"),
        pytest.param((0o1777, 0o644), (0o1777, 0o600), id="open to every user"),
    ],
)
def test_an_existing_state_folder_is_closed_to_users_who_cant_write_to_it(
    tmp_path: Path, before: tuple[int, int], after: tuple[int, int]
) -> None:
    files = [tmp_path / name for name in ("clusterlab.sqlite3", "clusterlab.sqlite3-wal")]
    tmp_path.chmod(before[0])
    for file in files:
        file.touch()
        file.chmod(before[1])

    read_settings(CLUSTERLAB_STATE=str(tmp_path))

    assert [each.stat().st_mode & 0o7777 for each in (tmp_path, *files)] == [*after, after[1]]


@pytest.mark.skipif(os.geteuid() != 0, reason="only root can become another user")
def test_a_state_folder_of_another_user_still_works(
    short_tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    # The other user may not be allowed into the folder's parents.
    monkeypatch.chdir(short_tmp_path)
    short_tmp_path.chmod(0o2775)
    (short_tmp_path / "clusterlab.sqlite3").touch(0o644)
    os.chown(short_tmp_path / "clusterlab.sqlite3", 4321, -1)

    os.seteuid(4321)
    try:
        make_private(Path())
    finally:
        os.seteuid(0)

    assert short_tmp_path.stat().st_mode & 0o777 == 0o775
    assert (short_tmp_path / "clusterlab.sqlite3").stat().st_mode & 0o777 == 0o600


def test_a_folder_may_have_any_name(tmp_path: Path) -> None:
    state = tmp_path / "c#? %41"
    found = read_settings(CLUSTERLAB_STATE=str(state), DATABASE_URL="")

    assert found["DATABASES"]["default"]["NAME"] == str(state / "clusterlab.sqlite3")


@pytest.mark.parametrize(
    ("host", "given", "uses_starttls"),
    [
        ("mail.school.example", "", True),
        ("10.0.0.7", "", True),
        ("mail.school.example", "0", False),
        ("localhost", "", False),
        ("127.0.0.1", "", False),
        ("localhost", "1", True),
    ],
)
def test_mail_that_leaves_the_machine_is_encrypted_by_default(
    host: str, given: str, uses_starttls: bool
) -> None:
    assert open_mailer(EMAIL_HOST=host, EMAIL_USE_TLS=given).use_tls is uses_starttls


@pytest.mark.parametrize(("port", "is_implicit"), [("465", True), ("587", False)])
def test_mail_uses_the_tls_mode_of_its_port_and_times_out(port: str, is_implicit: bool) -> None:
    found = open_mailer(EMAIL_PORT=port, EMAIL_USE_TLS="1")

    assert (found.use_ssl, found.use_tls, found.timeout) == (is_implicit, not is_implicit, 10)


def test_the_private_address_of_wsl_is_recognized() -> None:
    wsl = "5.15.167.4-microsoft-standard-WSL2"

    assert addresses.looks_like_wsl_nat("http://172.22.5.9:8000/", wsl)
    assert not addresses.looks_like_wsl_nat("http://192.168.0.24:8000/", wsl)
    assert not addresses.looks_like_wsl_nat("http://172.22.5.9:8000/", "6.1.0-37-amd64")
