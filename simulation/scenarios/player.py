"""Script player: runs each statement, and prints its output and any timeline (story) events."""

import re
from collections.abc import Callable

from msgspec.structs import replace

from simulation.kernel.limits import EVENTS_PER_INSTANT_MAX
from simulation.kernel.messages import message
from simulation.kernel.units import HOUR, MINUTE, SECOND, Duration, Instant
from simulation.kubectl.cli.parser import parse
from simulation.kubectl.cmd import port_forward
from simulation.kubectl.cmd.util.manifests import missing_file_error
from simulation.kubectl.example_urls import example_path
from simulation.kubectl.paths import home_relative
from simulation.kubectl.printers.output import split_stderr
from simulation.kubectl.session import DONE, WAITING
from simulation.lab import commands
from simulation.lab.commands.base import CommandRecord
from simulation.lab.conditions.observer import Observer
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Lab, RefusedCommand
from simulation.lab.notable_events import severity_of
from simulation.scenarios.catalogue import free_lab_content, with_control_plane
from simulation.scenarios.encodings import UnsupportedEncoding
from simulation.scenarios.examples import with_examples
from simulation.scenarios.folders import read_folders
from simulation.scenarios.here_documents import expand_stdin
from simulation.scenarios.interactive import opens_shell
from simulation.scenarios.script import (
    CONTINUATION_PROMPT,
    HERE_DOCUMENT,
    PROMPT,
    Script,
    ScriptError,
    Statement,
    explain_pasted_text,
    parse_duration,
)
from simulation.scenarios.story_format import format_clock, format_reason
from simulation.shell.command_line import BASH_C, with_status
from simulation.shell.errors import CommandError
from simulation.terminal import pipelines, terminal
from simulation.terminal.programs import docker, request
from simulation.terminal.sessions.status import WATCHES

CREATED_AT = 1_763_942_400
"""Monday, November 24, 2025. A fixed start date makes a script's output reproducible."""
SESSION_TIMEOUT: Duration = HOUR
"""The player interrupts a command that runs longer than this."""
WATCH_TIMEOUT: Duration = 30 * SECOND
"""`get -w` never exits, so the player presses Ctrl-C after this long."""
SETTLE_QUIET_PERIOD: Duration = 15 * SECOND
FILE_NAME = re.compile(
    r"(?<![\w/.$~-])(?:\.\.?/)*[\w-][\w./-]*\.(?:yaml|yml|json|env|txt|sh|conf|cnf|properties|crt|csr|key|pem)\b"
)
"""Matches the words in a shell command that may name a file next to the script."""
FILE_OPTION = re.compile(
    r"""\s(?:-f|--filename|--from-file|--from-env-file)[ =]["']?(?:[\w.-]+=)?([\w.][\w./-]*)(?![^\s"';|&)])"""
)
"""Matches the value of a file option, which can be a directory or a file with any extension."""
SETTLE_TIMEOUT: Duration = 30 * MINUTE


def genesis_of(script: Script, seed: int | None = None) -> Genesis:
    """Return the genesis of a script's lab: its seed, scenario and start date."""
    content = free_lab_content(script.scenario)
    if script.control_plane:
        content = with_control_plane(content, script.control_plane)
    lab_seed = script.seed if seed is None else seed
    return Genesis(lab_seed, script.scenario, content, CREATED_AT)


