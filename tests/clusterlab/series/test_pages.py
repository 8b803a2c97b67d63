"""The pages around the week's days, and the week's part in the next step and in a learner's data."""

import gzip
import json
import re

import pytest
from django.test import Client
from django.utils import timezone
from django.utils.html import strip_tags

from clusterlab.accounts.models import OwnedLab, Person
from clusterlab.content.tasks.fresh_lab import open_fresh_lab
from clusterlab.content.week import registry
from clusterlab.labs.first_frame import take_frame
from clusterlab.lessons.models import Run
from clusterlab.practice import history
from clusterlab.practice.models import GRADED, Attempt, AttemptTask
from clusterlab.practice.task_labs import delete_task_labs
from clusterlab.runtime.models import Lab
from simulation.lab.genesis import Genesis
from simulation.scenarios.runner import Snapshot
from tests.support.server.candidate import Candidate, run_jobs
from tests.support.server.on_call import Responder
from tests.support.server.week import OWN_LINE, win_day

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
LESSON = "a-node-dies"


def next_label(client: Client) -> str:
    return client.get("/").context["step"].label


def ending_label(client: Client, query: str = "") -> str:
    page = client.get(f"/lesson/{LESSON}{query}").text
    return json.loads(re.findall(r'id="lesson"[^>]*>(.*?)</script>', page)[0])["next"]["label"]


def finish_lesson(client: Client, name: str, **fields: str) -> None:
    client.post(f"/lesson/{name}/start", {"play": "1", **fields})
    Run.objects.filter(lesson=name).update(step="", phase="", done_at=timezone.now())


def finish_week(client: Client) -> None:
    win_day(client, "friday")
    Responder("/night", client, after="friday").review()


def placement(frame: dict) -> list[tuple[str, str]]:
    pods = frame["tables"]["pod"].values()
    return sorted((e["app"], e["node"]) for e in pods if e["app"] in ("web", "cart", "pay"))


def stored_frame(lab: Lab) -> dict:
    genesis = Genesis(lab.seed, lab.scenario, lab.content, lab.born_at)
    return take_frame(Snapshot(genesis, bytes(lab.checkpoints.get().content)).thaw())


def nodes_by_pod(frame: dict) -> dict[str, str]:
    return {key: each["node"] for key, each in frame["tables"]["pod"].items()}


def test_a_newcomers_first_click_opens_a_lab_at_the_frame_and_leaves_them_unknown(client):
    shown = client.get("/first-frame").json()

    address = client.post("/week/lab").json()["address"]

    lab = Lab.objects.get()
    assert lab.id in address and lab.reached == shown["at"]
    assert nodes_by_pod(stored_frame(lab)) == nodes_by_pod(shown)
    assert not Person.objects.exists()


def test_a_learners_click_opens_their_own_shop_and_changes_nothing_on_the_home_page(client):
    win_day(client, "sunday")
    client.post("/week/frame")
    run_jobs("tasks")
    shown = json.loads(gzip.decompress(client.post("/week/frame").content))

    id = client.post("/week/lab").json()["address"].split("/")[3].partition("?")[0]

    assert nodes_by_pod(stored_frame(Lab.objects.get(id=id))) == nodes_by_pod(shown)
    assert not OwnedLab.objects.exists()
    assert next_label(client) == "Start Monday"


def test_the_live_shop_counts_toward_the_hourly_limit_of_labs(client, settings):
    settings.LABS_PER_HOUR = 1
    client.post("/week/lab")

    response = client.post("/week/lab")

    assert (response.status_code, Lab.objects.count()) == (429, 1)
    assert "too many labs" in response.json()["error"]


def test_only_sundays_receipt_leads_to_the_vote_which_leads_to_monday(client):
    assert client.get("/week/vote").url == "/week"
    nights = {}
    for day in ("saturday", "sunday", "friday"):
        win_day(client, day)
        page = client.post("/week/start", {"day": day}, follow=True).context["page"]
        nights[day] = page["level"]["day"]["night"]

    assert nights["saturday"] is nights["friday"] is None
    page = client.post(nights["sunday"]["start"], follow=True).text
    assert 'class="primary" name="day" value="monday"' in page
    assert client.get("/week/shop").context["step"].start == "/night"


