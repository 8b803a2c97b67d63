"""A law on random investigations: each mark in the review agrees with what the lab's own history leads to.

They have lines that overlap, a change in the editor, and an undo.
"""

import random
import re

import pytest

from clusterlab.content.alerts.registry import list_alerts
from clusterlab.content.variants import fill
from clusterlab.on_call.models import Investigation
from clusterlab.on_call.reversals import pair_reversals
from clusterlab.on_call.review import Review
from clusterlab.runtime.labs.history import load_history
from simulation.kernel.units import MINUTE
from simulation.lab.lab import END_OF_TIME
from simulation.scenarios.runner import Runner, Snapshot
from simulation.trace.history import History, Playback
from tests.support.cases import soak_after
from tests.support.server.on_call import Responder, link_to

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
CAUSES = [(alert.name, each.name) for alert in list_alerts() for each in alert.causes]
READS = re.compile(r"kubectl (get|describe|logs|top|auth|rollout history) ")
SEEDS = soak_after(1, range(1, 31))
UNDO, REPAIR = "undo", "repair"
MANIFESTS = [
    "{apiVersion: v1, kind: ConfigMap, metadata: {name: notes}}",
    "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: nothing}}}",
]


def future_of(case, lab, last, omitted=()):
    """Replay a lab's whole history up to a command, leave it alone, and see whether the alert is gone."""
    root = lab
    while root.parent:
        root = root.parent
    start, journal = load_history(lab, root.begins_at, END_OF_TIME, 1_000)
    journal = journal[: [each.id for each in journal].index(last) + 1] if last else journal
    at, kept = (
        journal[-1].at if journal else root.begins_at,
        [e for e in journal if e.id not in omitted],
    )
    runner = Runner(Snapshot.take_uncompressed(Playback(History(start, kept)).play_to(at)).thaw())
    runner.lab.advance(at + 8 * MINUTE)
    is_restored = runner.wait_for(case.restored, MINUTE, case.holds)
    return is_restored


def list_history(lab, opened_at):
    return [each.id for each in load_history(lab, opened_at, END_OF_TIME, 1_000).journal]


def investigate(learner, dice):
    """Take random steps. Return them, and the lab that each line was entered in."""
    case, opened_at = learner.investigation.case, learner.investigation.facts["opened_at"]
    reads = [each for each in case.commands if READS.match(each)]
    others = [each for each in case.commands if each not in reads]
    manifest = dice.choice(MANIFESTS)
    steps = [*dice.sample(reads, 2), *dice.sample(others, 2), case.evidence, manifest]
    dice.shuffle(steps)
    place = dice.randrange(3, len(steps) + 1)
    steps[place:place] = case.repair
    steps.insert(dice.randint(steps.index(manifest) + 1, len(steps)), UNDO)
    running, labs = [], {}
    for step in steps:
        lab = learner.investigation.link.lab
        if step == UNDO:
            can_undo = learner.state()["can_undo"]
            changes = [e for e in learner.investigation.lines.all() if e.is_standing_change]
            assert can_undo == bool(changes), steps
            if not changes:
                # Without a quorum, even the editor's manifest changes nothing.
                assert case.cause == "lost-quorum", steps
                learner.act("undo", 409, lab=lab.id)
                continue
            history = list_history(lab, opened_at)
            learner.undo()
            last = max(history.index(each.commands[0]) for each in changes)
            assert list_history(learner.investigation.link.lab, opened_at) == history[:last], steps
            continue
        line = learner.apply_in_editor(step) if step in MANIFESTS else learner.execute(step)
        labs[line["key"]] = lab
        # A change in the terminal may keep running while later lines end.
        if line["commands"] and step not in MANIFESTS and dice.random() < 0.6:
            running.append(line)
            continue
        learner.end(line)
        if running and dice.random() < 0.5:
            learner.end(running.pop())
        dice.choice([learner.state, learner.save_checkpoint])()
    while running:
        learner.end(running.pop())
    return steps, labs


