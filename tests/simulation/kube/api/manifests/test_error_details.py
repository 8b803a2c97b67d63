"""Errors show the learner what is wrong or what changed."""

import json

import pytest

from simulation.kernel.records import Json
from simulation.kube.api.schema.strict import strict_errors
from simulation.kube.api.serialization.string_data import merge_string_data
from simulation.kube.api.validation.objects import validate_object
from simulation.kube.api.validation.updates import validate_update
from simulation.kube.limits import ERROR_DIFF_LINES_MAX
from tests.support.engine.terminals import a_lab, typed


def pod(**fields: object) -> Json:
    return {"spec": {"containers": [{"name": "app", "image": "nginx", **fields}]}}


def changed_lines(kind: str, old: Json, new: Json) -> list[str]:
    [(_, text)] = validate_update(kind, old, new)
    return [" ".join(line.split()) for line in text.splitlines() if line[0] in "+-"]


def test_a_pods_diff_shows_only_the_change_that_is_forbidden() -> None:
    lines = changed_lines("Pod", pod(), pod(image="httpd", workingDir="/srv"))

    assert lines == ['- "WorkingDir": null,', '+ "WorkingDir": "/srv",']


def test_a_claims_diff_shows_the_changed_field() -> None:
    old, new = ({"spec": {"storageClassName": name}} for name in ("slow", "fast"))

    lines = changed_lines("PersistentVolumeClaim", old, new)

    assert lines == ['- "StorageClassName": "slow",', '+ "StorageClassName": "fast",']


def test_a_long_diff_is_cut_short() -> None:
    assert len(changed_lines("Pod", pod(), pod(args=["x"] * 1000))) < ERROR_DIFF_LINES_MAX


def test_a_jobs_template_is_shown_with_gos_field_names() -> None:
    old, new = ({"spec": {"template": each}} for each in (pod(), pod(command=["date"])))

    [(_, text)] = validate_update("Job", old, new)

    assert '{"Spec":{"Containers":[{"Name":"app","Image":"nginx","Command":["date"]}]}}' in text


def test_unknown_fields_are_listed_alphabetically() -> None:
    errors = strict_errors("Pod", {"spec": {"zone": "a", "area": "b"}})

    assert [path for path, _ in errors] == ["spec.area", "spec.zone"]


@pytest.mark.parametrize(
    ("config", "message"),
    [
        ("user:secret", "invalid character 'u' looking for beginning of value"),
        ('{"auths":', "unexpected end of JSON input"),
        ("[]", "json: cannot unmarshal array into Go value of type map[string]interface {}"),
    ],
)
def test_a_registry_secret_must_hold_a_json_object(config: str, message: str) -> None:
    secret = {
        "metadata": {"name": "a"},
        "type": "kubernetes.io/dockerconfigjson",
        "stringData": {".dockerconfigjson": config},
    }

    [(_, text)] = validate_object("Secret", merge_string_data("Secret", secret))

    assert text.endswith(f'"<secret contents redacted>": {message}')


@pytest.mark.parametrize(
    ("path", "type", "ingress_class", "warns"),
    [
        ("/shelf/(.+)", "Prefix", "nginx", True),
        ("/shelf/*", "Exact", "nginx", True),
        ("/.well-known/a_b", "Prefix", "nginx", False),
        ("/shelf/(.+)", "ImplementationSpecific", "nginx", False),
        ("/shelf/(.+)", "Prefix", "traefik", False),
    ],
)
def test_a_path_that_ingress_nginx_would_refuse_gets_a_warning(
    path: str, type: str, ingress_class: str, warns: bool
) -> None:
    lab = a_lab()
    typed(lab, f"kubectl create ingress books --class={ingress_class} --rule=a.local/=web:80")
    patch = [
        {"op": "replace", "path": f"/spec/rules/0/http/paths/0/{field}", "value": value}
        for field, value in (("path", path), ("pathType", type))
    ]

    result = typed(lab, f"kubectl patch ingress books --type=json -p '{json.dumps(patch)}'")

    assert result.status == 0
    assert (f"Warning: path {path} cannot be used with pathType {type}" in result.stderr) == warns
    assert ("installation refuses this Ingress" in result.stderr) == warns
