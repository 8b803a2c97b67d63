"""Steps whose text, controls and goal have to agree with what the learner just did."""

from collections.abc import Iterator

import pytest

from clusterlab.content.challenges.loader import load_challenge
from clusterlab.content.lessons.controls import controls_at
from simulation.lab.queries import answer
from tests.support.coached_step import CHALLENGE, CoachedStep, find_lesson
from tests.support.coaching import Call, read_tables, start_coach

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def call() -> Iterator[Call]:
    with start_coach() as function:
        yield function


@pytest.mark.parametrize("program", ["", "docker ", "docker -c server-a "])
def test_starting_an_app_that_lacks_its_library_points_to_the_controls(call, program) -> None:
    step = CoachedStep(call, 1, "versions", "beside")
    step.run(f"{program}start chat")

    assert "Use this step’s controls" in step.message["symptom"]


@pytest.mark.parametrize(
    ("id", "arguments", "advice"),
    [
        ("beside", "blog team.local/chat", "a different `--name`"),
        ("beside", "chat team.local/blog", "remove it first with `docker rm -f chat`"),
        (CHALLENGE, "catalog shop.local/catalog", "a different `--name`"),
    ],
)
def test_a_container_only_has_to_go_if_its_name_is_needed(call, id, arguments, advice) -> None:
    step = CoachedStep(call, 1, id, "beside")
    for _ in range(2):
        step.run(f"docker run -d --name {arguments}")

    assert advice in step.message["symptom"]


BIND = "kubectl create rolebinding jun-read --role=pod-reader --user="


@pytest.mark.parametrize(
    ("number", "id", "mistake", "repair"),
    [
        (
            22,
            "label",
            "kubectl label node worker-2 dedicated=pay",
            [
                "kubectl label node worker-2 dedicated-",
                "kubectl label node worker-3 dedicated=pay",
                "kubectl rollout restart deployment pay",
            ],
        ),
        (25, "bind", f"{BIND}Jun", ["kubectl delete rolebinding jun-read", f"{BIND}jun"]),
    ],
)
def test_a_learner_can_repair_their_own_mistake(call, number, id, mistake, repair) -> None:
    step = CoachedStep(call, number, id)
    step.run(mistake)
    step.wait(20)
    assert step.message["tone"] == "mistake"
    assert not step.is_lost

    for line in repair:
        step.run(line)
    step.wait(60)

    assert step.is_complete


def test_a_command_that_only_reads_is_not_a_mistake(call) -> None:
    step = CoachedStep(call, 22, "why", "label")
    step.run("kubectl get nodes --show-labels")

    assert step.message["tone"] == "progress"
    assert "kubectl describe" in step.message["cause"]


def test_feedback_on_a_file_goes_once_the_file_has_changed(call) -> None:
    step = CoachedStep(call, 22, "admit", "label")
    step.apply("pay.yaml", step.files["toleration-right.yaml"].replace("value: pay", "value: web"))
    step.wait(5)
    assert step.message["name"] == "mismatch"

    step.leave_unapplied("pay.yaml")

    assert "aren’t in the cluster yet" in step.message["symptom"]


def test_the_sliders_can_fit_four_pods_into_the_gaps(call) -> None:
    lesson = find_lesson(4)
    seed = next(n for n in range(20) if load_challenge(lesson, n).variables["cores"] == "3.6")
    step = CoachedStep(call, 4, CHALLENGE, seed=seed)
    for name, value in (("request", "900m"), ("search", "4")):
        control = lesson.structure.controls[name]
        assert value in control.options
        step.press(control.run[0].format(value=value))

    assert step.test_solution() == ""


def test_restarting_a_healthy_kubelet_fails_without_leaving_a_file(call) -> None:
    step = CoachedStep(call, 5, CHALLENGE)
    files = dict(step.lab.world.outside.files)
    (line,) = find_lesson(5).structure.controls["start-kubelet"].run
    step.press("power-on cp-1")
    for number in range(1, 5):
        step.press(line.format(item=f"worker-{number}"))
    step.wait(60)
    step.run(step.fill("kubectl scale deployment web --replicas={replicas}"))

    assert "was already running" in step.test_solution()
    assert step.lab.world.outside.files == files


def test_the_weak_spot_is_not_found_while_other_apps_fail_too(call) -> None:
    step = CoachedStep(call, 7, "weak-spot")
    for line in ("power-off worker-1", "power-off worker-3", "power-on worker-1"):
        step.press(line)
    step.wait(60)

    routes = read_tables(step.lab)["route"].values()
    assert step.is_complete
    assert [each["service"] for each in routes if any(each["failed"].values())] == ["default/pay"]


def test_the_suffix_in_the_picture_leads_to_the_pods_full_name(call) -> None:
    step = CoachedStep(call, 8, "whack")
    name = next(
        pod["name"] for pod in read_tables(step.lab)["pod"].values() if pod["app"] == "cart"
    )
    step.run(f"kubectl delete pod {name[-5:]}")

    assert name in step.message["symptom"]


def test_a_call_that_comes_before_the_new_pod_does_not_question_the_move(call) -> None:
    step, controls = CoachedStep(call, 9, "move"), find_lesson(9).structure.controls
    for line in (*controls["home"].runs["web"], *controls["call"].run):
        step.press(line)
    step.wait(15)

    assert step.message["name"] == "moved"


def test_switches_are_left_out_while_the_lab_does_not_read_them() -> None:
    structure = find_lesson(25).structure
    step = structure.step("accident")

    assert [bool(controls_at(structure, step, each)) for each in ("do", "run", "after")] == [
        True,
        False,
        True,
    ]


@pytest.mark.parametrize(("language", "title"), [("ko", "자전거"), ("en", "bicycle")])
def test_the_raffle_page_is_in_the_browsers_language(call, language, title) -> None:
    lab = CoachedStep(call, 11, "match").lab
    line = f"kubectl exec deploy/page -- curl -s -H 'Accept-Language: {language}' localhost:8080"

    assert title in answer(lab, {"ask": "line", "line": line})["stdout"]
