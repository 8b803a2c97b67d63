"""Laws for the causes in the grades of bundled tasks."""

import re
from typing import Any

import pytest
from django.utils.translation import override

from clusterlab.content.tasks import proof
from clusterlab.content.tasks.cause_titles import find_title
from clusterlab.content.tasks.causes import keep_symptoms, list_causes
from clusterlab.content.tasks.check_text import describe_checks
from clusterlab.content.tasks.grader import Grade
from clusterlab.content.tasks.schema import Task
from clusterlab.content.texts import to_plain_text


def check_causes(task: Task, grade: Grade) -> None:
    """Every failure has a title without placeholders, and graded work doesn't get its explanation."""
    causes = list_causes(task, grade)
    assert bool(causes) != grade.has_passed
    for language in task.texts:
        with override(language):
            for cause in causes:
                title = find_title(task, cause.code, language)
                assert title and not re.search("[{‹]", to_plain_text(title)), (task.name, cause)
        practice = describe_checks(task, grade, language)
        graded = describe_checks(task, keep_symptoms(task, grade), language)
        for full, symptom in zip(practice, graded, strict=True):
            result = grade.checks.get(full["id"])
            if result is None or result.passed:
                assert symptom == full
            elif (
                full["points"] and not result.mistake and (result.defeat or result.found != "found")
            ):
                assert to_plain_text(full["found"]) not in to_plain_text(symptom["found"])


def check_causes_in_proofs(monkeypatch: pytest.MonkeyPatch) -> None:
    """Apply the laws to every grade that a proof computes anyway."""
    try_commands = proof.try_commands

    def checked(task: Task, *more: Any) -> tuple[Grade, list[str]]:
        grade, errors = try_commands(task, *more)
        check_causes(task, grade)
        return grade, errors

    monkeypatch.setattr(proof, "try_commands", checked)
