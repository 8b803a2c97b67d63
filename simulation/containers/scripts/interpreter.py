"""The shell interpreter, extended for scripts that run for a long time.

A command that takes time raises `WouldBlock`, and the script is replayed when the time has passed. Every list
of statements and every loop has a `Frame`, so a replay skips straight to the command that was waiting. `&`
copies the frames, much as fork(2) copies a process.
"""

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from copy import deepcopy
from zlib import crc32

from msgspec.structs import replace

from simulation.containers.scripts import dialects, programs, steady_loops
from simulation.containers.scripts.job_host import JobHost, ReplayHost
from simulation.containers.scripts.limits import SCRIPT_JOBS_MAX, STEADY_TIME_MAX
from simulation.containers.scripts.state import NEVER, Frame, Iteration, Job, Scope
from simulation.containers.scripts.steady_loops import (
    BRANCHES,
    BUSY_ITERATION_TIME,
    IRREGULAR,
    READS_CLOCK,
    add_trait,
)
from simulation.kernel.budget import charge, charge_text
from simulation.kernel.messages import Message, message, phrase
from simulation.kernel.units import SECOND, Duration, Instant
from simulation.shell import expansion, filters
from simulation.shell.ast import (
    CaseClause,
    Loop,
    Redirect,
    Script,
    SimpleCommand,
    Statement,
)
from simulation.shell.errors import CommandError, NotSimulatedError
from simulation.shell.host import CommandResult, WouldBlock
from simulation.shell.interpreter import (
    TIMED_OUT_MARKER,
    Builtin,
    Env,
    FatalError,
    Interpreter,
)
from simulation.shell.intervals import parse_interval
from simulation.shell.limits import SHELL_VALUE_CHARACTERS_MAX
from simulation.shell.options import ERREXIT
from simulation.shell.streams import STDOUT, Input, Sink, Streams
from simulation.shell.words import literal_text

CONTAINER_LOG = ("/proc/1/fd/1", "/proc/1/fd/2")
CONTROL_FLOW_COMMANDS = (
    "[",
    "[[",
    "break",
    "continue",
    "exit",
    "expr",
    "let",
    "return",
    "seq",
    "sleep",
    "test",
    "timeout",
)
"""Commands whose arguments affect what a script does next."""


class JobExit(Exception):
    """Ends a background job, whose frames include those of the script that started it."""

    def __init__(self, code: int) -> None:
        super().__init__(code)
        self.code = code


class LiveSink(Sink):
    """Output that takes effect immediately, so it isn't repeated in a replay."""

    def __init__(self, shell: ScriptShell, emit: Callable[[str], None], path: str = "") -> None:
        super().__init__([], STDOUT, not path)
        self.shell, self.emit, self.path = shell, emit, path

    def write(self, text: str) -> None:
        """Print a text."""
        if text and not self.shell.is_replaying:
            self.emit(text)


