"""Live demos and cue navigation: skipping, asking again, bookmarks and copies."""

import pytest

from clusterlab.classroom import retention
from clusterlab.classroom.permissions import LEARNER
from clusterlab.content.sheets import limits
from clusterlab.runtime.models import Lab
from tests.support.server.classroom import Hall, copy_of, is_on

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.slow]
QUIZ = """
cue 0
show Welcome
cue 1
ask Will it work?
answer a Yes
answer b No
right a
cue 2
show The end
"""


def answer_and_reveal(hall, student, choice):
    asked = hall.state()["question"]
    assert not hall.do("vote", student, question=asked["id"], round=asked["round"], choice=choice)
    hall.do("next")
    hall.do("next")


def test_skip_fast_forwards_the_cue_and_does_not_start_the_next_one():
    hall = Hall(
        "cue\nshow Hi\ncue\npower-off worker-3\nwait 1m at 1\nwait 1m at 1\ncue\nstart-over\n"
    )
    hall.do("next")
    started = hall.hosted.universe.now
    assert not hall.do("skip", n=hall.room.number)
    for _ in range(10):
        hall.serve(seconds=1)
        state = hall.state()

    assert (state["cue"]["n"], state["running"], state["skipping"]) == (1, False, False)
    assert hall.hosted.universe.now - started == 120_000
    assert not is_on(hall, "worker-3")
    assert hall.hosted.pace.speed == 1


def test_a_question_opens_again_after_going_back():
    hall = Hall(QUIZ)
    student = hall.join("Mina")
    hall.do("next")
    answer_and_reveal(hall, student, "b")
    hall.do("go", cue=0)
    hall.do("next")

    asked = hall.state()["question"]
    assert (asked["stage"], asked["round"], asked["answered"], asked["came"]) == (
        "asking",
        2,
        0,
        "",
    )


def test_resuming_closes_a_question_that_was_reopened_by_accident():
    hall = Hall(QUIZ)
    student = hall.join("Mina")
    hall.do("next")
    answer_and_reveal(hall, student, "b")
    hall.do("next")
    hall.do("go", cue=1)
    hall.do("return", n=hall.room.number)
    hall.do("recall", question="cue-2")

    asked = hall.state()["question"]
    assert (asked["stage"], asked["came"], asked["spread"]) == ("decided", "a", {"b": 1})


def test_canceling_a_repeated_question_keeps_its_first_vote():
    hall = Hall(QUIZ)
    student = hall.join("Mina")
    hall.do("next")
    answer_and_reveal(hall, student, "b")
    hall.do("next")
    hall.do("go", cue=1)
    question = hall.room.questions.get()
    question.votes.create(member_id=hall.member("Mina"), round=2, choice="a")

    assert not hall.do("withdraw")
    hall.do("recall", question="cue-2")

    asked = hall.state()["question"]
    assert (asked["stage"], asked["came"], asked["spread"]) == ("decided", "a", {"b": 1})
    assert question.votes.count() == 1


def test_a_dismissed_question_leaves_the_screens_and_keeps_its_votes():
    hall = Hall()
    student = hall.join("Mina")
    hall.do("ask", text="Ready?", answers=["Yes", "No"])
    answer_and_reveal(hall, student, "a")

    assert not hall.do("dismiss")
    assert hall.do("dismiss") == "class-went-on"
    assert hall.state(LEARNER)["question"] is None
    assert hall.room.questions.get().votes.count() == 1


@pytest.mark.parametrize("ending", ["withdraw", "dismiss"])
def test_ending_a_question_resumes_only_a_lab_that_was_running(ending):
    hall = Hall()
    for was_running in (False, True):
        hall.do("ask", text="Ready?", answers=["Yes", "No"], was_paused=not was_running)
        hall.do("close")
        assert hall.hosted.pace.paused

        assert not hall.do(ending)
        assert hall.hosted.pace.paused != was_running


@pytest.mark.parametrize("was_running", [False, True])
def test_the_remote_runs_the_lab_after_a_question_and_dismisses_only_a_scored_one(was_running):
    hall = Hall()
    hall.do("ask", text="Ready?", answers=["Yes", "No"], was_paused=not was_running)
    answer_and_reveal(hall, hall.join("Mina"), "a")
    hall.serve()
    assert hall.hosted.pace.paused

    for _ in range(2):
        hall.do("next")
        hall.serve()
        assert (hall.hosted.pace.paused, hall.state()["question"]["stage"]) == (False, "shown")

    hall.do("decide", choice="a")
    hall.do("next")
    assert hall.state()["question"] is None


