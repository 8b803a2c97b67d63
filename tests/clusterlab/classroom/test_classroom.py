"""A class, from its code to its results."""

from datetime import timedelta
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils import timezone

from clusterlab.classroom import retention
from clusterlab.classroom.models import Classroom, Member, Question
from clusterlab.classroom.permissions import LEARNER, PROJECTOR
from clusterlab.classroom.screens import snapshots
from clusterlab.content.lessons.registry import all_lessons
from clusterlab.content.sheets import generator, loader
from clusterlab.content.texts import to_plain_text
from clusterlab.lessons.models import Run
from clusterlab.runtime.messaging.mailbox import Message, post
from clusterlab.runtime.models import Lab
from tests.support.cases import sample_every
from tests.support.server.classroom import QUICK_LESSONS, Hall, an_instructor, taught
from tests.support.server.fake_clock import FakeClock
from tests.support.server.running import ROOT

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def test_the_ready_class_goes_from_its_code_to_its_results() -> None:
    hall = Hall.ready()
    tern, hare = hall.join("gold tern", seat="8"), hall.join("grey hare")

    # A question: what the class said is the instructor's alone until it is shown.
    assert hall.do("next") == ""
    asked = hall.state(LEARNER)["question"]
    assert (asked["stage"], asked["of"], "spread" in asked) == ("asking", 2, False)
    for who, choice in ((tern, "c"), (hare, "b"), (tern, "a")):
        vote = {"question": asked["id"], "round": 1, "choice": choice}
        assert hall.do("vote", who, **vote) == ""
    assert hall.state()["next"]["do"] == "close"
    hall.do("next")
    assert hall.state()["question"]["spread"] == {"a": 1, "b": 1}
    assert "spread" not in hall.state(PROJECTOR)["question"]
    assert hall.do("vote", tern, question=asked["id"], round=1, choice="b") == "question-closed"

    # Half of them are right: they talk, and vote again, whether a button or a remote is pressed.
    assert hall.state()["next"]["do"] == "talk"
    hall.do("next", role=PROJECTOR, k=hall.room.secret)
    seen = hall.state(LEARNER)["question"]
    assert (seen["stage"], seen["round"], "spread" in seen) == (Question.TALKING, 1, False)
    assert hall.do("vote", hare, question=asked["id"], round=1, choice="a") == "question-closed"
    hall.do("next")
    hall.do("vote", hare, question=asked["id"], round=2, choice="a")
    hall.do("next")
    hall.do("next")
    assert hall.state(PROJECTOR)["question"]["spread"] == {"a": 1}

    # The lab decides.
    hall.do("next")
    assert hall.state()["running"]
    decided = hall.wait()
    assert (decided["question"]["came"], decided["question"]["stage"]) == ("a", Question.DECIDED)

    hall.do("end")
    answers = {row["name"]: row["answers"] for row in results(hall)["members"]}
    assert answers == {"gold tern": ["a"], "grey hare": ["a"]}
    assert (
        hall.browser.get(f"/class/{hall.id}/results.csv").content.decode("utf-8-sig").count("\n")
        == 3
    )


def test_a_note_appears_before_the_step_that_it_describes() -> None:
    hall = Hall(
        "# scenario: default\ncue\nnote Welcome\nshow Hello\nnote Look\n"
        "cue\nnote Decide alone\nask Who?\nanswer a I\nanswer b You\nnote Wait for all\n"
        "cue\nnote Any questions?\n"
    )

    def notes() -> list[str]:
        state = hall.state()
        actual = [state["note"], state["next"].get("note", {})]
        return [to_plain_text(words["en"][0]) if words else "" for words in actual]

    assert notes() == ["Look", "Decide alone"]
    hall.do("next")
    assert notes() == ["Wait for all", ""]
    hall.do("next")
    hall.do("next")
    # A cue that has nothing but a note is there to say it.
    assert notes() == ["Wait for all", ""]
    hall.do("next")
    assert notes() == ["Any questions?", ""]


def test_the_cue_sheet_of_the_manual_can_be_taught() -> None:
    page = (ROOT / "docs" / "cue-sheets.md").read_text(encoding="utf-8")
    hall = Hall(page.split("```\n")[1])
    hall.do("next")
    hall.do("next")
    hall.do("next")
    hall.do("next")

    question = hall.wait()["question"]

    assert (question["came"], hall.state()["right"]) == ("b", "b")


