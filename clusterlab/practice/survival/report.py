"""What the stage gets for a level's opening, a preview or a try: the verdict, each trial's result, and a recording."""

from collections.abc import Iterator

from django.utils.translation import get_language, gettext

from clusterlab.content.tasks.level import Disaster, LevelTry, cost_of, find_budget
from clusterlab.content.tasks.schema import WEEK
from clusterlab.content.tasks.shop_file import SHOP_FILE
from clusterlab.content.tasks.survival import measure_cost
from clusterlab.content.variants import fill
from clusterlab.content.week import dials
from clusterlab.content.week.registry import find_day
from clusterlab.practice.survival.verdict import (
    LOST,
    Verdict,
    day_of,
    describe_symptom,
    find_broken_rule,
    find_victim,
    judge_opening,
    judge_try,
    retell,
    words,
)
from simulation.chaos.report import FAILED, NODE, ZONE, Failure
from simulation.chaos.wording import ReportFormatter
from simulation.kernel.records import Json
from simulation.projection.frame import CAUSE_TABLES
from simulation.rematch.match import WON
from simulation.rematch.playback import TrialPlayback, describe_losses
from simulation.rematch.trial import Trial
from simulation.scenarios.script import is_wait


def describe_opening(level: LevelTry, failure: str, is_protected: bool) -> Json:
    """Return a level's disaster: the failure with this ID, or else the worst one."""
    disaster, trials = level.find_disaster(), level.list_opening_trials()
    chosen = (each for each in trials if each.failure.id == failure)
    trial = next(chosen, None) or level.choose_trial(disaster, trials)
    verdict = judge_opening(level, trial, disaster, is_protected)
    report = _describe(verdict, trials, trial) | {"cost": None, "disaster": disaster}
    return report | (_record(level, trial, is_protected) if trial else {})


def describe_preview(level: LevelTry, disaster: Disaster) -> Json:
    """Return the one trial that's most like a disaster, with its recording and the shop's cost."""
    if (trial := level.run_first_trial(disaster)) is None:
        return {"trials": []}
    played = [_describe_trial(trial) | {"is_played": True}]
    return level.replay(trial).describe() | {"trials": played} | _describe_run(level, trial)


def _describe_run(level: LevelTry, trial: Trial) -> Json:
    """Return what a day's workbench needs besides a recording: the shop, its cost, and the reason for any losses."""
    if level.task.source != WEEK:
        return {}
    world, budget = level.survival.lab.world, find_budget(level.task.definition)
    has_failed = trial.result.status == FAILED
    run = {
        "shop": world.outside.files.get(SHOP_FILE, ""),
        "detail": describe_symptom(trial) if has_failed else _excuse([trial], trial),
        "broken_rule": find_broken_rule(level),
        "cost": budget and measure_cost(world, budget[1].unit),
    }
    return {"run": run}


def describe_progress(level: LevelTry, first: Trial, is_protected: bool) -> Iterator[Json]:
    """Yield a trial to play, and then each stamp as soon as its trials have run."""
    stamps: dict[str, list[Failure]] = {}
    for failure in sorted(level.list_failures(), key=lambda each: each.group == level.today):
        stamps.setdefault(_stamp_of(failure), []).append(failure)
    names = [{"id": id, "name": _name_stamp(failures[0])} for id, failures in stamps.items()]
    # The strip of days names the earlier ones, and a week's subjects wouldn't fit on a phone.
    for stamp, failures in zip(names[:-1], stamps.values(), strict=False):
        stamp["name"] = day.short if (day := day_of(failures[0])) else stamp["name"]
    played = [_describe_trial(first) | {"is_played": True}]
    yield _record(level, first, is_protected) | {"trials": played, "stamps": names}
    for id, failures in stamps.items():
        trials = level.run_trials(failures)
        is_survived = len(trials) == len(failures) and all(
            e.result.status != FAILED for e in trials
        )
        yield {"stamp": id, "is_survived": is_survived}