def test_after_monday_the_pieces_on_offer_dont_give_the_answer_away(client):
    def offer(day):
        level = client.post("/week/start", {"day": day}, follow=True).context["page"]["level"]
        return level["day"]["piece"], [each["name"] for each in level["pieces"] if each["about"]]

    assert offer("monday") == ("autoscaler", ["replicas", "spread", "autoscaler"])
    piece, tray = offer("tuesday")
    assert piece is None and len(tray) == 7
    assert offer("thursday") == offer("friday") == (None, tray)


def test_a_newcomer_sees_saturdays_own_shop_and_one_button_that_stops_payments(client):
    saturday = take_frame(open_fresh_lab(registry.build_task(registry.all_days()[0])))

    page = client.get("/").text

    assert placement(client.get("/first-frame").json()) == placement(saturday)
    assert page.count('class="primary"') == 1
    assert f'class="primary" name="off" value="{dict(placement(saturday))["pay"]}"' in page


def test_the_next_step_follows_the_week_to_its_end(client):
    assert next_label(client) == "Start the week"

    win_day(client, "saturday")
    client.post("/week/start", {"day": "saturday"})
    assert next_label(client) == "Start Sunday"

    url = client.post("/week/start", {"day": "monday", "shop": "known"}).url
    assert next_label(client) == "Start Sunday"

    typed = [{"at": 60, "line": "kubectl get pods", "file": ""}]
    AttemptTask.objects.filter(attempt=url.split("/")[3]).update(commands=typed)
    step = client.get("/").context["step"]
    assert step.label == "Continue Monday"
    assert client.get(step.href).url == url

    AttemptTask.objects.update(commands=[])
    win_day(client, "friday")
    assert next_label(client) == "Take the 3 a.m. alert"

    finish_week(client)
    assert next_label(client) == "Start lesson 4"


def test_a_lesson_from_a_receipt_leads_back_to_the_week_and_then_to_the_course(client):
    finish_lesson(client, "container-or-virtual-machine")
    win_day(client, "saturday")
    assert 'name="from" value="week"' in client.get(f"/lesson/{LESSON}?from=week").text

    finish_lesson(client, LESSON, **{"from": "week"})
    assert ending_label(client) == next_label(client) == "Start Sunday"

    finish_week(client)
    assert client.get("/week/shop").context["step"].label == "Start lesson 2"


def test_a_lesson_that_was_begun_earlier_leads_back_to_the_week_too(client):
    win_day(client, "saturday")
    finish_lesson(client, LESSON)
    assert ending_label(client) == next_label(client) == "Start lesson 8"

    assert ending_label(client, "?from=week") == next_label(client) == "Start Sunday"


def test_the_end_of_the_week_does_not_go_back_to_lesson_1_after_lesson_7(client):
    finish_lesson(client, LESSON, **{"from": "week"})
    finish_week(client)

    assert client.get("/week/shop").context["step"].label == "Start lesson 8"


def test_the_week_lists_every_day_and_offers_a_known_good_shop_for_today(client):
    win_day(client, "saturday")

    page = client.get("/week").text

    days = page.split('<li class="panel"')[1:]
    assert ["data-won" in each for each in days] == [True] + [False] * 6
    assert ['value="known"' in each for each in days] == [False, True] + [False] * 5
    assert re.findall(r'class="primary">([^<]+)', page) == ["Start Sunday"]


def test_a_win_that_was_stored_without_a_receipt_gets_one_without_numbers(client):
    win_day(client, "sunday")

    page = client.post("/week/start", {"day": "sunday"}, follow=True).context["page"]

    receipt = page["level"]["day"]["receipt"]
    assert (receipt["outcome"], receipt["trials"]) == ("won", [])


def test_a_day_that_was_only_looked_at_opens_with_the_shop_won_since(client):
    Candidate(day="sunday", client=client).open()

    shop = win_day(client, "saturday")

    assert Candidate(day="sunday", client=client).row.task.files["shop.yaml"] == shop


def test_a_worker_draws_the_learners_own_shop(client):
    win_day(client, "saturday")
    assert 'data-frame="/week/frame"' in client.get("/").text

    assert client.post("/week/frame").status_code == 202
    run_jobs("tasks")

    frame = json.loads(gzip.decompress(client.post("/week/frame").content))
    assert [app for app, _ in placement(frame)].count("pay") == 2


