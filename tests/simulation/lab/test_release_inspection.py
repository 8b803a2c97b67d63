"""What the page is told about a Helm release."""

import base64
import json

import msgspec
import pytest

from simulation.helm.releases import storage
from simulation.kernel.reasons import Refused
from simulation.kernel.units import SECOND
from simulation.lab import queries
from simulation.lab.inspect import release_history
from simulation.lab.inspect.release_history import MASK
from simulation.lab.limits import REVISION_VALUES_MAX
from simulation.projection.frame import FrameFolder
from tests.narration.visits import snapshot_of
from tests.support.engine.terminals import typed

pytestmark = pytest.mark.slow
UPGRADE = "helm upgrade shop clusterlab/shop"
SETTINGS = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata:\n"
SECRET = "apiVersion: v1\nkind: Secret\nmetadata: {name: login}\n"


def run(lab, *lines):
    for line in lines:
        said = typed(lab, line)
        assert said.status == 0, said.text
        lab.advance(lab.now + 30 * SECOND)
    return lab


@pytest.fixture
def lab():
    return snapshot_of("empty").thaw()


@pytest.fixture
def shop(lab):
    return run(lab, "helm install shop clusterlab/shop --set replicaCount=6")


def release(lab, key="default/shop"):
    return queries.answer(lab, {"ask": "release", "key": key})


def newest_values(lab):
    """Return the newest revision's values, each with the names of its fields."""
    return {
        e["path"]: (
            e["change"],
            e["before"],
            e["after"],
            e["fields"] and [field["name"] for field in e["fields"]],
        )
        for e in release(lab)["revisions"][0]["values"]
    }


def write_chart(lab, values="", **files):
    lab.world.outside.files |= {
        "own/Chart.yaml": "apiVersion: v2\nname: own\nversion: 1.0.0\n",
        "own/values.yaml": values,
        **{f"own/templates/{name}.yaml": text for name, text in files.items()},
    }


def test_each_value_is_linked_to_the_fields_that_it_changed(shop):
    assert newest_values(shop) == {"replicaCount": ("set", "1", "6", ["replicas"])}

    run(shop, f"{UPGRADE} --set image.tag=1.5 --set replicas=6")

    assert newest_values(shop) == {
        "replicaCount": ("lost", "6", "1", ["replicas"]),
        "image.tag": ("set", "1.4", "1.5", ["image"]),
        "replicas": ("set", None, "6", []),
    }
    assert [(e["revision"], e["verb"], e["status"]) for e in release(shop)["revisions"]] == [
        (2, "upgrade", "deployed"),
        (1, "install", "superseded"),
    ]


def test_a_rollback_loses_nothing(shop):
    run(shop, f"{UPGRADE} --reuse-values --set image.tag=1.5", "helm rollback shop")

    assert newest_values(shop) == {"image.tag": ("changed", "1.5", "1.4", ["image"])}


def test_a_rollback_that_times_out_is_still_a_rollback(shop):
    typed(shop, f"{UPGRADE} --set image.tag=9.9 --rollback-on-failure --timeout 2s")

    newest = release(shop)["revisions"][0]

    assert (newest["verb"], newest["status"]) == ("rollback", "failed")
    assert newest_values(shop)["replicaCount"][:3] == ("changed", "1", "6")


def test_an_object_that_comes_or_goes_is_one_change(shop):
    run(shop, f"{UPGRADE} --reuse-values --set ingress.enabled=false")

    [field] = release(shop)["revisions"][0]["values"][0]["fields"]
    assert (field["kind"], field["path"], field["after"]) == ("Ingress", "", None)


def test_a_field_that_changes_by_itself_is_linked_to_no_value(lab):
    fields = '  color: "{{ .Values.color }}"\n  id: "{{ randAlphaNum 9 }}"\n  n: "{{ .Release.Revision }}"\n'
    write_chart(lab, "color: red", settings=SETTINGS + fields.replace(" n:", " number:"))
    run(lab, "helm install shop ./own")
    write_chart(lab, "color: blue")
    run(lab, "helm upgrade shop ./own")

    assert newest_values(lab) == {"color": ("default", "red", "blue", ["data.color"])}
    unlinked = release(lab)["revisions"][0]["fields"]
    assert [each["name"] for each in unlinked] == ["data.id", "data.number"]


def test_a_deployed_release_can_have_no_ready_pod(shop):
    run(shop, f"{UPGRADE} --reuse-values --set image.tag=9.9")

    answer = release(shop)

    assert answer["revisions"][0]["status"] == "deployed"
    assert [(e["wanted"], e["ready"], e["old"]) for e in answer["workloads"]] == [(6, 0, 5)]


def test_it_says_who_else_owns_a_field_and_what_is_gone(shop):
    assert release(shop)["drift"] == []

    run(
        shop,
        "kubectl autoscale deploy shop-web --min=8 --max=9",
        "kubectl label deploy shop-web team=web",
        "kubectl delete ingress shop-web",
    )

    assert [(e["kind"], e["manager"], e["chart"], e["live"]) for e in release(shop)["drift"]] == [
        ("Ingress", "", "", None),
        ("Deployment", "kube-controller-manager", "6", "8"),
    ]


