"""ESLint applies its rules to new JavaScript, and the import order to every file."""

import json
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
        ("static/js/pages/lesson/types.ts", 'export type * from "./player.ts";', "import-cycles"),
        ("static/js/pages/lesson/new.ts", 'export type * from "./player.ts";', None),
        ("static/js/pages/new.ts", 'fetch("/");', "core/requests.ts"),
        (LEGACY[0], 'window.fetch("/");', "core/requests.ts"),
        (LEGACY[0], "missing(); function (", "Parsing error"),
        (LEGACY[0], "missing();", None),
    ],
)
def test_new_files_are_linted_and_old_files_are_only_parsed(path, source, problem):
    command = [sys.executable, "-m", "tools.lint_js", "--stdin", f"--stdin-filename={path}"]

    result = subprocess.run(command, input=source, cwd=vendor.ROOT, capture_output=True, text=True)

    assert result.returncode == bool(problem), result.stdout + result.stderr
    assert (problem or "") in result.stdout


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "rejected", "accepted"),
    [
        (
            "static/js/views/stage/new.ts",
            [
                'import "../../workspace/tools.tsx";',
                'import type { Player } from "../../pages/lesson/player.ts";',
                'export * from "../../classroom/room.js";',
                'export type Tools = typeof import("../../workspace/tools.tsx");',
                'import("../../home.js");',
            ],
            ['import "../viewport.ts";', 'import "../../words.js";', 'import "preact";'],
        ),
        (
            next(path for path in LEGACY if path.startswith("static/js/state/")),
            ['import "../core/draw.ts";', '/** @type {import("../core/lab.ts").Lab} */'],
            ['import "../../css/base.css";'],
        ),
        ("static/js/unlisted/new.js", ["export {};"], []),
    ],
)
def test_every_kind_of_import_follows_the_order(
    path: str, rejected: list[str], accepted: list[str]
) -> None:
    options = ["--stdin", f"--stdin-filename={path}", "--format=json"]
    command = [sys.executable, "-m", "tools.lint_js", *options]
    source = "\n".join([*rejected, *accepted])

    result = subprocess.run(command, input=source, cwd=vendor.ROOT, capture_output=True, text=True)

    [report] = json.loads(result.stdout.splitlines()[-1])
    lines = [each["line"] for each in report["messages"] if each["ruleId"] == "local/import-order"]
    assert lines == list(range(1, len(rejected) + 1))


def test_deleted_files_leave_the_legacy_list():
    assert [path for path in LEGACY if not (vendor.ROOT / path).exists()] == []
