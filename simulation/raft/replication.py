"""Log replication: appends, heartbeats, snapshots and their responses, for leaders and followers."""

from simulation.raft import quorum
from simulation.raft.limits import ENTRIES_PER_APPEND_MAX
from simulation.raft.messages import Entry, MemberId, Message, MessageType, Snapshot
from simulation.raft.progress import Progress, ProgressState
from simulation.raft.roles import RaftState

# --- the leader's side


def send_append(leader: RaftState, to: MemberId, even_if_empty: bool = True) -> bool:
    """Send a follower what it lacks, as far as its window allows; tell whether anything went."""
    progress, log = leader.progress[to], leader.log
    has_all = progress.next > log.snapshot_index + len(log.entries)
    is_paused = progress.waiting or progress.pace is ProgressState.SNAPSHOT
    if is_paused or (has_all and not even_if_empty):
        return False
    previous = progress.next - 1
    previous_term = log.term_at(previous)
    if previous_term is None:
        return _send_snapshot(leader, to, progress)
    entries: tuple[Entry, ...] = ()
    if not has_all and (
        progress.pace is not ProgressState.REPLICATE or not progress.is_window_full()
    ):
        entries = log.since(progress.next, ENTRIES_PER_APPEND_MAX)
    if not entries and not even_if_empty:
        return False
    leader.outbox.append(
        Message(
            MessageType.APPEND,
            leader.id,
            to,
            leader.term,
            previous,
            previous_term,
            entries,
            log.committed,
        )
    )
    progress.sent(len(entries))
    progress.sent_commit = log.committed
    return True


def _send_snapshot(leader: RaftState, to: MemberId, progress: Progress) -> bool:
    # A snapshot is large; it is not sent to a member that may not even be there.
    if not progress.recent_active:
        return False
    index = leader.log.applied
    term = leader.log.term_at(index)
    assert term is not None, f"applied entry {index} has no term"
    leader.send(MessageType.SNAPSHOT, to, snapshot=Snapshot(index, term, leader.membership))
    progress.become_snapshot(index)
    return True


def broadcast_append(leader: RaftState) -> None:
    """Send every follower what it lacks."""
    for peer in leader.progress:
        if peer != leader.id:
            send_append(leader, peer)


def broadcast_heartbeat(leader: RaftState) -> None:
    """Tell every follower that the leader is there."""
    for peer, progress in leader.progress.items():
        if peer == leader.id:
            continue
        # Not beyond what the follower is known to hold: it might hold something else there.
        commit = min(progress.match, leader.log.committed)
        leader.send(MessageType.HEARTBEAT, peer, commit=commit)
        progress.sent_commit = max(progress.sent_commit, commit)


def maybe_commit(leader: RaftState) -> bool:
    """Commit what a majority holds, if it is of the leader's own term; tell whether it was."""
    acknowledged = {peer: progress.match for peer, progress in leader.progress.items()}
    return leader.log.maybe_commit(
        quorum.committed_index(leader.membership, acknowledged), leader.term
    )


def handle_append_reply(leader: RaftState, reply: Message) -> None:
    """Learn from a follower's answer how far its log goes, and send on."""
    progress = leader.progress[reply.sender]
    progress.recent_active = True
    if reply.reject:
        hint = reply.hint
        if reply.log_term > 0:
            # Skip what the leader holds of terms above the one that the follower suggests.
            hint, _ = leader.log.find_conflict_by_term(reply.hint, reply.log_term)
        if progress.refuse(reply.index, hint):
            if progress.pace is ProgressState.REPLICATE:
                progress.become_probe()
            send_append(leader, reply.sender)
        return
    is_news = progress.acknowledge(reply.index)
    if not is_news and not (progress.match == reply.index and progress.pace is ProgressState.PROBE):
        return
    _speed_up(leader, progress, reply.index)
    # What is committed already cannot be committed by one more follower.
    if reply.index > leader.log.committed and maybe_commit(leader):
        broadcast_append(leader)
    elif reply.sender != leader.id and progress.can_raise_commit(leader.log.committed):
        send_append(leader, reply.sender)
    while reply.sender != leader.id and send_append(leader, reply.sender, even_if_empty=False):
        pass
    if reply.sender == leader.transferee and progress.match == leader.log.last_index:
        leader.send(MessageType.TIMEOUT_NOW, reply.sender)


