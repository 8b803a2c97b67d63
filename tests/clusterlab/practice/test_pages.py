"""The task catalog, the results page and the history behind them."""

import html
import re
import shutil
import threading

import msgspec
import pytest
from django.test import Client
from msgspec.structs import replace

from clusterlab.accounts import visitors
from clusterlab.accounts.models import Person
from clusterlab.content.tasks.registry import TASKS_DIR, find_task
from clusterlab.content.tasks.schema import INCIDENT
from clusterlab.jobs import worker
from clusterlab.jobs.models import INTERACTIVE
from clusterlab.labs import threads
from clusterlab.practice import attempts, history
from clusterlab.practice.limits import RECENT_TASKS
from clusterlab.practice.models import EXAM, FAILED, GRADED, PENDING, PRACTICE, Attempt

pytestmark = pytest.mark.django_db
NAME = "fix-a-service"


def graded(points: int, *failed: str) -> dict:
    """Return the columns of a graded task."""
    checks = {
        name: {"passed": name not in failed, "found": "found", "values": {"count": "7"}}
        for name in ("endpoints", "request", "deployment")
    }
    return {"status": GRADED, "points": points, "result": {"points": points, "checks": checks}}


FULL, HALF = graded(4), graded(2, "request")


@pytest.fixture(scope="module")
def task():
    return find_task(NAME, 1)


@pytest.fixture
def person(client: Client) -> Person:
    person, client.cookies[visitors.COOKIE] = Person.new()
    return person


@pytest.fixture
def attempt(person, task):
    """Return a function that stores an attempt, given the columns of each of its tasks."""

    def store(mode: str, *rows: dict, finish: bool = True, task=task) -> Attempt:
        limit_s = 0 if mode == PRACTICE else 1800
        made = attempts.start_attempt(person, mode, [task] * len(rows), limit_s)
        for number, row in enumerate(rows, 1):
            made.tasks.filter(number=number).update(**row)
        if finish:
            attempts.finish(made)
        return made

    return store


def text(response) -> str:
    return " ".join(html.unescape(re.sub(r"<[^>]+>", "", response.text)).split())


def results(client: Client, attempt: Attempt, **query: str):
    return client.get(attempts.results_url(attempt), query)


def offered(client: Client, **query: str) -> set[str]:
    return set(
        re.findall(r'"card-link" name="task" value="([^"]+)"', client.get("/tasks", query).text)
    )


def test_results_wait_for_a_classmates_submission(client, attempt, monkeypatch):
    exam, was_rendered = attempt(EXAM, FULL), []

    class HeldByClassmate(threading.Semaphore):
        """The write lock. Its holder finishes as soon as someone waits for it."""

        def acquire(self, **options):
            was_rendered.append(exam.tasks.get().solution_seen_at is not None)
            self.release()
            return super().acquire(**options)

    monkeypatch.setattr(threads, "_writing", HeldByClassmate(0))

    assert results(client, exam).status_code == 200
    assert was_rendered == [False]
    assert exam.tasks.get().solution_seen_at is not None


def test_history_only_counts_graded_tasks_of_finished_attempts(person, attempt):
    attempt(EXAM, HALF, {"status": PENDING}, {"status": FAILED}, {})
    attempt(EXAM, FULL, finish=False)
    assert history.topic_scores(person) == {"networking": (2, 4)}
    assert history.best_scores(person) == {NAME: (2, 4)}


def test_old_scores_stop_counting_for_a_topic_but_remain_the_best(person, attempt):
    attempt(PRACTICE, FULL)
    attempt(EXAM, *[HALF] * RECENT_TASKS)
    assert history.topic_scores(person) == {"networking": (20, 40)}
    assert history.best_scores(person) == {NAME: (4, 4)}


def test_a_new_visitor_sees_the_modes_without_being_stored(client, settings):
    settings.EXAM_TASKS, settings.EXAM_MINUTES = 3, 20
    assert 'href="/tasks"' in client.get("/").text
    page = text(client.get("/tasks"))
    assert "5 tasks in 30 minutes" in page
    assert "3 tasks in 20 minutes" in page
    assert "The exam is unofficial" in page
    assert not Person.objects.exists()


def test_the_catalog_filters_by_topic_and_level(client):
    assert NAME in offered(client) == offered(client, topic="<", level="\0")
    assert NAME in offered(client, topic="networking", level="easy")
    assert NAME not in offered(client, topic="networking", level="hard")
    assert NAME not in offered(client, topic="troubleshooting")


def test_the_catalog_offers_on_call(client):
    assert 'href="/on-call"' in client.get("/tasks").text


def test_the_survival_topic_lists_only_the_survival_challenges(client):
    challenges = offered(client, topic="survival")

    assert {"survive-any-node", "survive-black-friday"} <= challenges
    assert challenges < offered(client)
    assert "ship-the-shop" not in offered(client)
    assert "survive-black-friday" not in offered(client, topic="survival", level="easy")


def test_the_catalog_suggests_an_easy_task_until_it_is_solved(client, attempt):
    def suggested() -> str:
        return re.findall(r'"primary" name="task" value="([^"]+)"', client.get("/tasks").text)[0]

    first = find_task(suggested(), 1)
    assert first.definition.level == "easy"
    attempt(PRACTICE, graded(first.points - 1), task=first)
    assert suggested() == first.name
    attempt(PRACTICE, graded(first.points), task=first)
    assert suggested() != first.name


def test_your_progress_counts_each_fully_solved_task_once(client, attempt):
    attempt(PRACTICE, HALF)
    assert "Tasks 0 /" in text(client.get("/learned"))
    attempt(EXAM, FULL, FULL)
    total = len(offered(client))
    assert f"Tasks 1 / {total}" in text(client.get("/learned"))


