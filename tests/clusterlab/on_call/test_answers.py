"""An answer points at each faulty object and at a row that showed it, and a wrong one is met with evidence."""

import pytest

from clusterlab.on_call.answers import Finding, mark_answer
from clusterlab.on_call.excerpts import GAP
from clusterlab.on_call.models import Investigation
from tests.support.server.on_call import Responder, link_to

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]


def mark(learner, *pointed):
    findings = [Finding(**learner.point(*each)) for each in pointed]
    return mark_answer(learner.investigation, findings)


def test_a_row_counts_if_it_shows_the_fault_or_its_symptom_on_the_faulty_object():
    learner = Responder(link_to("cant-pay", "selector-typo"))
    learner.enter("kubectl describe service pay", "kubectl get services")

    assert mark(learner, ("Service/default/pay", "Selector:"))["is_right"]
    assert mark(learner, ("Service/pay", "Endpoints:"))["is_right"]
    assert not mark(learner, ("Service/pay", "TargetPort:"))["is_right"]
    assert not mark(learner, ("Service/pay", "ClusterIP   "))["is_right"]
    assert not mark(learner, ("Service/cart", "Selector:"))["is_right"]
    assert not mark(learner, ("Service/pay", "Selector:"), ("Service/web", "Selector:"))["is_right"]


def test_a_wrong_answer_is_met_with_what_clears_its_object_and_what_shows_the_fault():
    learner = Responder(link_to("cant-pay", "wrong-port")).enter("kubectl get pods")
    port = learner.investigation.variables["port"]
    pod = learner.point("", "pay-")["rows"][0].split()[0]

    answer = learner.review(f"Pod/default/{pod}", pod)["answer"]

    alibi, fault = answer["rebuttals"]
    assert (alibi["object"], alibi["rows"][1].split()[:2]) == ("Deployment/pay", ["pay", "2/2"])
    assert (fault["object"], fault["rows"][0].split()) == (
        "Service/pay",
        ["TargetPort:", f"{port}/TCP"],
    )


def test_two_faults_both_have_to_be_named_each_with_its_own_row():
    learner = Responder(link_to("flaky-shop", "busy-afternoon"))
    learner.enter("kubectl describe service cart", "kubectl get deployment pay")
    cart, pay = ("Service/cart", "Selector:"), ("Deployment/pay", "1/1")

    half = mark(learner, cart)

    assert (half["is_right"], [e["object"] for e in half["rebuttals"]]) == (False, [pay[0]])
    assert mark(learner, cart, (pay[0], cart[1]))["unproven"] == [pay[0]]
    assert mark(learner, pay, cart)["is_right"]


def test_a_row_counts_even_if_it_was_cut_from_the_stored_output():
    learner = Responder(link_to("restarting-pods", "low-default"))
    line = learner.execute("kubectl describe pods")
    stored = learner.end(line).investigation.lines.get().output
    row = next(each for each in line["output"].split("\n") if "CrashLoopBackOff" in each)

    assert GAP in stored
    finding = Finding("Deployment/cart", line["key"], [row])
    assert mark_answer(learner.investigation, [finding])["is_right"]


def test_an_answer_from_the_former_quiz_keeps_its_verdict():
    learner = Responder(link_to("cant-pay", "selector-typo"))
    learner.answer()

    Investigation.objects.update(
        answer={"object": "Service/pay", "fault": "selector", "is_right": True}
    )

    assert learner.state()["review"]["verdicts"]["explained"]
