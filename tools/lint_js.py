"""Runs ESLint, installing it first if its lock file changed.

ESLint has a separate package.json in tools/eslint/, so that `make run` doesn't download it.
"""

import subprocess
import sys

from tools import vendor

FOLDER = vendor.ROOT / "tools" / "eslint"
LOCK = FOLDER / "package-lock.json"
INSTALLED_LOCK = FOLDER / "node_modules" / ".installed-lock.json"


def main(arguments: list[str]) -> int:
    """Lint the paths in arguments, or the whole project. Return ESLint's exit status."""
    try:
        node = vendor.ensure_node()
        if not INSTALLED_LOCK.exists() or INSTALLED_LOCK.read_bytes() != LOCK.read_bytes():
            vendor.install_packages(node, FOLDER)
            INSTALLED_LOCK.write_bytes(LOCK.read_bytes())
    except vendor.BuildError as problem:
        print(f"Can't install ESLint. {problem}", file=sys.stderr)
        return 1
    eslint = [str(node / "node"), str(FOLDER / "node_modules" / "eslint" / "bin" / "eslint.js")]
    config = ["--config", str(FOLDER / "eslint.config.js"), "--max-warnings=0"]
    return subprocess.run([*eslint, *config, *arguments], cwd=vendor.ROOT).returncode


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
