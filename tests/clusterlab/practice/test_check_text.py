"""A failed check names the learner's mistake."""

import msgspec
import pytest

from clusterlab.content.tasks import proof, registry
from clusterlab.content.tasks.check_text import describe_checks
from clusterlab.content.texts import to_plain_text
from clusterlab.practice.models import EXAM, Attempt, AttemptTask
from tests.support.server.candidate import Candidate

pytestmark = pytest.mark.slow


def explain(name: str, *lines: str) -> dict[str, str]:
    task = registry.find_task(name, 1, {"ns": "shop", "app": "web", "job": "resize"})
    result, errors = proof.try_commands(task, proof.open_task(task), list(lines))
    assert errors == []
    row = AttemptTask(variant=msgspec.to_builtins(task), result=msgspec.to_builtins(result))
    assert describe_checks(row.task, row.grade, "ko")
    return {
        each["id"]: to_plain_text(each["found"])
        for each in describe_checks(row.task, row.grade, "en")
    }


def test_every_check_of_a_misplaced_object_names_the_namespace() -> None:
    found = explain("run-a-batch-job", "kubectl create job resize --image=busybox:1.37")

    assert set(found.values()) == {
        "You created the Job resize in default, but it belongs in the shop namespace."
    }


def test_a_misplaced_policy_is_found_under_any_name() -> None:
    policy = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: x}, spec: {podSelector: {}}}"

    found = explain("allow-only-the-frontend", f"kubectl apply -f - <<EOF\n---\n{policy}\nEOF")

    assert found["pods"].startswith("You created the NetworkPolicy x in default")


def test_a_scratch_object_is_not_blamed_for_a_missing_one() -> None:
    found = explain("run-a-batch-job", "kubectl create job test --image=busybox:1.37")

    assert found["parallel"] == "There’s no Job named resize in the shop namespace."


def test_a_leftover_copy_is_not_blamed_for_another_mistake() -> None:
    found = explain(
        "expose-an-app",
        "kubectl create service clusterip web --tcp=80",
        "kubectl -n shop expose deployment web --port=81",
    )

    assert "default" not in str(found)
    assert found["inside"].endswith("port 80: no response.")


@pytest.mark.django_db(transaction=True)
def test_an_exam_says_which_requirement_cancels_the_points() -> None:
    learner = Candidate()
    Attempt.objects.update(mode=EXAM)

    page = learner.client.get(f"{learner.url}/1").context["page"]

    assert to_plain_text(page["task"]["requirements"][-1]) == (
        f"Required for any points: The {learner.row.task.variables['app']} Deployment is unchanged."
    )