@pytest.mark.parametrize("seed", SEEDS)
def test_each_mark_agrees_with_the_labs_history(seed):
    dice = random.Random(seed)
    learner = Responder(link_to(*dice.choice(CAUSES)))

    steps, labs = investigate(learner, dice)

    review, investigation = learner.review(), learner.investigation
    case, final = investigation.case, investigation.link.lab
    standing = list_history(final, investigation.facts["opened_at"])
    pairs = pair_reversals(Review(investigation).changes)
    reversed_lines = [line for pair in pairs for line in pair]
    for line, marked in zip(investigation.lines.all(), review["lines"], strict=True):
        marks, where = set(marked["marks"]), f"{case.cause}: {steps}: {marked}"
        assert ("clue" in marks) == bool(marked["clues"]), where
        if not line.commands:
            assert marks <= {"clue"}, where
            continue
        assert marked["is_undone"] == (line.commands[-1] not in standing), where
        before, after = (
            future_of(case, labs[line.key], line.commands[-1], each) for each in (line.commands, ())
        )
        if line in reversed_lines:
            continue
        if before < after:
            assert ("repair" if line.effect.after.is_fixed else "relief") in marks, where
        if before > after:
            assert "harm" in marks, where
        if not marks - {"clue"}:
            assert before == after, where
        if "This ended the alert." in marked["notes"]:
            assert (before, after) == (False, True), where
    is_restored = future_of(case, final, None)
    assert review["verdicts"]["restored"] == is_restored, f"{case.cause}: {steps}"


def list_marks(alert, cause, lines):
    """Enter some lines, in which REPAIR stands for the cause's own, and return their marks."""
    learner = Responder(link_to(alert, cause))
    case = learner.investigation.case
    for line in lines:
        learner.enter(*case.repair if line == REPAIR else [fill(line, case.variables)])
    return [[e for e in each["marks"] if e != "clue"] for each in learner.review()["lines"]]


@pytest.mark.parametrize(
    ("alert", "cause", "steps"),
    [
        pytest.param(
            "unhealthy-node",
            "bad-kubelet-config",
            [
                ("kubectl cordon {node}", []),
                ("kubectl debug node/{node} --image=busybox:1.36 -- true", []),
                ("ssh {node} cp /var/lib/kubelet/config.yaml /tmp/config.yaml", []),
                (REPAIR, ["repair"]),
                ("ssh {node} systemctl restart kubelet", []),
                ("kubectl uncordon {node}", []),
            ],
            id="precautions",
        ),
        pytest.param(
            "stuck-release",
            "overlapping-jobs",
            [
                ("kubectl rollout undo deployment/web", []),
                ("kubectl set image deployment/web web=shop.local/v2/web:2.1", []),
            ],
            id="a blind rollback",
        ),
        pytest.param(
            "unhealthy-node",
            "no-power",
            [
                (
                    "kubectl drain {node} --ignore-daemonsets --skip-wait-for-delete-timeout=1",
                    ["relief"],
                ),
                (REPAIR, ["repair"]),
                ("kubectl uncordon {node}", []),
            ],
            id="a mitigation",
        ),
        pytest.param(
            "flaky-shop",
            "thin-ice",
            [("kubectl scale deployment cart --replicas=3", ["relief"]), (REPAIR, ["repair"])],
            id="a mitigation that ends the symptom",
        ),
        pytest.param(
            "flaky-shop",
            "lost-value",
            [
                ("kubectl scale deployment shop-web --replicas={pods}", ["relief"]),
                (REPAIR, ["repair"]),
            ],
            id="a repair that only changes a release's values",
        ),
        pytest.param(
            "cant-pay",
            "selector-typo",
            [
                (REPAIR, []),
                ("kubectl set selector service pay app={label}", []),
                (REPAIR, ["repair"]),
                ("kubectl scale deployment web --replicas=0", ["harm"]),
                ("kubectl scale deployment web --replicas=3", []),
            ],
            id="a repair and an outage that are reversed",
        ),
    ],
)
def test_a_change_is_marked_for_what_lasted_or_what_customers_felt(alert, cause, steps):
    lines, marks = zip(*steps, strict=True)

    assert list_marks(alert, cause, lines) == list(marks)


def test_a_finished_run_keeps_its_verdicts_when_the_rules_get_stricter():
    learner = Responder(link_to("cant-pay", "selector-typo"))
    learner.enter(*learner.investigation.case.repair, "kubectl cordon worker-1").review()
    judged = learner.investigation.judged
    assert judged["outcome"]["damage"]
    judged["outcome"]["damage"] = []
    Investigation.objects.update(judged=judged)

    assert Review(learner.investigation).verdicts["intact"]
