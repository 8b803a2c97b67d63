"""Why? names a Helm command, and the values that it changed."""

import pytest

from simulation.lab import queries
from simulation.why.story import describe_story
from tests.narration.stories import JournaledLab

pytestmark = pytest.mark.slow
INSTALL = "helm install shop clusterlab/shop --set replicaCount=6; wait 30"
UPGRADE = "helm upgrade shop clusterlab/shop"
RUSH = "load 500/s http://helm.shop.local/; wait 20"
LOST = (
    "`helm upgrade` left out `replicaCount`, so it went from `6` back to the chart’s default, `1`."
)


def play(*lines):
    return JournaledLab("empty").play("; ".join([INSTALL, *lines]))


def sentences(lab, about="outage"):
    return {each["phase"]: each["sentences"] for each in describe_story(lab.story(about), str)}


def values_behind(lab, kind, key):
    chain = queries.answer(lab.lab, {"ask": "why", "kind": kind, "key": key})["chain"]
    return [(e["key"], e["params"]["value"]) for cause in chain for e in cause.get("values", ())]


def test_an_outage_names_the_command_and_the_value_that_it_lost():
    story = sentences(play(RUSH, f"{UPGRADE} --set image.tag=1.5; wait 20"))

    assert story["Command"][0].startswith(f"It started with `{UPGRADE} --set image.tag=")
    assert story["Values"] == [LOST, "`helm upgrade` set `image.tag` to `1.5`."]


def test_a_value_that_was_lost_before_the_rush_is_its_earlier_cause():
    story = sentences(play(f"{UPGRADE} --set image.tag=1.5; wait 60", RUSH))

    assert story["Earlier cause"][1] == LOST


def test_a_stuck_upgrade_blames_its_tag_and_not_the_install():
    lab = play(f"{UPGRADE} --reuse-values --set image.tag=9.9; wait 30")

    story = sentences(lab, "Deployment/default/shop-web")

    assert story["Values"] == ["`helm upgrade` set `image.tag` to `9.9`."]
    assert "Earlier cause" not in story


def test_two_bad_upgrades_lead_to_the_history_because_a_bare_rollback_restores_the_first():
    lab = play(*(f"{UPGRADE} --set image.tag={tag}; wait 30" for tag in ("9.8", "9.9")))

    advice = sentences(lab, "Deployment/default/shop-web")["Now"][1]

    assert "`helm history shop`" in advice and "helm rollback" not in advice


def test_a_single_old_pod_is_named_in_the_singular():
    lab = play(f"{UPGRADE}; wait 60", f"{UPGRADE} --set image.tag=9.9; wait 30")

    story = sentences(lab, "Deployment/default/shop-web")

    assert story["Now"][0].endswith("so one old shop-web pod stays.")


def test_helm_is_not_blamed_for_what_kubectl_did_to_its_objects():
    lab = play("kubectl set image deploy/shop-web web=shop.local/web:9.9; wait 30")

    story = sentences(lab, "Deployment/default/shop-web")

    assert "Values" not in story and "kubectl rollout undo" in story["Now"][1]
    assert values_behind(lab, "Deployment", "default/shop-web") == []


def test_an_object_s_causes_name_only_the_values_that_changed_it():
    lab = play(f"{UPGRADE} --set ingress.host=new.shop.local; wait 30")

    assert values_behind(lab, "Deployment", "default/shop-web") == [
        ("helm-value-lost", "replicaCount")
    ]
    assert values_behind(lab, "Ingress", "default/shop-web") == [("helm-value-set", "ingress.host")]
