"""A challenge only needs what the learner has already written."""

import shutil

import pytest

from clusterlab.content.challenges import practice
from clusterlab.content.lessons import registry
from clusterlab.content.lessons.solution_actions import read_actions
from tests.support.server.lesson_copies import change

pytestmark = pytest.mark.slow
JOB = """kind: CronJob
spec:
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
"""


@pytest.mark.parametrize("lesson", registry.course_lessons().values(), ids=lambda each: each.name)
def test_the_courses_practice_what_their_challenges_need(lesson):
    assert list(practice.find_problems(lesson)) == []


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("docker -c server rm -f shop", {"docker rm"}),
        ("kubectl create ingress shop --rule=/=web:80", {"kubectl create ingress"}),
        ("power-off worker-1", set()),
        ("sed -i 's/Never/OnFailure/' job.yaml", {"pod spec.restartPolicy"}),
        ("sed -i '1a RUN pip install flask' Dockerfile", {"Dockerfile RUN"}),
        (
            "kubectl apply -f - <<EOF\nkind: Service\nspec:\n  selector: {app: a, env: b}\nEOF",
            {"kubectl apply", "kind", "service spec.selector"},
        ),
        (
            """kubectl patch deployment web -p '{"spec": {"replicas": 2}}'""",
            {"deployment spec.replicas"},
        ),
    ],
)
def test_a_script_counts_as_the_commands_and_fields_that_a_learner_would_write(line, expected):
    actions = read_actions([line], {"job.yaml": JOB, "Dockerfile": "FROM python\n"}, {})

    assert set(practice.skills(actions)) == expected


def test_a_command_that_no_step_teaches_is_reported(tmp_path):
    folder = shutil.copytree(
        registry.COURSE_DIR / "01-container-or-virtual-machine", tmp_path / "ours"
    )
    change(folder / "challenge/task.yaml", "solution:\n", "solution:\n  - docker network ls\n")

    (problem,) = practice.find_problems(registry.load_folder(folder, try_labs=False))

    assert problem.text.endswith("had the learner write: docker network.")
