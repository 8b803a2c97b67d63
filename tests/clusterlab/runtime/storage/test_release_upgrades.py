"""A lab that an earlier release stored goes on in a later one, with its present and its past."""

from typing import Any

import pytest
from django.utils import timezone

from clusterlab.runtime import keys, limits
from clusterlab.runtime.failover import ownership
from clusterlab.runtime.host import persistence
from clusterlab.runtime.host.hosted_lab import HostedLab
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.labs import forks, history, lifecycle, lookback, what_if
from clusterlab.runtime.models import Checkpoint, JournalEntry, Lab, Pin
from clusterlab.runtime.storage import archive, lab_cache
from simulation.kernel.dice import Dice
from simulation.kernel.reasons import Refused
from simulation.kernel.units import MINUTE, SECOND
from simulation.lab import genesis, migrations
from simulation.lab import lab as lab_module
from simulation.lab.migrations import Tree
from simulation.lab.setup.initial_world import OPENS_AT
from simulation.trace.diagram import trace_action
from simulation.trace.history import Playback
from simulation.why.story import build_story
from tests.stored import SAMPLES, Sample, StoredLab

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
LABS = [
    pytest.param(sample, name, id=f"{sample.folder.name} {name}")
    for sample in SAMPLES
    for name in sample.release.labs
]
MIGRATED = "went through the migration"


def restore(sample: Sample, name: str) -> tuple[str, StoredLab]:
    """Put a lab of a sample into the database, as its release left it; return its id."""
    release, stored = sample.release, sample.release.labs[name]
    row = Lab.objects.create(
        seed=stored.seed, scenario=stored.scenario, content=release.scenarios[stored.scenario],
        born_at=stored.born_at, engine=release.engine, state=release.state, epoch=3,
        head=len(stored.journal), reached=stored.reached, pace={"paused": True},
        visited_on=timezone.localdate(),
    )  # fmt: skip
    JournalEntry.objects.bulk_create(
        JournalEntry(lab=row, seq=each.seq, at=each.at, command_id=each.id, actor=each.actor,
                     command=each.command)
        for each in stored.journal
    )  # fmt: skip
    for each in stored.checkpoints:
        Checkpoint.objects.create(
            lab=row, seq=each.seq, at=each.at, engine=release.engine, state=release.state,
            content=sample.content(each),
        )  # fmt: skip
    return row.id, stored


def update(monkeypatch: pytest.MonkeyPatch, engine: int = 1, state: int = 1) -> None:
    """Go on as a later release, which has other numbers and a migration."""
    now = {"ENGINE": genesis.ENGINE + engine, "STATE": genesis.STATE + state}
    for module in (
        genesis,
        lab_module,
        migrations,
        archive,
        history,
        lookback,
        lab_cache,
        lifecycle,
        ownership,
    ):
        for name, number in now.items():
            monkeypatch.setattr(module, name, number, raising=False)

    def step(tree: Tree) -> Tree:
        assert MIGRATED not in tree["refusals"], "each step is gone once"
        tree["refusals"][MIGRATED] = {"key": "nothing-due", "params": {}}
        return tree

    if state:
        steps = {**migrations.MIGRATIONS, now["STATE"] - 1: step}
        monkeypatch.setattr(migrations, "MIGRATIONS", steps)
    lookback._trails.clear()
    history.is_reproducible.cache_clear()


def taken(host: Host, lab: str) -> HostedLab:
    """Let a host take a lab, as it does when it looks for labs that are wanted."""
    host._take(lab)
    host._checkpoint_if_due(lab)
    return host.labs[lab]


def notices(hosted: HostedLab) -> list[int]:
    """Return when the lab said that it goes by new rules."""
    rows = hosted.stream.folder.snapshot()["story"].values()
    return [row["at"] for row in rows if row["reason"]["key"] == "lab-updated"]


