"""Bundles the browser's code and npm packages into static/vendor/.

`python -m tools.vendor` uses the system's Node if it's new enough, and otherwise installs one with pip
(requirements-node.txt). It does nothing if the lock file and sources are unchanged, so only the first start
and a start after a package update need the network.

With --system-node, it does nothing unless Node is already there. That needs no virtual environment, so
`make run` does it while the Python packages are being installed.
"""

from __future__ import annotations

import hashlib
import json
import os
import re
import subprocess
import sys
from pathlib import Path

from tools.environment import NOT_ON_WINDOWS
from tools.script_strings import extract

ROOT = Path(__file__).resolve().parents[1]
BUILT = ROOT / "static" / "vendor"
STAMP = BUILT / ".stamp"
SOURCES = (
    "LICENSE",
    "package.json",
    "package-lock.json",
    "tools/notices.mjs",
    "tools/vendor.mjs",
    "tsconfig.json",
)
NODE_MIN = 26
INSTALL_TIMEOUT_S = 300
BUNDLE_STEP = "Bundling with esbuild"
IMPORTS_BECAUSE = re.compile(rb"import \{[^}]*\bbecause\b")
"""`because` in words.js is the only way to show one of the engine's reasons."""


class BuildError(Exception):
    """A step failed. The message names the step and includes its output."""


def modules() -> list[Path]:
    """Return the browser's source files."""
    paths = (ROOT / "static" / "js").rglob("*")
    return sorted(path for path in paths if path.suffix in (".js", ".ts", ".tsx"))


def strings(paths: list[Path] | None = None) -> list[str]:
    """Return the translatable strings of some modules, or of all."""
    sources = (path.read_text("utf-8") for path in (modules() if paths is None else paths))
    return list(dict.fromkeys(text for source in sources for text in extract(source)))


def tag_arguments(tag: str) -> list[str]:
    """Return every argument that the templates pass to a tag."""
    texts = (path.read_text("utf-8") for path in (ROOT / "templates").rglob("*.html"))
    return sorted({each for text in texts for each in re.findall(f'{{% {tag} "([^"]+)" %}}', text)})


def entry_points() -> dict[str, Path]:
    """Return the modules that templates load, by the name in their `script` tag."""
    folder = ROOT / "static" / "js"
    paths = {str(path.relative_to(folder).with_suffix("")): path for path in modules()}
    return {name: paths[name] for name in tag_arguments("script")}


def digest() -> str:
    """Return a hash of the bundles' sources."""
    whole = hashlib.sha256(",".join([*entry_points(), *tag_arguments("styles")]).encode())
    styles = sorted(path for path in (ROOT / "static").rglob("*.css") if path.parent != BUILT)
    for path in [*(ROOT / name for name in SOURCES), *modules(), *styles]:
        whole.update(path.read_bytes())
    return whole.hexdigest()


def is_built() -> bool:
    """Return whether the bundles are up to date."""
    return STAMP.exists() and STAMP.read_text(encoding="utf-8") == digest()


def major_of(node: str) -> int:
    """Return the major version of a Node, 0 if it does not run."""
    try:
        told = subprocess.run([node, "--version"], capture_output=True, text=True, timeout=20)
    except (OSError, subprocess.TimeoutExpired):
        return 0
    found = re.match(r"v(\d+)\.", told.stdout)
    return int(found[1]) if found else 0


def find_node() -> Path | None:
    """Return the folder of a Node that is new enough and has its npm beside it."""
    folders = [Path(sys.executable).parent, *map(Path, os.get_exec_path())]
    for folder in folders:
        node, npm = folder / "node", folder / "npm"
        if node.exists() and npm.exists() and major_of(str(node)) >= NODE_MIN:
            return folder
    return None


def run(what: str, argv: list[str], path: str) -> None:
    """Run one step, or raise BuildError with its name and output."""
    try:
        told = subprocess.run(
            argv,
            cwd=ROOT,
            env={**os.environ, "PATH": path},
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=INSTALL_TIMEOUT_S,
        )
    except (OSError, subprocess.TimeoutExpired) as problem:
        raise BuildError(f"{what} failed: {problem}") from problem
    if told.returncode:
        lines = [line for line in told.stdout.splitlines() if line.strip()]
        raise BuildError("\n  ".join([f"{what} failed:", *lines[:6], *lines[6:][-3:]]))


def ensure_node() -> Path:
    """Return the folder of a usable Node, installing one with pip if necessary."""
    folder = find_node()
    if folder is None:
        print(f"Node {NODE_MIN} or later wasn't found. Installing it with pip...", flush=True)
        pip = [sys.executable, "-m", "pip", "install", "-q", "--disable-pip-version-check"]
        path = os.environ.get("PATH", os.defpath)
        run("Installing Node with pip", [*pip, "-r", "requirements-node.txt"], path)
        folder = find_node()
    if folder is None:
        raise BuildError("The Node that pip installed doesn't run on this machine.")
    return folder


def install_packages(node: Path, project: Path) -> None:
    """Download the packages in a project's lock file unless they're there, using the npm in the folder `node`."""
    lock = (project / "package-lock.json").read_bytes()
    installed = project / "node_modules" / ".installed-lock.json"
    if installed.exists() and installed.read_bytes() == lock:
        return
    if not os.access(os.path.expanduser("~"), os.W_OK):
        # npm's cache is in the home folder by default.
        os.environ.setdefault("npm_config_cache", str(ROOT / "node_modules" / ".cache"))
    # We don't need or trust any package's install script.
    npm = [str(node / "npm"), "ci", "--ignore-scripts", "--no-audit", "--no-fund"]
    run("Downloading packages with npm", [*npm, f"--prefix={project}"], _path_with(node))
    installed.write_bytes(lock)


def _path_with(folder: Path) -> str:
    return f"{folder}{os.pathsep}{os.environ.get('PATH', os.defpath)}"


def build() -> None:
    """Fetch the locked packages and bundle them."""
    node = ensure_node()
    print("Building browser packages...", flush=True)
    install_packages(node, ROOT)
    entries = [str(path.relative_to(ROOT)) for path in entry_points().values()]
    wanted = json.dumps({"scripts": entries, "styles": tag_arguments("styles")})
    bundle = [str(node / "node"), "tools/vendor.mjs", wanted]
    run(BUNDLE_STEP, bundle, _path_with(node))
    manifest, replay, texts = BUILT / "built.json", BUILT / "replay.json", strings()
    built = json.loads(manifest.read_bytes())
    for script in built["scripts"].values():
        paths = [ROOT / name for name in script.pop("modules")]
        script["strings"] = strings(paths)
        script["has_reasons"] = any(IMPORTS_BECAUSE.search(path.read_bytes()) for path in paths)
    manifest.write_text(json.dumps(built | {"strings": texts}))
    player = json.loads(replay.read_bytes())
    used = [text for text in texts if text in player["script"]]
    replay.write_text(json.dumps(player | {"strings": used}))
    STAMP.write_text(digest(), encoding="utf-8")


def main() -> int:
    """Build if needed. On failure, print the reason and return 1."""
    if sys.platform == "win32":
        print(NOT_ON_WINDOWS, file=sys.stderr)
        return 1
    if is_built() or ("--system-node" in sys.argv and find_node() is None):
        return 0
    try:
        build()
    except BuildError as problem:
        print(f"Can't build the browser packages. {problem}", file=sys.stderr)
        if not str(problem).startswith(BUNDLE_STEP):
            print(
                "Check your network connection and the registry settings of npm and pip.",
                file=sys.stderr,
            )
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