def results(hall: Hall) -> dict:
    from clusterlab.classroom.results.report import build_results

    return build_results(hall.room, "en")


def test_the_ready_class_can_be_taught_to_its_end_and_the_lab_decides_every_question() -> None:
    hall = Hall.ready()
    hall.join("gold tern")

    assert taught(hall) == [] and hall.room.questions.count() == 6


@pytest.mark.parametrize(
    "name",
    [
        *sample_every(2, QUICK_LESSONS),
        *(
            pytest.param(name, marks=pytest.mark.soak)
            for name in all_lessons()
            if name not in QUICK_LESSONS
        ),
    ],
)
def test_a_class_can_be_taken_through_a_lesson(name: str) -> None:
    hall = Hall(generator.generate_for_lesson(all_lessons()[name]))

    assert taught(hall) == []
    assert hall.room.questions.exists() or name == "project"
    # Names that a question took from the lab stand in the results, too.
    assert not [each["text"] for each in results(hall)["questions"] if {*"{…"} & {*each["text"]}]


def test_a_lessons_run_pauses_at_its_stop_and_decides_its_question() -> None:
    hall = Hall(
        "# lesson: a-node-dies\ncue\nask wait\ncue\ndo plug\nrun wait\ncue\nquote told/rule\n"
    )
    hall.do("next")
    hall.do("next")
    hall.do("next")

    stops = []
    while (state := hall.wait())["next"]["do"] == "go-on":
        stops.append(state["stop"]["en"][0][0][1])
        hall.do("next")

    assert len(stops) == 2 and stops[0].startswith("The first timer ran out")
    assert (state["question"]["came"], state["question"]["took"]) == (
        "c",
        pytest.approx(380, abs=15),
    )

    # One key back leads to any earlier cue, and the lab is as it was then.
    before = hall.state()["lab"]["id"]
    assert hall.do("go", cue=1) == ""
    assert hall.state()["lab"]["id"] != before
    assert hall.hosted.universe.now < 300_000


def test_after_going_back_by_mistake_the_class_can_resume_where_it_was(clock: FakeClock) -> None:
    hall = Hall(
        "# scenario: default\ncue\ncue\npower-off worker-3\ncue\nwait 5m\ncue\nshow The end.\n"
    )
    hall.do("next")
    hall.do("next")
    hall.serve(seconds=20)
    before, at = hall.state(), hall.hosted.universe.now
    assert before["running"] and before["left"] is None

    # Twice, as it happens with a remote.
    assert (hall.do("go", cue=1), hall.do("go", cue=0)) == ("", "")
    hall.host._take(before["lab"]["id"])
    left = hall.host.labs[before["lab"]["id"]]
    hall.host._serve([left])
    clock.advance(60)
    hall.host._serve([left])
    state = hall.state()
    assert (state["cue"]["n"], state["left"]["cue"]) == (0, 2)
    assert hall.do("return") == "class-went-on"
    assert hall.do("return", n=state["n"]) == ""

    same = {"n", "begun"}
    after = hall.state()
    assert {k: v for k, v in after.items() if k not in same} == {
        k: v for k, v in before.items() if k not in same
    }
    assert hall.hosted.universe.now == pytest.approx(at, abs=2_000)
    assert hall.hosted.universe.world.machines["worker-3"].power == "off"
    assert not hall.wait()["running"]
    assert hall.do("return", n=hall.state()["n"]) == "class-went-on"


def test_deleting_a_class_deletes_the_lab_that_it_left_by_going_back() -> None:
    hall = Hall("# scenario: default\ncue\ncue\nstart-over\n")
    hall.do("next")
    labs = [hall.state()["lab"]["id"]]
    hall.do("go", cue=0)
    labs.append(hall.state()["lab"]["id"])

    retention.delete_class(hall.room)

    assert not Lab.objects.filter(id__in=labs).exists()


def test_a_class_that_is_further_than_it_was_has_nowhere_to_go_back_on() -> None:
    hall = Hall("# scenario: default\ncue\ncue\ncue\n")
    hall.do("next")
    hall.do("go", cue=0)
    assert hall.state()["left"]["cue"] == 1

    hall.do("next")

    assert hall.state()["left"] is None


