"""Checks a case without playing it: its commands are on offer, and every sentence is there."""

from collections.abc import Iterator

from clusterlab.content import limits
from clusterlab.content.alerts.schema import FIXED, INTACT, RESTORED, Case, CaseText, Witness
from clusterlab.content.alerts.wordings import NUMBER
from clusterlab.content.lessons.registry import course_folders
from clusterlab.content.variants import PLACEHOLDER
from simulation.formats.errors import TemplateError
from simulation.formats.jsonpath import parse_jsonpath
from simulation.kube.objects.kinds import KINDS
from simulation.scenarios.script import ScriptError, is_wait, parse_script

POWER_BUTTONS = ("power-on ", "power-off ")
WITNESS_KEYS = ("field", "status", "event", "log", "printed")


def find_mistakes(case: Case) -> Iterator[str]:
    """Yield what's wrong with a case's files."""
    if case.lesson not in (each.name.partition("-")[2] for each in course_folders()):
        yield f'There is no lesson named "{case.lesson}".'
    if not all(each.objects for each in case.answer.faults):
        yield "The answer has no objects."
    yield from _check_commands(case)
    for name, witnesses in case.witnesses.items():
        mistakes = [e for each in witnesses for e in _check_witness(each)]
        for mistake in mistakes if witnesses else ["It has no witness."]:
            yield f'In the clue "{name}": {mistake}'
    for each in case.lazy:
        if each.loses not in (RESTORED, FIXED, INTACT):
            yield f'A lazy fix loses "{RESTORED}", "{FIXED}" or "{INTACT}", not "{each.loses}".'
    for name in ("clues", "lazy", "shortest", "repair"):
        if not getattr(case, name):
            yield f'"{name}" is empty.'
    for language, text in case.texts.items():
        yield from (f"In {language}.md: {each}" for each in _check_text(case, text))


def _check_witness(witness: Witness) -> Iterator[str]:
    if sum(bool(getattr(witness, key)) for key in WITNESS_KEYS) != 1:
        yield f"Give each witness exactly one of {', '.join(WITNESS_KEYS)}."
    elif not witness.field and not any(e.isalnum() or e == NUMBER for e in witness.phrase):
        yield f'"{witness.phrase}" has no word to look for.'
    kind, _, name = witness.of.partition("/")
    if (witness.of or not witness.printed) and not (name and KINDS.get(kind)):
        yield f'"of" names an object, such as Service/pay, not "{witness.of}".'
    if witness.times < 1:
        yield '"times" is at least 1.'
    try:
        steps = parse_jsonpath(witness.field)
    except TemplateError as problem:
        yield f'The field "{witness.field}" is not a JSONPath: {problem}'
    else:
        if steps and (steps[0].kind != "field" or steps[-1].kind not in ("field", "index")):
            yield f'The field "{witness.field}" has to start with a key, and end with a key or an index.'


def _check_commands(case: Case) -> Iterator[str]:
    for line in case.commands:
        try:
            parse_script(line)
        except ScriptError as mistake:
            yield f'Cannot run "{line}": {mistake.text}'
    for line in dict.fromkeys([case.evidence, *case.shortest, *case.repair]):
        if not (line in case.commands or line.startswith(POWER_BUTTONS) or is_wait(line)):
            yield f'Add "{line}" to the alert\'s commands, so that nobody has to type it.'


def _check_text(case: Case, text: CaseText) -> Iterator[str]:
    sentences = {key: getattr(text, key) for key in ("goal", "cause", "hint", "repair", "rule")}
    sentences |= {f"intact/{key}": text.damage.get(key, "") for key in case.intact}
    for place, sentence in sentences.items():
        if not sentence:
            yield f'The text for "{place}" is missing.'
        elif len(sentence.split()) > limits.ALERT_SENTENCE_WORDS_MAX:
            yield f'Shorten "{place}" to {limits.ALERT_SENTENCE_WORDS_MAX} words.'
        elif found := PLACEHOLDER.search(sentence):
            yield f'{found[0]} in "{place}" has no value.'
