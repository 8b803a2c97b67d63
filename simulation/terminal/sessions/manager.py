"""Session manager: starts, polls and ends the commands that run in lab time.

A session is a state machine made of plain data (`Session`). It runs a kubectl command (`kubectl.py`), a docker
command (`docker.py`), a helm command (`helm.py`) or a shell script (`scripts.py`).

A session is a client at the edge of the engine, just as kubectl runs outside the cluster. It reads the world and
changes it only by sending requests (`Api.send` only dispatches them). A bug in a verb therefore ends that command
and not the lab (`_step`).
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext
from typing import Any
from zlib import crc32

from msgspec import UNSET

from simulation.docker import client
from simulation.kernel.budget import Budget, BudgetExceeded, is_limited, use_budget
from simulation.kernel.limits import WORK_MAX
from simulation.kernel.messages import collect_messages
from simulation.kernel.reasons import Refused
from simulation.kernel.timeline import Event, Phase
from simulation.kernel.units import Duration, Instant
from simulation.kube.store.writes import Requester, Result
from simulation.kubectl.cli.parser import parse
from simulation.kubectl.cmd import attach, port_forward, proxy
from simulation.kubectl.cmd.attach import ATTACHED
from simulation.kubectl.cmd.session_verbs import MUTATING_VERBS
from simulation.kubectl.errors import internal_error_text, over_limit_text, summarize_exception
from simulation.kubectl.session import DONE, INTERRUPTED, RepeatedLines, Session, SessionsState
from simulation.kubectl.sightings import Sightings, collect_sightings
from simulation.shell.errors import CommandError
from simulation.shell.output import Output
from simulation.shell.streams import STDERR
from simulation.terminal import paste_notes
from simulation.terminal.hosts.container import ContainerHost
from simulation.terminal.hosts.docker import DockerShell
from simulation.terminal.hosts.workstation import Workstation, current_directory
from simulation.terminal.limits import (
    REPEATS_MAX,
    SESSIONS_KEPT_MAX,
    SESSIONS_MAX,
    WORK_EARNED_PER_MS,
)
from simulation.terminal.programs.docker import is_docker
from simulation.terminal.repeats import RepeatCounter
from simulation.terminal.sessions import container_commands, docker, helm, kubectl, scripts, ssh
from simulation.terminal.sessions.status import session_status
from simulation.terminal.terminal import session_line_of, shell_line_of
from simulation.terminal.world import TerminalWorld


class SessionManager:
    """Manages all sessions of a lab."""

    def __init__(self, state: SessionsState) -> None:
        self.state = state
        self.repeats = RepeatCounter()
        self.attached_files: dict[str, str] = {}
        """The files that were sent with the current line."""
        self.on_command: Callable[[Sequence[str], Mapping[str, str]], None] = lambda *_: None

    @contextmanager
    def attach_files(self, files: Mapping[str, str]) -> Iterator[None]:
        """Make a command's attached files available within the block. Its stdin is the file "-"."""
        before, self.attached_files = self.attached_files, dict(files)
        try:
            yield
        finally:
            self.attached_files = before

    @contextmanager
    def protect(self, is_protected: bool) -> Iterator[None]:
        """Treat the lab as protected within the block, if asked to."""
        before = self.state.is_protected
        self.state.is_protected = is_protected or before
        try:
            yield
        finally:
            self.state.is_protected = before

    # --- requests from clients

    def start(
        self,
        world: TerminalWorld,
        id: str,
        argv: tuple[str, ...],
        files: dict[str, str],
        parent: str = "",
        folder: str = "",
        is_protected: bool = False,
    ) -> None:
        """Start a command. Raise Refused if too many are running.

        parent: the session of the line that waits for it. folder: that line's working directory.
        """
        self.on_command(argv, files)
        self._evict_finished_sessions()
        # Files sent with the line override the workstation's. A parent shell passes every file itself.
        brings_own_files = (
            parent
            or is_docker(argv)
            or "edit" in argv[1:2]
            or shell_line_of(world, argv, bool(parent))
        )
        home_files = {} if brings_own_files else world.outside.files
        session = Session(id, tuple(argv), {**home_files, **files}, world.now, parent=parent)
        if is_docker(argv) or (parent and argv[0] == "helm"):
            session.folder = folder or current_directory(world)
        if world.is_on_call and not parent:
            session.sightings = Sightings()
        session.is_protected = is_protected or UNSET
        self.state.sessions[id] = session
        with nullcontext() if parent else self._count_repeats(world, argv):
            self._step(world, session, lambda: self._start_session(world, session))

    @contextmanager
    def _count_repeats(self, world: TerminalWorld, argv: tuple[str, ...]) -> Iterator[None]:
        """Count repetitions of a command line at one instant, so that each uses a different connection."""
        stored, key = self.state.repeated, crc32(repr(argv).encode())
        counts = stored.counts if stored is not UNSET and stored.at == world.now else {}
        side_effects = self.repeats.side_effects
        with self.repeats.add_repeats(counts.get(key, 0)):
            yield
        if self.repeats.side_effects != side_effects:
            retained_counts = counts if len(counts) < REPEATS_MAX else {}
            self.state.repeated = RepeatedLines(
                world.now, {**retained_counts, key: counts.get(key, 0) + 1}
            )

    def _start_session(self, world: TerminalWorld, session: Session) -> None:
        if session.parent and session.argv[0] == "helm":
            helm.start(world, session)
            return
        line = session_line_of(world, session.argv, bool(session.parent))
        if line:
            self._poll_or_end(world, session, scripts.start(world, session, line))
            return
        if is_docker(session.argv):
            self._poll_or_end(world, session, docker.start(world, session))
            return
        if session.argv[0] == "ssh" and not ssh.delegate_to_kubectl(world, session):
            with self.repeats.side_effects_enabled():
                ssh.run(world, session)
            self.end(world, session, session.status)
            return
        kubectl.start(world, session)

    def _poll_or_end(self, world: TerminalWorld, session: Session, pause: Duration | None) -> None:
        """Schedule the next poll, or end the session if `pause` is None."""
        if pause is None:
            self.end(world, session, session.status)
        else:
            self.schedule_poll(world, session, pause)

    def _step(self, world: TerminalWorld, session: Session, step: Callable[[], None]) -> None:
        """Run one step of a session. An unexpected exception ends the session with an internal error.

        A step never writes to the store, so a failed step leaves at most a request in flight, just as
        Ctrl-C does. A violated engine invariant raises AssertionError, which is never caught.
        """
        line = self._root_session(session)
        is_outermost = not is_limited()
        budget = _line_budget(line, world.now) if is_outermost else nullcontext()
        protection = self.protect(line.is_protected is True)
        try:
            with protection, _tracking_sightings(line), budget, collect_messages(session.messages):
                step()
        except (BudgetExceeded, RecursionError) as problem:
            if not is_outermost:
                # Let the parent session, which is further up the stack, report the error.
                self.state.sessions.pop(session.id, None)
                raise
            self._stop(world, line, problem)
        except AssertionError, Refused:
            raise
        except Exception as problem:
            session.fault = summarize_exception(problem)
            session.pipes = []
            session.print_error(world.now, internal_error_text(session.fault))
            self.end(world, session, 1)

    def _root_session(self, session: Session) -> Session:
        """Return the top-level session that a session descends from."""
        while session.parent in self.state.sessions:
            session = self.state.sessions[session.parent]
        return session

    def _stop(self, world: TerminalWorld, session: Session, problem: BaseException) -> None:
        """End a session that exceeded a limit, and cancel its child session."""
        session.pipes = []
        scripts.flush(world, session)
        scripts.cancel_child(world, session)
        if session.invocation is not None:
            client.interrupt_invocation(world, session.invocation)
        with collect_messages(session.messages):
            session.print_error(world.now, over_limit_text(problem))
        self.end(world, session, 1)

    def _evict_finished_sessions(self) -> None:
        sessions = self.state.sessions
        if sum(each.stage != DONE for each in sessions.values()) >= SESSIONS_MAX:
            raise Refused("too-many-sessions", limit=SESSIONS_MAX)
        for id in [id for id, each in sessions.items() if each.stage == DONE]:
            if len(sessions) < SESSIONS_KEPT_MAX:
                break
            del sessions[id]

    def cancel(self, world: TerminalWorld, id: str) -> None:
        """Handle Ctrl-C. Requests that were already sent may still take effect."""
        session = self.state.sessions.get(id)
        if session is None:
            raise Refused("session-unknown")
        if session.stage == DONE:
            return
        # The terminal echoes ^C itself, and the filters end with the command.
        session.pipes = []
        if not attach.interactive_shell(session):
            session.print(world.now, "^C")
        if helm.interrupt(world, self._child_of(session)):
            return
        scripts.cancel_child(world, session)
        if session.invocation is not None:
            client.interrupt_invocation(world, session.invocation)
        if session.goal != ATTACHED or not attach.interrupt(world, session):
            self.end(world, session, INTERRUPTED)

    @property
    def is_acting(self) -> bool:
        """Return whether the current command runs in a session, and so may change state."""
        return self.repeats.is_acting

    enter_container = ContainerHost

    def workstation(self, world: TerminalWorld) -> Workstation:
        """Return the workstation for reading its files."""
        return Workstation(world, lambda *command: Output(), self.attached_files)

    def forwarded_ports(self) -> dict[tuple[int, int], str]:
        """Return the target pod of each port forward, by (local port, pod port)."""
        return port_forward.forwarded_ports(self.state.sessions.values())

    def proxies(self) -> dict[int, Requester]:
        """Return the identity that each `kubectl proxy` uses, by local port."""
        return proxy.proxy_identities(self.state.sessions.values())

    def output_since(self, id: str, n: int) -> dict[str, Any]:
        """Return a session's status and its output from line n on."""
        session = self.state.sessions.get(id)
        if session is None:
            raise Refused("session-unknown")
        return session_status(session, n, self._child_of(session), self.state.is_on_call is True)

    def _child_of(self, session: Session) -> Session | None:
        return self.state.sessions.get(session.script.child) if session.script else None

    # --- responses and polling

    def handle_response(
        self,
        world: TerminalWorld,
        id: str,
        data: tuple[str | int, ...],
        results: tuple[Result, ...],
    ) -> None:
        """Handle the API server's response to a write."""
        session = self.state.sessions.get(id)
        if session is None or session.stage == DONE:
            return
        program = kubectl if session.operation is UNSET else helm
        self._step(world, session, lambda: program.handle_response(world, session, data, results))

    def schedule_poll(self, world: TerminalWorld, session: Session, pause: Duration) -> None:
        """Schedule a session's next poll, superseding any earlier one."""
        session.poll_count += 1
        world.timeline.at(
            world.now + pause, "kubectl/look", session.id, (session.poll_count,), Phase.SESSION
        )

    def poll(self, world: TerminalWorld, event: Event) -> None:
        """Poll a waiting session."""
        session = self.state.sessions.get(event.subject)
        if session is None or session.stage == DONE or event.data[0] != session.poll_count:
            return
        self._step(world, session, lambda: self._resume(world, session))

    def _resume(self, world: TerminalWorld, session: Session) -> None:
        if session.invocation is not None:
            self._poll_or_end(world, session, docker.resume(world, session))
            return
        if session.script is not None:
            self._poll_or_end(world, session, scripts.resume(world, session))
            return
        (kubectl if session.operation is UNSET else helm).resume(world, session)

    def end(self, world: TerminalWorld, session: Session, exit_code: int) -> None:
        """End a session and resume the line that was waiting for it."""
        # An interrupted command doesn't print its deferred errors.
        if exit_code != INTERRUPTED:
            session.print_deferred_errors(world.now)
            for note in paste_notes.session_notes(world, session, exit_code):
                session.print(world.now, note, STDERR)
        session.stage, session.exit_code, session.ended = DONE, exit_code, world.now
        if session.failed and session.argv and _is_mutating(session):
            causes = (session.cause,)
            params = {"command": session.summary, "text": session.first_error}
            world.add_to_ledger("asked-in-vain", f"Session/{session.id}", causes, **params)
        session.planned_writes, session.wait_targets, session.files, session.invocation = (
            [],
            [],
            {},
            None,
        )
        session.script, session.operation = None, UNSET
        parent = self.state.sessions.get(session.parent)
        if parent is not None and parent.stage != DONE:
            self.schedule_poll(world, parent, 0)


