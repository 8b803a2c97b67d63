"""Installs the programs that tests need: browsers, Postgres, kubectl, Helm and the test LMS.

`python -m tools.machine` uses apt for the first two, if it runs as root or has passwordless sudo, and micromamba
for kubectl, Helm and geckodriver. The test LMS gets a separate virtual environment. This never fails: tests that need a
missing program are skipped with a notice. Set NO_SETUP=1 to prevent any installation.
`--only-chromium` installs just what `make test` needs.
"""

import os
import shutil
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

from tools import environment

TRIES = 3
"""Mirrors are sometimes busy; a second try mostly succeeds."""
INSTALL_TIMEOUT_S = 600
BROWSERS = ("chromium", "chromium-browser", "google-chrome", "chrome")
CLIENT_PACKAGES = ("kubernetes-client=1.34.3", "kubernetes-helm=4.2.0")
CLIENTS_FOLDER = Path(__file__).resolve().parents[1] / ".venv" / "clients"
GECKO_PACKAGE = "geckodriver=0.37.1"
GECKO_FOLDER = CLIENTS_FOLDER.with_name("gecko")
LMS_FOLDER = CLIENTS_FOLDER.with_name("lms")
LMS_REQUIREMENTS = "tests/lms/requirements.txt"


def find_chromium() -> str | None:
    """Return the browser that tests use: $CHROMIUM, or the one on PATH."""
    given = os.environ.get("CHROMIUM")
    if given:
        return given if os.access(given, os.X_OK) else None
    return next(filter(None, map(shutil.which, BROWSERS)), None)


def headless_shell() -> str | None:
    """Return Chromium's headless shell, unless $CHROMIUM names another browser."""
    return None if os.environ.get("CHROMIUM") else shutil.which("chromium-headless-shell")


def find_firefox() -> tuple[str, str] | None:
    """Return Firefox and its WebDriver."""
    browser = shutil.which("firefox-esr")
    driver = shutil.which("geckodriver", path=GECKO_FOLDER / "bin") or shutil.which("geckodriver")
    return (browser, driver) if browser and driver else None


def find_webkit() -> tuple[str, str] | None:
    """Return WebKitGTK's browser and its WebDriver, if there's also a virtual screen to run them on."""
    browser = min(Path("/usr/lib").glob("*/webkit2gtk-4.*/MiniBrowser"), default=None)
    driver = shutil.which("WebKitWebDriver")
    has_screen = shutil.which("xvfb-run") and shutil.which("xauth")
    return (str(browser), driver) if browser and driver and has_screen else None


def find_postgres() -> Path | None:
    """Return the folder with initdb and postgres; Debian keeps them off PATH."""
    on_path = shutil.which("initdb")
    if on_path and shutil.which("postgres"):
        return Path(on_path).resolve().parent
    found = sorted(Path("/usr/lib/postgresql").glob("*/bin/initdb"))
    return found[-1].parent if found else None


def find_clients() -> Path | None:
    """Return the folder with kubectl and helm: $CLIENTS_BIN, or the pinned ones."""
    given = os.environ.get("CLIENTS_BIN")
    folder = Path(given) if given else CLIENTS_FOLDER / "bin"
    records = (f"conda-meta/{each.replace('=', '-')}-*.json" for each in CLIENT_PACKAGES)
    is_current = given or all(any(CLIENTS_FOLDER.glob(each)) for each in records)
    is_complete = all(shutil.which(name, path=folder) for name in ("kubectl", "helm"))
    return folder if is_current and is_complete else None


def install_from_conda(folder: Path, *packages: str) -> None:
    """Install packages from conda-forge into a folder, with retries."""
    micromamba = shutil.which("micromamba")
    if os.environ.get("NO_SETUP") or micromamba is None:
        return
    create = [micromamba, "create", "-q", "-y", "-p", str(folder), "-c", "conda-forge"]
    for number in range(TRIES):
        time.sleep(5 * number)
        try:
            subprocess.run([*create, *packages], check=True, timeout=INSTALL_TIMEOUT_S)
            return
        except subprocess.SubprocessError as problem:
            print(f"Failed to install {' '.join(packages)}: {problem}", file=sys.stderr)