def describe_try(
    level: LevelTry, disaster: Disaster, is_protected: bool, shown: Trial | None = None
) -> Json:
    """Return the verdict and every trial's result, with the deciding trial's recording unless it was `shown`."""
    trial = level.choose_trial(disaster)
    if shown and trial and trial.result.status != FAILED:
        trial = shown
    verdict = judge_try(level, trial, disaster, is_protected)
    report = _describe(verdict, level.trials, trial)
    report["cost"] = cost_of(level.task.definition, level.grade)
    if trial and trial != shown:
        report |= _record(level, trial, is_protected, has_setup=not shown)
    if verdict[0] == WON:
        report["excuse"] = _excuse(level.trials, trial)
    if level.task.source == WEEK and verdict[0] == LOST and trial:
        report["dial"] = dials.find_dial_to_blame(level, trial)
    return report


def describe_result(level: LevelTry, disaster: Disaster) -> Json:
    """Return a winning try's verdict and numbers, without a recording."""
    trial = level.choose_trial(disaster)
    verdict = judge_try(level, trial, disaster, is_protected=False)
    cost, excuse = cost_of(level.task.definition, level.grade), _excuse(level.trials, trial)
    return _describe(verdict, level.trials, trial) | {"cost": cost, "excuse": excuse}


def _describe(verdict: Verdict, trials: list[Trial], played: Trial | None) -> Json:
    return dict(zip(("outcome", "headline", "detail"), verdict, strict=True)) | {
        "trials": [_describe_trial(each) | {"is_played": each == played} for each in trials]
    }


def _record(level: LevelTry, trial: Trial, is_protected: bool, has_setup: bool = True) -> Json:
    playback, setup = level.replay(trial), level.survival.setup_recording
    overload = None if is_protected else playback.explain_overload()
    recordings = {"recording": playback.recording}
    if setup and has_setup:
        recordings["setup"] = setup
    if is_protected:
        recordings = {name: each.without(CAUSE_TABLES) for name, each in recordings.items()}
    captions = {"demand": words(overload) if overload else "", "beats": list(_list_beats(playback))}
    run = {} if is_protected else _describe_run(level, trial)
    return playback.describe() | recordings | captions | run


def _stamp_of(failure: Failure) -> str:
    """A day gets one stamp for all of its failures."""
    return failure.script or failure.id


def _name_stamp(failure: Failure) -> str:
    names = {NODE: "{node}", ZONE: gettext("Zone {zone}")}
    if day := day_of(failure):
        return day.subject
    if failure.kind in names:
        return names[failure.kind].format_map(failure.title.params)
    return ReportFormatter(gettext).sentence(failure.title)


def _describe_trial(trial: Trial) -> Json:
    failure = trial.failure
    return describe_losses(trial) | {
        "id": failure.id,
        "kind": failure.group,
        "title": ReportFormatter(gettext).sentence(failure.title),
        "strikes": failure.kind,
        "app": find_victim(trial)[0].key,
        "excused": trial.lost_to_cluster,
        "name": _name_stamp(failure),
        "is_survived": trial.result.status != FAILED,
    }


def _list_beats(playback: TrialPlayback) -> Iterator[tuple[int, str]]:
    """Yield the time at which each beat of a day's disaster begins, and its sentence."""
    failure, commands = playback.trial.failure, playback.recording.commands
    if day := find_day(failure.script):
        script, place = day.file.disaster, 0
        variables = script.variables_for(str(next(iter(failure.title.params.values()), "")))
        for lines, text in zip(script.beats, day.texts[get_language()].beats, strict=True):
            # A stored attempt keeps its commands when the day is rewritten.
            yield commands[min(place, len(commands) - 1)][0], fill(text, variables)
            place += sum(not is_wait(line) for line in lines)


def _excuse(trials: list[Trial], played: Trial | None) -> str:
    """Say how many requests no design could have saved, preferably in the trial that was played."""
    excused = [each for each in trials if each.lost_to_cluster]
    if not excused:
        return ""
    trial = max(excused, key=lambda e: (e == played, e.lost_to_cluster))
    cell = max(trial.result.cells.values(), key=lambda each: each.lost_to_cluster)
    values = {"count": f"{trial.lost_to_cluster:,}", "disaster": _name_stamp(trial.failure)}
    if trial == played:
        count = gettext("Those %(count)s don’t count against you.") % values
    else:
        count = (
            gettext("“%(disaster)s” now loses %(count)s, which don’t count against you.") % values
        )
    return f"{count} {retell(trial, cell.cluster_cause)}" if cell.cluster_cause else count