def _speed_up(leader: RaftState, progress: Progress, index: int) -> None:
    match progress.pace:
        case ProgressState.PROBE:
            progress.become_replicate()
        case ProgressState.SNAPSHOT if progress.match + 1 >= leader.log.first_index:
            progress.become_probe()
            progress.become_replicate()
        case ProgressState.REPLICATE:
            progress.free_to(index)


def handle_heartbeat_reply(leader: RaftState, reply: Message) -> None:
    """Note that a follower lives, and send it what it still lacks."""
    progress = leader.progress[reply.sender]
    progress.recent_active = True
    progress.waiting = False
    if progress.is_window_full():
        del progress.inflight[0]
    if progress.match < leader.log.last_index or progress.pace is ProgressState.PROBE:
        send_append(leader, reply.sender)


def report_lost(leader: RaftState, to: MemberId, kind: MessageType) -> None:
    """Learn from the transport that an append or a snapshot did not get through."""
    progress = leader.progress.get(to)
    if progress is None:
        return
    if kind is MessageType.SNAPSHOT and progress.pace is ProgressState.SNAPSHOT:
        progress.pending_snapshot = 0
        progress.become_probe()
        # Wait for a sign of life before the next attempt.
        progress.waiting = True
    elif kind is MessageType.APPEND and progress.pace is ProgressState.REPLICATE:
        progress.become_probe()


def report_delivered(leader: RaftState, to: MemberId, kind: MessageType) -> None:
    """Learn from the transport that a snapshot arrived, even if its answer should get lost."""
    progress = leader.progress.get(to)
    if (
        progress is not None
        and kind is MessageType.SNAPSHOT
        and progress.pace is ProgressState.SNAPSHOT
    ):
        progress.become_probe()
        # The next append goes with the answer, or else with the next heartbeat's.
        progress.waiting = True


# --- the follower's side


def handle_append(follower: RaftState, append: Message) -> None:
    """Take entries that join on to the log, or refuse with a hint where to try next."""
    log = follower.log
    if append.index < log.committed:
        follower.send(MessageType.APPEND_REPLY, append.sender, index=log.committed)
        return
    last_new = log.maybe_append(append.index, append.log_term, append.commit, append.entries)
    if last_new is not None:
        reply = Message(
            MessageType.APPEND_REPLY, follower.id, append.sender, follower.term, last_new
        )
        follower.outbox.append(reply)
        return
    hint, hint_term = log.find_conflict_by_term(min(append.index, log.last_index), append.log_term)
    follower.send(
        MessageType.APPEND_REPLY,
        append.sender,
        index=append.index,
        reject=True,
        hint=hint,
        log_term=hint_term,
    )


def handle_heartbeat(follower: RaftState, heartbeat: Message) -> None:
    """Take over the commit index and answer."""
    follower.log.commit_to(heartbeat.commit)
    follower.send(MessageType.HEARTBEAT_REPLY, heartbeat.sender)


def handle_snapshot(follower: RaftState, message: Message) -> None:
    """Start from the snapshot unless the log already holds all of it."""
    snapshot = message.snapshot
    assert snapshot is not None, "a snapshot message without a snapshot"
    log = follower.log
    if snapshot.index > log.committed:
        if log.holds(snapshot.index, snapshot.term):
            log.commit_to(snapshot.index)
        else:
            log.restore(snapshot.index, snapshot.term)
            follower.membership = snapshot.membership
            follower.restored = snapshot
            follower.send(MessageType.APPEND_REPLY, message.sender, index=log.last_index)
            return
    follower.send(MessageType.APPEND_REPLY, message.sender, index=log.committed)
