"""The page from lesson 2 follows the learner into later lessons."""

import pytest

from clusterlab.lessons.models import Run
from clusterlab.lessons.runs import own_shop
from simulation.lab.setup.school_images import without_school_images
from simulation.scenarios.runner import Runner
from tests.support.server.learner import Learner
from tests.support.server.lesson_steps import BAKERY, solve_until

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def start_lesson_4(source: str) -> Learner:
    learner = Learner("who-decides-who-works")
    learner.begin()
    person = Run.objects.latest("pk").person
    Run.objects.create(person=person, lesson=own_shop.SOURCE_LESSON, shop_source=source)
    learner.begin()
    return learner


def served_page(learner: Learner) -> str:
    return str(Runner(learner.hosted.universe).value('request("http://shop.local/").body'))


def test_a_page_that_a_command_wrote_is_kept_even_after_starting_over() -> None:
    learner = Learner(own_shop.SOURCE_LESSON)
    learner.begin()
    solve_until(learner, "page/after")

    learner.begin()

    assert own_shop.latest_shop(Run.objects.get().person_id).name == "Corner Shoes"


@pytest.mark.parametrize(
    ("source", "expected"),
    [(BAKERY.replace("bakery", "${price}"), "<h1>Café & &#36;{price}</h1>"), ("def (", "My shop")],
    ids=["their own", "broken"],
)
def test_lesson_4_serves_the_learners_page(source: str, expected: str) -> None:
    learner = start_lesson_4(source)

    solve_until(learner, "launch/after")

    assert expected in served_page(learner)


def test_version_2_has_the_opening_hours_even_in_a_rebuilt_lab() -> None:
    learner = start_lesson_4(BAKERY)
    Run.objects.filter(step="launch").update(step="hats")

    learner.act("reset", at="hats/do")
    solve_until(learner, "hats/after")

    assert served_page(learner).endswith("<mark>Open until 9</mark><h1>Café & bakery</h1>")


def test_learners_with_different_pages_share_a_prepared_lab() -> None:
    one, other = (
        start_lesson_4(BAKERY.replace("bakery", name)).hosted.universe.genesis for name in "ab"
    )

    assert one.content != other.content
    assert without_school_images(one).content == without_school_images(other).content
