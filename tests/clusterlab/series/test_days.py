"""Playing the week's days, through the views and the real queue."""

import gzip
import json
import secrets

import pytest

from clusterlab.content.week import registry
from clusterlab.jobs.models import AHEAD, Job
from clusterlab.labs import results
from clusterlab.practice import actions, task_labs
from clusterlab.practice.models import Attempt, AttemptTask
from clusterlab.runtime import keys
from clusterlab.series.shop_text import read_objects
from simulation.chaos.trial_tree import TrialTree
from simulation.lab.pieces.query import edit_dial
from tests.support.server.candidate import Candidate, run_jobs
from tests.support.server.week import OWN_LINE, win_day

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
PROBE = '{"spec":{"template":{"spec":{"containers":[{"name":"web","readinessProbe":{"tcpSocket":{"port":8080}}}]}}}}'


def fetch(learner, **move):
    response = learner.client.post(f"{learner.url}/1/play", {"id": "1"} | move, "application/json")
    if response.status_code == 202:
        assert run_jobs("tasks")
        return fetch(learner, **move)
    return json.loads(gzip.decompress(response.content))


def play(learner):
    """Return the parts of a try."""
    move = {"do": "try", "id": secrets.token_hex(4)}
    move["disaster"] = fetch(learner, do="opening")["disaster"]
    parts = []
    while not parts or "outcome" not in parts[-1]:
        parts.append(fetch(learner, **move, part=len(parts)))
    return parts


def forget_steps():
    """Make the next test start from nothing."""
    redis = keys.connection()
    redis.delete(*redis.keys(keys.recording("step:*")))


def win_saturday():
    learner = Candidate(day="saturday").open()
    learner.run(
        "kubectl scale deployment pay --replicas=2", "kubectl label deployment pay mine=yes"
    )
    return learner, play(learner)[-1]


def test_a_typed_win_is_saved_to_the_file_and_outlives_its_lab():
    saturday, verdict = win_saturday()
    task_labs.delete_task_labs([saturday.id])

    sunday = Candidate(day="sunday", client=saturday.client)
    known = Candidate(day="sunday", shop="known", client=saturday.client)

    assert [text.strip() for _, text in verdict["saved"]] == [
        "labels:",
        'mine: "yes"',
        "replicas: 2",
    ]
    assert sunday.row.task.files["shop.yaml"] == verdict["shop"]
    assert known.row.task.files["shop.yaml"] == registry.known_shop(1) != verdict["shop"]


def test_a_won_day_reopens_with_its_receipt_in_either_language():
    won, verdict = win_saturday()

    again = Candidate(day="saturday", client=won.client)
    english, korean = (
        again.client.get(f"{again.url}/1", HTTP_ACCEPT_LANGUAGE=each).context["page"]["level"][
            "day"
        ]["receipt"]
        for each in ("en", "ko")
    )

    assert again.id == won.id
    assert english["before"] > 10_000
    assert all(english[key] == verdict[key] for key in ("headline", "cost", "excuse"))
    assert korean["headline"] != verdict["headline"]


def test_a_win_with_a_file_that_doesnt_apply_keeps_the_line_as_a_comment():
    saturday = Candidate(day="saturday").open()
    saturday.save("shop.yaml", f"{registry.known_shop(0)}---\nTODO add a probe\n")
    saturday.run("kubectl scale deployment pay --replicas=2")

    verdict = play(saturday)[-1]

    assert "# TODO add a probe" in [text for _, text in verdict["saved"]]
    assert Candidate(day="sunday", client=saturday.client).open().state()["lab"]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("---\n", "---\nTODO add a probe\n---\n"),
        ("networking.k8s.io/v1\n", "networking.k8s.io/v1beta1\n"),
        ("---\n", "---\napiVersion: v1\nkind: Pod\nmetadata: {name: mine}\n---\n"),
    ],
)
def test_a_stored_win_that_doesnt_apply_still_opens_everywhere(client, old, new):
    shop = win_day(client, "saturday").replace(old, new, 1)
    AttemptTask.objects.update(won_shop=shop)

    sunday = Candidate(day="sunday", client=client).open()
    client.post("/week/frame")
    run_jobs("tasks")

    opened = sunday.row.work.start_snapshot.thaw().world.outside.files["shop.yaml"]
    assert all(line in opened for line in shop.splitlines())
    assert read_objects(opened) == read_objects(registry.known_shop(1))
    assert client.post("/week/frame").status_code == 200
    assert client.post("/week/shop").url.startswith("/lab/")


def test_skipping_ahead_adds_the_missing_pieces_and_says_whose_shop_it_is(client):
    def open_day(name):
        day = Candidate(day=name, client=client)
        return day.row.task.files["shop.yaml"], client.get(f"{day.url}/1").context["page"]

    _, stock = open_day("wednesday")
    win_day(client, "saturday")
    shop, own = open_day("wednesday")
    _, tuesday = open_day("tuesday")

    assert "known good" in stock["task"]["origin"] and "skipped" in own["task"]["origin"]
    assert shop == f"{OWN_LINE}\n{registry.known_shop(4)}"
    assert [text.strip() for _, text in tuesday["level"]["day"]["changes"]] == [
        "image: shop.local/new/web:2.0"
    ]