def test_a_shared_lab_is_handed_over_and_taken_back() -> None:
    hall = Hall()
    tern = hall.join("gold tern")
    hall.do("lead", member=hall.member("gold tern"))
    link = hall.picture().yous[hall.member("gold tern")]["lab"]
    room = hall.room
    actor = room.lead_link.actor

    assert power_off(hall, actor, "worker-2") and power_off(hall, room.link.actor, "worker-1")
    hall.do("lead", member=None)
    assert not power_off(hall, actor, "worker-4") and power_off(hall, room.link.actor, "worker-3")
    assert tern.get(link["page"]).status_code == 200

    hall.do("freeze", on=True)
    assert not power_off(hall, room.link.actor, "worker-4")
    assert hall.state(LEARNER)["frozen"]


def power_off(hall: Hall, actor: str, node: str) -> bool:
    """Press a button in the shared lab; tell whether it did anything."""
    body = {"do": "power-off", "node": node}
    post(hall.hosted.id, Message("command", f"off-{actor}-{node}"[-60:], actor, "a socket", body))
    hall.serve()
    hall.serve()
    return hall.hosted.universe.world.machines[node].power == "off"


def test_learners_continue_at_their_own_pace_and_keep_their_lab() -> None:
    hall = Hall()
    tern = hall.join("gold tern")
    hall.do("fault", line="power-off worker-3", to="shared")
    assert tern.post(f"/class/{hall.id}/own").url == f"/class/{hall.id}"
    hall.do("mode", mode="own")

    address = tern.post(f"/class/{hall.id}/own").url

    assert address.startswith("/lab/") and tern.get(address).status_code == 200
    own = hall.room.members.get().link.lab_id
    hall.host._take(own)
    assert hall.host.labs[own].universe.world.machines["worker-3"].power == "off"

    # The instructor looks in, takes over, and gives back; the learner is told each time.
    me = hall.member("gold tern")
    seen = hall.browser.post(f"/class/{hall.id}/look/{me}")
    assert seen.url.startswith(f"/lab/{own}?k=") and hall.picture().yous[me]["help"] == "looking"
    hall.do("take", member=me)
    assert hall.picture().yous[me]["help"] == "taken"
    hall.host._serve([hall.host.labs[own]])
    assert hall.host.labs[own].pace.holders
    hall.do("end")
    hall.host._serve([hall.host.labs[own]])
    assert not hall.host.labs[own].pace.holders

    hall.browser.post(f"/class/{hall.id}/delete")
    assert not Classroom.objects.exists() and not Member.objects.exists()
    assert tern.get(address).status_code == 200


def test_learner_names_stay_text_in_a_spreadsheet() -> None:
    hall = Hall()
    hall.join("=1+1", seat="@2")

    table = hall.browser.get(f"/class/{hall.id}/results.csv").content.decode("utf-8-sig")

    assert table.splitlines()[1].startswith("'=1+1,'@2,")


def test_a_waiting_learner_can_continue_when_the_class_ends() -> None:
    hall = Hall("# lesson: a-node-dies\ncue\nown friday until friday/say\n")
    tern = hall.join("gold tern")
    tern.post(f"/class/{hall.id}/own")
    fields = {"do": "next", "at": "friday/say"}
    here = tern.post("/lesson/a-node-dies/act", fields, content_type="application/json").json()
    assert here["waits"]

    hall.do("end")

    assert '"waits": false' in tern.get("/lesson/a-node-dies").content.decode()


def test_a_stuck_learner_is_shown_even_if_the_whole_class_is_stuck() -> None:
    hall = Hall("# lesson: a-node-dies\ncue\nown friday until plug/do\n")
    for name in ("gold tern", "grey hare"):
        hall.join(name).post(f"/class/{hall.id}/own")
    assert {row["need"] for row in hall.picture().rows.values()} == {""}

    Run.objects.update(changed_at=timezone.now() - timedelta(minutes=6))

    assert {row["need"] for row in hall.picture().rows.values()} == {"stuck"}


def test_an_answer_counts_in_lesson_and_class_alike() -> None:
    hall = Hall("# lesson: a-node-dies\ncue\nown friday until plug/predict\ncue\nask plug\n")
    tern = hall.join("gold tern")
    assert tern.post(f"/class/{hall.id}/own").url == "/lesson/a-node-dies"

    def say(do: str, at: str, **more: str) -> dict:
        fields = {"do": do, "at": at, **more}
        return tern.post("/lesson/a-node-dies/act", fields, content_type="application/json").json()

    assert say("next", "friday/say")["at"] == "plug/predict"
    here = say("answer", "plug/predict", choice="b")
    assert (here["at"], here["waits"]) == ("plug/predict", True)

    hall.do("next")
    question = hall.state()["question"]
    assert question["answered"] == 1
    hall.do("vote", tern, question=question["id"], round=1, choice="d")
    assert say("next", "plug/predict")["answers"]["plug/predict"]["choice"] == "d"
    hall.do("until", place="")
    assert say("next", "plug/predict")["at"] == "plug/do"
    row = hall.picture().rows[hall.member("gold tern")]
    assert (row["step"], row["phase"], row["waits"]) == (2, "do", False)


