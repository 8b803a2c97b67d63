"""Browser test of a whole short exam, with a reload, a killed worker, and time running out."""

import re

import pytest
from playwright.sync_api import expect

from clusterlab.content.tasks.registry import find_task
from clusterlab.content.tasks.schema import Task
from tests.support.browser.exam import Exam, to_json
from tests.support.browser.visitor import Visit

pytestmark = [pytest.mark.slow, pytest.mark.running_labs]

GRADING_WORKER = "tasks"


def hidden_phrases(task: Task) -> set[str]:
    """Return the phrases in a task's hints, checks and solution that aren't in its statement."""
    text = task.texts["en"]
    found = re.findall(r"\w[\w ]{30,}\w", to_json([text.hints, text.checks, text.solution]))
    return {each for each in found if each not in to_json(text.task)}


@pytest.mark.usefixtures("own_site")
def test_a_short_exam_from_the_catalog_to_the_results(visit: Visit) -> None:
    visitor = visit(bypass_csp=True)
    page, site = visitor.page, visitor.site
    first, second = tasks = [find_task("fix-a-service", seed) for seed in (1, 2)]
    exam = Exam(visitor, tasks)
    page.goto(f"{site.url}/tasks")
    assert visitor.axe_violations() == []

    page.locator("#full-exam").click()
    numbers = page.get_by_role("navigation", name="Tasks").get_by_role("link")
    expect(numbers).to_have_count(2)
    exam.run("request http://shop.local/")
    visitor.wait_for_output("isn’t available during an exam")
    sent_before_solving = "".join(exam.frames)
    for line in first.definition.solution:
        exam.run(line)
    page.get_by_role("button", name="Flag").click()
    expect(numbers.first).to_have_accessible_name("Task 1, flagged")
    assert visitor.axe_violations() == []

    with site.without(GRADING_WORKER):
        page.get_by_role("link", name="Next task").click()
        page.wait_for_url("**/2")
        (half_solution,) = second.definition.partial["selector-only"].do
        exam.run(half_solution)
        assert exam.first_status() == "pending"
    visitor.wait_until(lambda: exam.first_status() == "graded", exam.first_status)

    page.reload()
    expect(page).to_have_url(f"{site.url}/tasks/attempts/{exam.id}/2")
    expect(numbers.first).to_have_accessible_name("Task 1, flagged")
    exam.run("kubectl -n {ns} get service {app} -o wide".format(**second.variables))
    visitor.wait_for_output(rf"/TCP .* app={second.variables['app']}(?![\w,-])")

    page.unroute_all(behavior="wait")
    page.remove_listener("response", exam.on_response)
    phrases = hidden_phrases(first) | hidden_phrases(second)
    sent = "".join(exam.responses + exam.frames)
    assert first.texts["en"].title in sent
    assert '"snapshot"' in sent_before_solving
    assert [each for each in (*phrases, *first.definition.setup) if each in sent] == []
    assert "set selector" not in "".join(exam.responses) + sent_before_solving

    # Only a few seconds are left. On a slow machine they're gone before the page has loaded.
    exam.sql(
        "UPDATE practice_attempt SET clock_start = strftime('%s') - limit_s + 4 WHERE id = ?",
    )
    page.reload()
    expect(page.get_by_role("heading", level=1)).to_have_text("6 of 8 points")
    expect(page.locator(".score")).to_have_text(["4 / 4", "2 / 4"])
    typed = page.locator("#task-1 ol.listing code")
    expect(typed).to_have_text(["request http://shop.local/", *first.definition.solution])
    expect(page.locator("#task-2 ol.listing code").first).to_have_text(half_solution)
    expect(page.locator("#task-2 .missed")).to_contain_text("The request got no response.")
    assert any(each in page.content() for each in phrases)
    assert visitor.axe_violations() == []
