"""Whether the lab assumes that an unknown program in a bare pod exits."""

import pytest

from tests.support.engine.scripts import Console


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


def test_a_chart_test_checks_podinfos_responses() -> None:
    console = Console()
    console(
        "kubectl create deploy info --image=ghcr.io/stefanprodan/podinfo:6.7.0 -- ./podinfo",
        "kubectl expose deploy info --port=80 --target-port=9898",
        "wait 1m",
    )
    validate = 'curl -sf -H "Authorization: Bearer $T" info/token/validate'
    for name, script, status in (
        ("version", "curl -s info/api/info | grep 6.7.0", "Completed"),
        (
            "token",
            f"T=$(curl -sd ann info/token | jq -r .token); {validate} | grep ann",
            "Completed",
        ),
        ("forged", f"T=forged; {validate}", "Error"),
    ):
        create = (
            f"kubectl run {name} --image=acme/tools --restart=Never --command -- sh -c '{script}'"
        )

        assert status in console(create, "wait 30s", f"kubectl get pod {name}")
