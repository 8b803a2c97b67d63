"""Django settings, read from environment variables. The defaults suit a single laptop."""

import errno
import logging
import os
import re
import secrets
import sqlite3
import sys
import tempfile
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, quote, urlencode, urlsplit, urlunsplit

import dj_database_url

from clusterlab import addresses
from clusterlab.permissions import make_private
from clusterlab.sqlite import pragmas

_CODE = Path(__file__).resolve().parent
_PACKED = _CODE / "packed"
"""Where tools/build_hook.py puts page, texts and lessons, when this is no checkout but was installed."""
BASE_DIR = _PACKED if _PACKED.exists() else _CODE.parent
START_COMMAND = "clusterlab up" if _PACKED.exists() else "make run"
"""The command that starts this server, for use in messages."""


def _state_dir() -> Path:
    """Return the folder in which everything is kept: beside a checkout, or among the user's data."""
    given = os.environ.get("CLUSTERLAB_STATE")
    if given:
        # The parts of a start run in another folder than the one where it was typed.
        return Path(given).expanduser().absolute()
    if not _PACKED.exists():
        return BASE_DIR / ".run"
    if sys.platform == "darwin":
        return Path.home() / "Library" / "Application Support" / "clusterlab"
    return Path(os.environ.get("XDG_DATA_HOME") or Path.home() / ".local" / "share") / "clusterlab"


def _temporary_state_dir() -> Path:
    """Return a private folder in TMPDIR that this user's processes share."""
    try:
        folder = Path(tempfile.gettempdir()) / f"clusterlab-cache-{os.getuid()}"
        folder.mkdir(mode=0o700, exist_ok=True)
        if folder.lstat().st_uid != os.getuid():
            raise PermissionError(errno.EACCES, f"{folder} belongs to another user")
    except OSError as problem:
        raise SystemExit(
            f"Can't write to the state folder or a temporary one ({problem.strerror}). "
            "Mount a writable /tmp, or set TMPDIR."
        ) from None
    return folder


def _writable_state_dir() -> Path:
    """Create the state folder. If that fails and it would only hold caches, use a temporary one."""
    folder = _state_dir()
    try:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        if not os.access(folder, os.W_OK):
            raise PermissionError(errno.EACCES, os.strerror(errno.EACCES))
    except OSError as problem:
        if os.environ.get("DATABASE_URL") and os.environ.get("SECRET_KEY"):
            return _temporary_state_dir()
        raise SystemExit(
            f"Can't write to the state folder {folder} ({problem.strerror}). "
            "Choose another folder: CLUSTERLAB_STATE=/path/to/folder"
        ) from None
    make_private(folder)
    return folder


STATE_DIR = _writable_state_dir()
PREBUILT_DIR = BASE_DIR / "prebuilt"
"""The read-only caches that the Dockerfile builds, laid out like a state folder."""


def _number(name: str, default: int) -> int:
    """Return a setting that is a number; one that is set to nothing is not set."""
    given = os.environ.get(name, "").strip()
    if not given:
        return default
    if not (given.isascii() and given.isdigit()):
        raise SystemExit(f"{name} must be a whole number such as {default}, not {given!r}.")
    return int(given)


def _is_on(name: str, default: bool = False) -> bool:
    """Tell whether a setting is switched on, as people write that."""
    given = os.environ.get(name, "").strip()
    if not given:
        return default
    if given.lower() in ("1", "true", "yes", "on"):
        return True
    if given.lower() in ("0", "false", "no", "off"):
        return False
    raise SystemExit(f"{name} must be 1 or 0, not {given!r}.")


def _path(name: str) -> Path | None:
    given = os.environ.get(name)
    return Path(given).expanduser().absolute() if given else None


def _examples_url() -> str:
    default = "https://kubernetes.io/examples/"
    given = os.environ.get("CLUSTERLAB_EXAMPLES_URL", "").strip() or default
    if given.lower() == "off":
        return ""
    if not re.fullmatch(r"https?://[^\s/?#@]+(/[^\s?#]*)?", given):
        raise SystemExit(
            f"CLUSTERLAB_EXAMPLES_URL must be off or a URL such as {default}, not {given!r}."
        )
    return f"{given.rstrip('/')}/"


