"""Students in a class: returning on another device, the instructor's visits, and the results."""

import re
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from django.test import Client
from django.utils import timezone

from clusterlab import clock
from clusterlab.accounts import retention
from clusterlab.accounts.models import OwnedLab
from clusterlab.classroom.live import visits
from clusterlab.classroom.members import returns
from clusterlab.classroom.models import Member
from clusterlab.lessons.models import Run
from clusterlab.runtime.messaging.mailbox import Message, post
from clusterlab.runtime.models import JournalEntry, Lab, Link
from tests.support.server.classroom import Hall, a_browser, results_page, start_lesson, table
from tests.support.server.learner import Learner

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

QUESTION = "# scenario: default\ncue\nask Who?\nanswer a I\nanswer b You\nright b\n"
LESSON = "# lesson: a-node-dies\ncue\nown again until again/after\n"
SOLUTION = ["kubectl scale deployment pay --replicas=2", "wait 40s", "power-off worker-3"]


def ask_to_return(hall: Hall, name: str, browser: Client | None = None, seat: str = "") -> Client:
    browser = browser or a_browser()
    sent = browser.post(f"/join/{hall.room.code}?returning", {"name": name, "seat": seat})
    assert sent.status_code == 302
    return browser


def waiting_page(hall: Hall, browser: Client) -> Any:
    return browser.get(f"/join/{hall.room.code}?waiting")


def approve(hall: Hall, **fields: Any) -> str:
    return hall.do("admit", request=hall.state()["returns"][-1]["id"], **fields)


def vote(hall: Hall, browser: Client, choice: str) -> str:
    asked = hall.state()["question"]
    return hall.do("vote", browser, question=asked["id"], round=asked["round"], choice=choice)


def watch_task(learner: Learner) -> None:
    """Let the lab run until the task is solved or out of reach."""
    for _ in range(200):
        learner.serve(seconds=1.9)
        if learner.hosted.watching.watch.triggered:
            learner.act("next")
            return
    raise AssertionError("the task never ends")


# --- returning


def test_a_student_returns_to_a_locked_class_with_their_vote_lab_and_attendance() -> None:
    hall = Hall(QUESTION)
    phone, laptop = hall.join("gold tern", seat="A3"), a_browser()
    vote(hall, phone, "b")
    hall.do("copy", task="Scale web")
    lab = phone.post(f"/class/{hall.id}/own").url
    Member.objects.update(present_s=600)

    taken = laptop.post(f"/join/{hall.room.code}", {"name": "gold tern"})
    assert (taken.status_code, "That’s me" in taken.content.decode()) == (409, True)
    hall.do("lock", on=True)
    ask_to_return(hall, "gold tern", laptop)
    (request,) = hall.state()["returns"]
    assert f">{request['number']}<" in waiting_page(hall, laptop).content.decode()
    assert "returns" not in hall.state("learner") | hall.state("projector")
    assert laptop.get(f"/class/{hall.id}").status_code == 404
    assert hall.do("admit", phone, request=request["id"]) == "not-allowed"

    assert approve(hall) == ""

    assert waiting_page(hall, laptop).url == f"/class/{hall.id}"
    assert laptop.post(f"/class/{hall.id}/own").url == lab
    (row,) = table(hall).values()
    assert (row["seat"], row["minutes"], row["score"]) == ("A3", "10", "1")
    assert OwnedLab.objects.get().person == Member.objects.get().person
    assert vote(hall, phone, "a") == "not-allowed"
    moved = phone.get(f"/class/{hall.id}", follow=True).content.decode()
    assert "You moved to another device" in moved and 'value="gold tern"' in moved


