"""The jobs that record replays, and delete old ones."""

from datetime import timedelta
from itertools import pairwise

import msgspec
from celery import shared_task
from django.conf import settings
from django.db import transaction
from django.utils import timezone

from clusterlab.jobs import queues
from clusterlab.jobs.kinds import job
from clusterlab.jobs.models import HEAVY
from clusterlab.replays import limits, packer, ready_made
from clusterlab.replays.models import ReplayCheckpoint, StoredReplay
from clusterlab.replays.scene_slides import record_scene
from clusterlab.replays.transcript import Transcript
from clusterlab.replays.transcript_player import TranscriptPlayer
from clusterlab.runtime.models import Lab
from simulation.kernel.meter import TooMuchWork
from simulation.replay.recorder import ReplayRecorder, TooLong


@job("replays.record", HEAVY, is_serial=True)
def record(id: str, lab_id: str) -> None:
    """Record a replay's class, or else a lab."""
    waiting = StoredReplay.objects.filter(id=id, status=StoredReplay.RECORDING)
    replay, lab, recorder = waiting.first(), Lab.objects.filter(id=lab_id).first(), ReplayRecorder()
    if replay is None:
        return
    try:
        history = (
            Transcript.of_class(replay.room) if replay.room else lab and Transcript.of_lab(lab)
        )
        if not history or not history.segments:
            waiting.update(status=StoredReplay.NO_HISTORY)
            return
        player = TranscriptPlayer(history, recorder)
        with recorder.meter.running():
            player.play()
        content = packer.finish(recorder, history.keys, history.is_partial)
    except (TooLong, TooMuchWork) as problem:
        waiting.update(status=StoredReplay.TOO_LONG, reached_limit=packer.name_limit(problem))
        return
    checkpoints = [] if player.has_keys else _build_checkpoints(id, recorder)
    with transaction.atomic():
        if waiting.update(
            status=StoredReplay.DRAFT,
            content=msgspec.msgpack.encode(content),
            has_secrets=player.has_secrets,
            allows_copies=not (player.has_secrets or player.has_keys),
        ):
            ReplayCheckpoint.objects.bulk_create(checkpoints, batch_size=20)


@job("replays.record_ready_made", HEAVY)
def record_ready_made(name: str) -> None:
    """Record a ready-made replay, and replace its earlier recording."""
    # A job from before an update may name a replay that is no longer bundled.
    if name not in ready_made.load_all():
        return
    (scene, sheet, source), recorder = ready_made.load_all()[name], ReplayRecorder(has_files=True)
    record_scene(recorder, sheet)
    content = msgspec.msgpack.encode(packer.finish(recorder, has_steps=False))
    with transaction.atomic():
        StoredReplay.objects.filter(id=name).delete()
        StoredReplay.objects.create(
            id=name,
            title=scene.title,
            source=source,
            content=content,
            status=StoredReplay.PUBLISHED,
            allows_copies=True,
        )
        ReplayCheckpoint.objects.bulk_create(_build_checkpoints(name, recorder))


@shared_task(name="replays.prepare_ready_made", ignore_result=True)
def prepare_ready_made() -> None:
    """Queue one ready-made replay that is missing or outdated, unless other heavy work is waiting or running."""
    bundled = ready_made.load_all()
    sources = set(StoredReplay.objects.filter(id__in=bundled).values_list("source", flat=True))
    missing = [name for name, each in bundled.items() if each.source not in sources]
    if missing and not (queues.due() | queues.running()).filter(queue=HEAVY).exists():
        for name in missing:
            if not record_ready_made.enqueue(name).error:
                return


def _build_checkpoints(id: str, recorder: ReplayRecorder) -> list[ReplayCheckpoint]:
    rows = []
    for chapter, following in pairwise([*recorder.checkpoints, len(recorder.chapters)]):
        at, (genesis, content) = recorder.checkpoints[chapter]
        until = recorder.chapters[following - 1].frames[-1][0]
        state = {"genesis": msgspec.to_builtins(genesis), "content": content}
        rows.append(ReplayCheckpoint(replay_id=id, chapter=chapter, at=at, until=until, **state))
    return rows


@shared_task(name="replays.forget_replays", ignore_result=True)
def forget_replays() -> None:
    """Delete old drafts, and the replays that nobody watches. A site that keeps labs forever keeps those too."""
    today, replays = timezone.localdate(), StoredReplay.objects
    drafts = replays.exclude(status=StoredReplay.PUBLISHED)
    drafts.filter(viewed_on__lt=today - timedelta(limits.REPLAY_DRAFT_KEPT_DAYS)).delete()
    if settings.LABS_KEPT_DAYS:
        replays.filter(viewed_on__lt=today - timedelta(limits.REPLAY_KEPT_DAYS)).delete()
