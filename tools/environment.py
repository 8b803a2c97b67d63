"""Creates the virtual environment and keeps it in sync with a requirements file.

`python3 tools/environment.py requirements.txt` runs on any Python 3, so it can explain what to do when the
version is unsupported. It recreates an environment that is incomplete or was moved from another folder.

Packages are installed with uv, which is several times faster than pip, using pip's index settings. If uv
can't follow those settings or fails for any reason, pip does the install.
"""

import ast
import glob
import hashlib
import os
import platform
import re
import shutil
import subprocess
import sys

OLDEST = (3, 14)
NEWEST = (3, 14)
"""The latest Python for which every package has a wheel on every supported system."""
SUPPORTED = ("python3.14", "python3.15")
ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
FOLDER = os.path.join(ROOT, ".venv")
NOT_ON_WINDOWS = (
    "ClusterLab doesn't run directly on Windows, so use WSL 2 or Docker Desktop "
    "as described in docs/running.md and docs/installing.md."
)
PIP_INSTALL = ("-m", "pip", "install", "--quiet", "--disable-pip-version-check")
UV = "uv==0.14.1"
PIP_TO_UV = {
    "index-url": ("UV_INDEX_URL", None),
    "extra-index-url": ("UV_EXTRA_INDEX_URL", " "),
    "find-links": ("UV_FIND_LINKS", ","),
    "trusted-host": ("UV_INSECURE_HOST", " "),
    "constraint": ("UV_CONSTRAINT", " "),
    "cert": ("SSL_CERT_FILE", None),
    "client-cert": ("SSL_CLIENT_CERT", None),
    "timeout": ("UV_HTTP_TIMEOUT", None),
    "default-timeout": ("UV_HTTP_TIMEOUT", None),
}
"""For each pip setting, uv's environment variable and, if the value is a list, its separator."""
IGNORED_PIP_SETTINGS = (
    "break-system-packages", "cache-dir", "config-file", "disable-pip-version-check", "no-cache-dir",
    "no-color", "no-input", "progress-bar", "quiet", "retries", "root-user-action",
)  # fmt: skip
"""These don't affect which packages are installed or where they come from."""
BUILD_FAILED = re.compile(r"Failed (building wheel|to build)|subprocess-exited-with-error")
# pip also warns about attempts that it then retries, so only the last retry counts.
NETWORK_FAILED = re.compile(
    r"Retry\(total=0|1 last time|Max retries exceeded|incomplete-download"
    r"|^(?!WARNING).*(ConnectionError|ProtocolError|ReadTimeoutError|SSLError)",
    re.MULTILINE,
)


class SetupError(Exception):
    """The environment can't be set up. The message says why and what to do."""


