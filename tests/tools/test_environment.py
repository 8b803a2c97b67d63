"""The virtual environment: made once, made anew where it cannot be used, and one line when it cannot be made."""

import os
import re
import socket
import subprocess
import sys
import zipfile
from pathlib import Path
from types import ModuleType, SimpleNamespace

import pytest

from tools import environment, vendor
from tools.environment import SetupError

ROOT = Path(environment.ROOT)


def a_program(path: Path, script: str) -> Path:
    """Write a shell script that can be run."""
    path.write_text(f"#!/bin/sh\n{script}\n")
    path.chmod(0o755)
    return path


def an_environment(folder: Path, script: str, version: str, python: str) -> str:
    """Write what tells where an environment was made, by which Python, and which one it finds now."""
    (folder / "bin").mkdir(parents=True)
    a_program(folder / "bin" / "python", f"echo {python}")
    (folder / "bin" / "pip").write_text(script)
    (folder / "pyvenv.cfg").write_text(f"home = /usr/bin\nversion = {version}\n")
    return str(folder)


@pytest.mark.parametrize(
    ("script", "version", "python", "whole"),
    [
        ("#!{here}/bin/python3\n", "3.14.7", "3.14", True),
        (
            "#!/bin/sh\n'''exec' \"{here}/bin/python\" \"$0\" \"$@\"\n' '''\n",
            "3.14.0",
            "3.14",
            True,
        ),
        ("#!/elsewhere/.venv/bin/python3\n", "3.14.7", "3.14", False),
        ("#!{here}/bin/python3\n", "3.13.2", "3.13", False),
        ("#!{here}/bin/python3\n", "3.14.7", "3.15", False),
    ],
    ids=[
        "made here",
        "in a path with spaces",
        "moved",
        "by a Python that is too old",
        "before the system got another Python",
    ],
)
def test_an_environment_is_used_where_it_was_made(
    tmp_path: Path, script: str, version: str, python: str, whole: bool
) -> None:
    here = tmp_path / "a b"

    made = an_environment(here, script.format(here=here), version, python)

    assert environment.is_usable(made) is whole


def test_a_half_built_environment_is_rebuilt(tmp_path: Path) -> None:
    (tmp_path / "bin").mkdir()

    assert not environment.is_usable(str(tmp_path))


def test_an_old_python_finds_a_newer_one_or_says_what_is_needed() -> None:
    def only(name: str) -> str | None:
        return "/usr/bin/python3.14" if name == "python3.14" else None

    assert environment.python_to_use((3, 10, 2), only) == "/usr/bin/python3.14"
    with pytest.raises(SetupError, match=r"needs Python 3\.14 or later, but this is Python 3\.10"):
        environment.python_to_use((3, 10, 2), lambda name: None)


def test_a_python_that_is_too_new_is_the_last_resort() -> None:
    assert environment.python_to_use((3, 15, 1), {"python3.14": "/a/python"}.get) == "/a/python"
    assert environment.python_to_use((3, 15, 1), {}.get) == sys.executable


def test_an_environment_that_is_too_new_is_only_kept_if_the_install_worked(tmp_path: Path) -> None:
    folder = an_environment(tmp_path, f"#!{tmp_path}/bin/python3\n", "3.15.1", "3.15")
    assert not environment.is_usable(folder)

    (tmp_path / "requirements.txt.installed").touch()

    assert environment.is_usable(folder)


