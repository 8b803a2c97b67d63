"""Settings for the server processes that tests start.

They switch off the limits that measure how fast the machine is. Tests with a fake clock cover those.
"""

import gc
import os
import signal
import sys

from clusterlab.kubeapi import limits as api_limits
from clusterlab.labs import limits as web_limits
from clusterlab.runtime import limits
from clusterlab.settings import *  # noqa: F403

HOUR_S = 3_600
EXAMPLES_URL = ""

if sys.argv[1:] == ["prepare"]:
    # `manage.py up` builds the large clusters in the background, which takes ten seconds of CPU.
    sys.exit()
if os.environ.get("TEST_NO_BACKGROUND_WORKERS") and {"beat", "replay", "tasks"} & {*sys.argv}:
    # The supervisor would restart a process that exits.
    signal.pause()

# Imports create many objects and little garbage.
gc.set_threshold(100_000)

limits.TURN_MS_MAX = 1000 * HOUR_S
limits.LEAVING_S = limits.WORK_S = HOUR_S
limits.API_CPU_BURST_S = limits.API_DATABASE_WAIT_S = api_limits.RESPONSE_WAIT_S = HOUR_S
web_limits.SILENCE_MAX_S = web_limits.LINGER_S = HOUR_S
PASSWORD_HASHERS = ["django.contrib.auth.hashers.MD5PasswordHasher"]
