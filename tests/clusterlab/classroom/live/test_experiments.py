"""Ready-made questions that the shared lab marks, and the actions on its timeline."""

import pytest

from tests.support.server.classroom import Hall, is_on

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.slow]
WEB = {"kind": "scale", "namespace": "default", "name": "web"}


def correct_answer(hall, **experiment):
    assert not hall.do("ask", experiment=experiment)
    assert not hall.do("next")
    for _ in range(200):
        if answer := hall.state("learner")["question"]["came"]:
            return answer
        hall.serve(seconds=1.9)
    raise AssertionError("The lab never marked the question.")


def test_the_action_waits_for_the_vote_and_never_runs_if_that_is_canceled():
    hall = Hall()
    hall.do("ask", experiment={"kind": "worker", "name": "worker-3"})

    assert hall.state()["experiment"] == "power-off worker-3"
    assert "전원" in str(hall.state("learner")["question"]["text"]["ko"])
    hall.do("withdraw")
    hall.do("next")
    assert is_on(hall, "worker-3")


def test_the_answer_about_powering_off_depends_on_the_cluster():
    hall = Hall()

    assert correct_answer(hall, kind="worker", name="worker-3") == "c"
    assert 340 <= hall.state()["question"]["took"] <= 370
    assert correct_answer(hall, kind="control-plane", name="cp-1") == "a"
    assert correct_answer(hall, kind="control-plane", name="cp-2") == "b"
    assert correct_answer(hall, kind="worker", name="worker-2") == "d"


def test_the_answer_about_scaling_depends_on_what_fits():
    hall = Hall()

    assert [correct_answer(hall, **WEB, replicas=n) for n in (7, 100)] == ["a", "c"]


def test_a_malformed_experiment_is_refused_and_so_is_one_during_a_cue():
    hall = Hall("cue\ncue\nwait 1m\n")
    for experiment in (None, WEB, WEB | {"replicas": -1}, {"kind": "worker", "name": 'a"; b'}):
        assert hall.do("ask", experiment=experiment) == "command-malformed"

    hall.do("next")
    assert hall.do("ask", experiment=WEB | {"replicas": 7}) == "class-went-on"


def test_the_timeline_has_each_action_until_the_class_rewinds_past_it():
    hall = Hall()
    for line in ("power-off worker-1", "kubectl create secret generic db --from-literal=a=hunter2"):
        hall.serve(seconds=1.9)
        hall.do("fault", line=line, to="shared")
    hall.serve(seconds=1.9)
    first, second = hall.state()["actions"]
    assert first["line"] == "power-off worker-1" and "hunter2" not in second["line"]

    assert not hall.do("revisit", time=second["time"] - 1)

    assert hall.state()["actions"] == [first]
    assert "actions" not in hall.state("learner")
