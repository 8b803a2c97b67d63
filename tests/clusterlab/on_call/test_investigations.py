"""An alert from its start to its review, through the views, a real host and the real queue."""

import json
import re
from datetime import timedelta

import pytest
from django.test import Client
from django.urls import URLResolver, get_resolver
from django.utils import timezone

from clusterlab.accounts import ownership
from clusterlab.accounts.retention import delete_stale_persons
from clusterlab.classroom.live import lab_control
from clusterlab.content.alerts.registry import load_case
from clusterlab.labs.limits import BODY_BYTES_MAX
from clusterlab.on_call import limits
from clusterlab.on_call.models import Line
from clusterlab.on_call.personal_data import export_investigations
from clusterlab.practice import selection
from clusterlab.runtime.models import Lab, Link
from tests.support.server.candidate import TASK, Candidate
from tests.support.server.on_call import Responder, link_to

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
LOOK, REPAIR = "kubectl describe service pay", "kubectl set selector service pay app=pay"
RIGHT = "Service/pay", "Selector:"


@pytest.fixture
def learner():
    return Responder(link_to("cant-pay", "selector-typo"))


def marks(review):
    return [each["marks"] for each in review["lines"]]


def list_routes(patterns):
    for each in patterns:
        if isinstance(each, URLResolver):
            yield from (f"{each.pattern}{route}" for route in list_routes(each.url_patterns))
        else:
            yield str(each.pattern)


def pictures(steps):
    tables, found = {}, {}
    for step in steps:
        for table, key, _, row in step["frame"][1]:
            tables[table] = tables.get(table, {}) | {key: row}
        found[step["key"]] = {
            name: {k: v for k, v in rows.items() if v} for name, rows in tables.items()
        }
    return found


def test_the_review_marks_the_learners_own_lines(learner):
    learner.enter(
        "kubectl get nodes",
        "kubectl rollout restart deploy/pay",
        "kubectl rollout status deploy/pay",
    )
    assert learner.state()["status"] == "firing"
    learner.enter(LOOK, "kubectl scale deploy/cart --replicas=0", REPAIR)
    assert learner.act("poll")["status"] == "checking"
    assert learner.state()["status"] == "restored"

    review = learner.review(*RIGHT)

    assert marks(review) == [[], [], [], ["clue"], ["harm"], ["repair"]]
    assert review["verdicts"] == {"restored": True, "explained": True, "intact": False}
    assert "cart" in " ".join(review["damage"])
    look = review["lines"][3]
    assert [look["output"][start:end][:4] for start, end in look["clues"]] == ["app="]
    assert (review["last_clue"], review["repeats_alert"]) == (look["key"], False)
    steps = learner.replay("own")["steps"]
    at_the_clue = pictures(steps)[look["key"]]
    assert at_the_clue["route"]["shop.local/pay"]["ok"] == 0
    assert at_the_clue["obstacle"]
    assert steps[-1]["failed"] > steps[4]["failed"] > steps[0]["failed"] > 0


def test_a_step_that_the_repair_needed_isnt_called_useless(learner):
    port = """kubectl patch service pay -p '{"metadata":{"labels":{"mine":"yes"}}}'"""
    learner.enter(
        port,
        "kubectl label service web other=yes",
        "kubectl set selector service -l mine=yes app=pay",
    )

    assert marks(learner.review()) == [["repair"], [], ["repair"]]


def test_a_fix_that_takes_time_says_when_it_will_have_worked():
    learner = Responder(link_to("unhealthy-node", "no-power")).enter("power-on worker-2")

    state = learner.state()

    assert state["status"] == "restored"
    assert state["recovers_at"] > Line.objects.get().at


def test_a_change_that_brings_customers_back_is_credited_while_the_alert_continues():
    learner = Responder(link_to("unhealthy-node", "no-power"))

    review = learner.enter("kubectl scale deploy/pay --replicas=2").review()

    assert (marks(review), review["verdicts"]["restored"]) == ([["relief"]], False)


def test_answering_from_the_wrong_app_is_harm_and_the_review_names_that_app(learner):
    review = learner.enter("kubectl set selector service pay app=cart").review()

    assert (marks(review), review["verdicts"]["restored"]) == ([["harm"]], False)
    assert review["damage"] == [
        "Requests for `Service/pay` go to the pods of another app, `Deployment/cart`."
    ]


def test_a_fault_that_was_left_alone_is_reported_once():
    review = Responder(link_to("cant-pay", "wrong-port")).review()

    assert review["damage"] == ["The cause is still there."]


def test_easing_one_of_two_faults_is_credited():
    learner = Responder(link_to("flaky-shop", "busy-afternoon"))

    assert marks(learner.enter("kubectl scale deploy/booking --replicas=0").review()) == [
        ["relief", "harm"]
    ]


