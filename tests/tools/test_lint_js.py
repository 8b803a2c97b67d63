"""ESLint applies its rules to new JavaScript, and only checks the syntax of files that predate it."""

import subprocess
import sys

import pytest

from tools import lint_js, vendor

LEGACY = (lint_js.FOLDER / "legacy.txt").read_text().split()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "source", "problem"),
    [
        ("static/js/new.js", "missing();", "no-undef"),
        ("static/js/new.tsx", "export const a: any = 1;", "no-explicit-any"),
        ("static/js/ui/new.ts", 'import "../views/nodes.ts";', "Imports point down"),
        (LEGACY[0], "missing(); function (", "Parsing error"),
        (LEGACY[0], "missing();", None),
    ],
)
def test_new_files_are_linted_and_old_files_are_only_parsed(path, source, problem):
    command = [sys.executable, "-m", "tools.lint_js", "--stdin", f"--stdin-filename={path}"]

    result = subprocess.run(command, input=source, cwd=vendor.ROOT, capture_output=True, text=True)

    assert result.returncode == bool(problem), result.stdout + result.stderr
    assert (problem or "") in result.stdout


def test_deleted_files_leave_the_legacy_list():
    assert [path for path in LEGACY if not (vendor.ROOT / path).exists()] == []
