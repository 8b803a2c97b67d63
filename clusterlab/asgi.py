"""ASGI application for HTTP and WebSockets."""

import os
import sys
from typing import Any

import django
from channels.routing import ProtocolTypeRouter, URLRouter
from channels.security.websocket import AllowedHostsOriginValidator

from clusterlab.garbage import collect_less_often

# Other programs import this module too, without serving anyone.
_is_server = "daphne.cli" in sys.modules
if _is_server:
    collect_less_often()
os.environ.setdefault("DJANGO_SETTINGS_MODULE", "clusterlab.settings")
django.setup(set_prefix=False)

from django.conf import settings  # noqa: E402  (Django must be set up first.)
from django.db import connections  # noqa: E402
from django.urls import re_path  # noqa: E402

from clusterlab.classroom.screens.consumer import ClassConsumer  # noqa: E402
from clusterlab.content.lessons import registry  # noqa: E402
from clusterlab.exam_rules import IN_VIEW, OPEN  # noqa: E402
from clusterlab.kubeapi.app import KubernetesApi  # noqa: E402
from clusterlab.labs import traffic  # noqa: E402
from clusterlab.labs.body_limit import limit_body_size  # noqa: E402
from clusterlab.labs.concurrency import limit_concurrency  # noqa: E402
from clusterlab.labs.consumer import LabConsumer  # noqa: E402
from clusterlab.labs.http_handler import PooledHandler  # noqa: E402
from clusterlab.labs.limits import WRITING_WAITS_S  # noqa: E402
from clusterlab.labs.static_files import StaticFilesMiddleware  # noqa: E402
from clusterlab.permissions import make_private  # noqa: E402
from clusterlab.practice.timing import announce_web_server, beat_in_web_server  # noqa: E402
from clusterlab.runtime.host.pulse import Pulse  # noqa: E402
from clusterlab.runtime.site.last_start import record_start  # noqa: E402
from clusterlab.runtime.site.open_files import raise_open_file_limit  # noqa: E402
from clusterlab.warm_up import warm_up  # noqa: E402

_database = connections.settings["default"]
# Threads keep their connections, and a visitor shouldn't get one that the database has closed since.
_database["CONN_HEALTH_CHECKS"] = True
if "timeout" in _database["OPTIONS"]:
    # SQLite: a host must not wait for long, but a visitor would rather wait than be turned away.
    _database["OPTIONS"]["timeout"] = WRITING_WAITS_S


async def reject_unknown_path(scope: Any, receive: Any, send: Any) -> None:
    """Reject a WebSocket connection to an unknown path."""
    await send({"type": "websocket.close"})


sockets = [
    IN_VIEW.path("ws/lab/<str:lab_id>", LabConsumer.as_asgi()),
    OPEN.path("ws/class/<str:room_id>", ClassConsumer.as_asgi()),
]
django_application = PooledHandler()
site = ProtocolTypeRouter(
    {
        "http": StaticFilesMiddleware(limit_body_size(limit_concurrency(django_application))),
        "websocket": AllowedHostsOriginValidator(
            URLRouter([*sockets, re_path("", reject_unknown_path)])
        ),
    }
)
application = KubernetesApi(site)
registry.preload()
if _is_server:
    record_start(settings.STATE_DIR)
    # On a first start, the database is created after the settings are read.
    make_private(settings.STATE_DIR)
    raise_open_file_limit()
    warm_up()
    collect_less_often()
    Pulse(announce_web_server).start()
    Pulse(beat_in_web_server).start()
    Pulse(traffic.this_process.report).start()