@pytest.mark.parametrize(
    ("sheet", "expected"),
    [
        (
            "# lesson: a-node-dies\ncue\nask plgu/predict\nrun plgu\n",
            "4: The lesson has no step &quot;plgu",
        ),
        (
            "cue\npowerof worker-3\n",
            "2: Unknown command &quot;powerof&quot;. Did you mean &quot;power-off&quot;?",
        ),
        ("cue\nxyzzy\n", "Cue commands: cue, note, show, quote, ask"),
        ("cue\nask What now?\n", "1: This question has no answers"),
        ("cue\nwait 1m at 7\n", "2: Invalid speed"),
        ("cue 1\nrecall 1\n", "2: No earlier question is named &quot;1&quot;"),
        ("note Hello\n", "1: This line is not part of a cue"),
        ("", "Choose what to teach"),
    ],
)
def test_a_cue_sheet_that_cannot_be_read_says_where_and_why(sheet: str, expected: str) -> None:
    _, browser = an_instructor()

    answer = browser.post("/teach", {"what": "file", "text": sheet})

    assert (answer.status_code, expected in answer.content.decode()) == (400, True)


def test_a_valid_cue_sheet_opens_a_class() -> None:
    _, browser = an_instructor()

    answer = browser.post("/teach", {"what": "file", "text": "cue\nnote Hello\n"})

    assert "<title>Class · " in browser.get(answer.url).content.decode()


def test_the_dashboard_summarizes_what_went_wrong_in_a_learners_lab(clock: FakeClock) -> None:
    hall = Hall("# lesson: a-node-dies\ncue\nown friday\n")
    tern = hall.join("gold tern")
    tern.post(f"/class/{hall.id}/own")
    for fields in (
        {"do": "next", "at": "friday/say"},
        {"do": "answer", "at": "plug/predict", "choice": "b"},
    ):
        here = tern.post("/lesson/a-node-dies/act", fields, content_type="application/json").json()
    assert here["at"] == "plug/do"
    snapshots.request_lab_reports(hall.id)
    hall.host._take(here["lab"]["id"])
    own = hall.host.labs[here["lab"]["id"]]
    hall.host._check_leases()

    body = {"do": "power-off", "node": "worker-2"}
    post(own.id, Message("command", "wrong", "me", "a socket", body))
    for _ in range(4):
        clock.advance(2)
        hall.host._serve([own])

    row = hall.picture().rows[hall.member("gold tern")]
    assert row["last"] == {"act": body, "refused": False, "n": 1}
    assert row["near"]["text"]["en"][0][0][1].startswith("You powered off ")
    assert row["near"]["values"]["plug"] == {"off": ["worker-2"]}


def test_the_projector_shows_what_a_terminal_says_and_the_pods_that_a_question_is_about() -> None:
    hall = Hall("# lesson: a-node-dies\ncue\ndo ask\ncue\nask wait/see\n")
    assert hall.wait()["cue"]["terminal"] == "kubectl get pods"

    hall.do("next")

    seen = hall.state(PROJECTOR)
    assert seen["cue"]["terminal"] == ""
    assert "heartbeats worker-3 pay" in seen["picture"]["figures"]


def test_an_answered_question_is_shown_again_until_the_class_continues() -> None:
    hall = Hall(
        "# scenario: default\ncue 0\nask Who?\nanswer a I\nanswer b You\nright b\n"
        "cue 3\nshow Look\ncue 5\nrecall 0\ncue 6\nask When?\nanswer a Now\nanswer b Later\n"
    )
    tern = hall.join("gold tern")
    asked = hall.state()["question"]
    assert hall.do("recall", question=asked["key"]) == "class-went-on"
    hall.do("vote", tern, question=asked["id"], round=1, choice="a")
    for _ in ("close", "show", "the next cue"):
        hall.do("next")
    assert hall.state(PROJECTOR)["question"] is None

    # On the spot, and as the sheet has it; each learner sees their own answer again.
    hall.do("recall", question=asked["key"])
    assert hall.state(PROJECTOR)["question"]["spread"] == {"a": 1}
    assert hall.picture().yous[hall.member("gold tern")]["choice"] == "a"
    hall.do("recall", question=None)
    assert hall.state(PROJECTOR)["question"] is None
    hall.do("next")
    assert hall.state(PROJECTOR)["question"]["came"] == "b"

    hall.do("next")
    assert hall.state(PROJECTOR)["question"]["stage"] == Question.ASKING