def test_a_day_that_started_from_the_known_good_shop_continues_from_every_entrance(client):
    win_day(client, "saturday")

    forms = {"shop": "known"}, {}, {"shop": "known"}

    assert len({Candidate(day="sunday", client=client, **each).id for each in forms}) == 1


def test_simultaneous_starts_make_one_attempt(client, monkeypatch):
    win_day(client, "saturday")
    require_room, others = actions.require_room, []

    def start_in_another_tab(request):
        monkeypatch.setattr(actions, "require_room", require_room)
        others.append(Candidate(day="sunday", client=client).id)

    monkeypatch.setattr(actions, "require_room", start_in_another_tab)

    assert [Candidate(day="sunday", client=client).id] == others


@pytest.mark.parametrize(
    ("name", "piece", "apps", "stop"),
    [
        ("saturday", "replicas", ["web"], 3),
        pytest.param("monday", "autoscaler", ["web"], 90, marks=pytest.mark.soak),
        pytest.param("friday", "priority", ["report"], -10, marks=pytest.mark.soak),
    ],
)
def test_a_preview_equals_the_same_trial_in_the_full_test(name, piece, apps, stop):
    learner = Candidate(day=name).open()
    disaster = fetch(learner, do="opening")["disaster"]
    shop = edit_dial(learner.row.task.files["shop.yaml"], piece, apps, stop).text
    learner.save("shop.yaml", shop)
    # What else happened in the learner's lab makes no difference.
    learner.run("kubectl apply -f shop.yaml", "kubectl drain worker-1 --ignore-daemonsets")

    preview = fetch(learner, do="preview", shop=shop, disaster=disaster)
    forget_steps()
    first, *_, verdict = play(learner)

    [trial] = preview["trials"]
    assert trial["lost"] and (preview["recording"], [trial]) == (
        first["recording"],
        first["trials"],
    )
    assert preview["run"] == first["run"] and preview["run"]["cost"] == verdict["cost"]


@pytest.mark.parametrize(("stop", "outcome"), [(50, "won"), (90, "lost")])
def test_a_full_test_carries_on_from_its_preview_with_the_same_report(monkeypatch, stop, outcome):
    learner, ran, run = Candidate(day="monday").open(), [], TrialTree.run
    disaster = fetch(learner, do="opening")["disaster"]
    shop = edit_dial(learner.row.task.files["shop.yaml"], "autoscaler", ["web"], stop).text
    learner.save("shop.yaml", shop)
    learner.run("kubectl apply -f shop.yaml")
    cold = play(learner)
    forget_steps()
    fetch(learner, do="preview", shop=shop, disaster=disaster)
    monkeypatch.setattr(TrialTree, "run", lambda *args: ran.append(args[1].script) or run(*args))

    after_preview, first_ran = play(learner), ran[:1]
    ran.clear()

    assert cold[-1]["outcome"] == outcome and first_ran == ["saturday"]
    assert cold == after_preview == play(learner) and not ran


def test_a_days_opening_is_the_preview_of_the_mornings_shop():
    learner = Candidate(day="tuesday").open()
    opening = fetch(learner, do="opening")
    forget_steps()

    preview = fetch(
        learner, do="preview", shop=opening["run"]["shop"], disaster=opening["disaster"]
    )

    assert (preview["recording"], preview["run"]) == (opening["recording"], opening["run"])


def test_a_preview_names_the_rule_that_the_full_test_would():
    learner = Candidate(day="friday").open()
    shop = edit_dial(learner.row.task.files["shop.yaml"], "replicas", ["report"], 1).text

    preview = fetch(learner, do="preview", shop=shop)

    assert preview["run"]["broken_rule"].startswith("The owner wants four report pods")


def test_learners_with_the_same_shop_share_a_preview_which_waits_until_someone_needs_it():
    learner, other = (Candidate(day="saturday").open() for _ in range(2))
    move = {"id": "1", "do": "preview", "shop": registry.known_shop(1)}

    def ask(who, **more):
        return who.client.post(f"{who.url}/1/play", move | more, "application/json").status_code

    assert ask(learner, is_ahead=True) == 202
    assert Job.objects.get(task="practice.try").priority == AHEAD
    assert ask(other) == 202
    assert Job.objects.get(task="practice.try").priority == 0
    run_jobs("tasks")
    assert (ask(learner), ask(other)) == (200, 200)


def test_manifests_that_start_no_shop_have_no_preview():
    learner = Candidate(day="saturday").open()

    assert fetch(learner, do="preview", shop="kind: [")["trials"] == []
    for move in ({"do": "preview"}, {"do": "try", "shop": registry.known_shop(1)}):
        response = learner.client.post(
            f"{learner.url}/1/play", {"id": "1"} | move, "application/json"
        )
        assert response.status_code == 400