def test_only_the_instructor_learns_whom_a_half_remembered_nickname_matches() -> None:
    hall = Hall()
    for name, seat in (("gold tern", "1"), ("gold hare", "2"), ("red otter", "3")):
        hall.join(name, seat=seat)

    typed = (("Otter", ""), ("gold turn", ""), ("gold", "2"), ("gold", ""), ("Kim", ""))
    browsers = [ask_to_return(hall, name, seat=seat) for name, seat in typed]

    expected = [*map(hall.member, ("red otter", "gold tern", "gold hare")), None, None]
    assert [each["member"] for each in hall.state()["returns"]] == expected
    for browser in browsers:
        page = waiting_page(hall, browser)
        assert page.status_code == 202 and not re.search("gold |otter", page.content.decode())
    assert approve(hall) == "member-gone"
    assert approve(hall, member=hall.member("gold hare")) == ""
    assert "gold hare" in browsers[-1].get(f"/class/{hall.id}").content.decode()


def test_requests_can_be_declined_expire_and_are_limited() -> None:
    hall = Hall()
    hall.join("gold tern")
    browser = ask_to_return(hall, "gold tern")
    hall.do("decline", request=hall.state()["returns"][0]["id"])
    assert "declined" in waiting_page(hall, browser).content.decode()

    for _ in range(returns.UNAPPROVED_PER_BROWSER - 1):
        ask_to_return(hall, "gold tern", browser)
    (request,) = hall.state()["returns"]
    again = browser.post(f"/join/{hall.room.code}?returning", {"name": "gold tern"})
    assert again.status_code == 429

    clock.sleep(returns.EXPIRES_AFTER_S + 1)
    assert "expired" in waiting_page(hall, browser).content.decode()
    assert hall.do("admit", request=request["id"]) == "class-went-on"
    assert browser.get(f"/class/{hall.id}").status_code == 404


def test_a_removed_student_cant_return() -> None:
    hall = Hall()
    hall.join("grey hare")
    tern = ask_to_return(hall, "grey hare", hall.join("gold tern"))

    hall.do("remove", member=hall.member("gold tern"))

    assert hall.state()["returns"] == []
    for browser, name in ((tern, "grey hare"), (a_browser(), "gold tern")):
        assert browser.post(f"/join/{hall.room.code}?returning", {"name": name}).status_code == 403


def test_a_student_who_joined_twice_is_listed_once_with_both_answers() -> None:
    hall = Hall(QUESTION)
    vote(hall, hall.join("Ada"), "b")
    second = hall.join("Ada 2")
    vote(hall, second, "a")
    hall.do("ask", text="Too fast?", answers=["Yes", "No"])
    vote(hall, second, "a")
    hall.do("lead", member=hall.member("Ada"))

    ask_to_return(hall, "Ada", second)
    approve(hall)

    assert [list(row.values())[8:10] for row in table(hall).values()] == [["b", "a"]]
    assert hall.state()["lead"] == {"id": hall.member("Ada"), "name": "Ada"}


def test_returning_keeps_the_lesson_progress_of_both_browsers() -> None:
    hall = Hall(LESSON)
    phone, laptop = start_lesson(hall, "gold tern"), Learner()
    laptop.client.post(f"{laptop.lesson}/start")
    home = Run.objects.latest("pk")
    Run.objects.filter(pk=home.pk).update(answers={"plug/predict": {"choice": "b", "sure": None}})
    Run.objects.create(person=home.person, lesson="other", step="first")
    private = Run.objects.create(person=Member.objects.get().person, lesson="private", step="first")

    ask_to_return(hall, "gold tern", laptop.client)
    approve(hall)

    run = Run.objects.get(person=home.person, lesson="a-node-dies")
    assert (run.step, run.link.lab_id) == ("again", phone.state["lab"]["id"])
    assert "plug/predict" in run.answers
    assert {each.lesson for each in home.person.runs.all()} == {"a-node-dies", "other"}
    assert Run.objects.get(pk=private.pk).person == private.person


# --- the dashboard and visits


def test_a_student_with_a_locked_phone_is_away_and_needs_no_help() -> None:
    hall = Hall()
    hall.join("gold tern")
    Member.objects.update(seen_at=datetime.fromtimestamp(clock.time() - 60, UTC))

    (row,) = hall.picture().rows.values()

    assert (row["here"], row["need"]) == (False, "")