def test_the_projector_says_what_learners_do_on_their_own() -> None:
    hall = Hall("# lesson: a-node-dies\ncue\nown again until again/after\ncue\ntogether\n")

    task = hall.state(PROJECTOR)["task"]

    assert to_plain_text(task["en"][0]).startswith("Get through the same outage")
    hall.do("next")
    assert hall.state(PROJECTOR)["task"] is None


def test_a_learner_who_can_only_retry_needs_the_instructor() -> None:
    hall = Hall("# lesson: a-node-dies\ncue\nown again until again/after\n")
    hall.join("gold tern")
    member = hall.room.members.get()
    tried = {"step": "again", "phase": "do"}
    run = Run.objects.create(person=member.person, lesson="a-node-dies", **tried)
    assert hall.picture().rows[member.pk]["need"] == ""

    run.read = ["retry"]
    run.save()

    assert hall.picture().rows[member.pk]["need"] == "failed"


def test_a_class_can_be_read_before_it_opens_and_while_it_runs() -> None:
    hall = Hall.ready()

    for path in ("/teach/notes/a-node-dies", f"/class/{hall.id}/notes"):
        page = hall.browser.get(path).content.decode()
        assert page.count('<p class="minute num">') == len(loader.parse_sheet(hall.room.sheet).cues)
        assert "Point out each of the five pods on worker-3." in page
        assert "power-off worker-3" in page
    assert hall.browser.get("/teach/notes/nothing").status_code == 404


def test_a_returning_learner_finds_the_class_and_a_late_one_learns_that_it_ended() -> None:
    hall = Hall.ready()
    tern, code = hall.join("gold tern"), hall.room.code
    assert f'href="/class/{hall.id}">Back to your class' in tern.get("/").content.decode()

    hall.do("end")

    assert "Back to your class" not in tern.get("/").content.decode()
    for answer in (tern.post("/join", {"code": code}), tern.get(f"/join/{code}")):
        assert (answer.status_code, "has ended" in answer.content.decode()) == (404, True)
    assert "find a class with that code" in tern.post("/join", {"code": "222222"}).content.decode()


def test_a_learner_gets_no_other_lab_while_the_instructor_works_in_theirs() -> None:
    hall = Hall("# lesson: a-node-dies\ncue\nown again until again/after\n")
    tern = hall.join("gold tern")
    tern.post(f"/class/{hall.id}/own")
    me, run = hall.member("gold tern"), Run.objects.get()
    lab = run.link.lab_id
    hall.host._take(lab)
    hall.host._serve([hall.host.labs[lab]])

    def try_again() -> tuple[int, str]:
        fields = {"do": "back", "at": "again/do", "step": "again"}
        response = tern.post("/lesson/a-node-dies/act", fields, content_type="application/json")
        return response.status_code, response.json().get("refused", {}).get("key", "")

    hall.browser.post(f"/class/{hall.id}/look/{me}", {"take": "1"})
    assert try_again() == (409, "lab-held")
    tern.post("/lesson/a-node-dies/start")
    assert Run.objects.get().link.lab_id == lab

    hall.do("give-back", member=me)
    assert try_again() == (200, "")
    assert Run.objects.get().link.lab_id != lab


def test_a_visitor_to_a_learners_lab_sees_its_owner_and_their_screen() -> None:
    hall = Hall("# lesson: a-node-dies\ncue\nown again until again/after\n")
    tern = hall.join("gold tern")
    tern.post(f"/class/{hall.id}/own")
    me = hall.member("gold tern")
    assert hall.picture().rows[me]["screen"] is None

    address = hall.browser.post(f"/class/{hall.id}/look/{me}", {"take": "1"}).url

    assert 'data-name="gold tern"' in hall.browser.get(address).content.decode()
    assert 'data-name="gold tern"' not in tern.get(address).content.decode()
    screen = hall.picture().rows[me]["screen"]
    assert to_plain_text(screen["text"]["en"][0]).startswith("Get through the same outage")
    # What was opened to work there only looks on once the lab was given back.
    hall.do("give-back", member=me)
    assert 'data-role="viewer"' in hall.browser.get(address).content.decode()


