"""Who made each of an alert's recent changes. The author follows from the command, whether or not it's the fault."""

import re

PIPELINE, APP_TEAM, PLATFORM_TEAM = "ci", "shop-team", "platform-team"
APP_KINDS = ("Deployment", "StatefulSet", "Service", "ConfigMap", "Secret", "CronJob", "Job")
IMPERSONATED_USER = re.compile(r"--as[ =](\S+)")


def name_author(line: str, kind: str, key: str) -> str:
    """Return the account that an audit log would name for a setup command's change to an object."""
    if user := IMPERSONATED_USER.search(line):
        return user[1]
    if " set image " in line or "image.tag=" in line or '"image":' in line:
        return PIPELINE
    return APP_TEAM if kind in APP_KINDS and key.startswith("default/") else PLATFORM_TEAM