def test_sundays_story_starts_at_the_first_power_cut():
    learner = Candidate(day="sunday").open()
    failure = fetch(learner, do="opening")["disaster"]["failure"]

    steps = fetch(learner, do="why", failure=failure)["steps"]

    headlines = [each["sentences"][0] for each in steps]
    assert headlines[0] == "Zone a lost power."
    assert headlines[2:4] == [
        "The power came back, but no web pod moved back.",
        "Zone b lost power.",
    ]


def test_a_try_can_play_before_any_earlier_day_has_run(monkeypatch):
    learner, published = Candidate(day="monday").open(), []
    learner.run("kubectl autoscale deployment web --cpu=50% --min=2 --max=8")
    fetch(learner, do="opening")

    def note(function, name):
        return lambda *args, **options: published.append(name(args)) or function(*args, **options)

    monkeypatch.setattr(TrialTree, "run", note(TrialTree.run, lambda a: a[1].script))
    monkeypatch.setattr(results.gzip, "compress", note(gzip.compress, lambda a: "published"))

    first, *stamps, verdict = play(learner)

    assert published[:2] == ["monday", "published"]
    assert [each["kind"] for each in first["trials"]] == ["monday"] and first["recording"]
    assert [(each["stamp"], each["is_survived"]) for each in stamps] == [
        ("saturday", True),
        ("sunday", True),
        ("monday", True),
    ]
    assert verdict["outcome"] == "won" and "recording" not in verdict


def test_a_loss_names_the_earlier_day_and_the_dial_that_broke_it():
    learner = Candidate(day="tuesday").open()
    target = (
        '[{"op":"replace","path":"/spec/metrics/0/resource/target/averageUtilization","value":80}]'
    )
    learner.run(
        *(
            line.replace("{", "{{").replace("}", "}}")
            for line in (
                f"kubectl patch deployment web -p '{PROBE}'",
                f"kubectl patch hpa web --type=json -p '{target}'",
            )
        )
    )

    verdict = play(learner)[-1]

    assert verdict["headline"] == "Today is fixed, but Monday’s disaster now breaks web."
    assert verdict["dial"] == ["autoscaler", ["web"]]
    assert verdict["recording"] and not learner.row.won_shop


def test_the_owners_change_cant_be_undone_to_win():
    learner = Candidate(day="tuesday").open()
    learner.run("kubectl set image deployment/web web=shop.local/web:1.4")

    verdict = play(learner)[-1]

    assert verdict["outcome"] == "disallowed"
    assert "shop.local/new/web:2.0" in verdict["detail"]


def test_a_shop_that_already_survives_a_day_gets_a_notice():
    saturday, _ = win_saturday()
    AttemptTask.objects.update(won_shop=registry.known_shop(2))

    sunday = Candidate(day="sunday", client=saturday.client).open()

    assert fetch(sunday, do="opening")["headline"] == "Your shop was ready for this."
    assert play(sunday)[-1]["outcome"] == "won"


def test_saturday_can_open_with_the_worker_that_the_visitor_unplugged():
    learner = Candidate(day="saturday").open()

    lucky, worst = (fetch(learner, do="opening", failure=e) for e in ("saturday/worker-1", ""))

    assert (lucky["outcome"], worst["outcome"]) == ("survived", "lost")
    assert [each["id"] for each in lucky["trials"] if each["is_played"]] == ["saturday/worker-1"]


def test_an_unknown_day_starts_nothing(client):
    assert client.post("/week/start", {"day": "someday"}).status_code == 404
    assert not Attempt.objects.exists()


def test_an_opening_is_told_in_beats_and_doesnt_name_the_fix():
    opening = fetch(Candidate(day="sunday").open(), do="opening")

    times, sentences = zip(*opening["beats"], strict=True)
    strikes = [at for at, _ in opening["recording"]["commands"]]
    assert list(times) == strikes and len(times) == 3
    assert sentences[0] in ("Zone a loses power.", "Zone b loses power.")
    assert opening["detail"] == "Pods never move back, so web, cart, pay ended up in one zone."


def test_black_friday_shows_every_app_that_breaks_and_blames_the_lack_of_room():
    opening = fetch(Candidate(day="friday").open(), do="opening")

    moment = opening["recording"]["frames"][0][0] + opening["decisive_ms"]
    deltas = [rows for at, rows in opening["recording"]["frames"] if at <= moment]
    routes = {key: row for rows in deltas for table, key, _, row in rows if table == "route"}
    failing = [
        each["service"].replace("/", "/Deployment/") for each in routes.values() if each["failed"]
    ]
    assert sorted(failing) == opening["disaster"]["victims"]
    assert "nowhere to put" in opening["demand"]


def test_a_stuck_drain_is_shown_at_the_worker_that_it_stuck_on():
    learner = Candidate(day="wednesday").open()
    learner.run("kubectl create pdb web --selector=app=web --max-unavailable=0")

    first, *_, verdict = play(learner)

    (start, _), *_ = first["recording"]["frames"]
    assert verdict["detail"] == "The script may not evict any web pod, so it can't finish."
    assert start + first["decisive_ms"] < first["recording"]["commands"][-2][0]