def test_an_uploaded_file_opens_as_the_class_and_stays_selected() -> None:
    _, browser = an_instructor()

    def send(text: str) -> Any:
        file = SimpleUploadedFile("own.txt", text.encode())
        return browser.post("/teach", {"what": "sheet:a-node-dies", "names": "real", "cues": file})

    page = send("cue\npowerof worker-3\n").content.decode()
    assert "2: Unknown command" in page and 'value="real" checked' in page
    assert "The file is empty." in send("\n").content.decode()

    assert send("# title: My own\ncue\n").status_code == 302
    assert loader.parse_sheet(Classroom.objects.get().sheet).title["en"] == "My own"


OWN_QUESTION = "ask Who?\nanswer a I\nanswer b You\nright b\n"


def test_a_cue_is_shown_even_after_an_earlier_question() -> None:
    hall = Hall(
        f"# lesson: a-node-dies\ncue 0\n{OWN_QUESTION}cue 3\nstart-over\nquote friday/say\n"
        "cue 5\nshow And you?\nrecall 0\ncue 7\nask wait\ncue 8\nshow Look\ndo plug\n"
        "cue 9\nrun wait\n"
    )
    for _ in ("close", "show", "the next cue"):
        hall.do("next")
    seen = hall.state(PROJECTOR)
    assert (seen["question"], seen["picture"]["light"]) == (None, ["worker-3"])

    # A question that is shown again stands above it.
    hall.do("next")
    seen = hall.state(PROJECTOR)
    assert (seen["question"]["came"], seen["cue"]["beside"]) == ("b", True)

    # One that the lab has still to decide comes back with its answer.
    for _ in ("the next cue", "close", "show", "the next cue"):
        hall.do("next")
    assert hall.wait()["question"] is None
    hall.do("next")
    while hall.wait()["next"]["do"] == "go-on":
        hall.do("next")
    assert hall.state(PROJECTOR)["question"]["came"] == "c"


def test_the_dashboard_has_the_cluster_that_self_paced_learners_start_with() -> None:
    hall = Hall("# lesson: a-node-dies\ncue\npower-off worker-3\ncue\nown again\n")
    hall.serve()
    hall.serve()
    assert hall.hosted.universe.world.machines["worker-3"].power == "off"

    hall.do("next")

    assert hall.hosted.universe.world.machines["worker-3"].power == "on"


def test_the_clock_runs_for_the_learner_who_takes_over_the_shared_lab() -> None:
    hall = Hall(f"# scenario: default\ncue\n{OWN_QUESTION}")
    hall.join("gold tern")
    assert hall.hosted.pace.paused

    hall.do("lead", member=hall.member("gold tern"))

    assert not hall.hosted.pace.paused


def test_going_back_shows_the_question_from_that_moment() -> None:
    hall = Hall(f"# scenario: default\ncue 0\n{OWN_QUESTION}cue 3\nwait 1s\ncue 5\nshow Look\n")
    for _ in ("close", "show", "the next cue"):
        hall.do("next")
    hall.wait()
    hall.do("next")
    assert hall.state(PROJECTOR)["question"] is None

    assert hall.do("go", cue=1) == ""

    assert hall.state(PROJECTOR)["question"]["came"] == "b"


def test_results_count_each_answer_even_if_none_was_correct() -> None:
    hall = Hall()
    tern = hall.join("gold tern")
    hall.do("ask", text="What surprised you?", answers=["The wait", "The names"])
    question = hall.state()["question"]
    hall.do("vote", tern, question=question["id"], round=1, choice="b")

    page = hall.browser.get(f"/class/{hall.id}/results").content.decode()

    assert '<span>The names</span><progress max="1" value="1"' in page


def test_the_dashboard_shows_only_an_address_that_phones_can_reach(
    settings: Any,
) -> None:
    hall, settings.ALLOWED_HOSTS = Hall(), ["localhost", "class.example.org"]
    address = hall.state()["projector"]

    pages = [
        hall.browser.get(address, headers={"host": host}).content.decode()
        for host in settings.ALLOWED_HOSTS
    ]

    assert ['"join": ""' in page for page in pages] == [True, False]
    assert '"join": "http://class.example.org/join"' in pages[1]