def output_of(*argv):
    """Return a command's output, or an empty string if it can't run."""
    try:
        result = subprocess.run(argv, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
    except OSError:
        return ""
    return result.stdout.decode(errors="replace").strip()


def run(argv, env=None):
    """Run a command in the checkout. Return whether it succeeded, and its output."""
    try:
        result = subprocess.run(
            argv, cwd=ROOT, env=env, stdout=subprocess.PIPE, stderr=subprocess.STDOUT
        )
    except OSError as error:
        return False, str(error)
    return result.returncode == 0, result.stdout.decode(errors="replace").strip()


def version_of(python):
    """Return a Python's version, such as "3.14", or an empty string if it doesn't run.

    Version managers put a shim on PATH for every Python, whether it's installed or not.
    """
    return output_of(python, "-S", "-c", "import sys; print('%d.%d' % sys.version_info[:2])")


def pip_version(python):
    """Return the version of a Python's pip, or an empty string if it has none."""
    return output_of(python, "-c", "import pip; print(pip.__version__)")


def on_path(name):
    """Return the path of a working Python with this name."""
    found = shutil.which(name)
    return found if found and version_of(found) else None


def python_to_use(version=sys.version_info, find=on_path):
    """Return a supported Python: this one, or another on PATH. A later one is the last resort."""
    if OLDEST <= tuple(version[:2]) <= NEWEST:
        return sys.executable
    for name in SUPPORTED:
        found = find(name)
        if found:
            return found
    if tuple(version[:2]) > NEWEST:
        return sys.executable
    (wanted, minor), (major, mine) = OLDEST, version[:2]
    raise SetupError(
        f"ClusterLab needs Python {wanted}.{minor} or later, but this is Python {major}.{mine}. "
        "Install a newer version, or choose one: make run PYTHON=/path/to/python3"
    )


def is_too_new(version):
    """Return whether a version such as "3.15" is later than the supported ones."""
    return tuple(map(int, re.findall(r"\d+", version))) > NEWEST


def is_usable(folder):
    """Return whether an environment is usable.

    Its scripts contain the path where it was created, and its packages only work with that Python version,
    which a system upgrade can replace.
    """
    try:
        with open(os.path.join(folder, "bin", "pip"), encoding="utf-8", errors="replace") as script:
            text = script.read(4096)
        with open(os.path.join(folder, "pyvenv.cfg"), encoding="utf-8") as written:
            version = re.search(r"^version = (\d+\.\d+)", written.read(), re.MULTILINE)
    except OSError:
        return False
    if version is None or tuple(map(int, version[1].split("."))) < OLDEST:
        return False
    if version_of(os.path.join(folder, "bin", "python")) != version[1]:
        return False
    # After a failed install, the user may have added a supported Python.
    if is_too_new(version[1]) and not glob.glob(os.path.join(glob.escape(folder), "*.installed")):
        return False
    # If the path is long or has spaces, the shebang is /bin/sh and the path is on the second line.
    words = text.replace('"', "\n").replace("#!", "\n").replace("'", "\n").splitlines()
    named = [word for word in words if word.startswith("/") and "/bin/python" in word]
    here = os.path.realpath(os.path.join(folder, "bin"))
    return bool(named) and os.path.realpath(os.path.dirname(named[0])) == here


def create_environment(python, folder):
    """Create an environment, and leave nothing behind if that fails."""
    if os.path.lexists(folder):
        print(f"{folder} is incomplete or was moved. Recreating it.", flush=True)
        if os.path.islink(folder):
            os.unlink(folder)
        else:
            shutil.rmtree(folder)
    # Bootstrapping pip takes as long as uv needs for all the packages, so borrow this Python's pip.
    options = ["--without-pip"] if pip_version(python) else []
    succeeded, output = run([python, "-m", "venv", folder, *options])
    if not succeeded:
        shutil.rmtree(folder, ignore_errors=True)
        raise SetupError(explain_venv_failure(output))


def explain_venv_failure(output):
    """Return the message for a failure of the venv or ensurepip module."""
    if "ensurepip" in output or "No module named venv" in output:
        return (
            "This Python can't create virtual environments. On Debian and Ubuntu, run: "
            "apt install python3-venv"
        )
    return "Can't create the virtual environment: " + output[-500:]


def uv_settings(pip_config):
    """Translate the output of `pip config list` into uv's environment variables.

    Return None if there is a setting that uv wouldn't follow.
    """
    # Like pip, look for a version in every index instead of stopping at the first that has the package.
    variables = {"UV_INDEX_STRATEGY": "unsafe-best-match", "UV_NO_CONFIG": "1"}
    settings = {}
    # In pip's order of precedence, lowest first.
    for section in ("global", "install", ":env:"):
        settings.update(re.findall(rf"^{section}\.([\w-]+)=(.*)$", pip_config, re.MULTILINE))
    for name, quoted in settings.items():
        if name in PIP_TO_UV:
            (variable, separator), value = PIP_TO_UV[name], ast.literal_eval(quoted)
            variables[variable] = separator.join(value.split()) if separator else value
        elif name not in IGNORED_PIP_SETTINGS:
            return None
    return variables


def prepare_uv(folder, has_pip):
    """Return uv's path and its environment, installing it if needed. Return None if it wouldn't follow pip's settings."""
    has_config, config = run([has_pip, "-m", "pip", "config", "list"])
    settings = uv_settings(config) if has_config else None
    if settings is None:
        return None
    target = os.path.join(folder, "uv")
    uv = shutil.which("uv") or os.path.join(target, "bin", "uv")
    if not os.path.exists(uv):
        run(
            [
                has_pip,
                *PIP_INSTALL,
                "--only-binary",
                ":all:",
                "--no-compile",
                "--target",
                target,
                UV,
            ]
        )
    # uv's own index variables would override pip's.
    env = {name: value for name, value in os.environ.items() if not re.match("UV_.*INDEX", name)}
    return uv, {**env, **settings}


def install_with_uv(folder, requirements):
    """Install the requirements and pip itself with uv. Return whether that worked."""
    python = os.path.join(folder, "bin", "python")
    has_pip = python if pip_version(python) else python_to_use()
    prepared = prepare_uv(folder, has_pip)
    if prepared is None:
        return False
    uv, env = prepared
    pip = "pip==" + pip_version(has_pip)
    return run([uv, "pip", "install", "--python", python, "-r", requirements, pip], env)[0]


def install_with_pip(folder, requirements):
    """Install the requirements with pip, or raise SetupError."""
    python = os.path.join(folder, "bin", "python")
    if not pip_version(python):
        succeeded, output = run([python, "-m", "ensurepip", "--default-pip"])
        if not succeeded:
            raise SetupError(explain_venv_failure(output))
    succeeded, output = run([python, *PIP_INSTALL, "-r", requirements])
    if not succeeded:
        advice = explain_install_failure(output, version_of(python))
        raise SetupError(f"{output}\n\npip couldn't install {requirements}. {advice}")


def explain_install_failure(output, version):
    """Return the cause of a failed install and what to do, given pip's output and Python's version."""
    if "No space left on device" in output:
        return "The disk is full. Free some space and try again."
    is_build = BUILD_FAILED.search(output)
    if not is_build and NETWORK_FAILED.search(output):
        return "Check your network connection and pip's index settings."
    if not is_build and "No matching distribution" not in output:
        return "Its output above has the reason."
    problem = (
        f"A package has no prebuilt version for Python {version} on this machine "
        f"({platform.platform()})"
    )
    if is_too_new(version):
        return (
            f"{problem}. This Python is too new: install Python {NEWEST[0]}.{NEWEST[1]}, "
            f"delete .venv, and run make again with PYTHON={SUPPORTED[0]}."
        )
    return (
        f"{problem}, or pip's index doesn't offer it. "
        "See docs/running.md for the supported systems, or use Docker."
    )


def stamp_of(folder, requirements):
    """Return the file that records an install, and what it holds if that install is up to date."""
    with open(os.path.join(ROOT, requirements), "rb") as listed:
        digest = hashlib.sha256(listed.read()).hexdigest()
    return os.path.join(folder, os.path.basename(requirements) + ".installed"), digest


def is_installed(folder, requirements):
    """Return whether a requirements file is unchanged since it was last installed."""
    stamp, wanted = stamp_of(folder, requirements)
    if not os.path.exists(stamp):
        return False
    with open(stamp, encoding="utf-8") as found:
        return found.read() == wanted


def install(folder, requirements):
    """Install a requirements file, unless it's unchanged since the last install."""
    if is_installed(folder, requirements):
        return
    stamp, wanted = stamp_of(folder, requirements)
    print("Installing Python packages...", flush=True)
    if not install_with_uv(folder, requirements):
        install_with_pip(folder, requirements)
    with open(stamp, "w", encoding="utf-8") as installed:
        installed.write(wanted)


def main():
    """Set up the environment. On failure, print the reason and return 1."""
    try:
        if sys.platform == "win32":
            raise SetupError(NOT_ON_WINDOWS)
        if not is_usable(FOLDER):
            create_environment(python_to_use(), FOLDER)
        install(FOLDER, sys.argv[1])
    except SetupError as problem:
        print(problem, file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