def test_a_broken_python_on_the_path_is_ignored(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    a_program(tmp_path / "python3.14", "echo not installed >&2; exit 127")
    newer = a_program(tmp_path / "python3.15", "echo 3.15")
    monkeypatch.setenv("PATH", str(tmp_path))

    assert environment.python_to_use((3, 10, 2)) == str(newer)


@pytest.mark.parametrize(
    ("output", "expected"),
    [
        ("The virtual environment was not created because ensurepip is not", "python3-venv"),
        ("No space left on device", "No space left on device"),
    ],
)
def test_a_missing_requirement_is_reported_and_nothing_is_left_behind(
    tmp_path: Path, output: str, expected: str
) -> None:
    python, folder = tmp_path / "python", tmp_path / "venv"
    a_program(python, f'mkdir "$3"\necho "{output}"\nexit 1')

    with pytest.raises(SetupError, match=expected):
        environment.create_environment(str(python), str(folder))

    assert not folder.exists()


def test_uv_gets_the_index_settings_of_pip_in_their_order_of_precedence() -> None:
    config = r"""
:env:.index-url='https://env.example/simple'
download.no-index='true'
global.cert='/etc/school ca.pem'
global.find-links='\n/a\n/b'
global.index-url='https://global.example/simple'
global.progress-bar='off'
global.trusted-host='global.example'
install.trusted-host='a.example b.example'
"""
    expected = {
        "UV_INDEX_URL": "https://env.example/simple",
        "UV_FIND_LINKS": "/a,/b",
        "UV_INSECURE_HOST": "a.example b.example",
        "SSL_CERT_FILE": "/etc/school ca.pem",
    }

    assert environment.uv_settings(config).items() >= expected.items()


@pytest.mark.parametrize("setting", ["no-index='true'", "proxy='http://proxy.example'"])
def test_uv_is_not_used_with_a_pip_setting_that_it_would_ignore(setting: str) -> None:
    assert environment.uv_settings(f"global.{setting}") is None


@pytest.mark.slow
def test_pip_installs_the_packages_when_uv_fails(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with zipfile.ZipFile(tmp_path / "tiny-1-py3-none-any.whl", "w") as wheel:
        wheel.writestr("tiny.py", "")
        wheel.writestr("tiny-1.dist-info/METADATA", "Metadata-Version: 2.1\nName: tiny\nVersion: 1")
        wheel.writestr("tiny-1.dist-info/WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true")
        wheel.writestr("tiny-1.dist-info/RECORD", "")
    (tmp_path / "requirements.txt").write_text("--no-index\n./tiny-1-py3-none-any.whl\n")
    a_program(tmp_path / "uv", "echo > uv-ran; exit 2")
    for name in [name for name in os.environ if name.startswith("PIP_")]:
        monkeypatch.delenv(name)
    monkeypatch.setenv("PIP_CONFIG_FILE", os.devnull)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    monkeypatch.setattr(environment, "ROOT", str(tmp_path))
    folder = str(tmp_path / "venv")

    environment.create_environment(sys.executable, folder)
    environment.install(folder, "requirements.txt")

    assert (tmp_path / "uv-ran").exists()
    assert environment.is_usable(folder)
    subprocess.run([f"{folder}/bin/python", "-c", "import tiny"], check=True)


@pytest.mark.parametrize(
    ("version", "output", "advice"),
    [
        ("3.14", "ERROR: Failed building wheel for cbor2", "no prebuilt version for Python 3.14"),
        ("3.14", "ERROR: No matching distribution found for amqp", "index doesn't offer it"),
        ("3.15", "ERROR: No matching distribution found for amqp", "too new: install Python 3.14"),
        ("3.15", "ERROR: Failed building wheel for cbor2", "too new"),
        ("3.15", "ERROR: [Errno 28] No space left on device", "The disk is full"),
        ("3.14", "WARNING: Retry(total=4) ReadTimeoutError\nPermission denied", "output above"),
    ],
)
def test_a_failed_install_names_the_cause(
    tmp_path: Path, version: str, output: str, advice: str
) -> None:
    (tmp_path / "bin").mkdir()
    script = f'[ "$1" = -m ] && echo "{output}" && exit 1; echo {version}'
    a_program(tmp_path / "bin" / "python", script)

    with pytest.raises(SetupError, match=f"(?s){re.escape(output)}.*{advice}") as failure:
        environment.install_with_pip(str(tmp_path), "requirements.txt")

    assert "network" not in str(failure.value)


@pytest.mark.slow
def test_an_unreachable_index_is_blamed_on_the_network() -> None:
    with socket.socket() as not_listening:
        not_listening.bind(("127.0.0.1", 0))
        index = f"http://127.0.0.1:{not_listening.getsockname()[1]}"
        options = ("--retries", "1", "--index-url", index, "no-such-package")
        _, output = environment.run(
            [sys.executable, *environment.PIP_INSTALL, *options], {"PIP_CONFIG_FILE": os.devnull}
        )

    assert "Check your network" in environment.explain_install_failure(output, "3.15")


@pytest.mark.parametrize("tool", [environment, vendor])
def test_windows_gets_one_sentence(
    tool: ModuleType, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(tool, "sys", SimpleNamespace(platform="win32", stderr=sys.stderr))

    assert tool.main() == 1
    assert capsys.readouterr().err == f"{environment.NOT_ON_WINDOWS}\n"


@pytest.mark.parametrize("name", ["requirements", "requirements-dev"])
def test_every_requirement_is_locked_with_its_dependencies(name: str) -> None:
    pin = re.compile(r"^([\w-]+)(?:\[\w+\])?==(\S+?)(?:;| |$)", re.MULTILINE)
    wanted = {
        (each.lower(), version) for each, version in pin.findall((ROOT / f"{name}.in").read_text())
    }
    locked = set(pin.findall((ROOT / f"{name}.txt").read_text()))

    assert wanted
    assert wanted - locked == set()
