"""The command that starts this site, for messages that suggest a restart."""

import os
import shlex

from django.conf import settings

SECRETS = (
    "SECRET_KEY", "DATABASE_URL", "PGPASSWORD", "REDIS_URL", "EMAIL_HOST_PASSWORD", "METRICS_TOKEN",
)  # fmt: skip
VARIABLES = (
    "HOST", "PORT", "ALLOWED_HOSTS", "BEHIND_TLS", "TRUSTED_PROXIES", "USE_X_FORWARDED_HOST",
    "CSRF_TRUSTED_ORIGINS", "KUBECTL_OVER_HTTP", "EMAIL_HOST", "EMAIL_PORT", "EMAIL_FROM", "EMAIL_HOST_USER",
    "EMAIL_USE_TLS", "REQUESTS_CA_BUNDLE", "CLUSTERLAB_LESSONS", "CLUSTERLAB_IMAGES", "CLUSTERLAB_EXAMPLES_URL",
    "CLUSTERLAB_EXAM_TASKS", "CLUSTERLAB_EXAM_MINUTES", "CLUSTERLAB_HIDE_SOLUTIONS", "CLUSTERLAB_OPEN_PRACTICE",
    "CLUSTERLAB_STATE", "REDIS_PREFIX", "LABS_KEPT_DAYS", "CLASSES_KEPT_DAYS", "COURSES_KEPT_DAYS",
    "LABS_PER_HOUR", "WORKERS_MAX", "HOST_WORKERS", "WEB_WORKERS", "HEAVY_WORKERS", "LOG_LEVEL", "DEBUG",
    *SECRETS,
)  # fmt: skip
STORAGE = ("SECRET_KEY", "DATABASE_URL", "PGPASSWORD", "REDIS_URL", "REDIS_PREFIX")
GIVEN = "CLUSTERLAB_GIVEN_SETTINGS"


def _given_names() -> list[str]:
    names = os.environ[GIVEN].split() if GIVEN in os.environ else VARIABLES
    return [name for name in names if os.environ.get(name)]


def remember_given_settings() -> None:
    """Note which variables the user set, before `up` sets more of them for its processes."""
    os.environ[GIVEN] = " ".join(_given_names())


def start_command(**changes: str) -> str:
    """Return the command with some variables changed, and the user's other settings kept.

    A secret's placeholder makes a shell refuse the line until it's filled in. Another state folder is another
    site, which mustn't share this one's storage.
    """
    kept = {
        name: "<hidden>" if name in SECRETS else shlex.quote(os.environ[name])
        for name in _given_names()
        if not (name in STORAGE and "CLUSTERLAB_STATE" in changes)
    }
    variables = (f"{name}={value}" for name, value in (kept | changes).items())
    return " ".join([*variables, settings.START_COMMAND])
