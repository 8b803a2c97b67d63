"""Simple commands for inspecting a container from the inside, and for reading and writing its files."""

import re
import shlex
from collections.abc import Callable, Mapping

import msgspec

from simulation.containers.substitution import substitute
from simulation.kernel.budget import Budget, BudgetExceeded, charge, use_budget
from simulation.kernel.limits import SCRIPT_WORK_MAX
from simulation.kernel.messages import message
from simulation.kernel.units import MIB
from simulation.machines.limits import FILE_BYTES_MAX
from simulation.shell.coreutils import dd, fileops
from simulation.shell.coreutils.exec_context import ExecContext, ExecResult
from simulation.shell.coreutils.ls import is_directory, ls

KERNEL = "6.12.48+deb13-amd64"
"""Of every machine of a lab."""
NOT_FOUND, FAILED = 127, 1
PAUSE = "/pause"
"""What holds a pod's namespaces; processes that share them see it first."""
SYSTEMS = {
    "alpine": ("Alpine Linux", "alpine", "3.22.2", "Alpine Linux v3.22"),
    "debian": ("Debian GNU/Linux", "debian", "13", "Debian GNU/Linux 13 (trixie)"),
    "ubuntu": ("Ubuntu", "ubuntu", "24.04", "Ubuntu 24.04.3 LTS"),
}
EXIT = re.compile(r"exit(?:\s+(\d{1,9}))?")
STEP = re.compile(r"(?:(?<!\s)\s+)?(&&|\|\||;)\s*")
VARIABLE = re.compile(r"\$\{?(\w+)\}?")
SUBSTITUTED = re.compile(r"\$\(([^()]+)\)")
Program = Callable[[ExecContext, list[str]], ExecResult]
OWN = ("/etc/hostname", "/etc/os-release", "/proc/version")
"""Files that are there without being kept."""


def run(place: ExecContext, words: tuple[str, ...]) -> ExecResult | None:
    """Return what a command does in a place; None if the place has no such program."""
    if words[0].rpartition("/")[2] not in ("sh", "bash", "ash"):
        return _run(place, words)
    try:
        with use_budget(Budget(SCRIPT_WORK_MAX)):
            return _run(place, words)
    except (BudgetExceeded, RecursionError):
        return ExecResult("", message("over-budget") + "\n", FAILED)


def _run(place: ExecContext, words: tuple[str, ...]) -> ExecResult | None:
    name = words[0].rpartition("/")[2]
    charge(20 + len(place.files) * 2)
    if name in ("sh", "bash", "ash"):
        if not place.has(name):
            return None
        return _script(place, words[words.index("-c") + 1]) if "-c" in words[:-1] else ExecResult()
    program = PROGRAMS.get(name) if name != "date" or place.date else None
    return program(place, list(words[1:])) if program is not None and place.system else None


def knows(words: tuple[str, ...]) -> bool:
    """Tell whether every step of a command is a program that is known here."""
    if words[0].rpartition("/")[2] not in ("sh", "bash", "ash"):
        return words[0].rpartition("/")[2] in PROGRAMS
    steps = STEP.split(words[words.index("-c") + 1])[::2] if "-c" in words[:-1] else ["?"]
    inner = [each for step in steps for each in SUBSTITUTED.findall(step)]
    names = [each.split()[0].rpartition("/")[2] for each in (*steps, *inner) if each.split()]
    return all(name in PROGRAMS or name == "exit" for name in names)


def _substituted(place: ExecContext, text: str) -> str:
    """Return a step with what $(…) prints in its place."""

    def printed(found: re.Match[str]) -> str:
        said = _step(place, found[1])
        return said.stdout.removesuffix("\n")

    return SUBSTITUTED.sub(printed, text)


def _script(place: ExecContext, text: str) -> ExecResult:
    """Run the steps of a shell line, each with what the ones before it wrote."""
    written: dict[str, str | None] = {}
    stdout, stderr, code = "", "", 0
    parts = STEP.split(text.strip())
    for number in range(0, len(parts), 2):
        between = parts[number - 1] if number else ";"
        if not parts[number] or (between == "&&" and code) or (between == "||" and not code):
            continue
        ended = EXIT.fullmatch(parts[number])
        if ended is not None:
            code = int(ended[1] or code) % 256
            break
        here = _with(place, written)
        said = _step(here, _substituted(here, parts[number]))
        stdout, stderr, code = stdout + said.stdout, stderr + said.stderr, said.exit_code
        written |= said.written
    return ExecResult(stdout, stderr, code, written)


def _with(place: ExecContext, written: Mapping[str, str | None]) -> ExecContext:
    kept = {name: text for name, text in {**place.files, **written}.items() if text is not None}
    return msgspec.structs.replace(place, files=kept)


