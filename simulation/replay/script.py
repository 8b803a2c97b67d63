"""Records a script as a replay, using the captions and branch point defined in its comments."""

import re
from collections.abc import Callable

from msgspec.structs import replace

from simulation.replay.comments import read_comment
from simulation.replay.recorder import ReplayRecorder, check_length
from simulation.scenarios.player import Player, genesis_of
from simulation.scenarios.runner import Snapshot, first_snapshot
from simulation.scenarios.script import Script, ScriptError, Statement, is_wait, parse_duration

FindFiles = Callable[[str], dict[str, str] | None]
CLOSE_UP_KINDS = {
    **dict.fromkeys(("Cluster", "Container", "Image", "Machine", "Node"), False),
    **dict.fromkeys(("Deployment", "HorizontalPodAutoscaler", "Ingress", "Pod", "Service"), True),
}
"""Whether each kind has namespaces. static/js/views/close-ups/subjects.ts chooses its close-up."""


def record_script(recorder: ReplayRecorder, script: Script, find_files: FindFiles) -> None:
    """Play a script into a recorder. Raise ScriptError if a line can't run."""
    index, nodes = _find_choice(script)
    played_statements = [*script.statements[:index], *script.statements[index:] * len(nodes)]
    check_length(
        1 + sum(not is_wait(each.text) for each in played_statements),
        sum(parse_duration(each.words[1]) for each in played_statements if each.verb == "wait"),
    )
    recorder.open(first_snapshot(genesis_of(script)))
    _ScriptPlayer(recorder, script, slice(index if nodes else None), find_files).record()
    branch_point = Snapshot.take_uncompressed(recorder.lab)
    for node in nodes:
        recorder.open(branch_point, choice=node)
        _ScriptPlayer(
            recorder, _rename(script, nodes[0], node), slice(index, None), find_files
        ).record()


def _find_choice(script: Script) -> tuple[int, list[str]]:
    """Return the index of the statement at which the viewer chooses a node, and the nodes to choose from.

    The node that the statement names comes first.
    """
    choice_index = len(script.statements)
    choices: list[str] = []
    for index, statement in enumerate(script.statements):
        if nodes := read_comment(script, "choose", index).get("en"):
            if choices or statement.verb != "power-off":
                text = '"# choose:" can only be used once, just before a power-off'
                raise ScriptError(statement.line, text)
            choice_index = index
            choices = list(dict.fromkeys([statement.words[1], *nodes.replace(",", " ").split()]))
    return choice_index, choices


def _read_close_up(script: Script, index: int) -> tuple[str, str] | None:
    """Return the kind and the key that a statement's `# zoom: Service cart` names."""
    text = read_comment(script, "zoom", index).get("en")
    if not text:
        return None
    if (close_up := parse_close_up(text)) is None:
        kinds = ", ".join(CLOSE_UP_KINDS)
        problem = f'Write "# zoom: KIND NAME". The kinds are {kinds}'
        raise ScriptError(script.statements[index].line, problem)
    return close_up


def parse_close_up(text: str) -> tuple[str, str] | None:
    """Return the kind and the key that a text such as `Service cart` names, if that kind has a close-up."""
    kind, _, name = " ".join(text.split()).partition(" ")
    if kind not in CLOSE_UP_KINDS or (not name and kind != "Cluster"):
        return None
    return kind, f"default/{name}" if CLOSE_UP_KINDS[kind] and "/" not in name else name


def _rename(script: Script, old: str, new: str) -> Script:
    def rename(text: str) -> str:
        return re.sub(rf"{re.escape(old)}(?!\d)", lambda _: new, text)

    statements = (
        replace(each, text=rename(each.text), words=tuple(map(rename, each.words)))
        for each in script.statements
    )
    remarks = ((index, rename(text)) for index, text in script.comments)
    return replace(script, statements=tuple(statements), comments=tuple(remarks))


class _ScriptPlayer(Player):
    """Plays part of a script, and starts a new chapter for each command instead of echoing it."""

    def __init__(
        self, recorder: ReplayRecorder, script: Script, part: slice, find_files: FindFiles
    ) -> None:
        played_statements = Script(script.statements[part], comments=())
        super().__init__(played_statements, find_files, self._record_output, recorder.lab)
        self._recorder, self._is_waiting = recorder, False
        is_last = part.stop is None
        self._closing = read_comment(script, "show", len(script.statements)) if is_last else {}
        self._captions = {
            each.line: read_comment(script, "show", index)
            for index, each in enumerate(script.statements)
        }
        self._close_ups = {
            each.line: _read_close_up(script, index) for index, each in enumerate(script.statements)
        }

    def record(self) -> None:
        """Play the statements. A caption at the end of the script gets a separate chapter."""
        self.play()
        if self._closing:
            self._recorder.begin_chapter(caption=self._closing)

    def _echo(self, statement: Statement) -> None:
        caption, close_up = self._captions[statement.line], self._close_ups[statement.line]
        self._is_waiting = is_wait(statement.text)
        if caption or close_up or not self._is_waiting:
            line = f"{statement.text}\n{statement.stdin}".rstrip()
            chapter = self._recorder.begin_chapter("" if self._is_waiting else line, caption)
            chapter.close_up = close_up

    def _record_output(self, line: str) -> None:
        if not self._is_waiting:
            self._recorder.print(self._recorder.chapters[-1], line)
