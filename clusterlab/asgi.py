"""ASGI application for HTTP and WebSockets."""

import os
import sys
from typing import Any

from channels.routing import ProtocolTypeRouter, URLRouter
from channels.security.websocket import AllowedHostsOriginValidator
from django.core.asgi import get_asgi_application

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "clusterlab.settings")
django_application = get_asgi_application()

from django.db import connections  # noqa: E402  (Django must be set up first.)
from django.urls import path, re_path  # noqa: E402

from clusterlab.classroom.screens.consumer import ClassConsumer  # noqa: E402
from clusterlab.content.lessons import registry  # noqa: E402
from clusterlab.kubeapi.app import KubernetesApi  # noqa: E402
from clusterlab.labs.body_limit import limit_body_size  # noqa: E402
from clusterlab.labs.concurrency import limit_concurrency  # noqa: E402
from clusterlab.labs.consumer import LabConsumer  # noqa: E402
from clusterlab.labs.limits import WRITING_WAITS_S  # noqa: E402
from clusterlab.labs.static_files import StaticFilesMiddleware  # noqa: E402
from clusterlab.practice.timing import announce_web_server, beat_in_web_server  # noqa: E402
from clusterlab.runtime.host.pulse import Pulse  # noqa: E402

_database = connections.settings["default"]
# Each request runs in a new thread, so a persistent connection would never be reused.
_database["CONN_MAX_AGE"] = 0
if "timeout" in _database["OPTIONS"]:
    # SQLite: a host must not wait for long, but a visitor would rather wait than be turned away.
    _database["OPTIONS"]["timeout"] = WRITING_WAITS_S


async def reject_unknown_path(scope: Any, receive: Any, send: Any) -> None:
    """Reject a WebSocket connection to an unknown path."""
    await send({"type": "websocket.close"})


site = ProtocolTypeRouter(
    {
        "http": StaticFilesMiddleware(limit_body_size(limit_concurrency(django_application))),
        "websocket": AllowedHostsOriginValidator(
            URLRouter(
                [
                    path("ws/lab/<str:lab_id>", LabConsumer.as_asgi()),
                    path("ws/class/<str:room_id>", ClassConsumer.as_asgi()),
                    re_path("", reject_unknown_path),
                ]
            )
        ),
    }
)
application = KubernetesApi(site)
registry.preload()
# Other programs import this module too, without serving anyone.
if "daphne.cli" in sys.modules:
    Pulse(announce_web_server).start()
    Pulse(beat_in_web_server).start()