def test_there_is_no_shop_before_the_first_win(client):
    assert client.get("/week/shop").url == client.post("/week/shop").url == "/week"
    assert client.get("/week/shop.yaml").status_code == 404
    assert client.post("/week/frame").status_code == 404


def test_the_idea_waits_for_friday_and_the_file_marks_only_the_learners_lines(client):
    win_day(client, "thursday")
    assert "You wrote the rules" not in client.get("/week/shop").text

    shop = win_day(client, "friday")
    response = client.get("/week/shop")

    own = "\n".join(line for line, is_own in response.context["lines"] if is_own)
    assert "You wrote the rules" in response.text
    assert OWN_LINE in own and "preStop" in own and "image:" not in own
    assert "readinessProbe" not in own and "PodDisruptionBudget" not in own
    assert client.get("/week/shop.yaml").text == shop
    assert '?from=week">Priority</a> <b>Customers come before reports.' in response.text
    assert "ingress-nginx, which was retired" in client.get("/week/shop").text


def test_the_file_marks_one_line_for_someone_who_only_changed_one(client):
    shop = win_day(client, "saturday")
    AttemptTask.objects.update(won_shop=shop.removeprefix(f"{OWN_LINE}\n"))

    lines = client.get("/week/shop").context["lines"]

    assert [line for line, is_own in lines if is_own] == ["  replicas: 2"]
    assert [each["piece"] for each in client.get("/week/shop").context["rules"]] == ["Replicas"]


def test_the_shop_opens_in_a_free_lab_with_its_file_and_the_weeks_images(client):
    shop = win_day(client, "friday")

    url = client.post("/week/shop").url

    lab = OwnedLab.objects.get().link.lab
    genesis = Genesis(lab.seed, lab.scenario, lab.content, lab.born_at)
    universe = Snapshot(genesis, bytes(lab.checkpoints.get().content)).thaw()
    pods = take_frame(universe)["tables"]["pod"].values()
    assert client.get(url).status_code == 200
    assert universe.world.outside.files["shop.yaml"] == shop
    assert {each["phase"] for each in pods if each["app"] == "web"} == {"Running"}


def test_opening_too_many_labs_is_refused_on_the_shops_page(client, settings):
    win_day(client, "saturday")
    settings.LABS_PER_HOUR = 0

    response = client.post("/week/shop")

    assert (response.status_code, OwnedLab.objects.count()) == (429, 0)
    assert "too many labs" in response.text


def test_an_exam_closes_the_week_until_it_is_submitted(client):
    win_day(client, "saturday")
    requests = [
        (client.get, each) for each in ("/week", "/week/shop", "/week/shop.yaml", "/week/vote")
    ]
    requests += [(client.post, each) for each in ("/week/shop", "/week/frame", "/week/lab")]

    exam = Candidate("exam", client)
    assert {send(url).status_code for send, url in requests} == {409}
    assert "/week/start" not in client.get("/").text

    exam.act("submit")
    assert 409 not in {send(url).status_code for send, url in requests}


def test_the_week_outlives_its_labs_follows_a_transfer_and_is_erased(client):
    shop = win_day(client, "saturday")
    delete_task_labs(Attempt.objects.all())
    other = Client()

    other.post("/course/enter", {"code": client.post("/course/code").context["code"]})
    assert other.get("/week/shop.yaml").text.endswith(shop)

    other.post("/course/forget")
    assert not AttemptTask.objects.exists()
    assert next_label(client) == "Start the week"


def test_days_stay_out_of_the_lists_and_scores_of_practice(client):
    win_day(client, "saturday")
    Attempt.objects.update(finished_at=timezone.now())
    AttemptTask.objects.update(status=GRADED, points=1)
    client.post("/week/start", {"day": "sunday"})

    page = client.get("/learned")

    assert client.get("/tasks").context["running"] == []
    assert (page.context["past"], page.context["topic_scores"]) == ([], [])
    assert history.best_scores(Attempt.objects.first().person) == {}
    assert "Seven days to Black Friday 1 / 7" in strip_tags(page.text)