def find_lms_python() -> Path | None:
    """Return the Python of the test LMS's environment, if its packages are up to date."""
    python = LMS_FOLDER / "bin" / "python"
    is_current = environment.is_installed(str(LMS_FOLDER), LMS_REQUIREMENTS)
    return python if is_current and python.exists() else None


def install_lms() -> None:
    """Create the test LMS's environment, with retries. It's separate because Open edX's code is AGPL."""
    if os.environ.get("NO_SETUP"):
        return
    for number in range(TRIES):
        time.sleep(5 * number)
        shutil.rmtree(LMS_FOLDER, ignore_errors=True)
        try:
            environment.create_environment(sys.executable, str(LMS_FOLDER))
            environment.install(str(LMS_FOLDER), LMS_REQUIREMENTS)
            return
        except environment.SetupError as problem:
            print(f"Failed to install the test LMS: {problem}", file=sys.stderr)


def _prefix() -> list[str] | None:
    """Return the prefix that runs a command as root, or None if there is no way to."""
    if os.environ.get("NO_SETUP") or not shutil.which("apt-get"):
        return None
    if os.geteuid() == 0:
        return []
    sudo = shutil.which("sudo")
    if sudo and subprocess.run([sudo, "-n", "true"], capture_output=True).returncode == 0:
        return [sudo, "-n"]
    return None


def install(package: str) -> bool:
    """Install a package, or several separated by spaces, with retries. Return whether that worked."""
    prefix = _prefix()
    if prefix is None:
        return False
    apt = [*prefix, "env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "-qq",
           "-o", "DPkg::Lock::Timeout=120", "-o", "Acquire::Retries=3"]  # fmt: skip
    for number in range(TRIES):
        time.sleep(5 * number)
        try:
            for step in (
                ["update"],
                ["install", "-y", "--no-install-recommends", *package.split()],
            ):
                subprocess.run(
                    [*apt, *step],
                    check=True,
                    stdout=subprocess.DEVNULL,
                    stderr=subprocess.PIPE,
                    timeout=INSTALL_TIMEOUT_S,
                )
            return True
        except subprocess.SubprocessError as problem:
            told = (getattr(problem, "stderr", None) or b"").decode(errors="replace").strip()
            print(f"Failed to install {package}: {problem} {told[-300:]}", file=sys.stderr)
    return False


def install_if_missing(package: str, find: Callable[[], object]) -> None:
    """Install a package unless `find` finds its program."""
    if find() is None:
        print(f"{package} is missing. Trying to install it...")
        install(package)
        if find() is None:
            print(f"Couldn't install {package}, so the tests that need it will be skipped.")


def main(arguments: list[str]) -> int:
    """Install what is missing."""
    install_if_missing("chromium", find_chromium)
    # Optional: without it, the browser tests use Chromium and take longer.
    if find_chromium() and not headless_shell() and not os.environ.get("CHROMIUM"):
        install("chromium-headless-shell")
    if "--only-chromium" in arguments:
        return 0
    install_if_missing("postgresql", find_postgres)
    install_if_missing("firefox-esr", lambda: shutil.which("firefox-esr"))
    install_if_missing("webkit2gtk-driver xvfb xauth dbus-x11", find_webkit)
    if shutil.which("firefox-esr") and find_firefox() is None:
        install_from_conda(GECKO_FOLDER, GECKO_PACKAGE)
    if find_clients() is None:
        install_from_conda(CLIENTS_FOLDER, *CLIENT_PACKAGES)
        if find_clients() is None:
            print(
                "Couldn't install kubectl and Helm with micromamba, so their tests will be skipped."
            )
    if find_lms_python() is None:
        install_lms()
        if find_lms_python() is None:
            print("Couldn't install the test LMS, so the tests that need it will be skipped.")
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
