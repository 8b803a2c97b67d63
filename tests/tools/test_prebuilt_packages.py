"""Nobody needs a compiler: the package index has a wheel for every pinned package."""

import subprocess
import sys

import pytest

from tests.support.server.running import ROOT
from tools.environment import prepare_uv

pytestmark = pytest.mark.slow

PYTHON = (ROOT / ".python-version").read_text().strip()
PLATFORMS = ("x86_64-manylinux_2_28", "aarch64-manylinux_2_28", "aarch64-apple-darwin")


@pytest.mark.parametrize("file", ["requirements.txt", "requirements-dev.txt"])
def test_every_pin_has_a_wheel_for_each_supported_platform(file: str) -> None:
    prepared = prepare_uv(sys.prefix, sys.executable)
    if prepared is None:
        pytest.skip("uv can't follow this machine's pip settings")
    uv, environ = prepared
    command = [uv, "pip", "install", "--quiet", "--dry-run", "--reinstall", "--only-binary=:all:"]
    command += ["--python", sys.executable, "-r", str(ROOT / file)]

    for platform in PLATFORMS:
        result = subprocess.run(
            [*command, "--python-version", PYTHON, "--python-platform", platform],
            env=environ | {"MACOSX_DEPLOYMENT_TARGET": "15.0"},
            capture_output=True,
            text=True,
            check=False,
        )
        assert result.returncode == 0, f"{platform}: {result.stderr}"
