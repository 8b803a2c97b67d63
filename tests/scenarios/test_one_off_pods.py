"""Whether the lab assumes that an unknown program in a bare pod exits."""

import pytest

from tests.scenarios.playing import Console


@pytest.mark.parametrize(
    ("options", "status"),
    [
        ("--restart=Never --annotations=helm.sh/hook=test", "Completed"),
        ("--restart=Never --command -- checker --once", "Completed"),
        ("--restart=Never --command -- sh -c 'checker --once'", "Completed"),
        ("--restart=OnFailure -- --once", "Completed"),
        ("--restart=Never --command -- sleep 999", "Running"),
        ("--restart=Never --port=80 -- --serve", "Running"),
        ("--restart=Never", "Running"),
        ("--command -- checker", "Running"),
    ],
)
def test_only_a_one_off_pod_finishes(options: str, status: str) -> None:
    create = f"kubectl run once --image=ghcr.io/acme/checker:1.0 {options}"

    assert status in Console()(create, "wait 2m", "kubectl get pod once")
