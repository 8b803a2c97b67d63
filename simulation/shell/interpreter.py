"""Shell interpreter: expands words, runs commands in order and applies redirections.

A command that takes lab time raises `WouldBlock`, and the line is replayed later. The results of its finished
commands are recorded (`CommandResult`), so each command runs only once and the replay is deterministic.
"""

from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from itertools import pairwise
from zlib import crc32

import msgspec

from simulation.kernel.budget import charge, charge_text
from simulation.kernel.messages import message
from simulation.kernel.records import State
from simulation.kernel.units import Instant
from simulation.shell import expansion
from simulation.shell.ast import (
    CaseClause,
    Command,
    FunctionDefinition,
    Group,
    IfClause,
    Loop,
    Pipeline,
    Redirect,
    Script,
    SimpleCommand,
    Statement,
)
from simulation.shell.coreutils.exec_context import resolve_path
from simulation.shell.errors import CommandError
from simulation.shell.glob import expand_glob
from simulation.shell.host import FILE, CommandResult, Host
from simulation.shell.lexer import nesting_error
from simulation.shell.limits import (
    PROGRAM_WORK,
    SHELL_COMMANDS_MAX,
    SHELL_DEPTH_MAX,
    SHELL_ENV_CHARACTERS_MAX,
    SHELL_OUTPUT_CHARACTERS_MAX,
    SHELL_VARIABLES_MAX,
)
from simulation.shell.options import ERREXIT, NOUNSET, PIPEFAIL, XTRACE
from simulation.shell.parser import parse_script
from simulation.shell.streams import STDERR, STDOUT, Chunk, Input, Sink, Streams
from simulation.shell.words import literal_text


class FatalError(CommandError):
    """The line exceeds what the terminal supports, so the whole line is aborted."""


class ControlFlow(Exception):
    """Raised by exit, return, break and continue."""

    def __init__(self, how: str, number: int) -> None:
        super().__init__(how)
        self.keyword, self.number = how, number


class TimedOut(Exception):
    """A command was stopped by its timeout."""


SYSTEM_DIRECTORIES = ("/bin/", "/usr/")
"""A path under these directories is an installed program, not a user's script."""
TIMED_OUT_MARKER = -1
"""The value of `CommandResult.left` that marks a command stopped by `timeout`."""


class Env(State):
    """The variables, aliases and functions that carry over from one line to the next."""

    variables: dict[str, str] = {}
    aliases: dict[str, str] = {}
    functions: dict[str, str] = {}


Builtin = Callable[["Interpreter", list[str], Streams], int]
"""Takes a command's arguments and returns its exit status."""


