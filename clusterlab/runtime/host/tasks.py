"""Celery task that hosts labs for as long as its worker runs.

In each host worker, a bootstep starts the task on the worker's queue and restarts it if it ever ends. Shutting
down the worker drains the host.
"""

import contextlib
import logging
import os
import signal
import threading
from typing import Any

import redis
from celery import bootsteps, shared_task
from celery.signals import worker_shutting_down
from django.conf import settings

from clusterlab.celery import app
from clusterlab.runtime import keys
from clusterlab.runtime.host.loop import Host, new_host_name
from clusterlab.runtime.messaging import mailbox

log = logging.getLogger(__name__)

HOST_PREFIX = "host@"
REVIVE_PERIOD = 1.0
ASKED_EXPIRES_S = 60
_running: dict[str, Host] = {}
_ending = threading.Event()
"""The worker shuts down."""


@shared_task(name="runtime.host_labs", acks_late=False, ignore_result=True)
def host_labs() -> None:
    """Host labs until the worker shuts down, or is to be replaced."""
    host = Host(new_host_name())
    _running[host.name] = host
    try:
        with host.watchdog.watching(settings.REDIS_URL, keys.verdict(host.name)):
            host.run()
        if host.is_going:
            log.warning(
                "Host %s is using too much memory. It handed over its labs and will now exit",
                host.name,
            )
            # As if it came from outside: Celery ends the worker in order.
            os.kill(os.getpid(), signal.SIGTERM)
            _ending.wait()
    finally:
        _running.pop(host.name, None)


@worker_shutting_down.connect
def drain(**_: Any) -> None:
    """Let every lab go before the worker ends."""
    _ending.set()
    for host in list(_running.values()):
        host.stopping = True
        with contextlib.suppress(redis.RedisError, OSError):
            mailbox.wake(host.name)


class HostStep(bootsteps.StartStopStep):
    """Keeps one host_labs task running on a worker that consumes its own host queue."""

    requires = {"celery.worker.components:Pool"}

    def __init__(self, parent: Any, **kwargs: Any) -> None:
        self.queue = ""

    def start(self, parent: Any) -> None:
        """Start a background thread that monitors the task."""
        queues = [name for name in parent.app.amqp.queues if name.startswith(HOST_PREFIX)]
        if queues:
            self.queue = queues[0]
            threading.Thread(target=self._watch, daemon=True, name="host-watch").start()

    def stop(self, parent: Any) -> None:
        """The worker ends."""
        drain()

    def _watch(self) -> None:
        asked = 0.0
        while not _ending.wait(0.1 if not asked else REVIVE_PERIOD):
            if _running:
                asked = 0.0
                continue
            if asked > 5 * REVIVE_PERIOD or not asked:
                try:
                    # What a worker that died left in the queue is not to be done by the next.
                    host_labs.apply_async(queue=self.queue, expires=ASKED_EXPIRES_S)
                    asked = REVIVE_PERIOD
                except Exception as problem:
                    log.warning("Could not start the host task, will retry: %s", problem)
            else:
                asked += REVIVE_PERIOD


app.steps["worker"].add(HostStep)
