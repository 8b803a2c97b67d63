"""The graph of an alert, and the two times in its review."""

import pytest

from clusterlab.on_call.graph import list_harm
from clusterlab.runtime.models import Lab
from simulation.scenarios.monitor import Sample
from tests.support.server.on_call import Responder, link_to

PAY = "shop.local/pay"
REPAIR = "kubectl set selector service pay app=pay"
uses_a_host = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def errors(samples):
    """Return a route's error rates, without repeats."""
    rates = [percent for _, percent, _ in samples]
    return [each for n, each in enumerate(rates) if n == 0 or rates[n - 1] != each]


@pytest.mark.parametrize(
    ("series", "spells"),
    [
        ({"a": [(0, 0, 10)]}, []),
        ({"a": [(0, 100, 10), (3, 0, 10)]}, [(0, 3)]),
        ({"a": [(0, 5, 10), (20, 0, 10)], "b": [(0, 0, 10), (15, 0, 900), (40, 0, 10)]}, [(0, 40)]),
        ({"a": [(0, 5, 10), (20, 0, 10), (50, 5, 10), (52, 0, 10)]}, [(0, 20)]),
        ({"a": [(0, 5, 10), (20, 0, 10), (50, 5, 10)]}, [(0, 20), (50, 100)]),
    ],
)
def test_harm_counts_errors_and_long_waits_but_not_a_later_blip(series, spells):
    samples = {
        name: [Sample(1000 * s, *rest) for s, *rest in rows] for name, rows in series.items()
    }

    assert list_harm(samples, 100_000) == [(1000 * a, 1000 * b) for a, b in spells]


class TestWithALab:
    pytestmark = uses_a_host

    def test_the_alert_opens_with_the_time_before_it_and_each_changes_author(self):
        state = Responder(link_to("cant-pay", "selector-typo")).state()

        [fault] = [at for at, percent, _ in state["routes"][PAY] if percent][:1]
        assert errors(state["routes"][PAY]) == [0, 100]
        assert errors(state["routes"]["shop.local/"]) == [0]
        assert any(
            each["by"] in ("ci", "shop-team", "platform-team") and 0 <= fault - each["at"] < 15_000
            for each in state["changes"]
        )

    def test_the_graph_follows_an_undo(self):
        learner = Responder(link_to("cant-pay", "selector-typo")).enter(REPAIR)
        assert errors(learner.graph()["routes"][PAY]) == [100, 0]
        assert [each["text"] for each in learner.state()["own_changes"]] == [REPAIR]

        learner.undo()
        learner.enter("kubectl get pods")

        assert errors(learner.graph()["routes"][PAY]) == [100]
        assert learner.state()["own_changes"] == []

    def test_a_mitigation_and_a_repair_are_timed_separately_and_outlast_the_lab(self):
        learner = Responder(link_to("unhealthy-node", "no-power"))
        learner.enter("kubectl scale deployment pay --replicas=2", *["kubectl get pods"] * 5)
        learner.enter("power-on worker-2")
        learner.graph(is_final=True, status=409)

        review, graph = learner.review(), learner.graph(is_final=True)
        Lab.objects.all().delete()

        assert 0 < graph["recovered_after"] < 60_000 <= review["removed_after"]
        assert learner.graph(is_final=True) == graph

    def test_an_answer_before_the_recovery_still_gets_its_time(self):
        learner = Responder(link_to("unhealthy-node", "no-power")).enter("power-on worker-2")

        review = learner.review()

        assert learner.graph(is_final=True)["recovered_after"] > review["removed_after"]

    def test_a_repair_has_its_time_in_the_journal_however_late_its_line_ends(self):
        learner = Responder(link_to("cant-pay", "selector-typo"))
        repair = learner.execute("kubectl set selector service pay app=pay; sleep 30")

        review = learner.enter(*["kubectl get pods"] * 3).end(repair).review()

        assert review["removed_after"] <= learner.graph(is_final=True)["recovered_after"] < 10_000

    def test_responses_from_the_wrong_app_are_no_recovery(self):
        learner = Responder(link_to("cant-pay", "selector-typo"))
        learner.enter("kubectl set selector service pay app=cart", "kubectl get pods")

        review = learner.enter("kubectl set selector service pay app=pay").review()

        assert learner.graph(is_final=True)["recovered_after"] >= review["removed_after"] > 10_000

    def test_a_workaround_doesnt_remove_the_cause(self):
        learner = Responder(link_to("no-effect", "rival-autoscaler"))
        learner.enter("""kubectl patch hpa cart -p '{"spec":{"minReplicas":8,"maxReplicas":8}}'""")

        review = learner.review()

        assert (review["verdicts"]["restored"], review["removed_after"]) == (True, None)
        assert "repair" not in review["lines"][0]["marks"]

    def test_a_leftover_cordon_doesnt_hide_that_the_cause_was_removed(self):
        learner = Responder(link_to("unhealthy-node", "no-power"))

        review = learner.enter("kubectl cordon worker-2", "power-on worker-2").review()

        assert review["removed_after"] is not None
        assert not review["verdicts"]["intact"]

    def test_a_learner_who_gives_up_gets_neither_time(self):
        learner = Responder(link_to("cant-pay", "selector-typo")).enter("kubectl get pods")

        assert learner.review()["removed_after"] is None
        graph = learner.graph(is_final=True)
        assert graph["was_hurt"]
        assert "recovered_after" not in graph
