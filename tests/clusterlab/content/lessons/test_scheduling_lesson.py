"""Lesson 4's `kubectl describe` prints what its text goes on to explain."""

import pytest

from clusterlab.content.lessons import proof, registry


@pytest.mark.slow
def test_describing_the_pending_pod_shows_the_schedulers_event():
    lesson = registry.all_lessons()["who-decides-who-works"]
    played = proof.Playthrough(proof.without_alternatives(lesson), proof.SEEDS[0])
    played.play(until="why")
    line = lesson.structure.step("why").do.terminal.replace(
        "{too-big.pod}", played.read["too-big"]["pod"]
    )

    ((_, output),) = played.kept["why"].run([line])

    assert "Insufficient cpu" in output
