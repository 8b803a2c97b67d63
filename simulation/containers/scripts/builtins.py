"""Builtins that need a script's jobs, signals, options or clock."""

from collections.abc import Callable, Mapping
from functools import partial
from typing import cast

from simulation.containers.exec_commands import needs_zone_file
from simulation.containers.scripts import dialects, programs
from simulation.containers.scripts.host import Invocation
from simulation.containers.scripts.interpreter import ScriptShell
from simulation.containers.scripts.state import ERROR_TRAP_NOTE, NEVER
from simulation.containers.scripts.steady_loops import IRREGULAR, READS_CLOCK, READS_FILES
from simulation.kernel.messages import phrase
from simulation.shell.builtins import registry, variables
from simulation.shell.builtins.echo import echo
from simulation.shell.coreutils.date import date
from simulation.shell.errors import CommandError, NotSimulatedError
from simulation.shell.host import CommandResult, to_result
from simulation.shell.interpreter import TIMED_OUT_MARKER, Builtin, ControlFlow, Env, TimedOut
from simulation.shell.intervals import parse_interval
from simulation.shell.options import FROM_ARGUMENT, FROM_STDIN, read_invocation
from simulation.shell.parser import ASSIGNMENT
from simulation.shell.streams import STDERR, STDOUT, Input, Streams

TIMED_OUT, TERMINATED, NOT_FOUND = 124, 143, 127
SIGNALS = {"0": "EXIT", "15": "TERM"}


def _sh(name: str, shell: ScriptShell, words: list[str], streams: Streams) -> int:
    options, source, rest = read_invocation(name, words)
    if source == FROM_ARGUMENT:
        return run_script(shell, name, rest[0], rest[1:] or [name], options, streams)
    if source == FROM_STDIN:
        return run_script(shell, name, streams.stdin.rest(), [name, *rest], options, streams)
    text = shell.query_host(lambda: shell.host.read(rest[0], is_optional=True))
    if text is not None:
        return run_script(shell, name, text, rest, options, streams)
    if not shell.run_once(lambda: shell.host.find_missing(rest[0])).exit_code:
        return shell.run_program(shell, ["sh", *rest], streams, False)
    is_bash = name == dialects.BASH
    error_subject = rest[0] if is_bash else f"can't open '{rest[0]}'"
    streams.err.write(f"{name}: {error_subject}: No such file or directory\n")
    return NOT_FOUND if is_bash else 2


def run_script(
    shell: ScriptShell, name: str, text: str, words: list[str], options: str, streams: Streams
) -> int:
    """Run a script in a new shell. `words` are the script's name and arguments."""
    is_first = shell.is_first_process
    folder, env = shell.host.folder, Env(dict(shell.env.variables))
    dialect = dialects.dialect_of(name, shell.host.container)
    with shell.context(
        dialect=dialect,
        expands_braces=dialect not in dialects.MISSING_BUILTINS,
        env=env,
        positional_args=tuple(words[1:]),
        script_name=words[0],
        options=options,
        traps={},
        is_tested=False,
        is_first_process=False,
        subshell_depth=0 if is_first else shell.subshell_depth + 1,
    ):
        if is_first and not shell.is_replaying:
            shell.run.is_replaced, shell.job.term_handler = False, None
        status = shell.status = shell.run_catching_exit(lambda: shell.eval(text, streams))
        handler = shell.traps.get("EXIT")
        try:
            if handler:
                with shell.context(is_last=False):
                    shell.eval(handler, streams)
        except ControlFlow as control_flow:
            status = control_flow.number
    shell.host.folder = folder
    return status % 256


def _exec(shell: ScriptShell, words: list[str], streams: Streams) -> int:
    if not words:
        return 0
    is_first = not shell.subshell_depth and not shell.job.parent
    if is_first and not shell.is_replaying:
        shell.run.is_replaced, shell.job.term_handler = True, None
    shell.traps = {}
    with shell.context(is_last=True, is_first_process=is_first):
        raise ControlFlow("exit", shell.call(words, streams))