@pytest.mark.parametrize(("sample", "name"), LABS)
def test_a_stored_lab_resumes_and_says_once_that_the_rules_are_new(
    sample: Sample, name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    lab, stored = restore(sample, name)
    update(monkeypatch)
    taken_in: list[tuple[int, str]] = []
    submit = archive.Lab.submit

    def note(universe: archive.Lab, command: Any, id: str, actor: str) -> Any:
        taken_in.append((universe.now, id))
        return submit(universe, command, id, actor)

    monkeypatch.setattr(archive.Lab, "submit", note)
    first = taken(Host("first"), lab)
    behind = stored.journal[stored.checkpoints[-1].seq :]

    assert first.universe.now == stored.reached
    assert taken_in == [(each.at, each.id) for each in behind], "nothing acknowledged is lost"
    assert first.universe.refusal_of(MIGRATED), "its checkpoint was migrated"
    assert notices(first) == [stored.checkpoints[-1].at]
    row = Lab.objects.get(id=lab)
    assert (row.engine, row.state, row.trouble) == (genesis.ENGINE, genesis.STATE, "")

    keys.connection().delete(keys.lease(lab))
    second = taken(Host("second"), lab)

    assert notices(second) == notices(first)
    assert len(taken_in) == len(behind), "from now on its own checkpoints are there"


def seen(moment: dict[str, Any] | None) -> tuple[Any, ...]:
    """Return which instant is shown, which machines run then, and where the pods are."""
    assert moment is not None
    state = moment["state"]
    power = {name: row["power"] for name, row in state["machine"].items()}
    return moment["at"], power, {key: row["node"] for key, row in state["pod"].items()}


def other_dice(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let the later release come to other results than the earlier one did."""
    roll, series = Dice.roll, Dice.series
    monkeypatch.setattr(Dice, "roll", lambda dice, purpose, *key: roll(dice, purpose, "new", *key))
    monkeypatch.setattr(
        Dice, "series", lambda dice, count, purpose, *key: series(dice, count, purpose, "new", *key)
    )
    name_of = lab_cache.cache_key
    monkeypatch.setattr(lab_cache, "cache_key", lambda genesis: f"other dice {name_of(genesis)}")


@pytest.mark.parametrize(
    ("sample", "name"),
    [
        pytest.param(*each.values, id=each.id, marks=pytest.mark.soak if number % 6 else ())
        for number, each in enumerate(LABS)
    ],
)
def test_the_past_is_what_the_earlier_release_showed_of_it(
    sample: Sample, name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    lab, stored = restore(sample, name)
    first, *_, last = stored.checkpoints
    instants = [first.at, first.at + 9 * SECOND, last.at - SECOND, last.at]
    shown = [lookback.frame_at(lab, at) for at in instants]
    update(monkeypatch)
    taken(Host("a"), lab)

    frames = [lookback.frame_at(lab, at) for at in instants]

    assert frames[:3] == shown[:3]
    assert frames[3] and frames[3]["at"] == last.at, "from here on the rules are new"


def test_a_past_that_the_current_rules_cannot_reproduce_is_shown_from_its_checkpoints(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    lab, stored = restore(SAMPLES[0], "killed")
    instants = [each.at for each in stored.checkpoints]
    shown = [lookback.frame_at(lab, at) for at in instants]
    update(monkeypatch)
    other_dice(monkeypatch)
    hosted = taken(Host("a"), lab)
    hosted.universe.advance(stored.reached + MINUTE)

    frames = [lookback.frame_at(lab, later - 1) for later in instants[1:]]
    before = lookback.frame_at(lab, instants[0] - SECOND)
    after = lookback.frame_at(lab, stored.reached + 30 * SECOND)

    assert [seen(each) for each in frames] == [seen(each) for each in shown[:-1]]
    assert seen(before) == seen(shown[0]), "there is none so early"
    assert after and after["at"] == stored.reached + 30 * SECOND
    reasons = [row["reason"]["key"] for row in after["state"]["story"].values()]
    assert reasons.count("lab-updated") == 1


def test_a_past_before_the_first_checkpoint_is_replayed_if_it_matches(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    lab, stored = restore(SAMPLES[0], "killed")
    first, second, _ = stored.checkpoints
    Checkpoint.objects.get(lab_id=lab, at=first.at).delete()
    shown = lookback.frame_at(lab, 3 * MINUTE)
    update(monkeypatch)
    taken(Host("a"), lab)

    same = lookback.frame_at(lab, 3 * MINUTE)
    history.is_reproducible.cache_clear()
    other_dice(monkeypatch)
    other = lookback.frame_at(lab, 3 * MINUTE)

    assert same == shown
    assert other and other["at"] == second.at, "the first that is known"


def test_a_long_past_is_not_replayed_just_to_check_it(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    lab, stored = restore(SAMPLES[0], "killed")
    update(monkeypatch)
    taken(Host("a"), lab)
    first, second, _ = stored.checkpoints
    monkeypatch.setattr(limits, "PROOF_EVENTS_MAX", 100)

    reply = lookback.frame_at(lab, second.at - 1)

    assert reply and reply["at"] == first.at
    assert history.is_reproducible.cache_info().maxsize == limits.PROOFS_KEPT


def test_a_new_schema_alone_changes_no_rules(monkeypatch: pytest.MonkeyPatch) -> None:
    lab, stored = restore(SAMPLES[0], "killed")
    for rows in (Lab.objects.filter(id=lab), Checkpoint.objects.filter(lab_id=lab)):
        rows.update(engine=genesis.ENGINE)
    update(monkeypatch, engine=0)
    hosted = taken(Host("a"), lab)
    at = stored.checkpoints[-2].at + 20 * SECOND

    reply = lookback.frame_at(lab, at)

    assert notices(hosted) == []
    assert reply and reply["at"] == at, "its past is played as before"


def test_a_lab_that_was_never_stored_is_recreated_under_the_new_rules_and_says_so(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    lab, _ = restore(SAMPLES[0], "killed")
    Checkpoint.objects.filter(lab_id=lab).delete()
    update(monkeypatch)

    hosted = taken(Host("a"), lab)
    reply = lookback.frame_at(lab, 5 * MINUTE)

    assert notices(hosted) == [OPENS_AT]
    assert reply and reply["at"] == 5 * MINUTE


def test_the_history_from_before_an_update_is_kept_however_long_the_lab_runs(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(limits, "CHECKPOINTS_KEPT", 4)
    lab, stored = restore(SAMPLES[0], "killed")
    update(monkeypatch)
    host = Host("a")
    hosted = taken(host, lab)

    for _ in range(12):
        hosted.universe.advance(hosted.universe.now + 10 * SECOND)
        persistence.write_checkpoint(host.storage, hosted)

    kept = Checkpoint.objects.filter(lab_id=lab)
    earlier, later = kept.exclude(engine=genesis.ENGINE), kept.filter(engine=genesis.ENGINE)
    assert [each.at for each in earlier][::-1] == [each.at for each in stored.checkpoints]
    assert later.count() == 4


def test_a_lab_of_a_newer_release_says_so_and_is_not_resumed() -> None:
    lab = lifecycle.open_lab().lab
    Lab.objects.filter(id=lab.id).update(state=genesis.STATE + 1)
    lab.refresh_from_db()

    reason = ownership.stop_reason(lab)

    assert reason and reason.key == "needs-newer-release"
    assert reason.params == {"engine": genesis.ENGINE, "state": genesis.STATE + 1}
    assert ownership.claim(lab.id, "old") is None
    with pytest.raises(Refused, match="needs-newer-release"):
        lifecycle.restart(lab.id)


def test_a_fork_from_before_an_update_also_uses_the_new_rules(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    sample = SAMPLES[0]
    lab, stored = restore(sample, "killed")
    kept = stored.checkpoints[1]
    Pin.objects.create(
        lab_id=lab, name="step", seq=kept.seq, at=kept.at, engine=sample.release.engine,
        state=sample.release.state, content=sample.content(kept), marks={},
    )  # fmt: skip
    update(monkeypatch)

    made = forks.fork_lab(Lab.objects.get(id=lab), "step").lab_id

    assert notices(taken(Host("a"), made)) == [kept.at]


@pytest.mark.parametrize("lost", ["nothing", "earlier", "later"])
def test_a_node_failure_keeps_the_timing_of_the_engine_that_ran_it(lost: str) -> None:
    sample = SAMPLES[0]
    lab, stored = restore(sample, "killed")
    last = archive.Lab.thaw(sample.genesis(stored), sample.content(stored.checkpoints[-1]))
    entries = last.world.ledger.entries.values()
    marked = next(each.at for each in entries if each.reason.key == "node-not-ready")
    if lost != "nothing":
        Checkpoint.objects.filter(**{"at__lt" if lost == "earlier" else "at__gt": marked}).delete()
    host = Host("a")
    taken(host, lab)

    past = lookback.frame_at(lab, marked + SECOND)
    fork = what_if.fork_at(Lab.objects.get(id=lab), marked + SECOND)

    assert past and fork and past["at"] == marked + SECOND
    for state in (past["state"], taken(host, fork.lab_id).stream.folder.snapshot()):
        rows = state["story"].values()
        times = [row["at"] for row in rows if row["reason"]["key"] == "node-not-ready"]
        assert times == [pytest.approx(marked, abs=100)]


def stored_outages() -> tuple[Lab, HostedLab]:
    """Return an updated lab whose worker-3 was lost and repaired, and whose worker-4 is still off."""
    sample = next(each for each in SAMPLES if each.release.engine == 13)
    lab, _ = restore(sample, "outages")
    hosted = taken(Host("a"), lab)
    return Lab.objects.get(id=lab), hosted


def story_at(lab: Lab, at: int) -> list[str]:
    """Return the keys of the ledger entries that the steps of Why? are about."""
    steps = build_story(lambda since: history.load_history(lab, since, at, 100), "outage", at)
    return [step.cue.entry.reason.key for step in steps]


def test_why_explains_an_outage_from_before_an_update() -> None:
    lab, _ = stored_outages()

    assert {"machine-off", "node-not-ready"} <= set(story_at(lab, 9 * MINUTE))


def test_why_and_a_trace_follow_an_outage_across_an_update() -> None:
    lab, hosted = stored_outages()
    hosted.universe.advance(lab.reached + 5 * MINUTE)
    now, entries = hosted.universe.now, hosted.universe.world.ledger.entries
    evicted = next(each for each in entries.values() if each.at > lab.reached + MINUTE)

    past = history.load_history(lab, 11 * MINUTE, now, 100)

    assert past and "machine-off" in story_at(lab, now)
    assert Playback(past).play_to(now).world.ledger.entries[evicted.id] == evicted
    action = next(e for e in reversed(entries.values()) if e.reason.key == "machine-off")
    assert trace_action(*past, action.id, action.at)["steps"]


def test_why_has_no_steps_for_a_past_that_the_new_rules_would_change(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    other_dice(monkeypatch)
    history.is_reproducible.cache_clear()
    lab, _ = stored_outages()

    assert story_at(lab, 9 * MINUTE) == []