@pytest.mark.parametrize("presses", range(4))
def test_a_sheets_last_question_can_be_dismissed_at_any_stage_and_keeps_its_votes(presses):
    hall = Hall("cue\nask Will it work?\nanswer a Yes\nanswer b No\nright a\n")
    asked = hall.state()["question"]
    # A split vote leads to a discussion.
    for name, choice in (("Mina", "a"), ("Sam", "b")):
        hall.do("vote", hall.join(name), question=asked["id"], round=1, choice=choice)
    for _ in range(presses):
        hall.do("next")

    assert not hall.do("dismiss")
    assert hall.state()["question"] is None
    assert hall.room.questions.get().votes.count() == 2


def test_after_the_last_cue_the_remote_finishes_a_question_and_a_hand_out_but_not_the_class():
    hall = Hall("cue\nask Will it work?\nanswer a Yes\nanswer b No\nright a\n")
    answer_and_reveal(hall, hall.join("Mina"), "a")
    hall.do("next")
    assert hall.state()["question"] is None

    hall.do("copy")
    hall.do("next")
    hall.do("next")
    assert (hall.state()["mode"], hall.state()["ended"]) == ("together", False)


def test_a_new_scene_brings_everyone_back():
    hall = Hall("scene a\ntitle A\ncue\nshow One\nscene b\ntitle B\ncue\nshow Two\n")
    hall.do("copy")
    hall.do("jump", cue=1)
    assert hall.state()["mode"] == "together"


def test_a_hidden_command_does_not_describe_the_next_cue():
    hall = Hall("cue\nshow Hi\ncue\noutput hide\nkubectl delete pod report\n")
    assert "kubectl" not in str(hall.state()["next"])


def test_a_bookmark_can_be_revisited_twice_and_is_deleted_with_the_class():
    hall = Hall()
    hall.do("fault", line="power-off worker-1", to="shared")
    hall.do("bookmark", name="One down")
    (moment,) = hall.state()["moments"]
    for node in ("worker-2", "worker-3"):
        hall.do("fault", line=f"power-off {node}", to="shared")
        hall.serve()
        assert not is_on(hall, node)
        assert not hall.do("revisit", moment=moment["id"])
        assert (is_on(hall, "worker-1"), is_on(hall, node)) == (False, True)

    assert moment["name"] == "One down"
    assert hall.do("revisit", moment=[]) == "bookmark-unknown"
    retention.delete_class(hall.room)
    assert not Lab.objects.exists()


def test_bookmarks_are_limited(monkeypatch):
    monkeypatch.setattr(limits, "BOOKMARKS_MAX", 1)
    hall = Hall()
    assert [hall.do("bookmark"), hall.do("bookmark")] == ["", "too-many-bookmarks"]
    assert hall.do("revisit", time=hall.hosted.universe.now) == "too-many-bookmarks"


def test_rewinding_keeps_the_present_so_that_it_can_be_undone():
    hall = Hall()
    hall.do("fault", line="power-off worker-1", to="shared")
    hall.serve(seconds=1)
    hall.do("bookmark")
    hall.serve(seconds=1)
    hall.do("fault", line="power-off worker-2", to="shared")
    hall.serve(seconds=1)
    hall.do("revisit", moment=1)
    assert is_on(hall, "worker-2")

    assert not hall.do("revisit", moment=2)
    assert not is_on(hall, "worker-2")
    assert [(each["after"], each["is_automatic"]) for each in hall.state()["moments"]] == [
        ("power-off worker-1", False),
        ("power-off worker-2", True),
    ]


def test_rewinding_works_at_the_bookmark_limit(monkeypatch):
    monkeypatch.setattr(limits, "BOOKMARKS_MAX", 1)
    hall = Hall()
    hall.do("bookmark")
    hall.do("fault", line="power-off worker-1", to="shared")
    hall.serve()
    assert not hall.do("revisit", moment=1)
    assert len(hall.state()["moments"]) == 1


def test_bringing_everyone_back_resumes_all_labs():
    hall = Hall()
    hall.do("copy")
    hall.do("freeze", on=True)
    hall.do("mode", mode="together")
    assert not hall.state()["frozen"]
    assert not hall.hosted.pace.frozen


def on_timeline(hall):
    return [each["name"] for each in hall.state()["moments"] if each["on_timeline"]]