def _trap(shell: ScriptShell, words: list[str], streams: Streams) -> int:
    handler, *signals = (words[1:] if words[:1] == ["--"] else words) or [""]
    names = [SIGNALS.get(each, each.upper().removeprefix("SIG")) for each in signals]
    supported_signals = [name for name in names if name in SIGNALS.values()]
    if "ERR" in names:
        shell.note(ERROR_TRAP_NOTE)
    shell.traps = shell.traps | dict.fromkeys(supported_signals, "" if handler == "-" else handler)
    if not shell.subshell_depth and not shell.job.parent and not shell.is_replaying:
        shell.job.term_handler = shell.traps.get("TERM")
    return 0


def _wait(shell: ScriptShell, words: list[str], streams: Streams) -> int:
    """Wait for background jobs: all of them, the listed PIDs, or with `-n` the first to finish.

    A signal ends the wait.
    """

    def wait_for_jobs() -> CommandResult:
        job, run = shell.job, shell.run
        job.is_waiting = False
        if shell.is_signaled:
            return CommandResult(exit_code=TERMINATED)
        end_times = job.sleeps | {each.pid: NEVER for each in run.jobs if each.parent == job.pid}
        requested_pids = [word for word in words if word != "-n"]
        awaited_jobs = {
            pid: at
            for pid, at in end_times.items()
            if not requested_pids or str(pid) in requested_pids
        }
        if "-n" not in words or not run.exit_codes:
            job.is_waiting = True
            until = (min if "-n" in words else max)(awaited_jobs.values(), default=0)
            shell.host.end_at(min(until, shell.deadline))
            if shell.deadline < until:
                return CommandResult(left=TIMED_OUT_MARKER)
        job.is_waiting = False
        job.sleeps = {pid: at for pid, at in job.sleeps.items() if at > shell.host.now}
        finished_pids = [
            pid for pid in run.exit_codes if not requested_pids or str(pid) in requested_pids
        ]
        codes = [run.exit_codes.pop(pid) for pid in finished_pids]
        return CommandResult(exit_code=codes[-1] if words and codes else 0)

    return shell.run_once(wait_for_jobs).exit_code


def _kill(shell: ScriptShell, words: list[str], streams: Streams) -> int:
    """Signal the script's background jobs. Other PIDs are passed to the container's `kill` program."""

    def kill() -> CommandResult:
        run, job = shell.run, shell.job
        shell.mark_iteration(IRREGULAR)
        requested_pids = [
            pid for pid in range(max(2, run.last_pid - 99), run.last_pid + 1) if str(pid) in words
        ]
        running_jobs = [each for each in run.jobs if each.pid in requested_pids]
        is_alive = bool(running_jobs) or any(
            job.sleeps.get(pid, 0) > shell.host.now for pid in requested_pids
        )
        if "-0" not in words:
            run.jobs = [each for each in run.jobs if each.pid not in requested_pids]
            run.exit_codes |= {each.pid: TERMINATED for each in running_jobs}
            job.sleeps = {pid: at for pid, at in job.sleeps.items() if pid not in requested_pids}
        return CommandResult(exit_code=int(not is_alive) if requested_pids else NOT_FOUND)

    code = shell.run_once(kill).exit_code
    return shell.run_program(shell, ["kill", *words], streams, False) if code == NOT_FOUND else code


def _sleep(shell: ScriptShell, words: list[str], streams: Streams) -> int:
    if not words:
        raise CommandError("sleep: missing operand")
    total = 0
    for word in words:
        digits = word.rstrip("smhd")
        is_forever = word in ("inf", "infinity") or (digits.isdecimal() and len(digits) > 6)
        duration = NEVER if is_forever else parse_interval(word)
        if duration is None:
            raise CommandError(f"sleep: invalid number '{word}'")
        total += duration
    shell.sleep(total)
    return 0


def _effective_tz(shell: ScriptShell) -> str:
    """Return TZ, or what the container's own `date` falls back to if it lacks the zone's file."""
    tz = shell.env.variables.get("TZ", shell.host.defaults().get("TZ", ""))
    if not needs_zone_file(tz):
        return tz
    command = Invocation(("date", "+%Z"), {"TZ": tz}, shell.host.folder, False)

    def run_date() -> CommandResult:
        return to_result(shell.host.container.run(command, Input("")))

    chunks = dict(shell.run_once(lambda: shell.host.sample(f"TZ={tz}", READS_FILES, run_date)).said)
    if not chunks.get(STDERR):
        return tz
    shell.note(phrase("zone-files-missing", zone=tz))
    return chunks[STDOUT].strip()


