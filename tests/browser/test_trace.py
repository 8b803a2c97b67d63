"""Trace a command from the story, and repeat it without the scheduler."""

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.slow


def trace_first_event(visitor):
    event = visitor.story("#story > ol > li").last
    event.get_by_role("button").click()
    event.get_by_role("button", name="Trace").click()


def test_a_trace_shows_who_places_a_pod_and_what_happens_without_it(visit):
    visitor = visit().open_lab()
    page, trace = visitor.page, visitor.page.locator("#trace")
    visitor.kubectl("scale deployment pay --replicas=2")
    trace_first_event(visitor)
    expect(trace.locator("[data-step=write]")).to_have_count(7)
    for _ in range(3):
        trace.get_by_role("button", name="Next", exact=True).click()
    details = trace.get_by_role("region", name="kube-scheduler")
    expect(details).to_contain_text("nodeName: worker-2")
    expect(details).to_contain_text("2 of 3 members")
    assert visitor.axe_violations() == []

    trace.get_by_role("button", name="What if this component is down?").click()
    expect(trace.locator("[data-step=stop]")).to_contain_text("No kube-scheduler is active")
    expect(trace.locator("[data-step=write]")).to_have_count(3)
    trace.get_by_role("button", name="Try it without etcd").click()
    expect(trace.locator("[data-step=stop]")).to_contain_text("quorum")
    trace.get_by_role("button", name="Try it without etcd").click()
    expect(trace.locator("[data-step=write]")).to_have_count(7)
    page.get_by_role("tab", name="Cluster").click()
    expect(page.locator("[data-node=worker-2] [data-key^='default/pay-']")).to_be_visible()


def test_a_forecast_loses_its_mark_when_it_happens_and_goes_when_it_is_prevented(visit):
    visitor = visit().open_lab()
    rows = visitor.page.locator("#trace li")
    noticed, evicted = (rows.filter(has_text=e) for e in ("was marked NotReady", "was evicted"))
    visitor.power_off("worker-3")
    trace_first_event(visitor)
    expect(noticed).to_contain_text("Forecast")
    assert visitor.axe_violations() == []

    visitor.advance(70)
    expect(noticed).not_to_contain_text("Forecast")
    expect(evicted).to_contain_text("Forecast")
    visitor.power_on("worker-3")
    expect(evicted).to_have_count(0)
    expect(noticed).to_be_visible()