class ScriptShell(Interpreter):
    """Runs one job of a script until it ends or has to wait."""

    host: JobHost

    def __init__(
        self,
        host: JobHost,
        builtins: Mapping[str, Builtin],
        run_program: Callable[[ScriptShell, list[str], Streams, bool], int],
    ) -> None:
        self.job, self.run, self.run_program = host.job, host.script, run_program
        self.frame, self.child_index = self.job.frame, 0
        super().__init__(host, Env(), self.frame.steps, builtins)
        self.is_replaying = bool(self.frame.steps or self.frame.children)
        self.script_name, self.traps, self.is_script = "sh", dict[str, str](), True
        self.dialect = dialects.UNKNOWN
        self.is_last = True
        """Whether nothing follows the current command."""
        self.is_first_process = True
        """Whether the current command becomes the container's PID 1."""
        self.subshell_depth = self.loop_depth = 0
        self.deadline = NEVER

    # --- time and replay

    def run_once(self, do: Callable[[], CommandResult]) -> CommandResult:
        """Run an action, or return its recorded result during a replay."""
        self.is_replaying = self.is_replaying and self.step_index < len(self.steps)
        return super().run_once(do)

    def wait_until(self, at: Instant) -> None:
        """Wait until the given time. Raise TimedOut if a `timeout` deadline comes first."""

        def wait() -> CommandResult:
            self.host.end_at(min(at, self.deadline))
            return CommandResult(left=TIMED_OUT_MARKER if self.deadline < at else 0)

        self.run_once(wait)

    def poll(self, check: Callable[[], CommandResult | None]) -> CommandResult:
        """Call a function whenever the job is woken, until it returns a result."""

        def wait() -> CommandResult:
            result = check()
            if result is None:
                self.host.end_at(self.deadline)
            return result or CommandResult(left=TIMED_OUT_MARKER)

        return self.run_once(wait)

    def note(self, note: Message) -> None:
        """Log an assumption that the lab has made."""
        if not self.is_replaying:
            self.host.note(note)

    def sleep(self, span: Duration) -> None:
        """Sleep, and add the duration to the current iteration's sleep time."""
        start_time = self.current_time()
        self.count_sleep(span)
        self.wait_until(min(start_time + span, NEVER))

    def count_sleep(self, span: Duration) -> None:
        """Count a pause toward the current iteration."""
        if self.job.round is not None and not self.is_replaying:
            self.job.round.slept += span

    def mark_iteration(self, trait: str) -> None:
        """Tag the current loop iteration with a trait from `steady_loops`, such as READS_CLOCK."""
        add_trait(self.job, trait)

    def report(self, problem: CommandError, streams: Streams) -> None:
        """Print an error in this shell dialect's format."""
        if isinstance(problem, NotSimulatedError):
            self._skip_script(problem, streams)
            return
        text, code = dialects.reword(problem.text, self.dialect), problem.exit_code
        if isinstance(problem, expansion.UnsetParameter) and self.dialect != dialects.BASH:
            text, code = text.replace("unbound variable", "parameter not set"), 2
        super().report(CommandError(text, code), streams)

    def _skip_script(self, problem: NotSimulatedError, streams: Streams) -> None:
        """Assume the result of valid shell code that the lab can't run."""
        streams.err.write(f"{problem.text}\n")
        keeps_running = self.is_last and self.host.container.is_service
        key = "script-assumed-running" if keeps_running else "script-assumed-success"
        self.note(phrase(key, command=self.script_name))
        self.status = 0
        if keeps_running:
            self.host.container.listen(None)
            self.wait_until(NEVER)

    @contextmanager
    def enter_frame(self, streams: Streams) -> Iterator[tuple[Frame, Callable[[], None]]]:
        """Enter the next frame. Yield it, with a function that completes its current item."""
        if self.child_index == len(self.frame.children):
            self.frame.children.append(Frame())
        frame = self.frame.children[self.child_index]
        self.child_index += 1
        if frame.scope is not None:
            self._restore(frame, frame.scope, streams)
        chunk_offsets = [len(streams.out.chunks), len(streams.err.chunks)]

        def advance() -> None:
            frame.stdout += "".join(text for _, text in streams.out.chunks[chunk_offsets[0] :])
            if streams.err.chunks is not streams.out.chunks:
                frame.stderr += "".join(text for _, text in streams.err.chunks[chunk_offsets[1] :])
            chunk_offsets[:] = len(streams.out.chunks), len(streams.err.chunks)
            if len(frame.stdout) + len(frame.stderr) > SHELL_VALUE_CHARACTERS_MAX:
                raise FatalError(message("output-too-large", program="sh"))
            frame.index, frame.unread = frame.index + 1, len(streams.stdin.text)
            frame.scope = self._scope()
            frame.steps.clear()
            frame.children.clear()
            self.step_index = self.child_index = self.step_count = self.output_length = 0

        with self.context(frame=frame, steps=frame.steps, step_index=0, child_index=0):
            yield frame, advance

    def _scope(self) -> Scope:
        env = self.env
        charge(3 + len(env.variables) // 8)
        return Scope(
            dict(env.variables),
            dict(env.functions),
            dict(env.aliases),
            self.traps,
            self.positional_args,
            self.host.folder,
            self.options,
            self.status,
        )

    def _restore(self, frame: Frame, scope: Scope, streams: Streams) -> None:
        charge(3 + len(scope.variables) // 8)
        self.env = Env(dict(scope.variables), dict(scope.aliases), dict(scope.functions))
        self.traps, self.positional_args, self.options = scope.traps, scope.arguments, scope.options
        self.host.folder, self.status = scope.folder, scope.status
        streams.stdin.text = streams.stdin.text[len(streams.stdin.text) - frame.unread :]
        streams.out.write(frame.stdout)
        streams.err.write(frame.stderr)

    # --- statements

    def run_script(self, script: Script, streams: Streams) -> int:
        """Run statements, and the trap for SIGTERM between them."""
        self.errors = streams.err
        with self.enter_frame(streams) as (frame, advance):
            while frame.handler or frame.index < len(script):
                if frame.handler:
                    with self.context(is_last=False, status=self.status):
                        self.eval(frame.handler, streams)
                    frame.index, frame.handler = frame.index - 1, ""
                else:
                    with self.context(is_last=self.is_last and frame.index == len(script) - 1):
                        self.run_statement(script[frame.index], streams)
                advance()
                if self.is_signaled and not self.subshell_depth:
                    frame.handler, self.run.term_at = self.traps["TERM"], NEVER
        return self.status

    @property
    def is_signaled(self) -> bool:
        """Return whether SIGTERM has arrived and has a trap to run."""
        has_trap = self.job.parent == 0 and bool(self.job.term_handler and self.traps.get("TERM"))
        return has_trap and self.run.term_at <= self.host.now

    def run_statement(self, statement: Statement, streams: Streams) -> None:
        """Run a statement, in the background if it ends with `&`."""
        if statement.is_background:
            self.fork(statement, streams)
        else:
            super().run_statement(statement, streams)

    def run_as_condition(self, run: Callable[[], object]) -> None:
        """Run a condition, which is never the script's last command."""
        with self.context(is_tested=True, is_last=False):
            run()

    def run_in_subshell(self, run: Callable[[], int]) -> int:
        """Run in a subshell."""
        with self.context(traps={}, subshell_depth=self.subshell_depth + 1):
            return super().run_in_subshell(run)

    def substitute_command(self, script: Script) -> str:
        """Run a command substitution."""
        with self.context(is_last=False):
            return super().substitute_command(script)

    def run_case(self, cases: CaseClause, streams: Streams) -> None:
        """Run the branch of the first pattern that matches."""
        self.mark_iteration(BRANCHES)
        super().run_case(cases, streams)

    def run_simple_command(self, command: SimpleCommand, streams: Streams) -> None:
        """Run a simple command."""
        name = literal_text(command.words[0]) if command.words else ""
        is_literal = all(part.kind == "text" for word in command.words for part in word)
        program = programs.program_name(name)
        is_checked = self.is_tested or ERREXIT in self.options
        is_computed = command.words and not all(part.kind == "text" for part in command.words[0])
        if (
            is_computed
            or program in ("egrep", "grep", "let")
            or (program in CONTROL_FLOW_COMMANDS and not is_literal)
            or (program in filters.NAMES and is_checked)
        ):
            self.mark_iteration(BRANCHES)
        elif name in ("read", "shift"):
            self.mark_iteration(IRREGULAR)
        job, samples = self.job, self.host.samples
        super().run_simple_command(command, streams)
        if self.is_tested and self.loop_depth and self.host.samples > samples:
            if not job.awaited:
                job.awaited_since = self.host.now
            job.awaited = f"{name} {command.tail}".strip()

    def _call(self, words: list[str], streams: Streams) -> int:
        if words[0] in self.env.functions:
            return self.call_function(words[0], words, streams)
        return self.run_program(self, words, streams, True)

    def value(self, name: str) -> str:
        """Return a variable."""
        if name == "RANDOM" and name not in self.env.variables:
            return "" if self.dialect == dialects.DASH else self.query_host(self._draw_random) or ""
        if name == "SECONDS" and self.dialect == dialects.BASH:
            self.mark_iteration(READS_CLOCK)
            return str((self.current_time() - self.run.began) // SECOND)
        special_parameters = {
            "0": self.script_name,
            "$": "1",
            "!": str(self.job.last_pid or ""),
            "PWD": self.host.folder,
        }
        return special_parameters[name] if name in special_parameters else super().value(name)

    def _draw_random(self) -> str:
        self.mark_iteration(IRREGULAR)
        self.run.draws += 1
        seed = f"{self.host.defaults().get('HOSTNAME')}/{self.host.now}/{self.run.draws}"
        return str(crc32(seed.encode()) % 32_768)

    # --- loops

    def run_loop(self, loop: Loop, streams: Streams) -> None:
        """Run a loop, one frame item per iteration."""
        words = expansion.expand_words(self, loop.words) if loop.condition is None else None
        with (
            self.context(is_last=False, loop_depth=self.loop_depth + 1),
            self.enter_frame(streams) as (frame, advance),
        ):
            while not frame.is_done:
                if not frame.children and not frame.steps:
                    self.is_replaying = False
                    if words is None:
                        self._begin_round(loop, frame)
                frame.is_done = not self.run_iteration(loop, words, frame.index, streams)
                advance()
                if frame.is_done and self.loop_depth == 1:
                    self.job.awaited = ""
                if words is None:
                    self._end_round(frame, streams)

    def _begin_round(self, loop: Loop, frame: Frame) -> None:
        job, host = self.job, self.host
        if isinstance(host, ReplayHost):
            host.begin_round(self.depth)
            return
        if not frame.index:
            job.loop_began, job.streak = host.now, None
        job.round = Iteration(host.now, self.depth, _is_wait_loop(loop))

    def _end_round(self, frame: Frame, streams: Streams) -> None:
        """Finish a loop iteration. Add a delay if it took no time, and suspend the loop if it's steady."""
        job, host, iteration = self.job, self.host, self.job.round
        job.round = None
        if host.is_computed:
            host.flush()
            return
        if frame.is_done or iteration is None or iteration.depth != self.depth:
            job.streak = None
            if frame.is_done:
                job.request = None
            return
        if iteration.request is not None and (job.request is None or frame.index == 1):
            job.request = replace(iteration.request, pause=iteration.slept)
        # Compare this iteration with the earlier ones.
        is_captured = not isinstance(streams.out, LiveSink) or not isinstance(streams.err, LiveSink)
        if is_captured or job.sleeps or self.deadline < NEVER:
            iteration.traits.append(IRREGULAR)
        steady_loops.extend_streak(job, iteration, dict(self.env.variables))
        is_busy = host.now == iteration.began and job.streak is not None and job.streak.count > 1
        if is_busy or host.now > iteration.began:
            host.flush()
        job.is_busy = is_busy and not iteration.results
        next_start = host.now + (BUSY_ITERATION_TIME if is_busy else 0)
        # If recent iterations were identical, suspend the job and compute later ones on demand.
        steady_loop = steady_loops.find_steady_loop(job, iteration, next_start)
        if steady_loop is not None and host.has_timers:
            until = (
                next_start + STEADY_TIME_MAX
                if steady_loops.USES_NETWORK in iteration.traits
                else NEVER
            )
            if steady_loops.READS_FILES in iteration.traits:
                until = min(until, host.container.files_stable_until())
            if until > next_start:
                job.steady, job.streak, job.until = steady_loop, None, until
                raise WouldBlock
        host.end_at(next_start)

    # --- background jobs

    def fork(self, statement: Statement, streams: Streams) -> None:
        """Start a statement in the background."""
        duration = self._sleep_duration(statement)

        def start() -> CommandResult:
            run, job = self.run, self.job
            job.sleeps = {pid: at for pid, at in job.sleeps.items() if at > self.host.now}
            if len(run.jobs) + len(job.sleeps) > SCRIPT_JOBS_MAX:
                raise FatalError(message("too-many-commands", limit=SCRIPT_JOBS_MAX))
            run.last_pid = job.last_pid = run.last_pid + 1
            if duration is not None:
                job.sleeps[run.last_pid] = min(self.host.now + duration, NEVER)
                self.count_sleep(duration)
                return CommandResult()
            self.mark_iteration(IRREGULAR)
            charge_text(repr(job.frame), 200)
            self.steps.append(CommandResult(exit_code=run.last_pid))
            run.jobs.append(Job(run.last_pid, deepcopy(job.frame), self.host.now, job.pid))
            self.steps.pop()
            return CommandResult()

        pid = self.run_once(start).exit_code
        self.status = 0
        # Only the new job sees a PID here, when it replays the step that `start` put in its frames.
        if pid:
            self.is_replaying = self.child_index < len(self.frame.children)
            raise JobExit(self._run_in_background(statement, streams))

    def _run_in_background(self, statement: Statement, streams: Streams) -> int:
        self.is_last, self.traps, self.deadline, self.loop_depth = True, {}, NEVER, 0
        try:
            return self.run_catching_exit(
                lambda: self.run_script((replace(statement, is_background=False),), streams)
            )
        except FatalError:
            raise
        except CommandError as error:
            streams.err.write(f"{error.text}\n")
            return error.exit_code

    def _sleep_duration(self, statement: Statement) -> Duration | None:
        _, pipeline = statement.chain[0]
        command = pipeline.commands[0]
        is_alone = len(statement.chain) == 1 and len(pipeline.commands) == 1
        if not is_alone or not isinstance(command, SimpleCommand) or len(command.words) != 2:
            return None
        if literal_text(command.words[0]) != "sleep":
            return None
        return parse_interval(expansion.expand_word(self, command.words[1]))

    # --- redirections

    def apply_redirects(
        self, redirects: tuple[Redirect, ...], streams: Streams
    ) -> tuple[Streams, list[tuple[str, bool, list[tuple[str, str]]]]] | None:
        """Open a command's files. Output goes to them as it's printed."""
        if not redirects:
            return streams, []
        redirection = super().apply_redirects(tuple(map(_as_connection, redirects)), streams)
        if redirection is None:
            return None
        inner_streams, files = redirection
        for path, should_append, chunks in files:
            sink = self._open(path, should_append, streams)
            if sink is None:
                return None
            out, err = (
                sink if each.chunks is chunks else each
                for each in (inner_streams.out, inner_streams.err)
            )
            inner_streams = Streams(inner_streams.stdin, out, err)
        return inner_streams, []

    def _open(self, path: str, append: bool, streams: Streams) -> Sink | None:
        """Return the sink for a redirect, which may be a device such as /dev/tcp.

        Return None after printing an error.
        """
        if path in ("/dev/stdout", "/dev/stderr"):
            return streams.out if path == "/dev/stdout" else streams.err
        is_main = self.host.has_timers or self.host.is_computed
        if path == "/dev/tty" or (path in CONTAINER_LOG and is_main):
            return LiveSink(self, self.host.print)
        if path == "/dev/null":
            return LiveSink(self, lambda text: None, path)
        if path.startswith("/dev/tcp/") and self.dialect in dialects.MISSING_BUILTINS:
            streams.err.write(f"sh: can't create {path}: nonexistent directory\n")
            return None
        if path.startswith("/dev/tcp/"):
            # Bash connects to HOST/PORT, which wait loops use in place of nc.
            null_sink = LiveSink(self, lambda text: None, "/dev/null")
            words = ["nc", "-z", *path.split("/")[3:5]]
            if not self.run_program(self, words, Streams(Input(), null_sink, null_sink), False):
                return null_sink
            streams.err.write(f"sh: {path}: Connection refused\n")
            return None
        open_result = self.run_once(lambda: self.host.write(path, "", append))
        self.write_result(open_result, streams)
        absolute_path = self.absolute_path(path)

        def append_text(text: str) -> None:
            charge_text(text, 20)
            self.host.print(
                "".join(chunk for _, chunk in self.host.write(absolute_path, text, True).said)
            )

        return None if open_result.exit_code else LiveSink(self, append_text, absolute_path)


def _is_wait_loop(loop: Loop) -> bool:
    """Return whether a loop runs until a command succeeds."""
    return loop.until or any(
        line.negated for statement in loop.condition or () for _, line in statement.chain
    )


def _as_connection(redirect: Redirect) -> Redirect:
    """Turn an input redirection from /dev/tcp into an output one, because both only open a connection."""
    is_socket = "".join(part.text for part in redirect.target).startswith("/dev/tcp/")
    return replace(redirect, operator=">") if is_socket and redirect.operator == "<" else redirect
