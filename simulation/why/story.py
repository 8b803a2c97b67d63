"""Tells a story: chooses its cues, plays the history to each one, and puts the steps into words."""

import re
from collections.abc import Callable
from itertools import zip_longest

from msgspec import to_builtins

from simulation.kernel.meter import TooMuchWork
from simulation.kernel.records import Json
from simulation.kernel.units import SECOND, Duration, Instant
from simulation.lab.lab import Lab
from simulation.lab.limits import WHY_STEPS_MAX
from simulation.projection.deltas import Tables, compute_delta
from simulation.projection.frame import FrameFolder
from simulation.trace.history import History, Playback
from simulation.trace.limits import TRACE_SECONDS_MAX
from simulation.why import changes, control_plane, workers
from simulation.why.harm import failing_services
from simulation.why.limits import STORY_STEPS_MAX
from simulation.why.sentences import PHASES, put_into_words
from simulation.why.steps import Cue, Scene, Step
from simulation.why.subject import CONTROL_PLANE, Subject, find_subject, list_subjects
from simulation.why.survey import Survey, short_name

SETTLED: Duration = 600
"""By then, controllers and proxies have acted on a change."""
FINAL_PHASES = ("recovered", "serving", "majority", "takeover")
HASHED_NAME = re.compile(r"[a-z0-9.-]+-[a-z0-9]{5}\b")


def tell_story(load: Callable[[Instant], History | None], about: str, now: Instant) -> list[Step]:
    """Return the steps that led to a caption's subject, or none if it has no story. Raise TooMuchWork.

    load: returns the lab's history from before an instant until `now`.
    """
    latest = load(now)
    subject = find_subject(Playback(latest).play_to(now), about) if latest else None
    history = load(subject.actions[0].at) if subject else None
    return _tell(history, subject, about, now) if subject and history else []


def tell_latest_story(history: History, lab: Lab, first_entry: int) -> list[Step]:
    """Return the story of an action from a ledger entry on, if one can be told. The history leads up to `lab`."""
    for about, subject in list_subjects(lab, first_entry):
        action = subject.actions[0]
        if about == CONTROL_PLANE or action.reason.key in (*workers.FAULTS, *changes.ACTIONS):
            try:
                end = min(lab.now, action.at + TRACE_SECONDS_MAX * SECOND)
                return _tell(history, subject, about, end)
            except TooMuchWork:
                break
    return []


def _tell(history: History, subject: Subject, about: str, now: Instant) -> list[Step]:
    survey = Survey(history, subject, now)
    if survey.ledger.entries.get(survey.action.id) != survey.action:
        return []
    steps = _play(history, survey, _choose_cues(survey, about))
    # A long story loses the steps just after its action, which are the easiest to guess.
    del steps[1 : -(STORY_STEPS_MAX - 1)]
    return steps if len(steps) > 1 else []


def _choose_cues(survey: Survey, about: str) -> list[Cue]:
    key = survey.action.reason.key
    if about == CONTROL_PLANE:
        return list(control_plane.list_cues(survey))
    if key in workers.FAULTS:
        return list(workers.list_cues(survey))
    return list(changes.list_cues(survey)) if key in changes.ACTIONS else []


def _play(history: History, survey: Survey, cues: list[Cue]) -> list[Step]:
    playback, steps = Playback(history), []
    folder = FrameFolder(playback.lab)
    folder.subscribe(["problems"])
    for cue, following in zip_longest(cues, cues[1:]):
        last_moment = following.since - 1 if following else survey.end
        lab = playback.play_to(cue.at or max(cue.since, min(cue.since + SETTLED, last_moment)))
        scene = Scene(survey, cue.entry, lab.now, folder.snapshot())
        if line := cue.tell(scene):
            steps.append(Step(cue, scene, line))
    return steps


def write_sentences(step: Step, translate: Callable[[str], str]) -> list[str]:
    """Return a step's text, without the random part of any pod's name."""
    apps = step.scene.survey.apps
    names = {
        short_name(pod): f"{short_name(app)}-…" for pod, app in apps.items() if "/Pod/" not in app
    }
    texts = (put_into_words(each, translate) for each in step.sentences)
    return [HASHED_NAME.sub(lambda match: names.get(match[0], match[0]), each) for each in texts]


def level_of(step: Step) -> str:
    """Return the color of a step's caption."""
    if failing_services(step.scene.tables):
        return "bad"
    return "ok" if step.cue.phase in FINAL_PHASES else "warn"


def describe_story(steps: list[Step], translate: Callable[[str], str]) -> list[Json]:
    """Return the steps for the page. Each one has the changes to the tables since the previous one."""
    described: list[Json] = []
    before: Tables = {}
    for step, following in zip_longest(steps, steps[1:]):
        cue, (survey, entry, at, tables), line = step
        is_over = cue.phase in FINAL_PHASES
        chain = survey.ledger.chain(entry.id)
        del chain[WHY_STEPS_MAX - 1 : -1]
        described.append(
            {
                "at": at,
                "since": cue.since,
                "until": following.cue.since if following else cue.since if is_over else survey.end,
                "phase": translate(PHASES[cue.phase]),
                "level": level_of(step),
                "sentences": write_sentences(step, translate),
                "light": list(line.light),
                "election": line.election,
                "evidence": {"command": line.command, "chain": to_builtins(chain)},
                "delta": [
                    [name, key, None, row] for name, key, _, row in compute_delta(before, tables)
                ],
            }
        )
        before = tables
    return described