EXAMPLES_URL = _examples_url()
"""The only address that k8s.io examples are downloaded from. It's empty if downloads are off."""
IMAGES_PATH = _path("CLUSTERLAB_IMAGES")
"""A YAML file, or a folder of them, with the school's own images, which every new lab gets."""
LESSONS_DIR = _path("CLUSTERLAB_LESSONS")
"""A folder with the school's own lessons, which are offered alongside the built-in course."""
LESSONS_ARE_TRIED = os.environ.get("CLUSTERLAB_TRY") == "1"
"""Somebody writes lessons, and sees them here as they are saved: set by `lesson try`."""


def _secret() -> str:
    """Return the secret of the environment, or one that is kept beside the database."""
    given = os.environ.get("SECRET_KEY")
    if given:
        return given
    path = STATE_DIR / "secret"
    if not path.exists():
        path.write_text(secrets.token_urlsafe(50), encoding="utf-8")
        path.chmod(0o600)
    return path.read_text(encoding="utf-8")


SECRET_KEY = _secret()
DEBUG = os.environ.get("DEBUG", "") == "1"


def _hosts() -> list[str]:
    """Return the names this site answers to: those given, or those of this machine it listens on.

    A page elsewhere whose name is made to point here must not get an answer.
    """
    given = [name.strip() for name in os.environ.get("ALLOWED_HOSTS", "").split(",")]
    if any(given):
        return [name for name in given if name]
    host = os.environ.get("HOST", "127.0.0.1")
    if host not in ("0.0.0.0", "::"):
        return [*addresses.LOOPBACK_HOSTS, f"[{host}]" if ":" in host else host]
    return addresses.LocalHostnames()


ALLOWED_HOSTS = _hosts()
TRUSTED_PROXIES = _number("TRUSTED_PROXIES", 0)
"""How many proxies before this site append the address that called them to X-Forwarded-For. Behind a
load balancer that is 1, or all visitors share one address and its limits; without one it must be 0,
or every visitor chooses an address."""
CSRF_TRUSTED_ORIGINS = [o for o in os.environ.get("CSRF_TRUSTED_ORIGINS", "").split(",") if o]
USE_X_FORWARDED_HOST = _is_on("USE_X_FORWARDED_HOST")
"""For a proxy that replaces the Host header. Otherwise, links to the site would have the wrong address."""

INSTALLED_APPS = [
    # This app only provides `runserver`. Importing it creates an event loop, which forked processes can't share.
    *(["daphne"] if "runserver" in sys.argv else []),
    "channels",
    "django.contrib.auth",
    "django.contrib.contenttypes",
    "django.contrib.sessions",
    "django.contrib.staticfiles",
    "clusterlab.runtime",
    "clusterlab.jobs",
    "clusterlab.accounts",
    "clusterlab.labs",
    "clusterlab.lessons",
    "clusterlab.practice",
    "clusterlab.chaos",
    "clusterlab.classroom",
    "clusterlab.on_call",
    "clusterlab.series",
    "clusterlab.authoring",
    "clusterlab.courses",
    "clusterlab.lti",
    "clusterlab.replays",
]
MIDDLEWARE = [
    "clusterlab.labs.middleware.Health",
    "clusterlab.monitoring.metrics.MetricsMiddleware",
    "django.middleware.security.SecurityMiddleware",
    "django.middleware.gzip.GZipMiddleware",
    "django.contrib.sessions.middleware.SessionMiddleware",
    "django.middleware.locale.LocaleMiddleware",
    "django.middleware.common.CommonMiddleware",
    "django.middleware.csrf.CsrfViewMiddleware",
    "django.contrib.auth.middleware.AuthenticationMiddleware",
    "django.middleware.clickjacking.XFrameOptionsMiddleware",
    "clusterlab.labs.middleware.SecurityHeaders",
    "clusterlab.labs.middleware.Outages",
    "clusterlab.labs.upload_errors.OversizedBodies",
    "clusterlab.practice.exam_guard.ExamGuard",
    "clusterlab.practice.homework_guard.HomeworkGuard",
    "clusterlab.on_call.lab_guard.LabGuard",
]
ROOT_URLCONF = "clusterlab.urls"
# The term plan sends up to seven fields for each of a course's 200 assignments.
DATA_UPLOAD_MAX_NUMBER_FIELDS = 1_500
ASGI_APPLICATION = "clusterlab.asgi.application"
TEMPLATES = [
    {
        "BACKEND": "django.template.backends.django.DjangoTemplates",
        "DIRS": [BASE_DIR / "templates"],
        "APP_DIRS": False,
        "OPTIONS": {
            "context_processors": [
                "django.template.context_processors.request",
                "django.template.context_processors.i18n",
                "clusterlab.classroom.views.context_processors.classroom",
                "clusterlab.classroom.screens.learner_screen.helped_learner",
                "clusterlab.courses.assignments.lesson_notices.assigned_lesson",
            ]
        },
    }
]


