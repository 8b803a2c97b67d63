"""Manifests with several mistakes, and all that a real API server says of each."""

from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from simulation.kube.api.schema.strict import strict_errors
from simulation.kube.api.validation.objects import validate_object

TABLE = Path(__file__).with_name("refusals.txt")


def cases() -> Iterator[tuple[str, list[str]]]:
    """Yield each manifest of the table and the texts below it."""
    for block in TABLE.read_text().strip().split("\n\n")[1:]:
        manifest, *texts = block.splitlines()
        yield manifest, [text.strip() for text in texts]


@pytest.mark.parametrize(("manifest", "expected"), [*cases()])
def test_a_manifest_is_refused_as_a_real_api_server_refuses_it(manifest: str, expected: list[str]):
    content = yaml.safe_load(manifest)

    found = strict_errors(content["kind"], content)[:1] or validate_object(content["kind"], content)

    assert [text for _, text in found] == expected
