"""Sessions for kubectl commands: an initial read, then writes, then a wait for a goal.

The initial read may have to wait for an API server that can serve it. The verb then plans its writes, which are
sent one at a time, as kubectl does. What each verb does is decided elsewhere.
"""

from functools import lru_cache

import msgspec

from simulation.kernel.units import MINUTE, SECOND, Duration
from simulation.kube.api.rest.objects import encode_object
from simulation.kube.api.rest.paths import RequestInfo
from simulation.kube.api.server import Reply
from simulation.kube.objects.kinds import AnyObject, kind_of
from simulation.kube.store.writes import Committed, Refused, Result
from simulation.kubectl.cli.parser import ParsedCommand, parse
from simulation.kubectl.cli.resources import RESOURCES
from simulation.kubectl.client import format_connection_error, resolve_server
from simulation.kubectl.cmd import config, logs_follow, port_forward, proxy
from simulation.kubectl.cmd.create.errors import wrap_create_error
from simulation.kubectl.cmd.drain import handle_eviction_result
from simulation.kubectl.cmd.read_verbs import can_read, dispatch_read, flag_warnings
from simulation.kubectl.cmd.session_verbs import (
    CONTINUE_ON_ERROR_VERBS,
    GOALS,
    PLANNERS,
    WRITE_FIRST_VERBS,
)
from simulation.kubectl.cmd.util.manifests import replace_files_with_names
from simulation.kubectl.cmd.util.writes import format_write_result
from simulation.kubectl.errors import CLIENT_TIMED_OUT, TIMED_OUT, format_api_error
from simulation.kubectl.impersonation import with_field_manager, with_impersonation
from simulation.kubectl.printers.image_notes import image_notes
from simulation.kubectl.printers.notes import format_problem_locations, object_note, quota_note
from simulation.kubectl.printers.output import split_stderr
from simulation.kubectl.session import READING, WAITING, WRITING, PlannedWrite, Session
from simulation.kubectl.sightings import report_reads
from simulation.shell.errors import CommandError, UsageError
from simulation.shell.streams import STDERR, STDOUT
from simulation.terminal.hosts.workstation import apply_file_changes
from simulation.terminal.sessions import stdin
from simulation.terminal.sessions.argv import (
    READ_TIMEOUT,
    is_long_running,
    parse_session_argv,
    read_timeout,
)
from simulation.terminal.world import TerminalWorld

POLL_INTERVAL: Duration = 200
"""How often a waiting command is polled. Its output lags by at most this much."""
SLOW_POLL_INTERVALS: dict[str, Duration] = {
    "drained": SECOND,
    logs_follow.GOAL: 500,
    port_forward.GOAL: SECOND,
    proxy.GOAL: MINUTE,
}
"""Goals that are polled less often.

kubectl drain polls once a second, reading a log is costly, and a forwarded port only waits for its pod to
disappear.
"""


def start(world: TerminalWorld, session: Session) -> None:
    """Start the session."""
    if session.argv[0] == "watch":
        session.is_polling = True
    session.argv, session.upstream, session.pipes, call = parse_session_argv(session.argv)
    if isinstance(call, CommandError):
        session.print(world.now, call.text, STDERR)
        world.sessions.end(world, session, call.exit_code)
        return
    try:
        original_call, call = call, config.apply_context(world, call)
        session.argv = config.argv_with_context_user(session.argv, original_call, call)
    except CommandError as problem:
        session.print(world.now, problem.text, STDERR)
        world.sessions.end(world, session, problem.exit_code)
        return
    session.server = resolve_server(world, call)
    session.namespace = (
        call.context_namespace if call.context_namespace != config.DEFAULT_NAMESPACE else ""
    )
    for text in flag_warnings(world, call):
        session.print(world.now, text, STDERR)
    _read_upstream(world, session, call)


def resume(world: TerminalWorld, session: Session) -> None:
    """Resume a waiting session."""
    call = call_of(session)
    if session.stage == READING:
        _read_upstream(world, session, call)
    elif session.stage == WAITING:
        _poll_goal(world, session, call)


