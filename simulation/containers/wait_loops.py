"""Static analysis of shell wait loops, such as `until nslookup db; do sleep 2; done`."""

import re
import shlex

from simulation.formats.limits import NUMBER_CHARACTERS_MAX
from simulation.kernel.records import Record
from simulation.kernel.units import SECOND, Duration

Words = tuple[str, ...]

UNTIL = re.compile(
    r"\b(?:until|while\s+!)\s+(?P<condition>.+?)\s*;\s*do\b(?P<body>.*?);?\s*\bdone\b(?P<then>.*)"
)
DIFFERS = re.compile(
    r"\bwhile\s+(?P<condition>\[.+?(?:!=|-ne).+?\])\s*;\s*do\b(?P<body>.*?);?\s*\bdone\b(?P<then>.*)"
)
ROUNDS = re.compile(
    r"\b(?:while\s+(?:true|:|\[ 1 \])|for\s+\w+\s+in\s+(?P<rounds>.+?))\s*;\s*do\b(?P<body>.*?);?\s*"
    r"\bdone\b(?P<then>.*)"
)
TRIED = re.compile(
    r"\bif\s+(?P<if>.+?)\s*;\s*then\b.*?\b(?P<end>break|exit\s+0)\b.*?\bfi\b"
    r"|(?:^|;|\bdo\b)\s*(?P<and>[^;]+?)\s*&&\s*(?P<and_end>break|exit\s+0)\b"
)
SEQUENCE = re.compile(r"(?:\$\(|`)\s*seq\s+(?:1\s+)?([0-9]{1,6})\s*(?:\)|`)|\{1\.\.([0-9]{1,6})\}")
SLEPT = re.compile(r"\bsleep\s+([0-9]{1,6}(?:\.[0-9]{1,6})?)")
ECHOED = re.compile(r"""\becho\s+(?:"([^"]*)"|'([^']*)'|([^;&|]+))""")
QUIETLY = re.compile(r"\s*(?:[12&]?>>?\s*/dev/null|2>&1|</dev/null)")
SOCKET = re.compile(r"/dev/tcp/([^/\s'\"]+)/([0-9]{1,5})")
STATUS = re.compile(r"\$\(\s*(curl\b.+?)\)[\"']?\s*(?:!=|==?|-eq|-ne)\s*[\"']?(?:200|2\d\d)\b")
PORTS = {
    "mariadb-admin": "3306",
    "mongo": "27017",
    "mongosh": "27017",
    "mysql": "3306",
    "mysqladmin": "3306",
    "pg_isready": "5432",
    "psql": "5432",
    "redis-cli": "6379",
}
"""Clients of databases, and where they ask unless they are told otherwise."""
HOST_FLAGS, PORT_FLAGS = ("-h", "--host"), ("-p", "-P", "--port")
NAMES = ("dig", "getent", "host", "nslookup", "ping")
CONNECTS = ("nc", "ncat", "netcat", "telnet")
FILES = ("[", "cat", "ls", "stat", "test")
LEAST_PAUSE: Duration = SECOND


class WaitLoop(Record):
    """A loop that ends when a command succeeds."""

    condition: str
    pause: Duration = LEAST_PAUSE
    """Between two tries."""
    says: tuple[str, ...] = ()
    """What it prints after each try that failed."""
    then: str = ""
    """The rest of the script, after the loop."""
    tries: int = 0
    """After how many it gives up; 0 if never."""
    otherwise: str = ""
    """What it does then."""


def read(text: str) -> WaitLoop | None:
    """Return the first loop of a script that waits for something, None if there is none."""
    # The patterns below take quadratic time on a long run of spaces.
    text = re.sub(r"[^\S\n]{80,}", " ", text)
    line = "; ".join(filter(None, map(str.strip, text.split("\n"))))
    line = re.sub(r"\b(do|then|else)\s*;", r"\1", line)
    found = UNTIL.search(line) or DIFFERS.search(line)
    if found is not None:
        return _waiting(found["condition"], found["body"], _rest(found["then"]))
    found = ROUNDS.search(line)
    tried = TRIED.search(found["body"]) if found is not None else None
    if found is None or tried is None:
        return None
    leaves = (tried["end"] or tried["and_end"]).startswith("exit")
    rest, rounds = _rest(found["then"]), _count(found["rounds"] or "")
    body = found["body"].replace(tried[0], "")
    waiting = _waiting(tried["if"] or tried["and"], body, "" if leaves else rest)
    return WaitLoop(
        waiting.condition, waiting.pause, waiting.says, waiting.then, rounds, rest if rounds else ""
    )


def _waiting(condition: str, body: str, then: str) -> WaitLoop:
    pause = int(sum(float(each) for each in SLEPT.findall(body)) * SECOND)
    said = tuple("".join(each).strip() for each in ECHOED.findall(body))
    return WaitLoop(condition.strip(), max(pause, LEAST_PAUSE), said, then)


def _rest(text: str) -> str:
    return text.strip().lstrip(";&").strip()


def _count(rounds: str) -> int:
    sequence = SEQUENCE.search(rounds)
    if sequence is not None:
        return int(sequence[1] or sequence[2])
    return len(rounds.split())


def checks_of(condition: str) -> tuple[Words, ...] | None:
    """Return the plain commands that all have to succeed, None if one is not known."""
    status = STATUS.search(condition)
    if status is not None:
        condition = f"{status[1]} --fail"
    found = []
    for part in re.split(r"\s*&&\s*", QUIETLY.sub("", condition).strip().strip("()")):
        check = _check(part.partition("|")[0].strip())
        if check is None:
            return None
        found.append(check)
    return tuple(found)


def _check(text: str) -> Words | None:
    socket = SOCKET.search(text)
    if socket is not None:
        return "nc", "-z", socket[1], socket[2]
    try:
        words = shlex.split(text)
    except ValueError:
        return None
    if not words or len(text) > NUMBER_CHARACTERS_MAX * 10:
        return None
    if words[0] == "timeout" and len(words) > 2:
        words = words[2:]
    name = words[0].rpartition("/")[2]
    if name in ("curl", "wget", *FILES):
        return tuple(words)
    plain = [word for word in words[1:] if not word.startswith(("-", "+"))]
    if name in PORTS:
        return (
            "nc",
            "-z",
            _after(words, HOST_FLAGS, "localhost"),
            _after(words, PORT_FLAGS, PORTS[name]),
        )
    if name in CONNECTS:
        return ("nc", "-z", *plain[-2:]) if len(plain) > 1 else None
    if name in NAMES:
        return (
            ("nslookup", plain[-1] if name in ("getent", "ping") else plain[0]) if plain else None
        )
    return None


def _after(words: list[str], flags: tuple[str, ...], usual: str) -> str:
    """Return the value of a flag: `-h db`, `-hdb`, `--host=db`."""
    for place, word in enumerate(words[1:], 1):
        name, equals, value = word.partition("=")
        if name in flags:
            return value if equals else words[place + 1] if place + 1 < len(words) else usual
        if word[:2] in flags and not word.startswith("--") and len(word) > 2:
            return word[2:]
    return usual
