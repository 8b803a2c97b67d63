"""Persistence of a hosted lab's state outside the journal: its time, pace, watch and checkpoints."""

import heapq
from collections.abc import Iterable
from functools import partial

from django.db import transaction

from clusterlab import clock
from clusterlab.runtime import limits, pacer
from clusterlab.runtime.host.hosted_lab import SAVE_TIME_PERIOD_S, HostedLab
from clusterlab.runtime.masking.lab_secrets import store_mask
from clusterlab.runtime.models import Lab
from clusterlab.runtime.storage import archive, read_lines
from clusterlab.runtime.storage.database import Storage


def save_if_due(storage: Storage, hosted: HostedLab) -> None:
    """Save whichever of a lab's pace, lines, mask and checkpoint are due."""
    if hosted.pace_changed:
        save_pace(storage, hosted)
    save_lines(storage, hosted)
    save_secrets(storage, hosted)
    if hosted.is_checkpoint_due():
        write_checkpoint(storage, hosted)
        hosted.save_time_at = clock.monotonic() + SAVE_TIME_PERIOD_S


def save_times(storage: Storage, labs: Iterable[HostedLab]) -> list[str]:
    """Save the times that are due, or will be soon, in one commit, because each commit waits for the disk.

    Return the labs that now belong to another host.
    """
    now_s = clock.monotonic()
    soon_s = now_s + SAVE_TIME_PERIOD_S / 2
    ready = (lab for lab in labs if lab.save_time_at <= soon_s and lab.store_at <= now_s)
    batch = heapq.nsmallest(limits.TIMES_SAVED_TOGETHER_MAX, ready, lambda lab: lab.save_time_at)
    if not batch:
        return []
    times = [(lab.id, lab.epoch, lab.universe.now) for lab in batch]
    fenced = storage.do(partial(_write_times, times))
    for lab in batch:
        lab.save_time_at = now_s + SAVE_TIME_PERIOD_S
    return fenced


def _write_times(times: list[tuple[str, int, int]]) -> list[str]:
    fenced = []
    with transaction.atomic():
        for lab, epoch, at in times:
            if not Lab.objects.filter(id=lab, epoch=epoch).update(reached=at):
                fenced.append(lab)
    return fenced


def write_checkpoint(storage: Storage, hosted: HostedLab) -> None:
    """Save a checkpoint, unless the lab hasn't advanced since the last one."""
    universe = hosted.universe
    if universe.now == hosted.checkpointed_at:
        return
    started = clock.process_time()
    content = universe.freeze()
    args = hosted.id, hosted.epoch, hosted.seq, universe.now, content
    timeout_s = limits.PATIENCE_S + len(content) / limits.STORED_BYTES_PER_S
    storage.do(partial(archive.save_checkpoint, *args), timeout_s)
    hosted.checkpointed(clock.process_time() - started)


def save_lines(storage: Storage, hosted: HostedLab) -> None:
    """Save a lab's read-only lines, and keep them for a retry if that fails."""
    if lines := hosted.reads.unsaved:
        storage.do(partial(read_lines.save, hosted.id, list(lines)))
        lines.clear()


def save_secrets(storage: Storage, hosted: HostedLab) -> None:
    """Save a lab's mask if it has changed."""
    mask = hosted.secrets.current_mask()
    if hosted.secrets.needs_storing:
        storage.do(partial(store_mask, hosted.id, hosted.epoch, mask))
        hosted.secrets.stored = mask


def save_pace(storage: Storage, hosted: HostedLab) -> None:
    """Save a lab's pace."""
    mine = Lab.objects.filter(id=hosted.id, epoch=hosted.epoch)
    storage.do(partial(mine.update, pace=pacer.dump_pace(hosted.pace)))
    hosted.pace_changed = False


def save_watch(storage: Storage, hosted: HostedLab) -> None:
    """Save the conditions that came true in a lab, before any screen shows them."""
    args = hosted.epoch, pacer.dump_pace(hosted.pace), hosted.universe.now
    storage.do(hosted.watching.prepare_save(*args))
    hosted.watching.mark_saved()
    hosted.pace_changed = False