class Player:
    """Plays a script, statement by statement."""

    def __init__(
        self,
        script: Script,
        file: Callable[[str], dict[str, str] | None],
        say: Callable[[str], None],
        lab: Lab | None = None,
        watch: Observer | None = None,
    ) -> None:
        """Prepare to play a script in `lab`, or in a new lab from the script's scenario.

        file: returns the files that a path relative to the script refers to, or None.
        """
        self.script, self.find_files, self.print_line, self.watch = script, file, say, watch
        self.lab = lab or Lab.create(genesis_of(script))
        self.story_topics = script.story
        self.last_printed_entry = self.lab.world.ledger.next_id - 1
        self.status = 0
        """The exit code of the last terminal command, for `$?`."""

    def play(self) -> None:
        """Play all statements. Raise ScriptError if one of them is invalid."""
        comments = list(self.script.comments)
        for index, statement in enumerate(self.script.statements):
            while comments and comments[0][0] <= index:
                self.print_line(comments.pop(0)[1])
            self._echo(statement)
            try:
                with explain_pasted_text(statement.text):
                    self._run_statement(statement)
            except UnsupportedEncoding as problem:
                location = f"{problem.file}:{problem.line}"
                raise ScriptError(statement.line, f"{location}: {problem}") from None
            has_next_statement = index + 1 < len(self.script.statements)
            if has_next_statement and not statement.stdin and opens_shell(statement.words):
                self.print_line(message("note-script-shell"))
            self._print_story()
        for _, comment in comments:
            self.print_line(comment)

    def _echo(self, statement: Statement) -> None:
        self.print_line(f"{PROMPT}{statement.text}")
        if statement.stdin:
            end = HERE_DOCUMENT.search(statement.text)
            for line in [*statement.stdin.splitlines(), end["end"] if end else "EOF"]:
                self.print_line(f"{CONTINUATION_PROMPT}{line}")

    def _run_statement(self, statement: Statement) -> None:
        if statement.verb in commands.FAULTS:
            self._run_fault(statement)
        elif statement.verb == "wait":
            self._advance(self.lab.now + parse_duration(statement.words[1]))
        elif statement.verb == "settle":
            self._settle(statement)
        elif statement.verb == "request":
            self._request(statement)
        else:
            self._run_in_terminal(statement)

    def _run_fault(self, statement: Statement) -> None:
        try:
            resolved = commands.parse_fault(list(statement.words)).resolve(self.lab.world)
        except CommandError as problem:
            raise ScriptError(statement.line, problem.text) from None
        for command in resolved:
            self._submit(statement, command)

    def _submit(self, statement: Statement, command: CommandRecord) -> None:
        result = self.lab.submit(command, f"line-{statement.line}", "script")
        if isinstance(result, RefusedCommand):
            raise ScriptError(statement.line, format_reason(result.reason))

    def _advance(self, until: Instant) -> None:
        """Advance the lab, and print story events as they happen."""
        while self.lab.now < until:
            progress = self.lab.advance(until, EVENTS_PER_INSTANT_MAX, watch=self.watch)
            self._print_story()
            if progress.done:
                return

    def _run_in_terminal(self, statement: Statement) -> None:
        self._advance(self.lab.now + self.lab.sessions.state.remaining_startup_delay(self.lab.now))
        statement = replace(statement, stdin=expand_stdin(self.lab.world, statement))
        words = list(statement.words)
        if self.status and "$?" in statement.text:
            words = pipelines.split_line(with_status(statement.text, self.status))
        if pipelines.is_session(words):
            self._run_session(statement, words)
            return
        files = {**self._build_folders(statement), **self._local_files(words), "-": statement.stdin}
        with self.lab.world.sessions.attach_files(files):
            output = terminal.run_read_only(self.lab.world, words)
        if output.waits or output.records:
            self._run_session(statement, words)
            return
        if output.mistyped:
            raise ScriptError(statement.line, output.stderr.removesuffix("\n"))
        self.status = output.exit_code
        before, after = split_stderr(output)
        self._print(before)
        self._print(output.stdout)
        self._print(after)

    def _print(self, text: str) -> None:
        if not text:
            return
        for line in text.removesuffix("\n").split("\n"):
            self.print_line(line)

    def _run_session(self, statement: Statement, words: list[str]) -> None:
        files = self._build_folders(statement) | self._files_for(statement, words)
        command = commands.parse({"do": "kubectl", "argv": words, "files": files})
        self._submit(statement, command)
        if statement.is_background:
            return
        sessions = self.lab.world.sessions
        session = sessions.state.sessions.get(f"line-{statement.line}")
        assert session is not None, f"the session of line {statement.line} has gone"
        is_watch = session.goal in WATCHES
        deadline = self.lab.now + (WATCH_TIMEOUT if is_watch else SESSION_TIMEOUT)
        next_line = 0

        def has_news() -> bool:
            has_output = next_line < session.dropped + len(session.lines)
            is_forwarding = session.stage == WAITING and session.goal == port_forward.GOAL
            return has_output or session.has_usage_error or session.stage == DONE or is_forwarding

        while True:
            if session.has_usage_error:
                raise ScriptError(statement.line, "\n".join(each.text for each in session.lines))
            if next_line < session.dropped + len(session.lines):
                output = sessions.output_since(session.id, next_line)
                next_line = output["next"]
                for line in output["lines"]:
                    self.print_line(line["text"])
            self._print_story()
            if session.stage == DONE:
                break
            if session.stage == WAITING and session.goal == port_forward.GOAL:
                # A port forward keeps running in the background while the script continues.
                return
            due = self.lab.next_due()
            if due is None or due > deadline:
                self._advance(deadline)
                sessions.cancel(self.lab.world, session.id)
                # An interrupted program takes a moment to exit.
                deadline = self.lab.now + SESSION_TIMEOUT
            elif self.story_topics:
                self.lab.advance(due, watch=self.watch)
            else:
                self.lab.advance(deadline, watch=self.watch, is_over=has_news)
        self.status = session.exit_code or 0
        del sessions.state.sessions[session.id]

    def _build_folders(self, statement: Statement) -> dict[str, str]:
        return read_folders(statement.text, self.find_files, self.lab.world.outside.files)

    def _local_files(self, words: list[str]) -> dict[str, str]:
        """Return the files next to the script that a shell command names and the lab doesn't have."""
        world = self.lab.world
        return self._files_named_in("" if world.servers() else terminal.shell_line_of(world, words))

    def _files_named_in(self, line: str) -> dict[str, str]:
        files: dict[str, str] = {}
        existing = self.lab.world.outside.files
        for name in (*FILE_NAME.findall(line), *FILE_OPTION.findall(line)):
            if home_relative(name) not in existing:
                files |= self.find_files(name) or {}
        by_path = {home_relative(name): text for name, text in files.items()}
        return {name: text for name, text in by_path.items() if name not in existing}

    def _files_for(self, statement: Statement, words: list[str]) -> dict[str, str]:
        """Return the files that a kubectl command names. Raise ScriptError if one is missing."""
        files = {"-": statement.stdin} if statement.stdin else {}
        if docker.is_docker(words):
            return files
        files = with_examples(tuple(words), files)
        if tuple(words[:2]) == BASH_C:
            return files | self._files_named_in(words[2])
        files |= self._local_files(words)
        for index, command in enumerate(pipelines.split_pipeline(words)):
            for name in self._file_arguments(command):
                # After a pipe, "-" is the previous command's output, not a file.
                if name in files or (name == "-" and index):
                    continue
                if name == "-":
                    raise ScriptError(
                        statement.line, "-f - needs input from a pipe or a here-document (<<EOF)"
                    )
                if home_relative(name) in self.lab.world.outside.files or example_path(name):
                    continue
                if name.startswith(("http://", "https://")):
                    raise ScriptError(statement.line, missing_file_error(name).text)
                found = self.find_files(name)
                if found is None:
                    raise ScriptError(statement.line, f"file not found: {name}")
                files.update(found)
        return files

    def _file_arguments(self, words: list[str]) -> list[str]:
        """Return the files that a command names."""
        if words[0] == "cat":
            return words[1:]
        if words[0] not in pipelines.KUBECTL_NAMES:
            return []
        call = parse(tuple(words))
        names = [name for value in call.values("filename") for name in value.split(",")]
        names += [each.rpartition("=")[2] for each in call.values("from-file")]
        names += [*call.values("from-env-file"), *call.values("cert"), *call.values("key")]
        return names + list(call.values("patch-file"))

    def _settle(self, statement: Statement) -> None:
        timeout = parse_duration(statement.words[1]) if len(statement.words) > 1 else SETTLE_TIMEOUT
        end = self.lab.now + timeout
        quiet_since, version = self.lab.now, self.lab.world.store.version
        while self.lab.now < end:
            self._advance(min(self.lab.now + SECOND, end))
            if self.lab.world.store.version != version or self.lab.upcoming_countdown() is not None:
                quiet_since, version = self.lab.now, self.lab.world.store.version
            elif self.lab.now >= quiet_since + SETTLE_QUIET_PERIOD:
                return
        self.print_line(f"The cluster is still changing after {timeout // SECOND} s.")

    def _request(self, statement: Statement) -> None:
        world, words = self.lab.world, list(statement.words)
        try:
            with world.sessions.repeats.read_only_mode(world.now, words):
                output = request.request(world, words)
        except CommandError as problem:
            raise ScriptError(statement.line, problem.text) from None
        for line in output.stdout.splitlines():
            self.print_line(line)

    def _print_story(self) -> None:
        ledger = self.lab.world.ledger
        for entry in ledger.since(self.last_printed_entry):
            self.last_printed_entry = entry.id
            if not self.story_topics or severity_of(entry.reason.key) is None:
                continue
            kind = entry.subject.partition("/")[0].lower()
            if "*" in self.story_topics or kind in self.story_topics:
                self.print_line(f"  {format_clock(entry.at)}  {format_reason(entry.reason)}")
