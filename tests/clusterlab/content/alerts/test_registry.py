"""The bundled alerts' files, and the case that a seed picks."""

from collections import Counter
from pathlib import Path

import pytest

from clusterlab.content.alerts import registry
from clusterlab.content.alerts.loader import build_case, expand_command
from clusterlab.content.alerts.proof import find_causes
from clusterlab.content.alerts.validation import find_mistakes
from clusterlab.content.problems import InvalidContent


@pytest.mark.parametrize("folder", find_causes(registry.ALERTS_DIR), ids=lambda each: each.name)
def test_a_cause_can_be_explained_and_repaired_with_its_alerts_choices(folder: Path) -> None:
    assert list(find_mistakes(build_case(folder, 1))) == []


def test_seeds_pick_each_of_an_alerts_four_or_more_causes() -> None:
    for alert in registry.list_alerts():
        picked = Counter(registry.cause_for(alert.name, seed) for seed in range(200))

        assert len(picked) == len(alert.causes) >= 4
        assert min(picked.values()) > 10


def test_four_causes_are_easy() -> None:
    causes = [cause for alert in registry.list_alerts() for cause in alert.causes]

    assert sum(each.is_easy for each in causes) == 4


def test_a_new_cause_only_changes_the_seeds_that_it_takes(monkeypatch: pytest.MonkeyPatch) -> None:
    before = [registry.cause_for("cant-pay", seed) for seed in range(100)]
    monkeypatch.setattr(registry, "_list_causes", lambda alert: ["new", *sorted(set(before))])

    after = [registry.cause_for("cant-pay", seed) for seed in range(100)]

    assert {new for old, new in zip(before, after, strict=True) if old != new} == {"new"}


def test_a_seeds_value_is_the_same_in_the_commands_and_in_both_languages() -> None:
    case = registry.load_case("cant-pay", "selector-typo", 1)
    selector = case.breaks[0].split()[-1]

    assert selector != "app={label}"
    assert all(f"`{selector}`" in each.cause for each in case.texts.values())


@pytest.mark.parametrize(("alert", "cause"), [("cant-pay", "../cant-pay"), ("..", "wrong-port")])
def test_an_unknown_name_is_refused(alert: str, cause: str) -> None:
    with pytest.raises(InvalidContent, match="named"):
        registry.load_case(alert, cause, 1)


def test_alternatives_expand_and_a_shells_own_pipe_stays() -> None:
    assert expand_command("kubectl get <pods|nodes> | grep <a|b>") == [
        "kubectl get pods | grep a",
        "kubectl get pods | grep b",
        "kubectl get nodes | grep a",
        "kubectl get nodes | grep b",
    ]
