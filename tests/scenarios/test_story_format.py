"""Story sentences in a script's output."""

import pytest

from simulation.kernel.reasons import Reason
from simulation.scenarios.story_format import format_reason


@pytest.mark.parametrize(("ready", "noun"), [(0, "endpoints"), (1, "endpoint"), (11, "endpoints")])
def test_a_noun_agrees_with_its_number(ready: int, noun: str) -> None:
    reason = Reason("endpoints-lost", {"service": "web", "ready": ready})

    assert format_reason(reason).endswith(f" {ready} ready {noun}")