def test_an_upgrade_is_compared_with_the_last_revision_that_succeeded(shop):
    run(shop, "kubectl scale deploy shop-web --replicas=3")
    assert typed(shop, f"{UPGRADE} --set image.tag=1.5").status == 1

    run(shop, f"{UPGRADE} --set image.tag=1.5 --force-conflicts")

    assert newest_values(shop)["replicaCount"][:3] == ("lost", "6", "1")


@pytest.mark.parametrize(
    "secret",
    [
        "stringData: {pin: '{{ .Values.pin }}'}",
        "data: {pin: '{{ .Values.pin | sha256sum | b64enc }}'}",
        "data: {pin: '{{ .Values.pin | b64enc }}'}\n{{/* hook */}}",
    ],
)
@pytest.mark.parametrize("has_subchart", [False, True])
def test_a_value_that_ends_up_in_a_secret_is_masked_everywhere(lab, secret, has_subchart):
    hook = "login, annotations: {helm.sh/hook: 'pre-install,pre-upgrade'}"
    start = SECRET.replace("login", hook) if "hook" in secret else SECRET
    write_chart(lab, login=start + secret, settings=SETTINGS + "  url: 'db://{{ .Values.pin }}@db'")
    if has_subchart:
        lab.world.outside.files |= {
            "own/charts/part/Chart.yaml": "apiVersion: v2\nname: part\nversion: 1.0.0\n",
            "own/charts/part/templates/a.yaml": SETTINGS.replace("settings", "part"),
        }
    run(
        lab,
        "helm install shop ./own --set pin=plum",
        "helm upgrade shop ./own --set pin=pear",
    )
    why = queries.answer(lab, {"ask": "why", "kind": "ConfigMap", "key": "default/settings"})
    run(lab, """kubectl patch configmap settings -p '{"data":{"url":"db://pear@other"}}'""")

    shown = json.dumps([release(lab), why])

    assert newest_values(lab)["pin"][:3] == ("changed", MASK, MASK)
    for word in ("plum", "pear"):
        assert word not in shown and base64.b64encode(word.encode()).decode() not in shown


def test_a_password_is_masked_even_if_no_template_uses_it(shop):
    run(shop, f"{UPGRADE} --reuse-values --set db.password=hunter2")

    assert newest_values(shop) == {"db.password": ("set", None, MASK, [])}


def test_values_beyond_the_limit_are_counted(lab):
    write_chart(lab, settings=SETTINGS)
    values = ",".join(f"v{n}=1" for n in range(REVISION_VALUES_MAX + 5))
    run(lab, f"helm install shop ./own --set {values}")

    assert release(lab)["revisions"][0]["omitted"] == 5


@pytest.mark.parametrize(
    "damage",
    [
        {"manifest": "a: ["},
        {"manifest": "kind: Deployment\nmetadata: 3\nspec: {template: {spec: {containers: [1, {name: []}]}}}"},
        {"manifest": "kind: Nothing\nmetadata: {name: a}\n---\n- 1\n---\nkind: Event"},
        {"chart": {"templates": 1}},
        {"chart": {"metadata": {"dependencies": 1, "kubeVersion": []}}},
        {"chart": {"templates": [{"name": "templates/a", "data": base64.b64encode(b"{{range until 9999}}{{range until 9999}}{{end}}{{end}}").decode()}]}},
    ],
)  # fmt: skip
def test_a_damaged_record_still_shows_its_status(shop, damage):
    [secret] = shop.world.store.list("Secret")
    record = msgspec.structs.replace(storage.decode_release(secret), **damage)
    data = json.dumps({"data": storage.encode_release(record, {}).data})
    assert (
        typed(
            shop, f"kubectl patch secret {secret.metadata.name} --patch-file=p", {"p": data}
        ).status
        == 0
    )

    assert [each["status"] for each in release(shop)["revisions"]] == ["deployed"]


def test_frames_and_repeated_queries_decode_nothing(shop, monkeypatch):
    before = release(shop)
    monkeypatch.delattr(release_history, "decode_release")
    folder = FrameFolder(shop)
    folder.subscribe(["apps"])

    assert folder.snapshot()["app"]["default/Deployment/shop-web"]["release"] == "default/shop"
    assert release(shop) == before


def test_a_pod_links_to_its_release_in_any_namespace(lab):
    run(lab, "helm install shop clusterlab/shop -n team --create-namespace")
    [pod] = [key for key in lab.world.store.keys("Pod") if key.startswith("team/")]

    origin = queries.answer(lab, {"ask": "object", "kind": "Pod", "key": pod})["origin"]

    assert release(lab, "{release_namespace}/{release}".format_map(origin))["key"] == "team/shop"
    with pytest.raises(Refused, match="release-unknown"):
        release(lab)


@pytest.mark.parametrize("mode", ["is_exam", "is_on_call", "is_protected"])
def test_a_lab_that_hides_causes_describes_no_release(shop, mode):
    setattr(shop.sessions.state, mode, True)

    with pytest.raises(Refused, match="no-diagnosis"):
        release(shop)
    why = queries.answer(shop, {"ask": "why", "kind": "Deployment", "key": "default/shop-web"})
    assert why["chain"] and not any("values" in each for each in why["chain"])
