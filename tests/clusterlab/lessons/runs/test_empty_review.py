"""A review that has nothing to ask is never shown."""

import pytest

from clusterlab.content.lessons import registry
from clusterlab.lessons.models import Run
from tests.clusterlab.learner import Learner

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

LESSON = "who-decides-who-works"


def past_the_first_step(recall: dict[str, str]) -> Learner:
    learner = Learner(LESSON)
    learner.begin()
    Run.objects.update(phase="after", recall=recall)
    learner.act("next", at="fit/after")
    return learner


@pytest.mark.parametrize("recall", [{}, {"lesson": "who-repairs-it-at-night", "step": "removed"}])
def test_an_empty_review_is_skipped_in_both_directions(recall: dict[str, str]) -> None:
    learner = past_the_first_step(recall)

    assert learner.state["at"] == "too-big/predict"
    assert learner.state["back"]["step"] == "fit"


def test_a_missed_question_is_still_asked() -> None:
    earlier = registry.all_lessons()["who-repairs-it-at-night"]
    missed = next(step for step in earlier.structure.steps if step.predict)

    learner = past_the_first_step({"lesson": earlier.name, "step": missed.id})

    assert learner.state["at"] == "search/recall"
    assert learner.state["recall"]["answers"]


@pytest.mark.parametrize("reloads", [True, False])
def test_a_learner_who_is_stuck_at_an_empty_review_moves_on(reloads: bool) -> None:
    learner = Learner(LESSON)
    learner.begin()
    answers = {"search/recall": {"choice": "?", "sure": None}}
    Run.objects.update(step="search", phase="recall", answers=answers)

    if reloads:
        learner.look()
    else:
        learner.act("answer", at="search/recall", choice="?")

    assert learner.state["at"] == "too-big/predict"


def test_a_step_can_rewind_to_an_empty_review(tmp_path, settings, monkeypatch) -> None:
    folder = settings.LESSONS_DIR = tmp_path / "short"
    folder.mkdir()
    steps = "[{id: review, recall: {}}, {id: hello, start: first, say: {}}]"
    (folder / "lesson.yaml").write_text(f"minutes: 1\nsteps: {steps}\n")
    (folder / "en.md").write_text("# Short\nnodes\n## review\nA.\n## hello\nB.\n### say\nHello.\n")
    monkeypatch.setattr(registry, "_known", registry.ScanResult())
    learner = Learner("short")

    learner.begin()

    assert learner.state["at"] == "hello/say"
