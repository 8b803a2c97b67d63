"""The chaos test shares the lab's doubts about an unknown app, and follows its annotations."""

from pathlib import Path

import pytest
import yaml

pytestmark = pytest.mark.slow
MANIFESTS = (Path(__file__).parents[1] / "kube" / "own_app.yaml").read_text()
API = "billing/Deployment/api"


def own_app(text=MANIFESTS, **annotations):
    objects = list(yaml.safe_load_all(text))
    for each in objects:
        each.get("spec", {}).get("template", {}).get("spec", {}).pop("nodeSelector", None)
        if (each["kind"], each["metadata"]["name"]) == ("Deployment", "api"):
            each["metadata"]["annotations"] = {
                f"clusterlab/{name.replace('_', '-')}": value for name, value in annotations.items()
            }
    return objects


def api_cell(table, failure):
    return next(each for each in table["failures"] if each["id"] == failure)["cells"][API]


def advice(table):
    changes = (each for fix in table["fixes"] if fix["app"] == API for each in fix["changes"])
    return [each["text"] for each in changes if "Replicas" in str(each["field"])]


def test_a_database_outage_only_fails_an_app_that_is_known_to_need_it(run):
    failure = "rollout/billing/StatefulSet/postgres"
    guessed = run(own_app(), "rollout")
    described = run(own_app(needs="DB_HOST"), "rollout")

    assert api_cell(guessed, failure)["cause"]["key"] == "assumed-dependency"
    assert not any("names" in each for each in guessed["warnings"])
    assert (
        api_cell(described, failure)["status"] == "failed" and api_cell(described, failure)["lost"]
    )


def test_a_wrong_port_and_a_wrong_host_are_warnings_until_they_are_confirmed(run):
    text = MANIFESTS.replace("targetPort: 8000", "targetPort: 8080")
    text = text.replace("DB_HOST: postgres", "DB_HOST: postgress")
    table = run(own_app(text), "traffic")
    warnings = " ".join(each for each in table["warnings"] if each in table["doubts"])
    described = run(own_app(text, port="8000"), "traffic")

    assert "port 8080" in warnings and "`postgress`" in warnings
    assert next(each for each in described["apps"] if each["key"] == API)["broken"]


def test_advice_about_capacity_says_when_it_rests_on_a_guess(run):
    load = "150/s invoices.example.org/"
    [guessed] = advice(run(own_app(), "traffic", load=load))
    [described] = advice(run(own_app(requests_per_core="200"), "traffic", load=load))

    assert "rests on a guess" in guessed and "200 requests per second per core" in guessed
    assert "guess" not in described
    assert not advice(run(own_app(requests_per_core="2000"), "traffic", load=load))


def test_advice_names_the_data_store_and_leads_with_the_fix(run):
    table = run(own_app(needs="DB_HOST"), "drain")
    changes = (each for fix in table["fixes"] if fix["app"] == API for each in fix["changes"])
    [text] = (each["text"] for each in changes if "accept-outage" in str(each["field"]))
    assert text.startswith("`api` fails whenever `postgres-0` is down. To prevent that,")
