"""A minimal line editor for `kubectl exec -it`, whose terminal sends raw keys and doesn't echo them."""

import re
from collections import deque
from collections.abc import Iterator
from enum import Enum

from simulation.kernel.sequences import common_prefix_length
from simulation.terminal.limits import EXEC_HISTORY_KEPT, EXEC_LINE_CHARACTERS_MAX

KEY = re.compile(r"\x1b[\[O][0-9;]*[A-Za-z~]|\r\n|.", re.DOTALL)
MOVES = {"\x1b[D": -1, "\x02": -1, "\x1b[C": 1, "\x06": 1}
HOME, END = ("\x01", "\x1b[H", "\x1b[1~"), ("\x05", "\x1b[F", "\x1b[4~")
RECALLS = {"\x1b[A": 1, "\x10": 1, "\x1b[B": -1, "\x0e": -1}
DELETE = ("\x04", "\x1b[3~")


class Action(Enum):
    """What the keys ask the shell to do."""

    ECHO = "echo"
    RUN = "run"
    INTERRUPT = "interrupt"
    EXIT = "exit"


class LineEditor:
    """The line that is being typed, and the lines before it."""

    def __init__(self) -> None:
        self._before = self._after = ""
        """The text on each side of the cursor."""
        self._shown = self._shown_before = ""
        self._history: deque[str] = deque(maxlen=EXEC_HISTORY_KEPT)
        self._recalled = 0

    def feed(self, keys: str) -> Iterator[tuple[Action, str]]:
        """Yield what to do for some keys, with the text to echo or the line to run."""
        for key in KEY.findall(keys):
            line = self._before + self._after
            if key in ("\r", "\n", "\r\n"):
                yield Action.ECHO, self._finish_line() + "\r\n"
                if line.strip():
                    self._history.append(line)
                yield Action.RUN, f"{line}\n"
            elif key == "\x03":
                yield Action.ECHO, self._finish_line() + "^C\r\n"
                yield Action.INTERRUPT, ""
            elif key == "\x04" and not line:
                yield Action.ECHO, "\r\n"
                yield Action.EXIT, ""
            else:
                self._edit(key.replace("\x1bO", "\x1b["), line)
        yield Action.ECHO, self._redraw()

    def _edit(self, key: str, line: str) -> None:
        if key in MOVES or key in HOME or key in END:
            at = len(self._before) + MOVES.get(key, len(line) if key in END else -len(line))
            self._before, self._after = line[: max(0, at)], line[max(0, at) :]
        elif key in RECALLS:
            self._recalled = min(max(0, self._recalled + RECALLS[key]), len(self._history))
            self._before, self._after = self._history[-self._recalled] if self._recalled else "", ""
        elif key in DELETE:
            self._after = self._after[1:]
        elif key in ("\x7f", "\b"):
            self._before = self._before[:-1]
        elif key == "\x15":
            self._before = ""
        elif key == "\x17":
            self._before = "".join(self._before.rstrip().rpartition(" ")[:2])
        elif key.isprintable() and len(line) < EXEC_LINE_CHARACTERS_MAX:
            self._before += key

    def _redraw(self) -> str:
        """Return the output that brings the screen up to date."""
        line, at = self._before + self._after, len(self._shown_before)
        kept = min(at, common_prefix_length(self._shown, line))
        erase = "\x1b[K" if len(line) < len(self._shown) else ""
        self._shown, self._shown_before = line, self._before
        return "\b" * (at - kept) + line[kept:] + erase + "\b" * len(self._after)

    def _finish_line(self) -> str:
        self._before, self._after = self._before + self._after, ""
        output = self._redraw()
        self._before = self._shown = self._shown_before = ""
        self._recalled = 0
        return output