def _read_upstream(world: TerminalWorld, session: Session, call: ParsedCommand) -> None:
    """Run the commands before the pipe, or wait for an API server that can serve them."""
    if session.upstream:
        output = stdin.run_upstream(world, session)
        if output.waits and world.now < session.started + READ_TIMEOUT:
            session.stage = READING
            world.sessions.schedule_poll(world, session, SECOND)
            return
        stderr = TIMED_OUT if output.waits else output.stderr
        if stderr:
            session.print(world.now, stderr, STDERR)
        session.files["-"], session.upstream = output.stdout, []
        world.sessions.on_command(session.argv, session.files)
    _read(world, session, call)


def _read(world: TerminalWorld, session: Session, call: ParsedCommand) -> None:
    """Do the initial read, or wait for an API server that can serve it."""
    if call.verb in config.CONFIG_MODIFIERS:
        _plan(world, session, call)
    elif not world.api.pick_server(world, "internet", session.server):
        session.print_error(world.now, format_connection_error(world, session.server))
        world.sessions.end(world, session, 1)
    elif (
        call.verb in WRITE_FIRST_VERBS
        or call.verb.startswith("create")
        or can_read(world, session.server)
    ):
        _plan(world, session, call)
    elif world.now >= session.started + read_timeout(call):
        text = TIMED_OUT if read_timeout(call) == READ_TIMEOUT else CLIENT_TIMED_OUT
        session.print_error(world.now, text)
        world.sessions.end(world, session, 1)
    else:
        session.stage = READING
        world.sessions.schedule_poll(world, session, SECOND)


def _plan(world: TerminalWorld, session: Session, call: ParsedCommand) -> None:
    session.stage = WRITING
    try:
        plan = PLANNERS.get(call.verb)
        if plan is None or not is_long_running(call):
            _print_read(world, session, call)
            return
        plan(world, session, call)
    except CommandError as problem:
        session.print_error(world.now, problem.text)
        for location in format_problem_locations(session.problems):
            session.print(world.now, location, STDERR)
        session.planned_writes, session.goal = [], ""
        session.has_usage_error = isinstance(problem, UsageError)
        world.sessions.end(world, session, problem.exit_code)
        return
    _advance(world, session, call)


def _print_read(world: TerminalWorld, session: Session, call: ParsedCommand) -> None:
    """Print the result of a read that had to wait for a quorum."""
    resolved_call = replace_files_with_names(session, call)
    with world.sessions.repeats.side_effects_enabled(), world.sessions.attach_files(session.files):
        output = dispatch_read(world, resolved_call, session.server)
    if output.written:
        world.outside.files = apply_file_changes(world.outside.files, output.written)
    before, after = split_stderr(output)
    for text, stream in ((before, STDERR), (output.stdout, STDOUT), (after, STDERR)):
        if text:
            session.print(world.now, text, stream)
    world.sessions.end(world, session, output.exit_code)


def _advance(world: TerminalWorld, session: Session, call: ParsedCommand) -> None:
    """Send the next write. After the last one, wait for the goal, or end the session if there is none."""
    if session.next_write_index < len(session.planned_writes):
        planned_write = session.planned_writes[session.next_write_index]
        reply = Reply("kubectl/answered", session.id, ("act", session.next_write_index))
        causes = (session.ensure_ledger_entry(world),)
        session.without_quorum = not can_read(world, session.server)
        write = with_impersonation(
            call, with_field_manager(call, planned_write.write, world.records_commands)
        )
        world.api.send(world, "kubectl", "internet", (write,), reply, causes, session.server)
        return
    if session.goal:
        session.stage = WAITING
        _poll_goal(world, session, call)
    else:
        world.sessions.end(world, session, 1 if session.failed else 0)


