"""Diagnoses name the root cause, and the Apps view marks what the lab only assumes."""

import json

import pytest

from simulation.kernel.units import SECOND
from simulation.lab.genesis import Genesis
from simulation.scenarios.catalogue import content_of
from simulation.scenarios.player import CREATED_AT
from tests.support.engine import apps_viewer
from tests.support.engine.images import publish
from tests.support.engine.problem_cases import claim, deployment, manifest, play, script
from tests.support.engine.problem_viewer import Viewer
from tests.support.engine.requests import describe, failure, follow
from tests.support.engine.terminals import a_lab, open_lab, typed

pytestmark = pytest.mark.slow


def test_only_apps_that_the_lab_assumes_to_work_are_marked():
    viewer = apps_viewer.Viewer(a_lab())

    def marked():
        return {row["name"] for row in viewer.rows.values() if row["assumed_pod"]}

    late = deployment(
        "late", 1, image="acme/tools:1", command=["sh", "-c", "sleep 40; migrate; sleep 999"]
    )
    play(viewer.lab, [deployment("known"), deployment("unknown", image="acme/api:1"), late])
    viewer.wait(30 * SECOND)
    assert marked() == {"unknown"}

    viewer.wait(40 * SECOND)
    assert marked() == {"unknown", "late"}


def test_a_crash_loop_quotes_its_error_without_revealing_it_in_the_symptom():
    viewer = Viewer()
    config = {"volumes": [{"name": "conf", "configMap": {"name": "conf"}}]}
    mounts = [{"name": "conf", "mountPath": "/etc/nginx/conf.d"}]

    viewer.play(
        manifest("v1", "ConfigMap", "conf", data={"default.conf": "server { lisen 80; }"}),
        deployment("ng", 1, config, volumeMounts=mounts),
        deployment("sh", 1, **script("echo Error: no disk; echo bye; exit 1")),
        25,
    )

    nginx, shell = sorted(viewer.sentences())
    assert 'unknown directive "lisen"' in nginx
    assert shell.endswith("Its log says: `Error: no disk`")
    assert "lisen" not in json.dumps([each["symptom"] for each in viewer.problems.values()])


def test_an_image_that_was_built_but_not_pushed_says_so():
    viewer = Viewer()
    for name in ("hello:1", "shop.local/hello:1"):
        publish(viewer.lab, name, {"Dockerfile": "FROM nginx\nENV A=1\n"}, push=False)

    viewer.play(
        deployment("a", 1, image="hello:1"), deployment("b", 1, image="shop.local/hello:1"), 6
    )

    untagged, tagged = viewer.sentences()
    assert "only on your computer" in untagged
    assert tagged.endswith("Run `docker push shop.local/hello:1`.")


def test_a_database_on_a_dead_node_is_the_cause_at_every_step():
    lab = open_lab(Genesis(7, "shop-v2", content_of("shop-v2"), CREATED_AT))
    node = lab.world.store.get("Pod", "default/db-0").spec.node_name
    play(lab, [{"do": "power-off", "node": node}])
    lab.advance(lab.now + 420 * SECOND)

    stuck = f"`db-0` can’t finish terminating, because its node `{node}` is NotReady."
    assert any(each.startswith(stuck) for each in Viewer(lab).sentences())
    hop = failure(follow(lab, "http://shop.local/"))
    assert (hop["reason"], hop["host"]) == ("failing-call", "db")
    empty = describe(lab, "Service", "default/db")["empty"]
    assert (empty["reason"], empty["node"]) == ("node-not-ready", node)

    typed(lab, "kubectl delete pod db-0 --force --grace-period=0")
    lab.advance(lab.now + 5 * SECOND)
    pinned = f"The volume of claim `data-db-0` is on `{node}`, and that node can’t take this pod."
    assert pinned in Viewer(lab).sentences()


def test_a_request_to_a_workload_without_replicas_says_so():
    lab = a_lab()
    play(lab, ["kubectl scale deployment pay --replicas=0", 45])

    hop = failure(follow(lab, "http://shop.local/pay"))

    assert (hop["reason"], hop["workload_kind"], hop["name"]) == (
        "no-replicas",
        "Deployment",
        "pay",
    )


@pytest.mark.parametrize(
    ("image", "path", "more", "data"),
    [
        ("postgres:16", "/data", {}, "/var/lib/postgresql/data"),
        ("postgres:18", "/data", {}, "/var/lib/postgresql/18/docker"),
        ("postgres:18", "/var/lib/postgresql/", {}, None),
        ("postgres:16", "/data", {"env": [{"name": "PGDATA", "value": "/data/pg"}]}, None),
        ("postgres:16", "/backup", {"command": ["pg_dump"]}, None),
        ("redis:7", "/dat", {}, "/data"),
        ("redis:7", "/cache", {"args": ["--dir", "/cache"]}, None),
        ("wordpress", "/var/www/html/wp-content", {}, None),
        ("nginx", "/data", {}, None),
    ],
)
def test_a_claim_that_misses_the_data_directory_is_a_warning(image, path, more, data):
    viewer = Viewer()
    pod = {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}
    mounts = [{"name": "data", "mountPath": path}]

    viewer.play(claim(), deployment("db", 0, pod, image=image, volumeMounts=mounts, **more))

    expected = f"Container `app` stores its data in `{data}`, but its claim is mounted at `{path}`"
    assert [each.partition(". ")[0] for each in viewer.sentences()] == ([expected] if data else [])