def test_a_lab_is_given_back_when_the_instructors_tab_closes_or_goes_silent() -> None:
    hall = Hall()
    hall.do("copy", task="")
    hall.join("gold tern").post(f"/class/{hall.id}/own")
    me = hall.member("gold tern")

    def load(url: str) -> str:
        return re.findall(r'data-page="(\w+)"', hall.browser.get(url).content.decode())[0]

    def help_after(seconds: float) -> str:
        clock.sleep(seconds)
        hall.picture()
        return str(hall.picture().yous[me]["help"])

    url = hall.browser.post(f"/class/{hall.id}/look/{me}", {"take": "1"}).url
    first, reloaded = load(url), load(url)
    hall.do("visiting", member=me, closed=first)
    assert help_after(visits.LEASE_S - 1) == "taken"
    hall.do("visiting", member=me)
    assert help_after(visits.LEASE_S - 1) == "taken"
    hall.do("visiting", member=me, closed=reloaded)
    assert help_after(visits.CLOSED_LEASE_S + 1) == ""
    assert 'data-role="viewer"' in hall.browser.get(url).content.decode()

    hall.browser.post(f"/class/{hall.id}/look/{me}")
    assert (help_after(1), help_after(visits.LEASE_S)) == ("looking", "")


def test_the_dashboard_follows_a_student_from_their_lesson_into_a_copy() -> None:
    hall = Hall(LESSON)
    browser = start_lesson(hall, "gold tern").client
    me = hall.member("gold tern")
    hall.do("copy", task="Scale web")
    url = browser.post(f"/class/{hall.id}/own").url

    hall.browser.post(f"/class/{hall.id}/look/{me}")

    row = hall.picture().rows[me]
    assert row["screen"]["lab"] in url and row["step"] == 0


def test_the_instructor_gets_the_file_that_a_student_failed_to_apply() -> None:
    hall = Hall(LESSON)
    lab = start_lesson(hall, "gold tern").state["lab"]["id"]
    line = "kubectl apply -f web.yaml"
    command = {"do": "kubectl", "argv": line.split(), "files": {"web.yaml": "replicas:4"}}
    JournalEntry.objects.create(lab_id=lab, seq=1_000, at=0, command_id="apply", command=command)

    url = hall.browser.post(f"/class/{hall.id}/look/{hall.member('gold tern')}").url

    assert '{"name": "web.yaml", "text": "replicas:4"}' in hall.browser.get(url).content.decode()


def test_a_copy_opens_in_the_projectors_view() -> None:
    hall = Hall("# scenario: default\ncue\ncue\nview apps\n")
    tern = hall.join("gold tern")
    hall.do("copy", task="")
    assert "picture=" not in tern.post(f"/class/{hall.id}/own").url

    hall.do("next")
    hall.do("copy", task="")

    assert tern.post(f"/class/{hall.id}/own").url.endswith("&picture=apps")


# --- results


