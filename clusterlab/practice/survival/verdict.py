"""The verdict on a level's opening or on a try, in the active language."""

from django.utils.translation import get_language, gettext, ngettext

from clusterlab.content.tasks.causes import keep_symptoms
from clusterlab.content.tasks.check_text import describe_budget, describe_checks
from clusterlab.content.tasks.grader import Grade
from clusterlab.content.tasks.level import Disaster, LevelTry, cost_of, find_budget
from clusterlab.content.tasks.schema import Task
from clusterlab.content.texts import to_plain_text
from clusterlab.content.variants import fill
from clusterlab.content.week.registry import find_day, the_week
from clusterlab.content.week.schema import DayText
from simulation.chaos.report import FAILED, SURVIVED, App, Cell, Failure
from simulation.chaos.wording import ReportFormatter
from simulation.kernel.reasons import Reason
from simulation.rematch.match import WON, compare
from simulation.rematch.report import explain_win, find_survivors
from simulation.rematch.trial import Trial
from simulation.why.sentences import render_sentence
from simulation.why.steps import sentence

LOST, OVER_BUDGET, DISALLOWED = "lost", "over-budget", "disallowed"
Verdict = tuple[str, str, str]
"""The outcome, a headline, and the reason for it."""


def judge_opening(
    level: LevelTry, trial: Trial | None, disaster: Disaster, is_protected: bool
) -> Verdict:
    """Say what a level's disaster did to the untouched lab."""
    if trial is None:
        return judge_try(level, trial, disaster, is_protected)
    if not trial.failure.script:
        title = ReportFormatter(gettext).sentence(trial.failure.title)
        values = {"failure": title, "app": trial.worst_affected[0].name}
        return LOST, gettext("%(failure)s, and requests to %(app)s fail.") % values, ""
    if trial.result.status == FAILED:
        return LOST, _count_losses(trial), describe_symptom(trial)
    if disaster.victims:
        return SURVIVED, gettext("No request failed."), gettext("Is every machine that safe?")
    return SURVIVED, gettext("Your shop was ready for this."), ""


def judge_try(
    level: LevelTry, trial: Trial | None, disaster: Disaster, is_protected: bool
) -> Verdict:
    """A broken rule decides first, then the trials, and then the budget."""
    broken_rules, other_findings = _list_findings(level.task, level.grade, is_protected)
    if broken_rules:
        return DISALLOWED, gettext("That breaks one of the rules."), broken_rules[0]
    if trial and trial.result.status == FAILED:
        return _explain_loss(level, trial, disaster, is_protected)
    if other_findings:
        return DISALLOWED, gettext("This design didn’t pass."), other_findings[0]
    if not level.grade.has_passed:
        headline = gettext("It survived, but it’s over budget.")
        return OVER_BUDGET, headline, gettext("What could you do without?")
    assert trial is not None
    return _praise(level, trial, disaster)


def find_broken_rule(level: LevelTry) -> str:
    """Return what the first broken rule found, of those that need no trial, or ""."""
    return next(iter(_list_findings(level.task, level.rules_grade, is_protected=False)[0]), "")


def _list_findings(task: Task, grade: Grade, is_protected: bool) -> tuple[list[str], list[str]]:
    """Return what the failed checks found, apart from budgets: first the rules, and then the others."""
    language, shown = get_language(), keep_symptoms(task, grade) if is_protected else grade
    rules, others = list[str](), list[str]()
    for each in describe_checks(task, shown, language):
        check = task.definition.checks.get(each["id"])
        if each["passed"] is not False or (check and check.budget):
            continue
        found = to_plain_text(each["found"])
        if check is None or check.points:
            others.append(found)
        else:
            # A rule without near misses only reports a value, which needs the rule beside it.
            text = task.texts[language].checks[each["id"]].text
            rules.append(found if check.near else f"{to_plain_text(text[0])} {found}")
    return rules, others


def _praise(level: LevelTry, trial: Trial, disaster: Disaster) -> Verdict:
    definition = level.task.definition
    budget, cost = find_budget(definition), cost_of(definition, level.grade)
    app = next((each for each in trial.apps if each.key == disaster.app), trial.apps[0])
    has_losses = any(each.lost_to_cluster for each in level.trials)
    headline = words(sentence("survived" if has_losses else "no-loss", app=app.name))
    if has_losses and level.today:
        headline = gettext("Your shop stayed open.")
    survivors = find_survivors(level.survival.lab.world, trial, app)
    reasons = map(words, explain_win(trial, app.name, len(survivors)))
    praise = [describe_budget(budget[1], cost, True)["verdict"]] if budget else []
    return WON, headline, " ".join([*reasons, *praise])


def _explain_loss(level: LevelTry, trial: Trial, disaster: Disaster, is_protected: bool) -> Verdict:
    app = find_victim(trial)[0]
    outcome = compare(disaster.losses.get(trial.failure.group, 0), trial)
    failed_kinds = {each.failure.group for each in level.trials if each.result.status == FAILED}
    if (day := day_of(trial.failure)) and trial.failure.group != level.today:
        values = {"day": day.title, "app": app.name}
        headline = gettext("Today is fixed, but %(day)s’s disaster now breaks %(app)s.") % values
    elif disaster.kind and disaster.kind not in failed_kinds:
        headline = gettext("You prevented the first disaster, but %(app)s fails in this one.") % {
            "app": app.name
        }
    elif outcome == WON or (app.key not in disaster.victims and not trial.is_stuck):
        headline = gettext("%(app)s didn’t survive this failure.") % {"app": app.name}
    else:
        headline = words(sentence(outcome, app=app.name))
    return LOST, headline, "" if is_protected else describe_symptom(trial)


def find_victim(trial: Trial) -> tuple[App, Cell]:
    """Return the app that a trial's verdict is about, and its result."""
    return max(
        ((each, trial.result.cells[each.key]) for each in trial.apps),
        key=lambda pair: (pair[1].status == FAILED, pair == trial.worst_affected),
    )


def _count_losses(trial: Trial) -> str:
    if trial.is_stuck or not trial.lost:
        return gettext("%(app)s didn’t survive this failure.") % {"app": find_victim(trial)[0].name}
    count = trial.lost + trial.lost_to_cluster
    text = ngettext("%(count)s request failed.", "%(count)s requests failed.", count)
    return text % {"count": f"{count:,}"}


def describe_symptom(trial: Trial) -> str:
    """The chaos test's own sentence often names the fix, which the week leaves for the learner to find."""
    return retell(trial, find_victim(trial)[1].causes[0])


def retell(trial: Trial, cause: Reason) -> str:
    """Return a cause in the week's own words, if it has any for this trial."""
    symptoms = the_week().texts[get_language()].parts["symptoms"].parts
    found = symptoms.get(cause.key.removeprefix("chaos-")) if trial.failure.script else None
    if found is None:
        return words(cause)
    cells = trial.result.cells
    alike = (e.name for e in trial.apps if cause.key in (each.key for each in cells[e.key].causes))
    values = {"app": str(cause.params.get("app")), "apps": ", ".join(alike)}
    return fill(to_plain_text(found.text[0]), values)


def day_of(failure: Failure) -> DayText | None:
    """Return the text of the day that a failure belongs to, if any."""
    day = find_day(failure.script) if failure.script else None
    return day.texts[get_language()] if day else None


def words(sentence: Reason) -> str:
    """Put one of the engine's sentences into the active language."""
    return render_sentence(sentence, gettext)
