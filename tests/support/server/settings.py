"""Settings for the server processes that tests start.

They switch off the timeouts that measure how fast the machine is. Tests with a fake clock cover those.
The rate limits stay as they are.
"""

import gc
import os
from typing import Any

from clusterlab import chance
from clusterlab.kubeapi import limits as api_limits
from clusterlab.labs import limits as web_limits
from clusterlab.runtime import limits
from clusterlab.runtime.site.supervisor import Supervisor
from clusterlab.settings import *  # noqa: F403
from tests.support.server.site_seed import SiteRandom

HOUR_S = 3_600
EXAMPLES_URL = ""
chance.source = SiteRandom(STATE_DIR)  # noqa: F405

# `prepare` builds the large clusters in the background, which takes ten seconds of CPU.
_skipped = {"prepare"}
if os.environ.get("TEST_NO_BACKGROUND_WORKERS"):
    _skipped |= {"beat", "replay", "tasks", "interactive", "tries", "heavy"}
# A test only runs one heavy job at a time, and other tests keep every core busy.
os.environ.setdefault("HEAVY_WORKERS", "1")
os.environ.setdefault("WEB_WORKERS", "1")
_add = Supervisor.add


def _add_unless_skipped(self: Supervisor, name: str, *args: Any, **options: Any) -> Any:
    if name.startswith(("tries", "heavy")):
        options["niceness"] = 0
    return None if name.partition("-")[0] in _skipped else _add(self, name, *args, **options)


Supervisor.add = _add_unless_skipped

# Imports create many objects and little garbage.
gc.set_threshold(100_000)

limits.TURN_MS_MAX = 1000 * HOUR_S
limits.LEAVING_S = limits.WORK_S = HOUR_S
limits.API_CPU_BURST_S = limits.API_DATABASE_WAIT_S = api_limits.RESPONSE_WAIT_S = HOUR_S
web_limits.SILENCE_MAX_S = web_limits.LINGER_S = HOUR_S
PASSWORD_HASHERS = ["django.contrib.auth.hashers.MD5PasswordHasher"]
# A test only pays for the ready-made replays that it opens.
del CELERY_BEAT_SCHEDULE["prepare-replays"]  # noqa: F405
# No test cuts the power, so none has to wait for the disk.
if "init_command" in (_options := DATABASES["default"]["OPTIONS"]):  # noqa: F405
    _options["init_command"] += "PRAGMA synchronous=OFF;"