def test_an_outage_that_heals_by_itself_still_counts_as_harm(learner):
    review = learner.enter(REPAIR, "kubectl delete pods -l app=web --wait=false").review()

    assert (marks(review), review["verdicts"]["intact"]) == ([["repair"], ["harm"]], True)


def test_a_cause_that_was_explained_and_repaired_from_its_symptom_counts_as_found(learner):
    review = learner.enter("kubectl get endpoints", REPAIR).review("Service/pay", "<none>")

    assert (review["last_clue"], review["repeats_alert"]) == (None, False)


def test_a_lucky_repair_earns_restored_and_brings_the_same_alert_again(learner):
    review = learner.enter(REPAIR).review("Deployment/pay", "updated")

    assert review["verdicts"] == {"restored": True, "explained": False, "intact": True}
    assert (review["last_clue"], review["repeats_alert"]) == (None, True)
    assert learner.review("Service/pay", "updated")["answer"] == review["answer"]
    again = Responder("/on-call", learner.client, alert="cant-pay").investigation
    assert (again.alert, again.cause != "selector-typo") == ("cant-pay", True)


def test_undo_takes_back_one_change_at_a_time_and_keeps_the_lines(learner):
    learner.enter(REPAIR, "kubectl delete deployment cart", LOOK)
    first = learner.investigation.link.lab_id

    learner.undo()
    learner.act("undo", lab=first)

    assert learner.state()["status"] == "restored"
    assert "cart" in learner.execute("kubectl get deployments")["output"]
    learner.undo()
    assert (learner.state()["status"], learner.state()["can_undo"]) == ("firing", False)
    page = learner.client.get(learner.url).context["page"]
    assert [(each["is_undone"], each["shown"]) for each in page["lines"]][::2] == [
        (True, ["Service/default/pay"]),
        (False, ["Service/default/pay"]),
    ]
    review = learner.enter(REPAIR).review(*RIGHT)
    assert marks(review) == [["repair"], ["harm"], [], ["repair"]]
    assert (review["repair"], review["verdicts"]["intact"]) == (review["lines"][-1]["key"], True)
    times = [each["at"] for each in review["lines"]]
    assert times == sorted(set(times))
    assert len(learner.replay("own")["steps"]) == 5


def test_a_change_that_a_closed_page_never_stored_still_counts(learner):
    unsent = learner.execute(REPAIR)

    learner.act("check")
    learner.act("record", **unsent)
    learner.act("record", **unsent)

    assert learner.state()["status"] == "restored"
    assert marks(learner.review()) == [["repair"], []]


def test_nothing_gives_the_cause_away_before_the_hints_or_the_answer(learner):
    case = learner.investigation.case
    text = case.texts["en"]

    def is_sent(words):
        page = json.dumps(learner.client.get(learner.url).context["page"], ensure_ascii=False)
        return words in page

    assert not any(map(is_sent, (case.cause, text.cause, text.hint, text.repair, text.rule)))
    assert (
        learner.client.post(
            f"{learner.url}/replay", {"which": "shortest"}, "application/json"
        ).status_code
        == 409
    )
    assert export_investigations(learner.investigation.person)[0]["cause"] is None
    assert learner.state()["hints"]["start"] is None
    assert learner.act("hint", number=1)["hints"]["start"]["lines"] == ["kubectl get service"]
    learner.act("hint", number=2)
    assert (is_sent(text.hint), is_sent(text.repair)) == (True, False)
    assert [each[:4] for each in learner.enter(LOOK).state()["hints"]["clues"]] == ["app="]
    assert learner.act("hint", number=3)["hints"]["repair"]["lines"] == [REPAIR]
    assert learner.enter(LOOK, REPAIR).review(*RIGHT)["repeats_alert"]


def test_the_shortest_way_shows_a_clue_and_ends_with_the_shop_working(learner):
    assert learner.review()["verdicts"] == {"restored": False, "explained": False, "intact": False}

    steps = learner.replay("shortest")["steps"]

    assert [each["marks"] for each in steps][-3:] == [["clue"], ["repair"], []]
    assert pictures(steps)[steps[-1]["key"]]["route"]["shop.local/pay"]["ok"] > 0


def test_a_huge_output_is_stored_short_with_its_clue(learner):
    line = learner.execute(LOOK)
    noise = "x\0y\n" * 20_000

    learner.act("record", **line | {"output": noise + line["output"] + noise, "at": 10**15})

    [stored] = learner.review()["lines"]
    assert len(stored["output"]) < limits.STORED_OUTPUT_CHARACTERS_MAX
    assert [stored["output"][start:end][:4] for start, end in stored["clues"]] == ["app="]
    assert stored["at"] == line["at"]


