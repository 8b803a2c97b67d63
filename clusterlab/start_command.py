"""The command that starts this site, for messages that suggest a restart."""

import os
import shlex

from django.conf import settings

ADDRESS_VARIABLES = ("HOST", "PORT")


def start_command(**changes: str) -> str:
    """Return the command with some variables changed. It keeps the address that the user chose."""
    kept = {
        name: shlex.quote(os.environ[name]) for name in ADDRESS_VARIABLES if os.environ.get(name)
    }
    variables = (f"{name}={value}" for name, value in (kept | changes).items())
    return " ".join([*variables, settings.START_COMMAND])