def test_the_timeline_has_the_bookmarks_that_led_to_the_present_and_the_others_stay_usable():
    hall = Hall()
    hall.serve(seconds=1)
    hall.do("bookmark", name="before")
    hall.serve(seconds=1)
    unmarked = hall.hosted.universe.now
    hall.serve(seconds=1)
    hall.do("fault", line="power-off worker-1", to="shared")
    hall.serve()
    hall.do("bookmark", name="after")

    assert not hall.do("revisit", time=unmarked)
    assert (hall.hosted.universe.now, is_on(hall, "worker-1")) == (unmarked, True)
    assert on_timeline(hall) == ["before", ""]
    assert not hall.do("revisit", time=unmarked)
    assert len(hall.state()["moments"]) == 3

    hall.do("revisit", moment=1)
    assert on_timeline(hall) == ["before"]
    hall.do("revisit", moment=2)
    assert on_timeline(hall) == ["before", "after", ""]
    assert not is_on(hall, "worker-1")
    retention.delete_class(hall.room)
    assert not Lab.objects.exists()


def test_a_cue_sheets_bookmark_is_just_before_its_commands_and_stays_behind_in_its_lab():
    hall = Hall("cue\nbookmark calm\npower-off worker-1\n\ncue\nstart-over\nshow Again\n")
    (moment,) = hall.wait()["moments"]
    assert moment["on_timeline"]
    hall.serve(seconds=1)
    assert moment["time"] < hall.room.link.lab.journal.get().at

    hall.do("next")
    assert on_timeline(hall) == []
    assert not hall.do("revisit", moment=moment["id"])
    assert on_timeline(hall) == ["calm"]


def test_only_the_instructor_returns_to_a_time_and_never_to_the_future():
    hall = Hall()
    now = hall.hosted.universe.now
    assert hall.do("revisit", hall.join("Mina"), time=now) == "not-allowed"
    for time in (None, "5", 1.5, True, -1):
        assert hall.do("revisit", time=time) == "message-malformed"
    assert not hall.do("revisit", time=10**30)
    assert hall.hosted.universe.now == now


@pytest.mark.parametrize("sheet", ["cue\n", "# lesson: a-node-dies\ncue\nquote friday/say\n"])
def test_each_copy_is_the_shared_lab_as_it_was_then_and_runs(sheet):
    hall = Hall(sheet)
    student = hall.join("Mina")
    hall.do("run", on=False)
    hall.do("copy", task="Scale `web`")
    first = copy_of(hall, student)
    assert not first.pace.paused
    assert hall.state(LEARNER)["task"] == {"en": [[["text", "Scale "], ["code", "web"]]]}

    hall.do("fault", line="power-off worker-2", to="shared")
    hall.do("copy", task="Fix it")
    hall.do("fault", line="power-off worker-3", to="shared")
    second = copy_of(hall, student)
    power = [second.universe.world.machine(name).is_on for name in ("worker-2", "worker-3")]
    assert power == [False, True]
    assert copy_of(hall, student) is second is not first


def test_students_see_a_task_that_was_shown_before_self_paced_work():
    hall = Hall("cue\nwait 1s\ncue\nshow Scale web to 8\ncue\nown\n")
    student = hall.join("Mina")
    hall.wait()
    hall.do("next")
    hall.do("next")

    assert hall.state(LEARNER)["task"] == {"en": [[["text", "Scale web to 8"]]]}
    assert not copy_of(hall, student).pace.paused


def test_a_displayed_secret_is_masked():
    secret = "kind: Secret\nmetadata: {name: db}\nstringData:\n  password: hunter2\n"
    hall = Hall(f"file db.yaml <<END\n{secret}END\ncue\ndisplay db.yaml at password\n")

    shown = hall.state(LEARNER)["cue"]["display"]
    assert "password" in shown["text"].splitlines()[shown["lines"][0] - 1]
    assert "hunter2" not in str(hall.picture().states)


def test_fast_forwarding_pauses_where_the_lesson_has_something_to_show():
    hall = Hall("# lesson: a-node-dies\ncue\ndo plug\nrun wait\n")
    hall.do("skip", cue=0)

    state = hall.wait()
    assert (state["next"]["do"], state["skipping"]) == ("go-on", False)


def test_fast_forwarding_stops_and_warns_if_a_cue_misses_its_result():
    hall = Hall("# lesson: change-a-configmap\ncue\ndo create with kubectl create cm wrong\n")
    hall.do("skip", cue=0)

    state = hall.wait()
    assert (state["next"]["do"], state["cue_failed"]) == ("go-on", True)
    hall.do("next")
    assert not hall.state()["cue_failed"]