def _database() -> dict[str, Any]:
    """Return the database that DATABASE_URL names, or the file in the state folder."""
    url = os.environ.get("DATABASE_URL")
    # Not as a URL: a folder may be called c#.
    own = {"ENGINE": "django.db.backends.sqlite3", "NAME": str(STATE_DIR / "clusterlab.sqlite3")}
    try:
        found: dict[str, Any] = {**(dj_database_url.parse(url) if url else own), "CONN_MAX_AGE": 60}
    except ValueError:
        # Without what was given: it may hold a password.
        raise SystemExit("DATABASE_URL must look like postgres://USER@SERVER/NAME.") from None
    if found["ENGINE"].endswith("sqlite3"):
        # One writer at a time, others wait a second: a host that waited longer would lose its leases,
        # and it tries again anyway.
        found["OPTIONS"] = {
            "transaction_mode": "IMMEDIATE",
            "timeout": 1,
            "init_command": pragmas(sqlite3.sqlite_version_info),
        }
        found["TEST"] = {"NAME": str(STATE_DIR / "test.sqlite3")}
    elif "postgres" in found["ENGINE"]:
        # A server that vanished would be waited for as long as TCP tries, which is minutes.
        patience = {"connect_timeout": 3, "tcp_user_timeout": 10_000, "keepalives_idle": 10}
        found["OPTIONS"] = {**patience, **found.get("OPTIONS", {})}
    return found


DATABASES = {"default": _database()}
DEFAULT_AUTO_FIELD = "django.db.models.BigAutoField"

REDIS_URL = os.environ.get("REDIS_URL") or "redis://127.0.0.1:6379/0"
"""redis://…, rediss://… or unix:///path."""
if not REDIS_URL.startswith(("redis://", "rediss://", "unix://")):
    raise SystemExit("REDIS_URL must start with redis://, rediss:// or unix://.")
REDIS_PREFIX = os.environ.get("REDIS_PREFIX", "")
"""Stands before every name in Redis; sites that share one need different ones."""
CHANNEL_LAYERS = {
    "default": {
        "BACKEND": "channels_redis.pubsub.RedisPubSubChannelLayer",
        "CONFIG": {
            # redis-py 8 gives up a silent connection after 5 s unless told otherwise.
            "hosts": [{"address": REDIS_URL, "socket_timeout": None}],
            "prefix": f"{REDIS_PREFIX}asgi",
        },
    }
}


def broker_url(url: str) -> str:
    """Return a Redis address as Celery spells it."""
    parts = urlsplit(url)
    query = dict(parse_qsl(parts.query))
    if parts.scheme == "rediss":
        # Celery would believe any certificate.
        query = {"ssl_cert_reqs": "required", **query}
        return urlunsplit(parts._replace(query=urlencode(query)))
    if parts.scheme != "unix":
        return url
    password = parts.password or quote(query.get("password", ""), safe="")
    account = f"{parts.username or ''}:{password}@" if password else ""
    return f"redis+socket://{account}{parts.path}?virtual_host={query.get('db', 0)}"