class Interpreter:
    """Runs statements in one environment."""

    is_replaying = False
    """Whether a script is being replayed up to the point where it blocked. Parsing was already charged."""
    expands_braces = True

    def __init__(
        self,
        host: Host,
        env: Env,
        steps: list[CommandResult],
        builtins: Mapping[str, Builtin],
        status: int = 0,
    ) -> None:
        self.host, self.env, self.steps, self.builtins = host, env, steps, builtins
        self.status = status
        self.step_index = 0
        """The index of the next recorded result in `steps`."""
        self.step_count = 0
        """The number of simple commands and loop iterations so far."""
        self.depth = 0
        self.call_depth = 0
        self.positional_args: tuple[str, ...] = ()
        """The positional parameters: $1, $2 and so on."""
        self.substitution_files: dict[str, str] = {}
        """The content of each process substitution's file, by path."""
        self.expanding_aliases: tuple[str, ...] = ()
        self.errors = Sink([], STDERR)
        """Where a command substitution writes its stderr."""
        self.output_length = 0
        self.substitution_status = 0
        """The status of the latest command substitution. A command with only assignments returns it."""
        self.options = ""
        self.is_tested = False
        """Whether the current command is a condition, so that `set -e` ignores its failure."""
        self.is_script = False
        """Whether the shell isn't interactive, so that a missing parameter ends it."""

    @contextmanager
    def context(self, **values: object) -> Iterator[None]:
        """Set attributes for the duration of a block."""
        saved_values = {name: getattr(self, name) for name in values}
        vars(self).update(values)
        try:
            yield
        finally:
            vars(self).update(saved_values)

    def report(self, problem: CommandError, streams: Streams) -> None:
        """Print an error and set the status."""
        streams.err.write(f"{problem.text}\n")
        self.status = problem.exit_code

    def run_once(self, do: Callable[[], CommandResult]) -> CommandResult:
        """Run a side effect and record its result. On a replay, return the recorded result instead."""
        if self.step_index == len(self.steps):
            if len(self.steps) >= SHELL_COMMANDS_MAX:
                raise FatalError(message("too-many-commands", limit=SHELL_COMMANDS_MAX), 1)
            self.steps.append(do())
        self.step_index += 1
        charge(5)
        result = self.steps[self.step_index - 1]
        if result.left == TIMED_OUT_MARKER:
            raise TimedOut
        return result

    def current_time(self) -> Instant:
        """Return the current time, recorded so that a replay sees the same value."""
        return int(self.query_host(lambda: str(self.host.current_time())) or 0)

    def end_at(self, at: Instant, is_killed: bool = False) -> None:
        """Stop the running command at a deadline. Raise WouldBlock until then."""
        self.host.end_at(at, is_killed)
        self.steps.append(CommandResult(left=TIMED_OUT_MARKER))
        self.step_index += 1

    def query_host(self, do: Callable[[], str | None]) -> str | None:
        """Query the host and record the answer, so that a replay sees the same one."""

        def answer() -> CommandResult:
            text = do()
            charge_text(text or "", 30)
            return CommandResult(exit_code=1) if text is None else CommandResult(((STDOUT, text),))

        result = self.run_once(answer)
        return None if result.exit_code else "".join(text for _, text in result.said)

    # --- parameters and files, for expansion

    def value(self, name: str) -> str:
        """Return the value of a variable, a positional parameter or a special parameter."""
        if name.isdigit():
            number = int(name)
            if number == 0:
                return "bash"
            return self.positional_args[number - 1] if number <= len(self.positional_args) else ""
        if name == "RANDOM" and name not in self.env.variables:
            # Derived from the recorded time, so a replay gets the same number.
            return str(crc32(f"{self.current_time()}/{self.step_index}".encode()) % 32_768)
        special_parameters = {
            "?": str(self.status),
            "#": str(len(self.positional_args)),
            "$": "4710",
            "!": "",
            "-": "himBH",
        }
        if name in special_parameters:
            return special_parameters[name]
        return self.env.variables.get(name, self.host.defaults().get(name, ""))

    def is_set(self, name: str) -> bool:
        if name.isdigit():
            return len(name) < 10 and int(name) <= len(self.positional_args)
        return name in self.env.variables or bool(self.value(name)) or name in self.host.defaults()

    def require(self, name: str) -> None:
        """Raise UnsetParameter if `set -u` is on and a variable isn't set."""
        if NOUNSET in self.options and name not in ("@", "*") and not self.is_set(name):
            raise expansion.UnsetParameter(f"bash: {name}: unbound variable", 1)

    def set(self, name: str, value: str) -> None:
        """Set a variable."""
        if name not in self.env.variables and len(self.env.variables) >= SHELL_VARIABLES_MAX:
            raise FatalError(message("too-many-variables", limit=SHELL_VARIABLES_MAX), 1)
        charge(2 + len(self.env.variables) // 16)
        self.env.variables[name] = expansion.check_length(value)
        if sum(map(len, self.env.variables.values())) > SHELL_ENV_CHARACTERS_MAX:
            raise FatalError(message("variables-too-large"), 1)

    def arguments(self) -> tuple[str, ...]:
        """Return the positional parameters."""
        return self.positional_args

    def substitute_command(self, script: Script) -> str:
        """Run a command substitution and return its stdout. Its stderr isn't captured."""
        chunks: list[Chunk] = []
        sole_command = script[0].chain[0][1].commands[0] if len(script) == 1 else None
        if (
            isinstance(sole_command, SimpleCommand)
            and not sole_command.words
            and [redirect.operator for redirect in sole_command.redirects] == ["<"]
        ):
            # $(<FILE) is the file's content.
            redirection = self.apply_redirects(
                sole_command.redirects, Streams(Input(), self.errors, self.errors)
            )
            self.substitution_status = int(redirection is None)
            return "" if redirection is None else redirection[0].stdin.text
        streams = Streams(Input(), Sink(chunks, STDOUT), self.errors)
        self.substitution_status = self.run_in_subshell(lambda: self.run_script(script, streams))
        return "".join(text for _, text in chunks)

    def substitute_process(self, script: Script) -> str:
        """Run a process substitution and return the path of a file that holds its output."""
        path = f"/dev/fd/{63 - len(self.substitution_files)}"
        self.substitution_files[path] = self.substitute_command(script)
        self.host.create_temp_file(path, self.substitution_files[path])
        return path

    def list_paths(self) -> Collection[str]:
        """Return the absolute paths of all files and directories. Directories end with a slash."""
        names = (self.query_host(lambda: "\n".join(self.host.list_paths())) or "").split("\n")
        charge(len(names) * 5)
        return names

    def absolute_path(self, path: str) -> str:
        """Resolve a path against the working directory."""
        return resolve_path(self.host.folder, path)

    def glob(self, pattern: str) -> list[str]:
        """Return the paths that match a glob pattern."""
        return expand_glob(pattern, self.host.folder, self.list_paths())

    def file_type(self, path: str) -> str:
        """Return FILE, DIRECTORY, or "" if nothing is there."""
        if path in self.substitution_files or path == "/dev/null":
            return FILE
        return self.query_host(lambda: self.host.file_type(path)) or ""

    def read(self, path: str) -> str | None:
        """Return a file's content, or None if it doesn't exist."""
        if path in self.substitution_files:
            return self.substitution_files[path]
        return "" if path == "/dev/null" else self.query_host(lambda: self.host.read(path))

    # --- statements

    def run_script(self, script: Script, streams: Streams) -> int:
        """Run statements; return the status of the last."""
        self.errors = streams.err
        for statement in script:
            self.run_statement(statement, streams)
        return self.status

    def run_catching_exit(self, run: Callable[[], int]) -> int:
        """Run code and return its status, catching `exit` so that it doesn't end the caller."""
        try:
            return run()
        except ControlFlow as jump:
            self.status = jump.number
            return self.status

    def run_in_subshell(self, run: Callable[[], int]) -> int:
        """Run in a subshell: changes to variables and the working directory are discarded."""
        env, folder, options = self.env, self.host.folder, self.options
        self.env = copy_env(env)
        try:
            return self.run_catching_exit(run)
        finally:
            self.env, self.host.folder, self.options = env, folder, options

    def run_statement(self, statement: Statement, streams: Streams) -> None:
        """Run an AND-OR list, short-circuiting on && and ||."""
        for number, (operator, pipeline) in enumerate(statement.chain, 1):
            if (operator == "&&" and self.status) or (operator == "||" and not self.status):
                continue
            if statement.is_background and len(pipeline.commands) == 1:
                self.run_in_background(pipeline.commands[0], streams)
            elif number < len(statement.chain) or pipeline.negated:
                self.run_as_condition(partial(self.run_pipeline, pipeline, streams))
            else:
                self.run_pipeline(pipeline, streams)
                if self.status and ERREXIT in self.options and not self._is_exempt(pipeline):
                    raise ControlFlow("exit", self.status)

    def _is_exempt(self, pipeline: Pipeline) -> bool:
        """Return whether `set -e` ignores a failure. A compound command's parts were already checked."""
        first, *other_commands = pipeline.commands
        is_simple = isinstance(first, SimpleCommand) or (
            isinstance(first, Group) and first.is_subshell
        )
        return self.is_tested or not (other_commands or is_simple)

    def run_as_condition(self, run: Callable[[], object]) -> None:
        """Run code as a condition, where `set -e` doesn't apply."""
        with self.context(is_tested=True):
            run()

    def run_in_background(self, command: Command, streams: Streams) -> None:
        """Start a simple command in the background. A compound command runs in the foreground."""
        if not isinstance(command, SimpleCommand):
            self.run_command(command, streams)
            return
        words = tuple(expansion.expand_words(self, command.words))
        if words:
            self.write_result(self.run_once(lambda: self.host.start(words)), streams)
        self.status = 0

    def run_pipeline(self, pipeline: Pipeline, streams: Streams) -> None:
        """Run a pipeline one command at a time, passing each one's output to the next."""
        stdin, failure = streams.stdin, 0
        run = self.run_pipeline_stage if len(pipeline.commands) > 1 else self.run_command
        for number, command in enumerate(pipeline.commands, 1):
            if number == len(pipeline.commands):
                run(command, Streams(stdin, streams.out, streams.err))
                break
            chunks: list[Chunk] = []
            self.run_pipeline_stage(command, Streams(stdin, Sink(chunks, STDOUT), streams.err))
            stdin = Input("".join(text for _, text in chunks), True)
            failure = self.status or failure
        if PIPEFAIL in self.options:
            self.status = self.status or failure
        if pipeline.negated:
            self.status = int(not self.status)

    def run_pipeline_stage(self, command: Command, streams: Streams) -> None:
        """Run one command of a pipeline in a subshell."""

        def run() -> int:
            self.run_command(command, streams)
            return self.status

        self.status = self.run_in_subshell(run)

    def run_command(self, command: Command, streams: Streams) -> None:
        """Run one command, enforcing the nesting limit."""
        self.depth += 1
        if self.depth > SHELL_DEPTH_MAX:
            raise FatalError(message("line-too-complex"), 1)
        try:
            self.dispatch(command, streams)
        except expansion.UnsetParameter as error:
            self.report(error, streams)
            if self.is_script:
                raise ControlFlow("exit", self.status) from None
        finally:
            self.depth -= 1

    def dispatch(self, command: Command, streams: Streams) -> None:
        """Call the method for the command's type."""
        if isinstance(command, SimpleCommand):
            self.run_simple_command(command, streams)
        elif isinstance(command, Loop):
            self.run_loop(command, streams)
        elif isinstance(command, IfClause):
            self.run_if(command, streams)
        elif isinstance(command, CaseClause):
            self.run_case(command, streams)
        elif isinstance(command, FunctionDefinition):
            charge_text(command.text)
            self.env.functions[command.name] = command.text
            self.status = 0
        else:
            self.run_group(command, streams)

    def run_group(self, group: Group, streams: Streams) -> None:
        """Run a { …; } or ( … ) group."""
        redirection = self.apply_redirects(group.redirects, streams)
        if redirection is not None:
            inner_streams, pending_writes = redirection
            run = lambda: self.run_script(group.body, inner_streams)  # noqa: E731
            self.status = self.run_in_subshell(run) if group.is_subshell else run()
            self.status = self.write_redirected_files(pending_writes, streams) or self.status

    def run_loop(self, loop: Loop, streams: Streams) -> None:
        """Run a for, while or until loop to completion."""
        words = expansion.expand_words(self, loop.words) if loop.condition is None else None
        number = 0
        while self.run_iteration(loop, words, number, streams):
            number += 1

    def run_iteration(
        self, loop: Loop, words: list[str] | None, number: int, streams: Streams
    ) -> bool:
        """Run one iteration of a loop. Return whether the loop continues."""
        self.count_step()
        if words is not None:
            if number >= len(words):
                return False
            self.set(loop.name, words[number])
        else:
            assert loop.condition is not None
            previous_status = self.status if number else 0
            self.run_script(loop.step if number else loop.initializer, streams)
            if self.run_condition(loop.condition, streams) == loop.until:
                self.status = previous_status
                return False
        try:
            self.run_script(loop.body, streams)
        except ControlFlow as jump:
            if jump.keyword not in ("break", "continue"):
                raise
            if jump.number > 1:
                raise ControlFlow(jump.keyword, jump.number - 1) from None
            self.status = 0
            return jump.keyword == "continue"
        return True

    def run_condition(self, condition: Script, streams: Streams) -> bool:
        """Run the condition of an `if` or a loop."""
        self.run_as_condition(lambda: self.run_script(condition, streams))
        return self.status == 0

    def run_if(self, clause: IfClause, streams: Streams) -> None:
        """Run the first branch of an `if` whose condition succeeds."""
        for condition, body in clause.branches:
            if self.run_condition(condition, streams):
                self.run_script(body, streams)
                return
        self.status = 0
        if clause.else_body is not None:
            self.run_script(clause.else_body, streams)

    def run_case(self, cases: CaseClause, streams: Streams) -> None:
        """Run the branch of the first pattern that matches."""
        text = expansion.expand_word(self, cases.word)
        self.status = 0
        for patterns, body in cases.arms:
            if any(
                expansion.fnmatchcase(text, expansion.expand_word(self, pattern))
                for pattern in patterns
            ):
                self.run_script(body, streams)
                return

    def count_step(self) -> None:
        """Count a step, and raise FatalError at the limit to stop an infinite loop."""
        charge(20)
        self.step_count += 1
        if self.step_count > SHELL_COMMANDS_MAX * 10:
            raise FatalError(message("too-many-steps", limit=SHELL_COMMANDS_MAX * 10), 1)

    # --- simple commands

    def run_simple_command(self, command: SimpleCommand, streams: Streams) -> None:
        """Run a simple command, which may consist only of assignments."""
        self.count_step()
        if self.expand_alias(command, streams):
            return
        try:
            # In [[ A && B ]], a test that short-circuiting skips isn't even expanded.
            operator, tests = _split_condition(command)
            for each in tests or (command,):
                self.status = self._simple(each, streams)
                short_circuits = self.status != 0 if operator == "&&" else self.status == 0
                if short_circuits:
                    break
        except FatalError, expansion.UnsetParameter:
            raise
        except CommandError as error:
            self.report(error, streams)

    def expand_alias(self, command: SimpleCommand, streams: Streams) -> bool:
        """Expand an alias and run the result. Return False if the first word isn't an alias."""
        first = command.words[0] if command.words else ()
        is_unquoted_text = len(first) == 1 and first[0].kind == "text" and not first[0].quoted
        name = first[0].text if is_unquoted_text else ""
        if name not in self.env.aliases or name in self.expanding_aliases:
            return False
        outer_aliases, self.expanding_aliases = (
            self.expanding_aliases,
            (*self.expanding_aliases, name),
        )
        try:
            self.eval(f"{self.env.aliases[name]} {command.tail}", streams)
        finally:
            self.expanding_aliases = outer_aliases
        return True

    def eval(self, text: str, streams: Streams) -> int:
        """Parse and run a script in the current shell."""
        charge(len(text) // 16 if self.is_replaying else len(text) * 2)
        try:
            script = parse_script(text)
        except CommandError as error:
            self.report(error, streams)
            return self.status
        return self.run_script(_with_exec_redirects(script), streams)

    def _simple(self, command: SimpleCommand, streams: Streams) -> int:
        """Expand and run one command with its redirects.

        Its assignments last only for that command, unless they stand alone.
        """
        self.errors = streams.err
        previous_status, self.substitution_status = self.status, 0
        words = expansion.expand_words(self, command.words)
        assignments = [
            (name, expansion.expand_word(self, value)) for name, value in command.assignments
        ]
        self.status = previous_status
        if not words:
            self.status = self.substitution_status
            for name, value in assignments:
                self.set(name, value)
            redirection = self.apply_redirects(command.redirects, streams)
            if redirection is None:
                return 1
            return self.write_redirected_files(redirection[1], streams) or self.status
        redirection = self.apply_redirects(command.redirects, streams)
        if redirection is None:
            return 1
        inner_streams, pending_writes = redirection
        if assignments:
            outer_env, self.env = self.env, copy_env(self.env)
            for name, value in assignments:
                self.set(name, value)
            try:
                status = self.call(words, inner_streams)
            finally:
                inner_variables, self.env = self.env.variables, outer_env
            if words[0] == "read":
                # Keep the variables that `read` set, but not temporary assignments such as `IFS=,`.
                temporary_variables = dict(assignments)
                shadowed_variables = {
                    k: v for k, v in outer_env.variables.items() if k in temporary_variables
                }
                outer_env.variables = {
                    k: v for k, v in inner_variables.items() if k not in temporary_variables
                } | shadowed_variables
        else:
            status = self.call(words, inner_streams)
        return self.write_redirected_files(pending_writes, streams) or status

    def call(self, words: list[str], streams: Streams) -> int:
        """Run a function, a builtin, a script or a program, and return its status."""
        # Commands such as time and xargs run other commands without going through `command`.
        self.call_depth += 1
        if self.call_depth > SHELL_DEPTH_MAX * 2:
            raise FatalError(nesting_error().text, 1)
        charge(5 + len(words) + sum(map(len, words)) // 16)
        if XTRACE in self.options:
            self.errors.write(f"+ {' '.join(words)}\n")
        try:
            return self._call(words, streams)
        finally:
            self.call_depth -= 1

    def _call(self, words: list[str], streams: Streams) -> int:
        name = words[0]
        if name in self.env.functions:
            return self.call_function(name, words, streams)
        if name in self.builtins:
            return self.builtins[name](self, words[1:], streams)
        may_be_script = "/" in name and not name.startswith(SYSTEM_DIRECTORIES)
        script = self.read(name) if may_be_script else None
        if script is not None:
            return self.builtins["sh"](self, ["-c", script, *words], streams)
        return self.run_host_program(words, streams)

    def run_host_program(self, words: list[str], streams: Streams) -> int:
        """Run one of the host's programs."""
        is_direct = streams.out.is_screen and streams.err.is_screen
        env = {**self.host.defaults(), **self.env.variables}

        stdin = streams.stdin

        def run() -> CommandResult:
            charge(PROGRAM_WORK)
            try:
                result = self.host.run(tuple(words), stdin, env, is_direct)
            except FatalError:
                raise
            except CommandError as error:
                result = CommandResult(((STDERR, f"{error.text}\n"),), error.exit_code)
            return msgspec.structs.replace(result, left=len(stdin.text))

        result = self.run_once(run)
        stdin.text = stdin.text[len(stdin.text) - result.left :]
        self.write_result(result, streams)
        return result.exit_code

    def call_function(self, name: str, words: list[str], streams: Streams) -> int:
        """Run a function with its arguments."""
        saved_args, self.positional_args = self.positional_args, tuple(words[1:])
        try:
            self.eval(self.env.functions[name], streams)
        except ControlFlow as jump:
            if jump.keyword != "return":
                raise
            self.status = jump.number
        finally:
            self.positional_args = saved_args
        return self.status

    def write_result(self, ran: CommandResult, streams: Streams) -> None:
        """Write a command's recorded output to the streams."""
        for name, text in ran.said:
            (streams.err if name == STDERR else streams.out).write(text)
            self.output_length += len(text)
        if self.output_length > SHELL_OUTPUT_CHARACTERS_MAX:
            raise FatalError(message("output-too-large", program="bash"), 1)

    # --- redirects

    def apply_redirects(
        self, redirects: tuple[Redirect, ...], streams: Streams
    ) -> tuple[Streams, list[tuple[str, bool, list[Chunk]]]] | None:
        """Apply redirections. Return the new streams and the files to write, or None if an input is missing."""
        stdin, out, err = streams.stdin, streams.out, streams.err
        pending_writes: list[tuple[str, bool, list[Chunk]]] = []
        for redirect in redirects:
            target = expansion.expand_word(self, redirect.target)
            if redirect.operator == "<<":
                stdin = Input(target, True)
            elif redirect.operator == "<":
                text = self.read(target)
                if text is None:
                    streams.err.write(f"{self.host.name}: {target}: No such file or directory\n")
                    return None
                stdin = Input(text, True)
            elif redirect.stream not in (STDOUT, STDERR):
                # Only stdout and stderr carry output, so another descriptor's file stays empty.
                if redirect.operator != ">&":
                    pending_writes.append((target, redirect.operator == ">>", []))
            elif redirect.operator == ">&":
                target_sink = {"1": out, "2": err}.get(target)
                out, err = _replace_sink(redirect.stream, target_sink, out, err)
            else:
                chunks: list[Chunk] = []
                pending_writes.append((target, redirect.operator == ">>", chunks))
                out, err = _replace_sink(redirect.stream, Sink(chunks, STDOUT), out, err)
        return Streams(stdin, out, err), pending_writes

    def write_redirected_files(
        self, files: list[tuple[str, bool, list[Chunk]]], streams: Streams
    ) -> int:
        """Write redirected output to its files. Return a nonzero status if a write fails."""
        status = 0
        for path, append, chunks in files:
            if path == "/dev/null":
                continue
            text = "".join(text for _, text in chunks)
            charge(PROGRAM_WORK)
            result = self.run_once(partial(self.host.write, path, text, append))
            self.write_result(result, streams)
            status = result.exit_code or status
        return status


def _replace_sink(stream: str, sink: Sink | None, out: Sink, err: Sink) -> tuple[Sink, Sink]:
    """Return stdout and stderr after sending one of them to `sink`. None changes nothing."""
    if sink is None:
        return out, err
    return (out, sink) if stream == STDERR else (sink, err)


def _with_exec_redirects(script: Script) -> Script:
    """Return a script in which `exec >FILE` is a redirection of all the statements after it."""
    for number in reversed(range(len(script))):
        command = script[number].chain[0][1].commands[0]
        if not isinstance(command, SimpleCommand) or not command.redirects:
            continue
        if len(script[number].chain) == 1 and [*map(literal_text, command.words)] == ["exec"]:
            rest = Group(body=script[number + 1 :], is_subshell=False, redirects=command.redirects)
            script = (*script[:number], Statement((("", Pipeline((rest,))),)))
    return script


def _split_condition(command: SimpleCommand) -> tuple[str, list[SimpleCommand]]:
    """Return the operator and the tests of `[[ A && B ]]` or `[[ A || B ]]`, or no tests for another command."""
    words = command.words
    if len(words) < 5 or literal_text(words[0]) != "[[":
        return "", []
    texts = [literal_text(word) for word in words]
    operators = {"&&", "||"}.intersection(texts)
    if len(operators) != 1 or "(" in texts or texts[-1] != "]]":
        return "", []
    operator = operators.pop()
    boundaries = [
        0,
        *(number for number, text in enumerate(texts) if text == operator),
        len(words) - 1,
    ]
    tests = (words[first + 1 : last] for first, last in pairwise(boundaries))
    return operator, [SimpleCommand((words[0], *each, words[-1])) for each in tests]


def copy_env(env: Env) -> Env:
    """Return an independent copy of an environment."""
    charge(2 + (len(env.variables) + len(env.aliases) + len(env.functions)) // 32)
    return Env(dict(env.variables), dict(env.aliases), dict(env.functions))
