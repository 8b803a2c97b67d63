"""The ASGI application: HTTP and WebSockets."""

import os
from typing import Any

from channels.routing import ProtocolTypeRouter, URLRouter
from channels.security.websocket import AllowedHostsOriginValidator
from django.core.asgi import get_asgi_application

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "clusterlab.settings")
django_application = get_asgi_application()

from django.db import connections  # noqa: E402  (Django must be set up first.)
from django.urls import path, re_path  # noqa: E402

from clusterlab.classroom.consumer import ClassConsumer  # noqa: E402
from clusterlab.labs.at_once import few_at_once  # noqa: E402
from clusterlab.labs.bodies import bounded  # noqa: E402
from clusterlab.labs.consumer import LabConsumer  # noqa: E402
from clusterlab.labs.files import Files  # noqa: E402
from clusterlab.labs.limits import WRITING_WAITS_S  # noqa: E402

_database = connections.settings["default"]
# Each request has a thread of its own, and its connection would not be used again.
_database["CONN_MAX_AGE"] = 0
if "timeout" in _database["OPTIONS"]:
    # SQLite: a host must not wait for long, but a visitor would rather wait than be turned away.
    _database["OPTIONS"]["timeout"] = WRITING_WAITS_S


async def nothing_here(scope: Any, receive: Any, send: Any) -> None:
    """Turn away a socket to an address that there is not."""
    await send({"type": "websocket.close"})


application = ProtocolTypeRouter(
    {
        "http": Files(bounded(few_at_once(django_application))),
        "websocket": AllowedHostsOriginValidator(
            URLRouter(
                [
                    path("ws/lab/<str:lab_id>", LabConsumer.as_asgi()),
                    path("ws/class/<str:room_id>", ClassConsumer.as_asgi()),
                    re_path("", nothing_here),
                ]
            )
        ),
    }
)
