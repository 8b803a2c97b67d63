"""Makes a day's shop.yaml apply to a new cluster. What doesn't apply becomes a comment, so no line is lost."""

from contextlib import suppress

from django.utils.translation import gettext

from clusterlab.content.tasks.fresh_lab import open_fresh_lab, start_scenario
from clusterlab.content.tasks.sandbox import SetupFailed, open_sandbox
from clusterlab.content.tasks.schema import Task
from clusterlab.content.tasks.shop_file import SHOP_FILE, with_shop
from clusterlab.content.week.shop_lab import reopen
from clusterlab.practice.survival.shared_memo import SHARED_MEMO
from clusterlab.series import limits
from clusterlab.series.shop_text import add_objects, comment_out, read_objects, set_aside
from simulation.formats.yaml_loader import LoadError
from simulation.kernel.budget import BudgetExceeded, use_budget
from simulation.kube.api.validation.waivers import waive_rules
from simulation.lab.lab import Lab
from simulation.lab.pieces.drift import ONE_OFF_KINDS, read_cluster, save_drift
from simulation.scenarios.runner import Runner, TooMuchWork
from simulation.scenarios.script import ScriptError


def make_readable(text: str) -> str:
    """Return a file without the documents that aren't valid YAML."""
    return set_aside(text, _find_syntax_error) if _find_syntax_error(text) else text


def make_applicable(task: Task, text: str) -> str:
    """Return a file without the documents that a day's new cluster refuses."""
    text, empty = make_readable(text), start_scenario(task.definition.lab.scenario, task.scenario)
    if not _apply(open_sandbox(empty, {}), text):
        return text
    sandbox = open_sandbox(empty, {})
    return set_aside(text, lambda each: _apply(sandbox, each) if _has_content(each) else "")


def describe_cluster(task: Task, lab: Lab) -> str:
    """Return a lab's file, changed so that it builds the same cluster again. Raise TooMuchWork."""
    in_lab = lab.world.outside.files.get(SHOP_FILE, "")
    # That's the usual case, and the shop's preview or its test has to open it anyway.
    with suppress(LoadError, BudgetExceeded, RecursionError, TooMuchWork):
        with use_budget():
            is_current = save_drift(lab.world, in_lab) == in_lab
        if is_current and reopen(task, lab.genesis, in_lab, SHARED_MEMO):
            return in_lab
    text = make_applicable(task, in_lab if in_lab.strip() else task.files[SHOP_FILE])
    try:
        with use_budget():
            live = read_cluster(lab.world).by_identity()

            def find_absence(document: str) -> str:
                kept = {key for key in read_objects(document) if key[0] not in ONE_OFF_KINDS}
                is_absent = kept and not kept & live.keys()
                return _note(gettext("They weren’t in the cluster that won.")) if is_absent else ""

            saved = save_drift(lab.world, set_aside(text, find_absence))
    except BudgetExceeded, RecursionError:
        raise TooMuchWork from None
    return saved if saved == text else make_applicable(task, saved)


def open_shop(task: Task, known: str) -> Lab:
    """Open a day's lab, whatever its file has. The objects that don't apply are replaced with those in `known`."""
    if lab := _try_opening(task):
        return lab
    text = task.files[SHOP_FILE]
    usable = make_applicable(task, text)
    missing = read_objects(make_readable(text)).keys() - read_objects(usable).keys()
    if lab := _try_opening(with_shop(task, add_objects(usable, known, missing))):
        return lab
    note = _note(gettext("They didn’t start a shop."))
    return open_fresh_lab(with_shop(task, known + comment_out(text, note)))


def _try_opening(task: Task) -> Lab | None:
    try:
        return open_fresh_lab(task)
    except SetupFailed, ScriptError, TooMuchWork:
        return None


def _apply(sandbox: Runner, text: str) -> str:
    """Apply some manifests, and return a note with the error if that fails."""
    sandbox.lab.world.outside.files[SHOP_FILE] = text
    try:
        with waive_rules():
            [(code, output)] = sandbox.run([f"kubectl apply -f {SHOP_FILE}"])
    except (ScriptError, TooMuchWork) as problem:
        code, output = 1, str(problem)
    return _note(output) if code else ""


def _has_content(document: str) -> bool:
    """kubectl refuses a file that only has comments."""
    return any(each.strip(" -")[:1] not in ("", "#") for each in document.splitlines())


def _find_syntax_error(text: str) -> str:
    try:
        read_objects(text)
    except LoadError, RecursionError:
        return _note(gettext("They aren’t valid YAML."))
    return ""


def _note(reason: str) -> str:
    shown = " ".join(reason.split())[: limits.NOTE_CHARACTERS_MAX]
    return f"{gettext('ClusterLab turned the lines below into comments.')} {shown}"