CELERY_BROKER_URL = broker_url(REDIS_URL)
CELERY_BROKER_TRANSPORT_OPTIONS = {"global_keyprefix": REDIS_PREFIX}
CELERY_TASK_IGNORE_RESULT = True
CELERY_TASK_ACKS_LATE = False
CELERY_WORKER_DISABLE_PREFETCH = True
CELERY_WORKER_PREFETCH_MULTIPLIER = 1
CELERY_BROKER_CONNECTION_RETRY_ON_STARTUP = True
CELERY_WORKER_HIJACK_ROOT_LOGGER = False
CELERY_TASK_DEFAULT_QUEUE = "tasks"
# The default scheduler keeps a file with `shelve`, which needs more of `sqlite3` than pysqlite3 has.
CELERY_BEAT_SCHEDULER = "celery.beat:Scheduler"
CELERY_BEAT_SCHEDULE = {
    # Counted from each start, and a laptop is on for an hour or two.
    "back-up": {"task": "runtime.back_up", "schedule": 600.0, "options": {"expires": 600}},
    "forget-labs": {"task": "runtime.forget_labs", "schedule": 1200.0},
    "forget-persons": {"task": "lessons.forget_persons", "schedule": 1200.0},
    "forget-classes": {"task": "classroom.forget_classes", "schedule": 1200.0},
    "forget-courses": {"task": "courses.forget_courses", "schedule": 1200.0},
    "forget-attempts": {"task": "practice.forget_attempts", "schedule": 1200.0},
    "forget-chaos-tests": {"task": "chaos.forget_tests", "schedule": 1200.0},
    "forget-replays": {"task": "replays.forget_replays", "schedule": 1200.0},
    "prepare-replays": {
        "task": "replays.prepare_ready_made",
        "schedule": 20.0,
        "options": {"expires": 60},
    },
    "grade-unchecked-work": {
        "task": "courses.grade_unchecked_work",
        "schedule": 15.0,
        "options": {"expires": 60},
    },
    "sweep-attempts": {"task": "practice.sweep", "schedule": 5.0, "options": {"expires": 60}},
    "lti-work": {"task": "lti.work", "schedule": 5.0, "options": {"expires": 60}},
}
EXAM_TASKS = _number("CLUSTERLAB_EXAM_TASKS", 16)
"""The number of tasks in a practice exam."""
EXAM_MINUTES = _number("CLUSTERLAB_EXAM_MINUTES", 120)
"""The time allowed for a practice exam."""
if not (0 < EXAM_TASKS <= 100 and 0 < EXAM_MINUTES <= 1_440):
    raise SystemExit(
        "CLUSTERLAB_EXAM_TASKS must be from 1 to 100, and CLUSTERLAB_EXAM_MINUTES from 1 to 1440."
    )
HIDE_SOLUTIONS = _is_on("CLUSTERLAB_HIDE_SOLUTIONS")
"""Hides the solutions of bundled tasks and challenges from all learners."""
OPEN_PRACTICE = _is_on("CLUSTERLAB_OPEN_PRACTICE")
"""Stops graded homework from hiding solutions and hints from visitors, as a public site may want."""
LABS_KEPT_DAYS = _number("LABS_KEPT_DAYS", 200)
"""Days without a visit before a lab and its journal are deleted. 0 keeps labs forever. The break between two
semesters can last a hundred days."""
LABS_PER_HOUR = _number("LABS_PER_HOUR", 600)
"""Labs one address may open an hour: several classes are behind one router. What the machine can carry
is seen to besides."""
WORKERS_MAX = _number("WORKERS_MAX", 1_000)
"""Workers of the largest cluster that home offers; 5,000 are for a machine that carries them."""
CLASSES_KEPT_DAYS = _number("CLASSES_KEPT_DAYS", 30)
"""Names and answers of a class are deleted so long after its end; 0 keeps them until they are deleted by
hand."""
COURSES_KEPT_DAYS = _number("COURSES_KEPT_DAYS", 730)
"""Days before a course is deleted, counted from its staff's last visit or its last due date, whichever is
later. 0 keeps courses forever."""