def test_results_separate_a_students_work_from_the_instructors() -> None:
    hall = Hall(LESSON)
    alone, helped, disrupted, _ = (
        start_lesson(hall, name) for name in ("alone", "helped", "disrupted", "idle")
    )
    hall.browser.post(f"/class/{hall.id}/look/{hall.member('helped')}", {"take": "1"})
    for learner, role in ((alone, Link.OWNER), (helped, Link.OPERATOR)):
        links = Link.objects.filter(lab=learner.state["lab"]["id"], role=role)
        link = links.get(is_private=role == Link.OPERATOR)
        post(link.lab_id, Message("scene", "typed", link.actor, "", {"lines": SOLUTION}))
        watch_task(learner)
    hall.do("fault", line="power-off worker-3", to=[hall.member("disrupted")])
    watch_task(disrupted)

    assert disrupted.state["retry"] and "doesn’t count against you" in disrupted.state["fault"]
    row = hall.picture().rows[hall.member("disrupted")]
    assert (row["need"], row["disrupted"]) == ("", True)
    solved = {each["name"] for each in hall.picture().rows.values() if each["solved"]}
    assert solved == {"alone", "helped"} and not row["finished"]

    hall.do("end")
    # The grades outlast the labs.
    Lab.objects.filter(links__owned__isnull=False).delete()
    columns = ("score", "possible score", "steps solved", "steps solved by the instructor")
    assert {name: [row[each] for each in columns] for name, row in table(hall).items()} == {
        "alone": ["1", "1", "7", ""],
        "helped": ["0", "1", "", "7"],
        "disrupted": ["0", "0", "", ""],
        "idle": ["0", "1", "", ""],
    }
    assert table(hall)["disrupted"]["faults from the instructor"] == "1"
    idle_row = results_page(hall).split(">idle<")[1].split("</tr>")[0]
    assert "No work in the lesson" in idle_row and "reached step" not in results_page(hall)


def test_only_tasks_from_the_class_are_scored() -> None:
    hall, at_home = Hall(LESSON), Learner()
    at_home.client.post(f"{at_home.lesson}/start")
    Run.objects.update(step="", phase="", marks={"plug": 1_000}, values={"plug": {}})
    at_home.client.post(f"/join/{hall.room.code}", {"name": "early"})
    start_lesson(hall, "late")
    # A fork of the shared lab has the marks of the steps that the instructor played.
    Run.objects.filter(step="again").update(marks={"plug": 1_000})

    rows = table(hall)

    assert [(row["score"], row["possible score"]) for row in rows.values()] == [("0", "1")] * 2
    assert [row["steps solved"] for row in rows.values()] == ["2", ""]


def test_results_have_every_vote_after_the_released_columns() -> None:
    hall = Hall(QUESTION)
    tern, hare = hall.join("gold tern"), hall.join("grey hare")
    vote(hall, tern, "a")
    vote(hall, hare, "b")
    for _ in ("close", "discuss", "ask again"):
        hall.do("next")
    vote(hall, tern, "b")

    rows = table(hall)

    assert list(rows["gold tern"])[8:11] == [
        "Who? (a: I · b: You · Right: b)",
        "steps solved",
        "score",
    ]
    assert list(rows["gold tern"].values())[8:11] == ["b", "", "1"]
    assert [[row[f"Vote {n}: Who?"] for n in (1, 2)] for row in rows.values()] == [
        ["a", "b"],
        ["b", ""],
    ]
    assert "A → <b>B</b>" in results_page(hall)
    splits = re.findall(r'<b class="num">(.*?)</b>', results_page(hall))
    assert splits == ["1 / 2", "1 / 2", "0 / 1", "1 / 1"]
    hall.do("end")
    assert hall.picture().yous[hall.member("gold tern")]["score"] == {"correct": 1, "of": 1}


def test_results_leave_out_the_command_count_that_a_browser_reports() -> None:
    hall = Hall()
    tern = hall.join("gold tern")
    hall.join("grey hare")
    hall.do("ran", tern)
    for _ in range(2):
        hall.do("copy", task="")
        tern.post(f"/class/{hall.id}/own")
        hall.do("ran", tern)

    page = hall.browser.get(f"/class/{hall.id}/results").text

    assert "Opened a copy" in page and "Didn’t open a copy" in page
    assert [row["Opened a copy"] for row in table(hall).values()] == ["1", ""]
    assert [each for each in table(hall)["gold tern"] if "commands" in each] == [
        "commands by the instructor"
    ]


def test_a_student_without_a_lab_stays_in_the_results() -> None:
    hall = Hall()
    hall.join("gold tern")
    hall.do("end")

    retention.delete_stale_persons(timezone.now() + timedelta(days=2))

    assert list(table(hall)) == ["gold tern"]