@pytest.mark.parametrize("kinds", ["all", "pods,services", "all -A"])
def test_a_whole_cluster_as_json_is_stored_with_its_clue(learner, kinds):
    line = learner.execute(f"kubectl get {kinds} -o json")
    assert len(line["output"]) > BODY_BYTES_MAX

    [stored] = learner.end(line).review()["lines"]

    assert [stored["output"][start:end][:5] for start, end in stored["clues"]] == ['app":']


def test_the_largest_line_that_the_page_sends_fits_in_a_request_and_is_stored_short(learner):
    sizes = learner.client.get(learner.url).context["page"]["limits"]
    line = {name: "\x01" * sizes[name] for name in ("text", "output")}

    learner.end(learner.execute(LOOK) | line | {"shown": ["x" * 400] * sizes["shown"]})

    stored = Line.objects.get()
    assert len(stored.output) < 3 * limits.STORED_OUTPUT_CHARACTERS_MAX
    assert 0 < len("".join(stored.shown)) <= limits.SHOWN_CHARACTERS_MAX


def test_a_case_that_no_process_has_cached_is_loaded_outside_the_transaction(
    learner, slow_work_in_transactions
):
    for act in (lambda: learner.enter(LOOK), learner.answer):
        load_case.cache_clear()
        act()

    assert not slow_work_in_transactions


def test_every_route_of_a_free_lab_is_closed_until_the_answer(learner):
    link = learner.investigation.link
    routes = [each for each in list_routes(get_resolver().url_patterns) if each.startswith("lab/<")]
    paths = [re.sub("<[^>]+>", "1", each.replace("<str:lab_id>", link.lab_id)) for each in routes]
    page, *others = (f"/{each}?k={link.secret}" for each in sorted(paths))
    viewer = link.lab.links.get(role=Link.VIEWER).secret

    assert learner.client.get(page).url == learner.url
    assert Client().get(page.replace(link.secret, viewer)).status_code == 302
    assert {"why", "start-over"} < {each.rpartition("/")[2] for each in paths}
    for path in others:
        assert "explained the alert" in learner.client.post(path).json()["error"], path
    learner.enter(LOOK).review()
    assert learner.client.get(page).status_code == 200
    learner.client.post(f"/lab/{link.lab_id}/start-over?k={link.secret}")
    assert learner.investigation.link.lab_id == link.lab_id


def test_an_instructor_can_visit_an_open_alerts_lab(learner):
    link = lab_control.instructor_link(learner.investigation.link)

    assert Client().get(f"/lab/{link.lab_id}?k={link.secret}").status_code == 200


def test_bad_requests_get_an_error_that_says_what_is_wrong(learner):
    line = learner.execute(LOOK)

    assert "$.at" in learner.act("record", 400, **line | {"at": -1})["error"]
    assert (
        "isn’t part of this alert" in learner.act("record", 400, **line | {"lab": "other"})["error"]
    )
    unsaved = {"object": "Service/pay", "line": line["key"], "rows": []}
    assert "wasn’t saved" in learner.act("answer", 400, findings=[unsaved])["error"]
    assert "didn’t exist" in learner.enter(LOOK).answer("Service/x", "Port", 400)["error"]
    assert "no action to undo" in learner.act("undo", 409, lab=line["lab"])["error"]
    assert Client().get(learner.url).status_code == 404
    assert Client().get("/on-call/cant-pay/0").status_code == 404
    learner.review()
    assert "has ended" in learner.act("record", 409, **line)["error"]


def test_an_exam_closes_on_call(learner, monkeypatch):
    monkeypatch.setattr(selection, "pick_exam", lambda person: [TASK])
    Candidate("exam", learner.client)

    for path in ("/on-call", "/on-call/cant-pay/1", learner.url):
        assert learner.client.get(path).status_code == 409
    assert learner.client.post("/on-call").status_code == 409
    assert "during an exam" in learner.act("poll", 409)["error"]


def test_lines_are_exported_and_erased_with_the_learner(learner):
    learner.enter(LOOK, REPAIR).undo()
    person = learner.investigation.person

    [exported] = export_investigations(person)
    ownership.erase(person)

    assert [each["text"] for each in exported["lines"]] == [LOOK, REPAIR]
    assert (Line.objects.count(), Lab.objects.count()) == (0, 0)


def test_an_investigation_is_deleted_after_a_year(learner):
    learner.enter(LOOK)

    delete_stale_persons(timezone.now() + timedelta(days=360))
    assert Line.objects.count() == 1
    delete_stale_persons(timezone.now() + timedelta(days=370))
    assert Line.objects.count() == 0


def test_a_review_outlasts_its_lab(learner):
    review = learner.enter(LOOK, REPAIR).review(*RIGHT)

    Lab.objects.all().delete()

    assert learner.state()["review"] == review
    assert "Found on your own: 1 of" in learner.client.get("/on-call").text
