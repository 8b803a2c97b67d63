"""What the workload panel and the Add an app form ask the lab."""

import pytest

from simulation.kube.objects.pod import Pod
from simulation.kube.rules.pods import is_ready
from simulation.lab import queries
from simulation.lab.inspect.new_app import SUGGESTED_IMAGES
from tests.support.engine.journals import opened
from tests.support.engine.workload_buttons import BLOG, apply, run


def history(lab, kind, key):
    return queries.answer(lab, {"ask": "object", "kind": kind, "key": key})["history"]


@pytest.mark.parametrize(
    ("kind", "name", "image"),
    [
        ("Deployment", "front", "nginx:1.27"),
        ("StatefulSet", "db", "redis:7"),
        ("DaemonSet", "agent", "nginx:1.27"),
    ],
)
def test_the_history_has_each_revisions_image_newest_first(kind, name, image):
    lab = apply(opened(1), BLOG)

    run(lab, f"kubectl set image {kind}/{name} *=httpd:2.4 -n blog", seconds=5)
    run(lab, f"kubectl rollout undo {kind}/{name} -n blog", seconds=5)

    revisions = [(each["revision"], each["images"]) for each in history(lab, kind, f"blog/{name}")]
    assert revisions == [(3, [image]), (2, ["httpd:2.4"])]


def test_a_cronjobs_history_has_only_its_own_jobs():
    lab = apply(opened(1), BLOG)

    run(lab, "kubectl create job backup-manual-1 --from=cronjob/backup -n blog")

    (job,) = history(lab, "CronJob", "blog/backup")
    assert job["name"] == "backup-manual-1"
    assert "Complete" in job["conditions"]


def test_every_suggested_image_starts_and_listens_on_its_port():
    lab = opened(1)
    suggestions = queries.answer(lab, {"ask": "new-app"})["images"]
    assert len(suggestions) == len(SUGGESTED_IMAGES)

    apply(
        lab,
        "\n---\n".join(
            f"{{apiVersion: v1, kind: Pod, metadata: {{name: app-{i}}}, spec: {{containers: [{{name: app, "
            f"image: '{each['image']}', readinessProbe: {{tcpSocket: {{port: {each['port']}}}}}}}]}}}}"
            for i, each in enumerate(suggestions)
        ),
    )

    assert [each.metadata.name for each in lab.world.store.list(Pod) if not is_ready(each)] == []


def test_a_revision_with_malformed_data_is_listed_without_images():
    lab = apply(opened(1), BLOG)
    [revision] = [e for e in lab.world.store.keys("ControllerRevision") if e.startswith("blog/db-")]
    patch = '{"data":{"spec":{"template":{"spec":{"containers":true}}}}}'
    run(
        lab,
        f"kubectl -n blog patch controllerrevision {revision[5:]} --type=merge -p {patch}",
        seconds=1,
    )

    answer = queries.answer(lab, {"ask": "object", "kind": "StatefulSet", "key": "blog/db"})

    assert answer["history"][-1]["images"] == []
