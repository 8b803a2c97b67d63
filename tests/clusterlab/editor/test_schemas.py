"""The editor's schemas, and the browser code that uses them."""

import json
import os
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
from django.test import Client

from clusterlab.editor.schemas import KOREAN, build_index, build_schema
from simulation.formats.yaml_loader import LoadError, load_values
from simulation.kube.api.schema.known_fields import struct_fields, unqualified
from simulation.kube.api.schema.strict import strict_errors
from simulation.kube.api.serialization.conversion import is_served
from tools.vendor import ROOT, find_node


def test_a_schema_is_cacheable_and_falls_back_to_english() -> None:
    response = Client().get("/schema/ko/Pod.json")
    again = Client().get("/schema/ko/Pod.json", headers={"If-None-Match": response["ETag"]})

    container = response.json()["Container"]
    assert container["image"]["text"] == "실행할 컨테이너 이미지와 태그예요."
    assert container["workingDir"]["text"] == "The container's working directory."
    assert "public" in response["Cache-Control"]
    assert again.status_code == 304


@pytest.mark.parametrize("path", ["en/Widget", "en/PodSpec", "fr/Pod"])
def test_unknown_kinds_and_languages_have_no_schema(path: str) -> None:
    assert Client().get(f"/schema/{path}.json").status_code == 404


def test_every_korean_explanation_names_a_field_or_a_kind() -> None:
    known = {
        (owner, field)
        for struct, fields in struct_fields().items()
        for owner in ("*", unqualified(struct))
        for field in fields
    }

    assert KOREAN.keys() - known - {("Kinds", kind) for kind in build_index("en")} == set()


def valid_manifests() -> Iterator[tuple[str, str]]:
    """Yield the bundled files that strict decoding accepts. Some lessons have mistakes on purpose."""
    for folder in ("examples", "lessons", "classes", "simulation"):
        for path in (ROOT / folder).rglob("*.yaml"):
            text = path.read_text(encoding="utf-8")
            try:
                documents = load_values(text) if "apiVersion:" in text else []
            except LoadError:
                continue
            objects = [each for each in documents if isinstance(each, dict) and "kind" in each]
            if objects and all(
                is_served(each["kind"], each.get("apiVersion", ""))
                and not strict_errors(each["kind"], each)
                for each in objects
            ):
                yield str(path.relative_to(ROOT)), text


@pytest.mark.slow
def test_the_browser_completes_explains_and_checks_manifests(tmp_path: Path) -> None:
    node = find_node()
    if node is None:
        pytest.skip("no Node on this machine")
    index = build_index("en")
    schemas = {"index": index, **{kind: build_schema(kind, "en") for kind in index}}
    data = tmp_path / "data.json"
    data.write_text(json.dumps({"schemas": schemas, "manifests": dict(valid_manifests())}))

    loader = Path(__file__).parents[2] / "js" / "typescript.mjs"
    module = Path(__file__).with_name("editor.test.mjs")

    result = subprocess.run(
        [node / "node", "--import", loader, "--test-reporter=spec", module],
        env={**os.environ, "EDITOR_TEST_DATA": str(data)},
        capture_output=True,
        text=True,
    )

    assert result.returncode == 0, result.stdout + result.stderr
