"""Every generated mistake. `make test-system` plays a sample of them, in test_course.py."""

import pytest

from clusterlab.content.lessons.registry import course_lessons
from tests.mistakes.judging import VALID, judge, named_share
from tests.mistakes.playing import play_lesson
from tests.support.coaching import start_coach

NAMED_SHARE_MIN = 0.9


@pytest.mark.slow
@pytest.mark.soak
def test_mistakes_are_named_and_neither_pass_nor_end_in_a_dead_end():
    verdicts = []
    with start_coach() as call:
        for lesson in course_lessons().values():
            for player in play_lesson(lesson, call):
                assert player.is_solvable, f"{lesson.name}/{player.step.id}"
                verdicts += [judge(player.play(each), call) for each in player.mistakes()]

    assert [each.problem for each in verdicts if each.problem] == []
    ids = {f"{step}: {change}" for step, changes in VALID.items() for change in changes}
    assert ids - {each.id for each in verdicts} == set()
    assert named_share(verdicts) >= NAMED_SHARE_MIN, "python -m tests.mistakes lists the misses"
