"""Every spec field of the common kinds is simulated, gets a note, or can't change anything.

There is no list of simulated fields. A field counts as simulated if the engine reads it while it plays
`field_tour.txt`, other than to validate, default or print it. When you implement a field, make the tour reach it.
"""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from simulation.kernel.message_catalog import CATALOG
from simulation.kernel.records import Json
from simulation.kube.api.schema.known_fields import element_type
from simulation.kubectl.printers.ignored_fields import (
    COVERED_KINDS,
    IGNORED_BY_BUILT_IN_CLASS,
    IGNORED_FIELDS,
    INERT_FIELDS,
    field_types,
)
from tests.support.engine.capacity import Cluster
from tests.support.engine.field_reads import record_reads
from tests.support.engine.gateways import API, HTTP, EnvoyCluster, filters, rule
from tests.support.engine.ingresses import NGINX_CLASS
from tests.support.engine.pods import EMPTY_DIR, apply, pod, sh, status, with_claim
from tests.support.engine.terminals import a_lab, typed

NGINX = {"name": "c", "image": "nginx:1.27"}


@pytest.fixture(scope="module")
def reads() -> set[str]:
    cluster = Cluster("empty")
    with record_reads() as fields:
        cluster.run(Path(__file__).with_name("field_tour.txt").read_text(encoding="utf-8"))
    return fields


def walk(struct: str) -> Iterator[str]:
    """Yield a struct's fields and those below them, except below a field that is in a table."""
    for field, child in field_types(struct).items():
        yield (name := f"{struct}.{field}")
        if name not in (*IGNORED_FIELDS, *INERT_FIELDS) and field != "metadata":
            yield from walk(element_type(child))


def list_fields() -> set[str]:
    return {name for kind in COVERED_KINDS for name in walk(field_types(kind)["spec"])}


@pytest.mark.slow
def test_every_field_is_classified(reads: set[str]) -> None:
    assert sorted(list_fields() - reads - {*IGNORED_FIELDS, *INERT_FIELDS}) == []


@pytest.mark.slow
def test_a_field_that_is_only_validated_or_defaulted_does_not_count(reads: set[str]) -> None:
    assert {"PodSpec.os", "PodSpec.serviceAccount", "HTTPRouteFilter.type"}.isdisjoint(reads)


@pytest.mark.slow
def test_a_field_that_the_engine_reads_is_not_said_to_have_no_effect(reads: set[str]) -> None:
    # The engine reads a claim's own status, and not the one in a StatefulSet's template.
    assert reads & set(INERT_FIELDS) == {"PersistentVolumeClaim.status"}


def test_the_tables_name_real_fields_and_messages() -> None:
    assert {*IGNORED_FIELDS, *IGNORED_BY_BUILT_IN_CLASS, *INERT_FIELDS} <= list_fields()
    notes = (*IGNORED_FIELDS.values(), *IGNORED_BY_BUILT_IN_CLASS.values())
    assert {note.key for note in notes} <= CATALOG.keys()


def noted_fields(printed: str) -> list[str]:
    return [line.split(": ")[1] for line in printed.splitlines() if line.startswith("Note: spec.")]


def manifest(version: str, kind: str, **spec: object) -> Json:
    return {"apiVersion": version, "kind": kind, "metadata": {"name": "a"}, "spec": spec}


def cron_job(**spec: object) -> Json:
    template = {"spec": {"restartPolicy": "Never", "containers": [NGINX], **spec}}
    job = {"spec": {"template": template}}
    return manifest("batch/v1", "CronJob", schedule="@daily", jobTemplate=job)


def probed(host: str) -> Json:
    probe = {"httpGet": {"host": host, "port": 80}}
    return pod("a", NGINX | {"livenessProbe": probe, "readinessProbe": probe})


NFS = [{"name": name, "nfs": {"server": "files", "path": "/"}} for name in "ab"]
BUCKET = {"resource": {"apiGroup": "example.com", "kind": "Bucket", "name": "a"}}


