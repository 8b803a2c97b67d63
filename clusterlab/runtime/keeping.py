"""What a host stores of a lab beside its journal: how far it came, its pace, and checkpoints."""

from functools import partial

from clusterlab import clock
from clusterlab.runtime import archive, limits, pacer
from clusterlab.runtime.hosted import REACHED_EVERY_S, Hosted
from clusterlab.runtime.models import Lab
from clusterlab.runtime.storage import Storage


def store(storage: Storage, hosted: Hosted) -> None:
    """Store what is due of a lab."""
    if hosted.pace_changed:
        remember_pace(storage, hosted)
    now_s = clock.monotonic()
    if hosted.is_checkpoint_due():
        checkpoint(storage, hosted)
        hosted.reached_at = now_s + REACHED_EVERY_S
    elif now_s >= hosted.reached_at:
        storage.do(partial(archive.reach, hosted.id, hosted.epoch, hosted.universe.now))
        hosted.reached_at = now_s + REACHED_EVERY_S


def checkpoint(storage: Storage, hosted: Hosted) -> None:
    """Store a lab whole, unless nothing happened since that was done."""
    universe = hosted.universe
    if universe.now == hosted.checkpointed_at:
        return
    begun = clock.process_time()
    content = universe.freeze()
    what = hosted.id, hosted.epoch, hosted.seq, universe.now, content
    patience = limits.PATIENCE_S + len(content) / limits.STORED_BYTES_PER_S
    storage.do(partial(archive.keep, *what), patience)
    hosted.checkpointed(clock.process_time() - begun)


def remember_pace(storage: Storage, hosted: Hosted) -> None:
    """Store how fast a lab's time goes."""
    mine = Lab.objects.filter(id=hosted.id, epoch=hosted.epoch)
    storage.do(partial(mine.update, pace=pacer.kept(hosted.pace)))
    hosted.pace_changed = False


def keep_watch(storage: Storage, hosted: Hosted) -> None:
    """Store what came true in a lab, before any screen shows it."""
    news = hosted.epoch, pacer.kept(hosted.pace), hosted.universe.now
    storage.do(hosted.watching.writing(*news))
    hosted.watching.written()
    hosted.pace_changed = False