def handle_response(
    world: TerminalWorld,
    session: Session,
    data: tuple[str | int, ...],
    results: tuple[Result, ...],
) -> None:
    """Handle the response to a write or an eviction."""
    call = call_of(session)
    if isinstance(results[0], Committed):
        world.sessions.state.record_write(world.now)
    if data[0] == "evict":
        handle_eviction_result(world, session, str(data[1]), results[0])
        world.sessions.schedule_poll(world, session, 0)
        return
    if data[1] != session.next_write_index:
        return
    planned_write, result = session.planned_writes[session.next_write_index], results[0]
    session.next_write_index += 1
    if isinstance(result, Committed):
        for each in result.warnings:
            session.warn(world.now, each)
        _report_write(world, session, call, planned_write, result.object)
    elif not (
        planned_write.if_gone == "ignore" and isinstance(result, Refused) and result.code == 404
    ):
        text = format_api_error(
            result, planned_write.context, format_connection_error(world, session.server)
        )
        text = wrap_create_error(call, RESOURCES[kind_of(planned_write.write.object)], text)
        if call.verb in CONTINUE_ON_ERROR_VERBS:
            session.defer_error(session.next_write_index, text)
        else:
            session.print_error(world.now, text)
        if session.goal == "deleted":
            key = planned_write.write.object.metadata
            session.wait_targets = [
                target
                for target in session.wait_targets
                if target.key.rpartition("/")[2] != key.name
            ]
    for text in planned_write.later_messages:
        session.print(world.now, text)
    _advance(world, session, call)


def _report_write(
    world: TerminalWorld,
    session: Session,
    call: ParsedCommand,
    planned_write: PlannedWrite,
    obj: AnyObject,
) -> None:
    """Print a write's result. It uses the API server's copy of the object, which has any generated name."""
    resource, text = RESOURCES[kind_of(obj)], planned_write.message
    if planned_write.operation and (
        call.has_flag("output") or not planned_write.write.object.metadata.name
    ):
        text = format_write_result(world, session, call, resource, obj, planned_write.operation)
    if call.has_flag("raw"):
        text = encode_object(world, obj, RequestInfo(resource, "", "")).decode() + "\n"
    report_reads([obj])
    if text:
        session.print(world.now, text)
    if planned_write.prints_notes and object_note(world, resource, obj):
        session.print(world.now, object_note(world, resource, obj), STDERR)
    for note in image_notes(world.images, planned_write.write, obj):
        session.print(world.now, note, STDERR)
    if call.verb == "scale" and quota_note(world, resource, obj):
        session.print(world.now, quota_note(world, resource, obj), STDERR)


def _poll_goal(world: TerminalWorld, session: Session, call: ParsedCommand) -> None:
    session.without_quorum = not can_read(world, session.server)
    try:
        is_goal_reached = GOALS[session.goal](world, session, call)
    except CommandError as problem:
        session.print_error(world.now, problem.text)
        is_goal_reached = True
    if is_goal_reached and session.next_write_index < len(session.planned_writes):
        session.stage = WRITING
        _advance(world, session, call)
    elif is_goal_reached:
        world.sessions.end(world, session, 1 if session.failed else 0)
    elif session.deadline is not None and world.now >= session.deadline:
        _report_timeout(world, session, call)
    else:
        world.sessions.schedule_poll(
            world, session, SLOW_POLL_INTERVALS.get(session.goal, POLL_INTERVAL)
        )


def _report_timeout(world: TerminalWorld, session: Session, call: ParsedCommand) -> None:
    if session.goal in ("appeared", "rolled-out"):
        session.print_error(world.now, "error: timed out waiting for the condition")
    for target in (
        session.wait_targets if session.goal in ("waited", "deleted", "recreated") else ()
    ):
        # With --timeout=0, kubectl checks once and prints a different error.
        checked_once = session.goal == "waited" and call.flag("timeout") in ("0", "0s")
        prefix = (
            "condition not met for" if checked_once else "timed out waiting for the condition on"
        )
        session.print_error(world.now, f"error: {prefix} {target.resource}")
    world.sessions.end(world, session, 1)


_parse_again = lru_cache(maxsize=1)(parse)
"""A waiting command needs its arguments at every poll."""


def call_of(session: Session) -> ParsedCommand:
    """Parse a session's argv, with the default namespace that applied when it started."""
    call = _parse_again(session.argv)
    if not session.namespace:
        return call
    return msgspec.structs.replace(call, context_namespace=session.namespace)