LOGIN_URL, LOGIN_REDIRECT_URL = "teach-enter", "teach"
AUTH_PASSWORD_VALIDATORS = [
    {"NAME": "clusterlab.accounts.sign_in.LongEnough"},
    {"NAME": "django.contrib.auth.password_validation.CommonPasswordValidator"},
]
_MAIL_HOST, _MAIL_PORT = os.environ.get("EMAIL_HOST", ""), _number("EMAIL_PORT", 25)
_IS_MAIL_LOCAL = _MAIL_HOST.lower() in ("localhost", "127.0.0.1", "::1")
MAIL_SERVER = {
    "host": _MAIL_HOST,
    "port": _MAIL_PORT,
    "username": os.environ.get("EMAIL_HOST_USER", ""),
    "password": os.environ.get("EMAIL_HOST_PASSWORD", ""),
    # On port 465, the server expects TLS from the first byte instead of STARTTLS (RFC 8314).
    "use_ssl": _MAIL_PORT == 465,
    # Mail carries sign-in links and the server's password, so it's encrypted whenever it leaves this machine.
    "use_tls": _is_on("EMAIL_USE_TLS", default=not _IS_MAIL_LOCAL) and _MAIL_PORT != 465,
    "timeout": 10,
}
"""With a mail server, an instructor who forgot the password gets a link."""
MAILERS = {
    "default": {"BACKEND": "django.core.mail.backends.smtp.EmailBackend", "OPTIONS": MAIL_SERVER}
}
DEFAULT_FROM_EMAIL = os.environ.get("EMAIL_FROM", "clusterlab@localhost")

LANGUAGE_CODE = "en"
LANGUAGES = [("en", "English"), ("ko", "한국어")]
LOCALE_PATHS = [BASE_DIR / "locale"]
USE_I18N = True
USE_TZ = True
TIME_ZONE = "UTC"

STATIC_URL = "/static/"
STATICFILES_DIRS = [BASE_DIR / "static"]
STATIC_ROOT = Path(os.environ.get("CLUSTERLAB_STATIC", STATE_DIR / "staticfiles"))
# `manage.py up` and the image collect and compress; a server that is started alone still has a page.
SERVESTATIC_USE_FINDERS = DEBUG or not STATIC_ROOT.exists()
STORAGES = {
    "default": {"BACKEND": "django.core.files.storage.FileSystemStorage"},
    "staticfiles": {"BACKEND": "servestatic.storage.CompressedStaticFilesStorage"},
}
# At its default level, Zstandard makes larger files than gzip does. Higher levels would slow a first start.
SERVESTATIC_ZSTD_LEVEL = 9
SERVESTATIC_AUTOREFRESH = DEBUG

SECURE_CONTENT_TYPE_NOSNIFF = True
SECURE_REFERRER_POLICY = "same-origin"
X_FRAME_OPTIONS = "DENY"
CSRF_COOKIE_HTTPONLY = True
CSRF_FAILURE_VIEW = "clusterlab.labs.views.csrf_failure"
BEHIND_TLS = _is_on("BEHIND_TLS")
"""Visitors come by https, through a proxy that sets X-Forwarded-Proto itself. Cookies then travel by
https only, and browsers are told to come no other way for a year."""
if BEHIND_TLS:
    SECURE_PROXY_SSL_HEADER = ("HTTP_X_FORWARDED_PROTO", "https")
    CSRF_COOKIE_SECURE = LANGUAGE_COOKIE_SECURE = SESSION_COOKIE_SECURE = True
    SECURE_HSTS_SECONDS = 365 * 24 * 3_600
KUBECTL_OVER_HTTP = _is_on("KUBECTL_OVER_HTTP")
"""Allows kubeconfigs over plain HTTP at any address, not only on loopback. Their keys are then unencrypted and
part of every URL."""
METRICS_TOKEN = os.environ.get("METRICS_TOKEN", "").strip()
"""The bearer token for /metrics, which is off without one."""


def _log_level() -> str:
    given = os.environ.get("LOG_LEVEL", "").strip() or "WARNING"
    if given.upper() not in logging.getLevelNamesMapping():
        raise SystemExit(f"LOG_LEVEL must be DEBUG, INFO, WARNING or ERROR, not {given!r}.")
    return given.upper()


LOGGING_CONFIG = "clusterlab.logs.configure"
LOGGING = {
    "version": 1,
    "disable_existing_loggers": False,
    "formatters": {
        "plain": {"format": "%(asctime)s %(levelname)s %(name)s %(message)s"},
    },
    "handlers": {"console": {"class": "logging.StreamHandler", "formatter": "plain"}},
    "root": {"handlers": ["console"], "level": _log_level()},
}
