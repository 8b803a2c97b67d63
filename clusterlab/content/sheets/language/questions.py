"""Keywords for questions: `ask`, `answer`, `when`, `right`, `recall`, `reveal` and `dismiss`."""

from django.utils.translation import gettext

from clusterlab.content.languages import LANGUAGES
from clusterlab.content.sheets.cues import Cue, SheetQuestion
from clusterlab.content.sheets.language.draft import Draft, UnknownLesson, parse_inline
from clusterlab.content.sheets.language.lines import Line, split_word
from clusterlab.content.sheets.language.mistakes import check_condition, mistake, suggest


def ask(draft: Draft, line: Line) -> None:
    """Handle `ask TEXT` and `ask STEP[/see]`."""
    cue = draft.cue
    id, _, phase = line.rest.partition("/")
    if draft.lesson is not None and draft.lesson.structure.step(id) is not None:
        cue.question, cue.step = _lesson_question(draft, line, id, phase or "predict"), id
        return
    if draft.lesson is None and draft.sheet.lesson and " " not in line.rest:
        raise UnknownLesson
    if cue.question is None:
        cue.question = SheetQuestion(f"cue-{len(draft.sheet.cues)}")
        draft.undecided.append(cue.question)
    cue.question.text = {**cue.question.text, line.language: parse_inline(line.rest)}


def _lesson_question(draft: Draft, line: Line, id: str, phase: str) -> SheetQuestion:
    step, phase = draft.place(line, f"{id}/{phase}")
    if phase == "predict" and step.predict is not None:
        asked = SheetQuestion(id, right=step.predict.right, is_of_run=True)
    elif phase == "see" and step.see is not None and step.see.right:
        asked = SheetQuestion(f"{id}/see", right=step.see.right, is_of_run=bool(step.see.outcomes))
    else:
        text = gettext('Cannot ask "{place}". Use a predict phase, or a see phase that sets right.')
        raise mistake(line.number, text.format(place=f"{id}/{phase}"))
    for language in LANGUAGES:
        section = draft.section(step, phase, language)
        asked.text[language], asked.answers[language] = section.text, section.answers
    return asked


def answer(draft: Draft, line: Line) -> None:
    """Handle `answer LETTER TEXT`."""
    asked, letter, text = _split_letter(draft, line)
    answers = asked.answers.get(line.language, {})
    asked.answers = {**asked.answers, line.language: {**answers, letter: parse_inline(text)[0]}}


def when(draft: Draft, line: Line) -> None:
    """Handle `when LETTER CONDITION`."""
    asked, letter, source = _split_letter(draft, line)
    asked.outcomes = {**asked.outcomes, letter: check_condition(line, source)}


def right(draft: Draft, line: Line) -> None:
    """Handle `right LETTER`."""
    asked, letter, _ = _split_letter(draft, line)
    asked.right = letter


def _split_letter(draft: Draft, line: Line) -> tuple[SheetQuestion, str, str]:
    letter, rest = split_word(line.rest)
    if draft.cue.question is None:
        text = gettext('"{word}" needs a question. Add an "ask" line above it.')
    elif letter in ("a", "b", "c", "d") and (rest or line.word == "right"):
        return draft.cue.question, letter, rest
    elif line.word == "right":
        text = gettext('After "{word}", write a letter from a to d.')
    else:
        text = gettext('After "{word}", write a letter from a to d, then its text or condition.')
    raise mistake(line.number, text.format(word=line.word))


def recall(draft: Draft, line: Line) -> None:
    """Handle `recall`, which names a lesson's question by its step, and any question by its minute."""
    start = draft.sheet.scene_at(len(draft.sheet.cues)).start
    names = {
        str(cue.minute and cue.minute - start): cue.question.key
        for cue in draft.earlier_cues
        if cue.question
    }
    names |= {key: key for key in names.values()}
    if line.rest in names:
        draft.cue.recall = names[line.rest]
    elif draft.lesson is None and draft.sheet.lesson:
        raise UnknownLesson
    else:
        text = gettext('No earlier question is named "{name}".').format(name=line.rest)
        raise mistake(line.number, text, suggest(line.rest, names))


def reveal(draft: Draft, line: Line) -> None:
    """Handle `reveal`, which shows the right answer to the latest question."""
    earlier = [cue.question for cue in draft.earlier_cues if cue.question]
    if not earlier or not earlier[-1].right:
        text = gettext('"reveal" needs a question with a "right" line in an earlier cue.')
        raise mistake(line.number, text)
    earlier[-1].is_revealed_later = True
    draft.cue.reveal = earlier[-1].key


def dismiss(draft: Draft, line: Line) -> None:
    """Handle `dismiss`, which takes the question off the screens."""
    draft.cue.dismiss = True


def check_answers(cue: Cue) -> None:
    """Raise ScriptError if a complete cue has a question without a usable set of answers."""
    if cue.question is None:
        return
    if not cue.question.answers:
        raise mistake(
            cue.line, gettext('This question has no answers. Add lines such as "answer a Yes".')
        )
    if any("".join(each) not in ("ab", "abc", "abcd") for each in cue.question.answers.values()):
        raise mistake(
            cue.line,
            gettext("A question needs two to four answers. Letter them a to d, in order."),
        )