def _date(shell: ScriptShell, words: list[str], streams: Streams) -> int:
    shell.mark_iteration(READS_CLOCK)
    shell.run.reads_clock = True
    tz = _effective_tz(shell)
    try:
        streams.out.write(date(shell.host.container.calendar, shell.current_time(), words, tz))
    except CommandError as error:
        has_option = any(word.startswith("-") and word != "-u" for word in words)
        if not has_option and not isinstance(error, NotSimulatedError):
            raise
        shell.note(phrase("script-assumed-success", command=" ".join(("date", *words[:1]))))
    return 0


def _echo(shell: ScriptShell, words: list[str], streams: Streams) -> int:
    if shell.dialect != dialects.DASH:
        return echo(shell, words, streams)
    # Dash always interprets backslashes, and prints every option except -n.
    flag, words = ("-ne", words[1:]) if words[:1] == ["-n"] else ("-e", words)
    if words[:1] and words[0].startswith("-"):
        streams.out.write("-")
        words = [words[0][1:], *words[1:]]
    return echo(shell, [flag, *words], streams)


def _service(shell: ScriptShell, words: list[str], streams: Streams) -> int:
    is_start = words in (["nginx", "start"], ["nginx", "restart"])
    starts_nginx = is_start and shell.host.container.has_program("nginx")
    return shell.run_program(
        shell, ["nginx"] if starts_nginx else ["service", *words], streams, False
    )


def _timeout(shell: ScriptShell, words: list[str], streams: Streams) -> int:
    while words and words[0].startswith("-"):
        words = words[2:] if words[0] in ("-k", "-s") else words[1:]
    duration = parse_interval(words[0]) if len(words) > 1 else None
    if duration is None:
        raise CommandError("timeout: invalid time interval or missing command", 125)
    deadline = min(shell.deadline, shell.current_time() + duration) if duration else shell.deadline
    try:
        with shell.context(deadline=deadline):
            return shell.call(words[1:], streams)
    except TimedOut:
        shell.job.followed = {}
        return TIMED_OUT


def _env(shell: ScriptShell, words: list[str], streams: Streams) -> int:
    with shell.context(env=Env(dict(shell.env.variables))):
        while words and (ASSIGNMENT.match(words[0]) or words[0].startswith("-")):
            name, equals, value = words[0].partition("=")
            if equals:
                shell.set(name, value)
            words = words[1:]
        return shell.call(words, streams) if words else variables.printenv(shell, [], streams)


def _wrapper(operands: int) -> Callable[[ScriptShell, list[str], Streams], int]:
    """Return a builtin that skips its options and `operands` arguments, and runs the rest as a command."""

    def run(shell: ScriptShell, words: list[str], streams: Streams) -> int:
        while words and words[0].startswith("-"):
            words = words[1:]
        return shell.call(words[operands:], streams) if words[operands:] else 0

    return run


_SCRIPT_BUILTINS = {
    **{name: partial(_sh, name) for name in programs.SHELLS},
    **dict.fromkeys(("busybox", "dumb-init", "nohup", "tini"), _wrapper(0)),
    **dict.fromkeys(("gosu", "su-exec"), _wrapper(1)),
    "date": _date,
    "echo": _echo,
    "env": _env,
    "exec": _exec,
    "kill": _kill,
    "service": _service,
    "sleep": _sleep,
    "timeout": _timeout,
    "trap": _trap,
    "wait": _wait,
}
BUILTINS: Mapping[str, Builtin] = {
    **registry.BUILTINS,
    **dict.fromkeys(("hash", "ulimit", "umask"), registry.BUILTINS[":"]),
    "readonly": variables.export,
    **cast(Mapping[str, Builtin], _SCRIPT_BUILTINS),
}
OPTIONAL_BUILTINS = ("bash", "dash", "dumb-init", "envsubst", "gosu", "su-exec", "tini")
"""The builtins that stand for separate programs, which an image with a shell may lack."""
