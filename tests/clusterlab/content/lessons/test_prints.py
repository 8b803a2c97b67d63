"""`do.prints`: the pattern that a task's command has to print."""

import json
from contextlib import suppress
from io import StringIO
from pathlib import Path

import pytest
from django.core.management import call_command

from clusterlab.content.lessons import proof

TEXT = """# Look
nodes

## look
List the nodes.

### do
List the nodes.
#### hints
1. Use kubectl.
2. Use get.
3. Do it: list the nodes.

### rule
**Look first.**
"""


@pytest.mark.parametrize(
    ("pattern", "report"),
    [
        (r"^worker-1\s+Ready", "All checks passed."),
        ("get nodes", "does not match prints"),
        ("worker-(", "Invalid regular expression"),
        ("(?i)ready", 'Browsers do not support "(?i"'),
        ("Ready|", "matches empty output"),
    ],
)
def test_the_prover_checks_the_pattern(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, pattern: str, report: str
) -> None:
    monkeypatch.setattr(proof, "SEEDS", proof.SEEDS[:1])
    folder = tmp_path / "look"
    folder.mkdir()
    step = {"id": "look", "do": {"terminal": "kubectl get nodes", "prints": pattern}, "rule": {}}
    (folder / "lesson.yaml").write_text(json.dumps({"minutes": 1, "steps": [step]}))
    (folder / "en.md").write_text(TEXT)
    output = StringIO()

    with suppress(SystemExit):
        call_command("lesson", "prove", str(folder), stdout=output, stderr=output)

    assert report in output.getvalue()
