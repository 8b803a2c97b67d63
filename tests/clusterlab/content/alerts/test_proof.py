"""The proof of alerts. CI plays one cause of each alert, and `make lessons` plays them all."""

import shutil
from pathlib import Path

import pytest
from msgspec.structs import replace

from clusterlab.content.alerts import loader, proof
from clusterlab.content.alerts.loader import cause_folders
from clusterlab.content.alerts.registry import ALERTS_DIR, alert_folders, load_case
from clusterlab.content.alerts.schema import Answer, LazyFix, Witness
from clusterlab.content.alerts.validation import find_mistakes
from clusterlab.content.prove import report


@pytest.fixture(autouse=True)
def one_seed(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(loader, "SEEDS", range(1, 2))


@pytest.mark.slow
@pytest.mark.parametrize("alert", alert_folders(), ids=lambda each: each.name)
def test_an_alerts_first_cause_passes(alert: Path) -> None:
    causes, tries_harms = cause_folders(alert)[:1], alert.name == "cant-pay"

    assert proof.prove_alerts(causes, lambda line: None, tries_harms=tries_harms) == []


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"lesson": "none"}, "no lesson"),
        ({"answer": Answer([])}, "no objects"),
        ({"repair": ["kubectl delete service pay"]}, "nobody has to type it"),
        ({"clues": {"port": [Witness("Service/pay", field="spec[")]}}, "not a JSONPath"),
        ({"clues": {"port": [Witness("Service/pay")]}}, "exactly one of"),
        ({"clues": {"port": [Witness("pay", log="listening")]}}, "names an object"),
        ({"intact": {"unworded": "true"}}, '"intact/unworded" is missing'),
    ],
)
def test_a_mistake_in_the_files_is_reported(changes: dict[str, object], expected: str) -> None:
    case = replace(load_case("cant-pay", "wrong-port", 1), **changes)

    assert expected in next(find_mistakes(case))


@pytest.mark.slow
def test_each_broken_promise_is_reported() -> None:
    case = load_case("cant-pay", "wrong-port", 1)
    spoiled = replace(
        case,
        clues={"always": [Witness(printed="Selector")], "never": [Witness("Service/pay", "none")]},
        answer=Answer(["Service/db"]),
        also=[[*case.repair, "kubectl cordon worker-1"]],
        lazy=[LazyFix(case.repair, "restored"), LazyFix(case.repair, "intact")],
    )

    failures = "\n".join(proof.Trial(spoiled).find_failures())

    assert 'doesn\'t print the clue "never"' in failures
    assert "Service/db isn't an object that a learner can blame" in failures
    assert "Service/pay has no field none" in failures
    assert "`worker-1` isn’t available" in failures
    assert failures.count("After the lazy fix") == 2


@pytest.mark.slow
def test_a_fault_that_needs_no_repair_is_reported() -> None:
    case = replace(load_case("cant-pay", "wrong-port", 1), restored="true")

    assert "Left alone, service is restored" in next(proof.Trial(case).find_failures())


@pytest.mark.slow
def test_an_alert_that_the_blind_script_cures_fails(tmp_path: Path) -> None:
    def other_causes(folder: str, names: list[str]) -> list[str]:
        kept = ("restarting-pods", "crashing-version")
        return [each for each in names if Path(folder, each).is_dir() and each not in kept]

    shutil.copytree(ALERTS_DIR, tmp_path / "alerts", ignore=other_causes)
    lines: list[str] = []

    assert report([str(tmp_path / "alerts")], lines.append)
    assert lines[-2].endswith("restores service for 1 of 1 causes. The limit is 1/2 of them.")


@pytest.mark.slow
@pytest.mark.parametrize(
    "cause", ["unhealthy-node/stopped-kubelet", "restarting-pods/killing-probe"]
)
def test_a_cause_that_a_restart_or_a_full_rollback_cures_has_to_say_so(
    tmp_path: Path, cause: str
) -> None:
    shutil.copytree(ALERTS_DIR, tmp_path / "alerts")
    file = tmp_path / "alerts" / cause / "cause.yaml"
    file.write_text(file.read_text().replace("cured_blindly: true\n", ""))

    [problem] = proof.prove_alerts([file.parent], lambda _: None, tries_harms=False)

    assert "cured_blindly" in str(problem)
