"""Lab status reports: one short row per lab, for a class's dashboard.

Full frames for two hundred labs would overload both the page and the server. A host only reports on labs that
have a recent subscription, at most once a second, and only when the row changes.
"""

import re
from typing import Any

import msgspec

from clusterlab.runtime import keys, limits

ROUTINE_PATH = re.compile(r"/namespaces/[^/]+/(events|leases)(/|$)")
_JSON = msgspec.json.Encoder()


class Reporter:
    """Builds the status report for one lab."""

    def __init__(self, lab: str) -> None:
        self.lab = lab
        self.audience = ""
        """Under which name the rows are read; empty if nobody does."""
        self.row: dict[str, Any] = {}
        self._last: dict[str, Any] = {}
        self._error = ""
        """Why the latest command failed, if it did."""
        self._told: tuple[str, dict[str, Any]] = ("", {})
        self._told_at = 0.0

    def acted(self, command: dict[str, Any], is_refused: bool) -> None:
        """Remember the latest command, and how often in a row it was given."""
        if command["do"] == "save-file":
            # The editor saves by itself, which would hide the command that the student is stuck on.
            return
        if command["do"] == "kubectl":
            self._remember({"line": _short(" ".join(command["argv"])), "failed": is_refused})
            return
        if command["do"] == "api":
            request = command["request"]
            # A controller's heartbeats would hide whatever the student did.
            if not ROUTINE_PATH.search(request["path"]):
                self._remember({"client": request.get("command") or request.get("client", "")})
            return
        if command["do"] == "visit":
            command = {"do": "visit", "url": command["navigation"]["url"]}
        act = {name: _short(said) for name, said in command.items() if isinstance(said, str)}
        self._remember({"act": act, "refused": is_refused})

    def answered(self, question: dict[str, Any], answer: dict[str, Any]) -> None:
        """Remember the latest line of the terminal, if it does not come back as a command, and any error."""
        if question.get("is_lookup"):
            # The page ran this line for its own use.
            return
        comes_back = any(answer.get(key) for key in ("waits", "records", "orders"))
        if question.get("ask") == "line" and not comes_back:
            line = _short(str(question.get("line", "")))
            self._remember({"line": line, "failed": bool(answer.get("status"))})
            if answer.get("status"):
                self._note_error(f"{answer.get('before', '')}{answer['stderr']}".splitlines())
        elif question.get("ask") == "session" and answer.get("exit_code"):
            problems = [each["text"] for each in answer.get("problems") or ()]
            lines = [each["text"] for each in answer["lines"] if each["stream"] == "stderr"]
            self._note_error(problems or lines)

    def _note_error(self, lines: list[str]) -> None:
        errors = (each for each in lines if each and not each.startswith("Warning:"))
        self._error = next(errors, self._error)[: limits.REPORTED_ERROR_MAX]

    def _remember(self, did: dict[str, Any]) -> None:
        times = self._last.get("n", 0) if self._last | {"n": 0} == did | {"n": 0} else 0
        self._last, self._error = did | {"n": times + 1}, ""

    def is_due(self, clock: float) -> bool:
        """Tell whether anybody reads this who was told nothing within the last second."""
        return bool(self.audience) and clock - self._told_at >= limits.REPORT_EVERY_S

    def has_news(self, clock: float, failing: int, near: dict[str, Any]) -> bool:
        """Make the present row; tell whether its readers do not know it yet.

        failing: requests a second. near: near misses of a lesson, each with what is read there.
        """
        self.row = {
            "last": self._last or None,
            "error": self._error,
            "failing": failing,
            "near": near,
        }
        if (self.audience, self.row) == self._told:
            return False
        self._told, self._told_at = (self.audience, self.row), clock
        return True


def _short(text: str) -> str:
    return text[: limits.REPORTED_LINE_MAX]


def save_reports(reporters: list[Reporter]) -> None:
    """Write these labs' status reports to Redis."""
    if not reporters:
        return
    pipe = keys.connection().pipeline(transaction=False)
    for each in reporters:
        pipe.hset(keys.reports(each.audience), each.lab, _JSON.encode(each.row))
        pipe.expire(keys.reports(each.audience), limits.FORGET_S)
    pipe.execute()


def subscribe(audience: str, labs: list[str], seconds: int) -> None:
    """Ask hosts to report on these labs for a number of seconds."""
    pipe = keys.connection().pipeline(transaction=False)
    for lab in labs:
        pipe.set(keys.audience(lab), audience, ex=seconds)
    pipe.execute()


def load_reports(audience: str) -> dict[str, dict[str, Any]]:
    """Return the latest status report of each lab."""
    found = keys.connection().hgetall(keys.reports(audience))
    return {lab.decode(): msgspec.json.decode(row) for lab, row in found.items()}
