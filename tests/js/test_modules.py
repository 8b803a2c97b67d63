"""The browser's pure modules, tested by Node's own runner."""

import re
import subprocess
from pathlib import Path

import pytest

from tests.clusterlab.running import PATIENCE_S
from tools.vendor import find_node

FOLDER = Path(__file__).parent


@pytest.mark.parametrize("module", sorted(FOLDER.glob("*.test.mjs")), ids=lambda path: path.name)
def test_a_module_of_the_browser(module: Path) -> None:
    folder = find_node()
    if folder is None:
        pytest.skip("no Node on this machine")
    argv = [str(folder / "node"), "--test", str(module)]
    told = subprocess.run(argv, capture_output=True, text=True, timeout=PATIENCE_S)
    assert told.returncode == 0, told.stdout


def test_only_what_guards_it_names_the_storage_of_the_browser() -> None:
    folder = FOLDER.parents[1] / "static" / "js"
    named = {
        path.name
        for path in folder.rglob("*.js")
        if re.search(r"(session|local)Storage\b", path.read_text(encoding="utf-8"))
    }

    assert named == {"storage.js", "theme.js"}