def _step(place: ExecContext, text: str) -> ExecResult:
    charge(len(text) * 2 + len(text) ** 2 // 20_000)
    try:
        words = shlex.split(text)
    except ValueError:
        return ExecResult("", "sh: syntax error: unterminated quoted string\n", 2)
    words = [_expanded(place, word) for word in words]
    target = next((n for n, word in enumerate(words) if word in (">", ">>")), 0)
    path = place.whole(words[target + 1]) if target and target + 1 < len(words) else ""
    said = _run(place, tuple(words[:target] if target else words))
    if said is None:
        return ExecResult("", f"sh: {words[0]}: not found\n", NOT_FOUND)
    if not path:
        return said
    before = place.files.get(path, "") if words[target] == ">>" else ""
    text = (before + said.stdout)[:FILE_BYTES_MAX]
    return ExecResult("", said.stderr, said.exit_code, {**said.written, path: text})


def _expanded(place: ExecContext, word: str) -> str:
    known = dict(each.partition("=")[::2] for each in place.env)
    text = substitute(VARIABLE, lambda found: known.get(found[1], ""), word)
    charge(2 + len(known) + len(text) // 4)
    return text


def release_of(system: str) -> str:
    """Return /etc/os-release of a distribution."""
    name, identity, version, pretty = SYSTEMS[system]
    return f'PRETTY_NAME="{pretty}"\nNAME="{name}"\nVERSION_ID="{version}"\nID={identity}\n'


def _text(place: ExecContext, path: str) -> str | None:
    """Return a file's content, or None if it doesn't exist."""
    if path in place.files or path not in OWN:
        return place.files.get(path)
    if path == OWN[0]:
        return f"{place.hostname}\n"
    return release_of(place.system) if path == OWN[1] else f"Linux version {KERNEL}\n"


def _cat(place: ExecContext, words: list[str]) -> ExecResult:
    stdout = stderr = ""
    for path in words:
        text = _text(place, place.whole(path))
        charge(2 + len(text or "") // 8)
        stdout += text or ""
        stderr += "" if text is not None else f"cat: {path}: No such file or directory\n"
    return ExecResult(stdout, stderr, FAILED if stderr else 0)


def _arranged(does: Program) -> Program:
    """Return a program that changes files, for a place with those that every image has."""

    def run(place: ExecContext, words: list[str]) -> ExecResult:
        own = {path: text for path in OWN if (text := _text(place, path)) is not None}
        return does(msgspec.structs.replace(place, files={**own, **place.files}), words)

    return run


def _dd(place: ExecContext, words: list[str]) -> ExecResult:
    """Fill a file with what /dev/zero and /dev/urandom give, or copy one."""
    filling = dd.filled_by(["dd", *words])
    given = dict(word.partition("=")[::2] for word in words)
    if filling is None:
        source = given.get("if", "")
        text = _text(place, place.whole(source)) if source else ""
        if text is None:
            why = f"failed to open '{source}': No such file or directory"
            return ExecResult("", f"dd: {why}\n", FAILED)
        if "of" not in given:
            return ExecResult(text)
        filling = dd.FileFill(given["of"], dd.size_of(text), dd.BLOCK)
        told = dd.format_dd_summary(filling, None, place.system == "alpine")
        return ExecResult("", told, written={place.whole(given["of"]): text})
    path = place.whole(filling.path)
    room = place.room_at(path)
    size = filling.size if room is None else min(filling.size, room)
    told = dd.format_dd_summary(filling, room, place.system == "alpine")
    return ExecResult("", told, int(size < filling.size), {path: dd.Zeros(size)})


def _fallocate(place: ExecContext, words: list[str]) -> ExecResult:
    """Set room aside for a file."""
    filling = dd.filled_by(["fallocate", *words])
    if filling is None:
        return ExecResult("", "fallocate: no length argument specified\n", FAILED)
    path = place.whole(filling.path)
    room = place.room_at(path)
    if room is not None and room < filling.size:
        return ExecResult("", "fallocate: fallocate failed: No space left on device\n", FAILED)
    return ExecResult(written={path: dd.Zeros(filling.size)})


def _uname(place: ExecContext, words: list[str]) -> ExecResult:
    if "-a" in words:
        return ExecResult(
            f"Linux {place.hostname} {KERNEL} #1 SMP PREEMPT_DYNAMIC Debian x86_64 GNU/Linux\n"
        )
    named = {"-r": KERNEL, "-n": place.hostname, "-m": "x86_64"}
    return ExecResult(f"{next((named[word] for word in words if word in named), 'Linux')}\n")


def _ps(place: ExecContext, words: list[str]) -> ExecResult:
    lines = [
        f"{number:>5} {'root' if each == PAUSE else place.user:<8}  0:00 {each}"
        for number, each in enumerate(place.processes, 1)
    ]
    return ExecResult("".join(f"{line}\n" for line in ["  PID USER     TIME  COMMAND", *lines]))


def _free(place: ExecContext, words: list[str]) -> ExecResult:
    unit = MIB if "-m" in words else 1024
    total, used = place.memory // unit, place.used // unit
    names = ("total", "used", "free", "shared", "buff/cache", "available")
    amounts = (total, used, total - used, 0, 0, total - used)
    head = "".join(f"{name:>12}" for name in names)
    return ExecResult(f"{'':8}{head}\n{'Mem:':8}{''.join(f'{each:>12}' for each in amounts)}\n")


def _env(place: ExecContext, words: list[str]) -> ExecResult:
    known = [*place.env, f"HOSTNAME={place.hostname}"]
    if words:
        found = [each.partition("=")[2] for each in known if each.partition("=")[0] in words]
        return ExecResult("".join(f"{each}\n" for each in found), "", 0 if found else FAILED)
    return ExecResult("".join(f"{each}\n" for each in known))


def _echo(place: ExecContext, words: list[str]) -> ExecResult:
    ends = "" if words[:1] == ["-n"] else "\n"
    return ExecResult(" ".join(words[1:] if words[:1] in (["-n"], ["-e"]) else words) + ends)


def _hostname(place: ExecContext, words: list[str]) -> ExecResult:
    if words[:1] in (["-i"], ["-I"]):
        return ExecResult(f"{place.ip}\n")
    if words[:1] in (["-f"], ["--fqdn"]) and place.domain:
        return ExecResult(f"{place.hostname.partition('.')[0]}.{place.domain}\n")
    return ExecResult(f"{place.hostname}\n")


def _test(place: ExecContext, words: list[str]) -> ExecResult:
    """Judge an expression: -f FILE, -d FOLDER, -z TEXT, A = B, and ! before any of them."""
    words = words[:-1] if words[-1:] == ["]"] else words
    if words[:1] == ["!"]:
        return ExecResult(exit_code=FAILED if _test(place, words[1:]).exit_code == 0 else 0)
    is_true = bool(words and words[-1])
    if len(words) == 2 and words[0] in ("-e", "-f", "-r", "-s"):
        is_true = bool(
            _text(place, place.whole(words[1]))
            if words[0] == "-s"
            else _text(place, place.whole(words[1])) is not None
        )
    elif len(words) == 2 and words[0] == "-d":
        is_true = is_directory(place, words[1])
    elif len(words) == 2 and words[0] in ("-n", "-z"):
        is_true = bool(words[1]) == (words[0] == "-n")
    elif len(words) == 3 and words[1] in ("=", "==", "!="):
        is_true = (words[0] == words[2]) == (words[1] != "!=")
    return ExecResult(exit_code=0 if is_true else FAILED)


PROGRAMS: dict[str, Program] = {
    **{name: _arranged(does) for name, does in fileops.PROGRAMS.items()},
    "[": _test,
    "cat": _cat,
    "chmod": lambda place, words: ExecResult(),
    "chown": lambda place, words: ExecResult(),
    "date": lambda place, words: ExecResult(f"{place.date}\n"),
    "dd": _dd,
    "echo": _echo,
    "env": _env,
    "fallocate": _fallocate,
    "false": lambda place, words: ExecResult(exit_code=FAILED),
    "free": _free,
    "hostname": _hostname,
    "id": lambda place, words: ExecResult("uid=0(root) gid=0(root) groups=0(root)\n"),
    "ls": ls,
    "nproc": lambda place, words: ExecResult(f"{max(1, place.cpu // 1000)}\n"),
    "printenv": _env,
    "ps": _ps,
    "pwd": lambda place, words: ExecResult(f"{place.workdir}\n"),
    "sleep": lambda place, words: ExecResult(),
    "test": _test,
    "true": lambda place, words: ExecResult(),
    "uname": _uname,
    "whoami": lambda place, words: ExecResult("root\n"),
}
"""Commands that are known in a container."""

UNKNOWN = (
    "apk", "apt", "apt-get", "awk", "curl", "date", "df", "du", "find", "grep", "head", "ip", "kill",
    "mount", "nano", "nginx", "node", "npm", "ping", "pip", "psql", "python", "python3", "redis-cli",
    "sed", "sort", "tail", "tar", "top", "vi", "vim", "wc", "wget",
)  # fmt: skip
"""Those that a real one may have, and that are not simulated."""