def test_a_school_task_is_marked_with_its_only_language(client, settings, tmp_path):
    shutil.copytree(TASKS_DIR / NAME, tmp_path / "ours")
    (tmp_path / "ours" / "en.md").unlink()
    settings.LESSONS_DIR = tmp_path
    assert text(client.get("/tasks")).count("From your school, Korean only") == 1


def test_your_progress_has_the_results_except_during_an_exam(client, attempt, clock):
    past, exam = attempt(PRACTICE, HALF), attempt(EXAM, FULL, finish=False)
    assert attempts.results_url(past) not in client.get("/learned").text

    Attempt.objects.filter(pk=exam.pk).update(clock_start=clock.time() - 1800)

    page = client.get("/learned")
    assert attempts.results_url(past) in page.text
    assert "Services and networking 75%" in text(page)
    assert "Best: 4 / 4" in text(client.get("/tasks"))


def test_a_stored_attempt_at_an_incident_can_be_resumed_and_has_results(client, attempt):
    task = find_task(NAME, 1)
    stored = replace(task, name="incident-1", definition=replace(task.definition, kind=INCIDENT))
    running = attempt(PRACTICE, {}, finish=False, task=stored)
    assert "In progress: Fix a Service" in text(client.get("/tasks"))
    attempts.finish(running)
    page = results(client, running).text
    assert "Fix a Service" in page and 'value="incident-1"' not in page


def test_a_running_exam_closes_the_catalog_and_all_results(client, attempt):
    past, exam = attempt(PRACTICE, FULL), attempt(EXAM, FULL, finish=False)
    pages = [client.get("/tasks"), results(client, past), results(client, exam, seen=GRADED)]
    assert [page.status_code for page in pages] == [200, 409, 409]
    for page in pages:
        assert f'href="/tasks/attempts/{exam.id}"' in page.text
        assert "Fix a Service" not in page.text


def test_results_need_a_finished_attempt_of_your_own(client, attempt):
    assert results(Client(), attempt(PRACTICE, FULL)).status_code == 404
    running = attempt(PRACTICE, FULL, finish=False)
    assert results(client, running).url == f"/tasks/attempts/{running.id}"


@pytest.mark.parametrize(
    ("rows", "words"),
    [
        ((FULL, FULL, {}), "8 of 12 points You scored 66%, which meets the pass mark."),
        ((FULL, HALF, {}), "6 of 12 points You scored 50%, which is below the pass mark."),
    ],
)
def test_an_exam_is_compared_with_the_pass_mark(client, attempt, rows, words):
    assert words in text(results(client, attempt(EXAM, *rows)))


def test_the_first_missed_task_is_open(client, attempt):
    page = results(client, attempt(EXAM, FULL, HALF, HALF))
    assert re.findall(r'id="task-(\d+)" open', page.text) == ["2"]
    assert "Practice what you missed" in page.text
    assert "Practice what you missed" not in results(client, attempt(EXAM, FULL)).text


def test_tasks_without_a_grade_are_left_out_until_they_have_one(client, attempt):
    stale = HALF | {"points": None, "graded_seq": 1}
    exam = attempt(EXAM, FULL, stale | {"status": PENDING}, stale | {"status": FAILED})
    page = results(client, exam)
    for words in ("Grading: 1 of 3 tasks done", "Grading…", "Couldn’t grade this yet"):
        assert words in text(page)
    for words in ("0 /", "4 of 4 points", "pass mark", "Check failed"):
        assert words not in text(page)
    seen = re.search(r'data-seen="([^"]+)"', page.text)[1]
    assert results(client, exam, seen=seen).status_code == 204
    exam.tasks.update(**FULL)
    page = results(client, exam, seen=seen)
    assert "12 of 12 points" in page.text
    assert 'data-seen=""' in page.text


def test_a_task_whose_lab_never_started_is_neither_counted_nor_awaited(client, attempt):
    page = results(client, attempt(EXAM, FULL, {"status": FAILED}))
    assert "4 of 4 points You scored 100%" in text(page)
    assert "this task doesn’t count" in text(page)
    assert 'data-seen=""' in page.text


def test_a_task_shows_its_checks_commands_and_solution(client, attempt, task):
    solution = ["kubectl apply -f fix.yaml -f given.yaml", "wait 10s", "settle"]
    definition = msgspec.structs.replace(task.definition, solution=solution, files=["given.yaml"])
    files = {"fix.yaml": "kind: Fix", "given.yaml": "kind: Given", "x.yaml": "kind: Unused"}
    variant = msgspec.structs.replace(task, definition=definition, files=files)
    commands = [{"at": 92, "line": "echo <b>", "file": "<script>"}]
    row = graded(0, "deployment") | {"commands": commands}
    page = text(results(client, attempt(PRACTICE, row, task=variant)))
    for words in ("Ready endpoints: 7.", "A required check failed", "1:32echo <b>", "<script>"):
        assert words in page
    for words in (solution[0], "kind: Fix", "Lesson 10"):
        assert words in page
    for words in ("wait 10s", "settle", "kind: Given", "kind: Unused"):
        assert words not in page


def test_the_cluster_can_be_reopened_once_it_has_been_graded(client, attempt):
    practice = attempt(PRACTICE, {}, finish=False)
    attempts.open_task(practice, 1)
    worker.run_next(INTERACTIVE)
    attempts.finish(practice)
    assert "Open my cluster" not in results(client, practice).text
    worker.run_next(INTERACTIVE)
    page = text(results(client, practice))
    assert "0 of 4 points" in page
    assert "Open my cluster as I left it" in page