@pytest.mark.parametrize(
    ("content", "expected"),
    [
        (pod("a", NGINX, hostUsers=True, hostIPC=False, os={"name": "linux"}), []),
        (pod("a", NGINX, hostUsers=False), ["spec.hostUsers"]),
        (pod("a", NGINX, securityContext={"seccompProfile": {"type": "RuntimeDefault"}}), []),
        (pod("a", NGINX, volumes=NFS), ["spec.volumes.nfs"]),
        (probed("localhost"), []),
        (probed("cafe.test"), ["spec.containers.readinessProbe.httpGet.host"]),
        (cron_job(schedulerName="mine"), ["spec.jobTemplate.spec.template.spec.schedulerName"]),
        (with_claim("a", volumeAttributesClassName="fast"), ["spec.volumeAttributesClassName"]),
        (
            manifest("networking.k8s.io/v1", "Ingress", defaultBackend=BUCKET),
            ["spec.defaultBackend.resource"],
        ),
    ],
)
def test_a_field_gets_one_note_unless_its_value_is_simulated(
    content: Json, expected: list[str]
) -> None:
    result = typed(a_lab(), "kubectl apply -f m.json", {"m.json": json.dumps(content)})

    assert result.status == 0
    assert sorted(noted_fields(result.stderr)) == expected


@pytest.mark.parametrize(
    ("name", "expected"),
    [("eg", []), ("nginx", ["spec.listeners.port", "spec.rules.timeouts"])],
)
def test_notes_depend_on_the_gateways_class(name: str, expected: list[str]) -> None:
    mirror = filters(requestMirror={"backendRef": {"name": "b", "port": 80}})
    rules = [rule({"name": "a", "filters": mirror}, timeouts={"request": "1s"})]
    listeners = [HTTP | {"port": 8080}]
    gateway = manifest(f"{API}/v1", "Gateway", gatewayClassName=name, listeners=listeners)
    route = manifest(f"{API}/v1", "HTTPRoute", parentRefs=[{"name": "a"}], rules=rules)
    lines = ("kubectl apply -f - <<END", json.dumps(gateway), "---", json.dumps(route), "END")

    cluster = EnvoyCluster("empty")
    cluster.put("GatewayClass", "nginx", NGINX_CLASS)

    fields = noted_fields(cluster.run(*lines))

    assert sorted(fields) == sorted([*expected, "spec.rules.backendRefs.filters.requestMirror"])


def test_a_route_does_not_attach_to_a_parent_of_another_group() -> None:
    cluster = EnvoyCluster("empty")
    cluster.gateway()

    cluster.route(rule("a"), group="example.com")

    assert cluster.status("Gateway", "gate")["listeners"][0]["attachedRoutes"] == 0


def test_a_terminal_keeps_a_program_that_reads_input_running() -> None:
    lab, cat = a_lab(), {"name": "c", "image": "busybox", "command": ["cat"]}

    apply(lab, pod("with", cat | {"tty": True}), pod("without", cat, restartPolicy="Never"))

    assert (status(lab, "with"), status(lab, "without")) == ("1/1 Running", "0/1 Completed")


def test_hostname_override_sets_the_hostname() -> None:
    lab = a_lab()

    apply(lab, pod("a", NGINX, hostname="b", hostnameOverride="c.example.com"))

    assert typed(lab, "kubectl exec a -- hostname").stdout == "c.example.com\n"


def test_sub_path_expr_mounts_a_directory_that_variables_name() -> None:
    lab, name = a_lab(), {"name": "POD", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}
    mounts = [
        {"name": "v", "mountPath": "/all"},
        {"name": "v", "mountPath": "/own", "subPathExpr": "logs/$(POD)"},
    ]
    writer = sh("echo hi > /own/f; sleep 1d", env=[name], volumeMounts=mounts)

    apply(lab, pod("a", writer, volumes=EMPTY_DIR))

    assert typed(lab, "kubectl exec a -- cat /all/logs/a/f").stdout == "hi\n"
