"""The second course's jobs: the file is what's graded, it carries over, and its night happens in that shop."""

import pytest
from django.test import Client
from django.utils import timezone

from clusterlab.content.lessons.parts import SHOP_JOB_NAMES
from clusterlab.content.tasks.registry import all_tasks
from clusterlab.content.week.shop_job_proof import build_other_shop
from clusterlab.courses.models import FOR_GRADE, Assignment
from clusterlab.lessons.pages.next_steps import choose_next_step
from clusterlab.practice import grading, selection
from clusterlab.series.shop_text import read_objects
from tests.support.server.assignments import Learner
from tests.support.server.candidate import Candidate, run_jobs
from tests.support.server.on_call import Responder

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
SHIP, EXPOSE = "ship-the-shop", "expose-the-shop"
RULES = {"purpose": FOR_GRADE, "hides_solutions": True}


def submit(learner, shop):
    learner.open().save("shop.yaml", shop)
    learner.act("submit")
    run_jobs("tasks")
    return learner


def first_file(client, **form):
    return Candidate(client=client, task=EXPOSE, **form).row.task.files["shop.yaml"]


def test_a_pass_leads_to_a_night_in_that_shop_and_the_next_job_starts_from_it():
    mine = build_other_shop(1)
    learner = submit(Candidate(task=SHIP), mine)
    client = learner.client

    assert learner.row.points == 8
    assert client.get(f"/tasks/jobs/{SHIP}/shop.yaml").text == mine
    assert "/night" in client.get(f"{learner.url}/results").text
    assert choose_next_step(learner.attempt.person, "en").fields == {"after": SHIP}

    night = Responder("/night", client, after=SHIP)
    assert "shop.local/pay" not in night.state()["routes"]
    assert "DB_PASSWORD_FILE" in night.execute("kubectl describe deployment web")["output"]
    night.enter("kubectl exec deploy/web -- curl -s localhost:8080", "kubectl logs deploy/web")
    night.enter("kubectl describe service pay", "kubectl apply -f shop.yaml")
    review = night.review("Service/pay", "TargetPort:")
    assert all(review["verdicts"].values())
    _, logs, _, applied = review["lines"]
    assert (logs["marks"], "Warning" in applied["output"]) == (["clue"], False)
    alert = client.get(night.url).context["page"]["alert"]
    assert (alert["night"]["after"], alert["title"]) == (SHIP, "Customers are getting errors")

    assert first_file(client) == mine
    assert first_file(client, known="on") == all_tasks()[SHIP].files["solution.yaml"]


def test_a_job_that_didnt_pass_leaves_no_shop_and_no_night():
    learner = submit(Candidate(task=SHIP), build_other_shop(1).replace("DB_HOST", "HOST"))

    assert 0 < learner.row.points < 8
    assert learner.client.get(f"/tasks/jobs/{SHIP}/shop.yaml").status_code == 404
    assert learner.client.post("/night", {"after": SHIP}).status_code == 409
    assert first_file(learner.client) == all_tasks()[SHIP].files["solution.yaml"]


def test_the_home_page_stays_with_the_week_until_a_job_has_work_in_it():
    learner = Candidate(task=SHIP).open()
    assert ">Seven days to Black Friday</h1>" in learner.client.get("/").text

    learner.save("shop.yaml", "kind: Deployment")
    assert "Continue job 1" in learner.client.get("/").text


def test_starting_a_job_again_continues_it():
    client = Client()

    assert Candidate(client=client, task=SHIP).id == Candidate(client=client, task=SHIP).id


def test_a_later_job_gives_away_nothing_of_one_that_is_protected_homework():
    student = Learner(items=[SHIP], **RULES)

    later = Candidate(client=student.client, task=EXPOSE).open()
    later.act("submit")
    run_jobs("tasks")

    assert later.row.task.files["shop.yaml"] == ""
    assert "secretKeyRef" not in student.read(f"{later.url}/results")


def test_an_assigned_job_starts_from_the_students_last_one():
    mine, student = build_other_shop(1), Learner(items=[SHIP, EXPOSE], **RULES)

    submit(student.start(SHIP), mine)

    assert student.grade.points == 5
    assert student.start(EXPOSE).row.task.files["shop.yaml"] == mine


def test_a_passed_job_stays_passed_while_a_later_grade_is_held():
    mine, student = build_other_shop(1), Learner(items=[SHIP, EXPOSE], checks_max=3, **RULES)
    first = student.start(SHIP).open()
    first.save("shop.yaml", mine)
    first.act("check")
    run_jobs("tasks")

    first.run("kubectl create configmap later")
    grading.request_grade(first.row, is_awaited=False, is_held=True)
    run_jobs("tasks")

    assert first.row.is_held
    assert student.start(EXPOSE).row.task.files["shop.yaml"] == mine


def test_a_job_can_be_practiced_after_its_assignment_is_removed():
    student = Learner(items=[SHIP])
    assigned = student.start(SHIP)
    Assignment.objects.update(deleted_at=timezone.now())

    step = choose_next_step(assigned.attempt.person, "en")
    practice = Candidate(client=student.client, task=SHIP)

    assert assigned.id not in step.href
    assert student.client.get(f"{practice.url}/1").status_code == 200


def test_skipping_jobs_adds_their_solutions_to_the_learners_own_shop():
    mine = f"# Mine\n{build_other_shop(1)}"
    client = submit(Candidate(task=SHIP), mine).client

    shop = Candidate(client=client, task=SHOP_JOB_NAMES[3]).row.task.files["shop.yaml"]

    assert shop.startswith("# Mine\n")
    assert read_objects(shop) == read_objects(build_other_shop(3))


def test_timed_practice_leaves_the_jobs_out():
    chosen = {*selection.pick_exam(None), *selection.pick_short_exam(None)}

    assert not any(all_tasks()[name].shop_job for name in chosen)
