"""Home: one thing to do for a newcomer and for who comes back, and refusals at the place that was meant."""

import re
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from django.conf import settings
from django.utils.html import strip_tags

from clusterlab.content.lessons.registry import all_lessons
from clusterlab.labs import limits
from clusterlab.lessons.models import Run
from clusterlab.lessons.pages.home import time_ago
from clusterlab.runtime.labs import sizes
from clusterlab.runtime.limits import COPY_FILE_BYTES_MIN
from clusterlab.runtime.storage import disk_cache, lab_cache
from simulation.scenarios import catalogue
from tests.support.server.classroom import Hall, a_browser
from tests.support.server.learner import Learner

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
DRAWINGS = Path(settings.BASE_DIR) / "templates" / "drawings"
NOW = datetime(2026, 3, 1, tzinfo=UTC)


def test_every_lesson_has_its_drawing() -> None:
    wanted = {lesson.structure.picture for lesson in all_lessons().values()}

    assert {name for name in wanted if not (DRAWINGS / f"{name}.svg").exists()} == set()


@pytest.mark.parametrize(
    ("span", "unit", "n"),
    [
        (timedelta(seconds=-2), "min", 1),
        (timedelta(minutes=59), "min", 59),
        (timedelta(hours=23), "h", 23),
        (timedelta(days=3, hours=5), "day", 3),
    ],
)
def test_how_long_ago_a_lab_was_opened_is_one_number(span: timedelta, unit: str, n: int) -> None:
    assert time_ago(NOW - span, NOW) == {"unit": unit, "n": n}


def test_a_newcomer_can_start_the_first_lesson_and_finds_every_other_one() -> None:
    page = a_browser().get("/").content.decode()

    first = next(iter(all_lessons()))
    assert f'href="/lesson/{first}">Start the first lesson' in page
    assert set(re.findall(r'href="/lesson/([\w-]+)"', page)) == set(all_lessons())


def test_finishing_a_lesson_offers_the_next_one() -> None:
    first, second = list(all_lessons().values())[:2]
    learner = Learner(first.name)
    learner.begin()
    Run.objects.update(step="", phase="", done_at=NOW)

    page = learner.client.get("/").content.decode()

    assert f"Start lesson {second.number}</button>" in page
    assert f'action="/lesson/{second.name}/start"' in page


def test_your_progress_has_a_row_for_the_week_each_course_jobs_tasks_and_on_call() -> None:
    learner = Learner(next(iter(all_lessons())))
    learner.begin()
    Run.objects.update(step="", phase="", done_at=NOW)

    page = strip_tags(learner.client.get("/learned").content.decode())

    progress = page[page.index("Seven days") : page.index("Continue on another device")]
    assert re.findall(r"(\d+) / ", progress) == ["0", "1", "0", "0", "0", "0"]
    assert "Jobs 0 / 4" in progress


def test_after_a_class_the_course_continues_past_its_lesson_and_the_task_can_be_finished() -> None:
    hall = Hall("# lesson: a-node-dies\n# edition: v1\ncue\nown friday\n")
    tern = hall.join("gold tern")
    tern.post(f"/class/{hall.id}/own")
    hall.do("end")

    page = tern.get("/").content.decode()

    following = list(all_lessons().values())[all_lessons()["a-node-dies"].number]
    assert "Up next" in page
    assert f"Start lesson {following.number}</button>" in page
    assert '<a href="/lesson/a-node-dies">Finish “A node dies” from your class' in page

    # Who goes on in it has it back in the first place.
    fields = {"do": "answer", "at": "plug/predict", "choice": "a"}
    tern.post("/lesson/a-node-dies/act", fields, content_type="application/json")
    page = tern.get("/").content.decode()
    assert 'class="primary" href="/lesson/a-node-dies">Continue' in page


def test_a_class_task_is_offered_when_everything_else_is_done() -> None:
    learner = Learner("a-node-dies")
    learner.begin()
    run = Run.objects.get()
    Run.objects.update(left_open=True)
    Run.objects.bulk_create(
        Run(person=run.person, lesson=name, step="", phase="", done_at=NOW)
        for name in all_lessons()
        if name != "a-node-dies"
    )

    page = learner.client.get("/").content.decode()

    assert 'class="primary" href="/lesson/a-node-dies">Continue' in page


def test_a_learner_who_has_finished_every_lesson_is_offered_the_week() -> None:
    learner = Learner()
    learner.begin()
    run = Run.objects.get()
    Run.objects.all().delete()
    Run.objects.bulk_create(
        Run(person=run.person, lesson=name, step="", phase="", done_at=NOW)
        for name in all_lessons()
    )

    assert learner.client.get("/").context["step"].label == "Start the week"


@pytest.mark.parametrize("is_known", [False, True])
def test_an_unknown_code_keeps_what_was_typed_and_is_refused_at_its_field(is_known: bool) -> None:
    browser = a_browser()
    if is_known:
        browser.post("/")

    answer = browser.post("/course/enter", {"code": "abcd 2345"})

    page = answer.content.decode()
    assert answer.status_code == 404
    assert 'value="abcd 2345" aria-invalid="true" aria-describedby="code-unknown"' in page
    assert page.count('id="code-unknown"') == page.count('id="code"') == 1


def test_the_lesson_rate_limit_is_shown_next_to_the_button(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(limits, "LESSON_LABS_PER_HOUR", 0)

    page = a_browser("ko").post("/lesson/a-node-dies/start").content.decode()

    assert 'action="/lesson/a-node-dies/start"' in page
    assert 'role="alert">최근 한 시간 동안' in page
    assert a_browser().get("/lesson/a-node-dies/start").url == "/lesson/a-node-dies"


def test_changing_the_language_returns_to_a_page_that_can_be_reloaded() -> None:
    browser = a_browser()
    browser.post("/")

    page = browser.post("/course/code").content.decode()

    assert 'name="next" value="/"' in page


def test_the_large_cluster_opens_in_each_size_that_the_gallery_offers() -> None:
    browser = a_browser()
    page = browser.get("/gallery").content.decode()
    select = page.partition('name="workers"')[2].partition("</select>")[0]
    offered = re.findall(r'<option value="(\d+)">', select)

    answers = [
        browser.post("/", {"scenario": "large", "workers": each}).status_code for each in offered
    ]

    assert offered == ["100", "300", "1000"]
    assert answers == [302] * 3
    assert browser.post("/", {"scenario": "large", "workers": "5000"}).status_code == 404


def test_a_huge_cluster_is_offered_once_it_is_enabled_and_prepared(
    settings: Any, tmp_path: Path
) -> None:
    settings.WORKERS_MAX, settings.STATE_DIR = catalogue.LARGEST, tmp_path
    browser, asked = a_browser(), {"scenario": "large", "workers": str(catalogue.LARGEST)}

    before, refused = browser.get("/gallery").content.decode(), browser.post("/", asked).status_code
    name = lab_cache.cache_key(sizes.genesis_for_size(catalogue.LARGEST))
    disk_cache.write_entry(name, b"a copy" * COPY_FILE_BYTES_MIN)
    after, opened = browser.get("/gallery").content.decode(), browser.post("/", asked).status_code

    assert ('value="5000" disabled' in before, refused) == (True, 404)
    assert ('value="5000">5000</option>' in after, opened) == (True, 302)
