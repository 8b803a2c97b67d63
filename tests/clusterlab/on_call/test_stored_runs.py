"""A stored run keeps its answer when its cause is edited, and its results through the migrations."""

import shutil

import pytest
from django.db import connection
from django.db.migrations.executor import MigrationExecutor

from clusterlab.accounts.models import Person
from clusterlab.content.alerts import registry
from clusterlab.on_call.models import Investigation, Line
from tests.support.server.on_call import Responder, link_to

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
WITHOUT_VARIABLES = [("on_call", "0002_investigation_changed_at")]


@pytest.fixture
def edit_causes(tmp_path, monkeypatch):
    """Return a function that replaces every worker in two causes' lists."""

    def edit():
        shutil.copytree(registry.ALERTS_DIR, tmp_path / "alerts")
        for cause in ("stopped-kubelet", "bad-kubelet-config"):
            path = tmp_path / "alerts/unhealthy-node" / cause / "cause.yaml"
            path.write_text(path.read_text().replace("worker-", "worker-9"))
        monkeypatch.setattr(registry, "ALERTS_DIR", tmp_path / "alerts")
        registry.load_case.cache_clear()

    yield edit
    registry.load_case.cache_clear()


def migrate(targets=None):
    executor = MigrationExecutor(connection)
    return executor.migrate(targets or executor.loader.graph.leaf_nodes()).apps


def test_an_open_run_keeps_its_answer_when_its_cause_is_edited(edit_causes):
    learner = Responder(link_to("unhealthy-node", "stopped-kubelet"))
    case = learner.investigation.case

    edit_causes()

    assert registry.load_case(case.alert, case.cause, case.seed).answer != case.answer
    review = learner.enter(case.evidence, *case.repair).review(case.answer.objects[0], "inactive")
    assert all(review["verdicts"].values())


def test_the_migration_stores_the_values_from_before_an_edit(edit_causes):
    expected = {
        "stopped-kubelet": [2, 2, 1, 1, 1, 2, 2, 1],
        "bad-kubelet-config": [3, 1, 1, 1, 3, 1, 3, 1],
    }
    person, rows = (
        Person.objects.create(),
        migrate(WITHOUT_VARIABLES).get_model("on_call", "Investigation"),
    )
    for cause, nodes in expected.items():
        for seed in range(1, len(nodes) + 1):
            rows.objects.create(person_id=person.pk, alert="unhealthy-node", cause=cause, seed=seed)
    edit_causes()

    migrate()

    for cause, nodes in expected.items():
        runs = Investigation.objects.filter(cause=cause).order_by("seed")
        assert [each.case.answer.objects[0] for each in runs] == [f"Node/worker-{n}" for n in nodes]


def test_a_run_with_an_undo_and_a_pending_check_continues_after_the_migrations():
    learner = Responder(link_to("cant-pay", "selector-typo"))
    learner.enter("kubectl label service web mine=yes").save_checkpoint()
    learner.enter("kubectl label service cart mine=yes", "kubectl delete service web").undo()
    learner.enter("kubectl set selector service pay app=pay")

    migrate(WITHOUT_VARIABLES)
    migrate()

    assert [each.position for each in Line.objects.all()] == [1, 2, 3, 3]
    assert learner.state()["status"] == "restored"
    learner.undo()
    assert [each.is_undone for each in Line.objects.all()] == [False, False, True, True]
    assert learner.state()["status"] == "firing"