@contextmanager
def _line_budget(line: Session, now: Instant) -> Iterator[None]:
    """Run one step with the session's remaining work budget, plus the budget regained while waiting."""
    waited_ms = max(0, now - line.waiting_since)
    budget = Budget(min(WORK_MAX, WORK_MAX - line.work + waited_ms * WORK_EARNED_PER_MS))
    line.waiting_since = max(line.waiting_since, now)
    try:
        with use_budget(budget):
            yield
    finally:
        line.work = min(WORK_MAX, WORK_MAX - budget.left)


@contextmanager
def _tracking_sightings(line: Session) -> Iterator[None]:
    """Record the objects shown during one step, if the session tracks sightings."""
    if line.sightings is UNSET:
        yield
        return
    line_count = line.dropped + len(line.lines)
    with collect_sightings(line.sightings) as sightings:
        yield
    sightings.match_output(each.text for each in line.lines[max(0, line_count - line.dropped) :])
    if line.stage == DONE:
        line.sightings = Sightings(shown=sightings.shown)


def _is_mutating(session: Session) -> bool:
    try:
        return helm.is_mutating(session) or parse(session.argv).verb in MUTATING_VERBS
    except CommandError:
        return False


def attach_terminal(world: TerminalWorld, state: SessionsState) -> SessionManager:
    """Attach a terminal to a world. The lab keeps the state in its checkpoint."""
    manager = SessionManager(state)
    world.sessions, world.runner = manager, container_commands
    world.docker_shell = DockerShell
    world.handlers["kubectl/look"] = manager.poll
    world.replies["kubectl/answered"] = manager.handle_response
    return manager
