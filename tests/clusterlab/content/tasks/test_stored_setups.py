"""A stored task still starts if its setup has a manifest that the API server now refuses."""

from msgspec.structs import replace

from clusterlab.content.tasks.loader import load_task
from clusterlab.content.tasks.proof import open_task
from clusterlab.content.tasks.registry import TASKS_DIR, source_of
from tests.support.engine.terminals import typed

CREATE = "kubectl create secret generic {} --type=kubernetes.io/dockerconfigjson --from-literal=.dockerconfigjson=x"


def test_a_setup_may_create_an_object_that_the_learner_may_not() -> None:
    folder = TASKS_DIR / "run-a-batch-job"
    task = load_task(folder, 1, source_of(folder))
    definition = replace(task.definition, setup=[CREATE.format("stored")])

    lab = open_task(replace(task, definition=definition)).thaw()

    assert typed(lab, "kubectl get secret stored").status == 0
    assert "invalid character 'x'" in typed(lab, CREATE.format("new")).stderr
