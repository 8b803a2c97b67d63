"""`manage.py up`: runs all of ClusterLab on one machine."""

import errno
import hashlib
import math
import os
import platform
import signal
import socket
import sys
import tempfile
import time
import webbrowser
from collections.abc import Callable
from pathlib import Path
from typing import IO, Any

from django.conf import settings
from django.core.management import call_command
from django.core.management.base import BaseCommand, CommandError
from django.db import OperationalError
from django.utils.module_loading import import_string
from redis.exceptions import RedisError

from clusterlab import addresses
from clusterlab.runtime import limits
from clusterlab.runtime.site import forking, site_lock, state_folder
from clusterlab.runtime.site.open_files import raise_open_file_limit
from clusterlab.runtime.site.restore import clear_stale_redis
from clusterlab.runtime.site.supervisor import (
    VALKEY_LOG,
    Supervisor,
    valkey_argv,
    valkey_binary,
    wait_for,
)
from clusterlab.runtime.site.web import direct_url, public_url, usual_web_workers, web_servers
from clusterlab.runtime.site.workers import (
    CELERY,
    LOW_PRIORITY,
    WORKER,
    background_workers,
    count_cores,
)
from clusterlab.settings import broker_url
from clusterlab.start_command import remember_given_settings, start_command

READY_S = 180.0
"""A busy old machine can take two minutes to start. A child process that exits is noticed immediately."""
WATCH_PERIOD_S = 0.1
PREPARE = [sys.executable, "-m", "django", "prepare", "--skip-checks"]
PREPARE_AFTER_S = 30
"""A class that's waiting for the address arrives first. Even at the lowest priority, `prepare` slows down a web
server that shares its physical core."""
NOT_ON_WINDOWS = (
    "ClusterLab doesn't run directly on Windows, so use WSL 2 or Docker Desktop "
    "as described in docs/running.md and docs/installing.md."
)
WSL_WARNING = (
    "  Phones can't reach this address if it belongs to WSL's private network.\n"
    '  To fix that, turn on mirrored networking (see "Windows" in docs/running.md).'
)
SELF_TEST = "self-test"
"""The ID of the lab that has to run before startup is complete. Its links are never shared."""


class Command(BaseCommand):
    """Start Valkey, workers and web server, and keep them running."""

    help = "Starts ClusterLab on this machine and prints its address when it's ready."

    def add_arguments(self, parser: Any) -> None:
        """Add the options that aren't environment variables."""
        parser.add_argument(
            "--open", metavar="/PAGE", help="open this page in a browser after startup"
        )

    def handle(self, *args: Any, **options: Any) -> None:
        """Run until Ctrl-C."""
        if sys.platform == "win32":
            raise CommandError(NOT_ON_WINDOWS)
        raise_open_file_limit()
        started = float(os.environ.get("CLUSTERLAB_BEGUN", time.time()))
        host = os.environ.get("HOST", "127.0.0.1")
        port, hosts, web_workers = _port(), _host_workers(), _web_workers()
        _heavy_workers()
        remember_given_settings()
        os.environ["CLUSTERLAB_STATE"] = str(settings.STATE_DIR)
        if settings.LESSONS_DIR is not None:
            os.environ["CLUSTERLAB_LESSONS"] = str(settings.LESSONS_DIR)
        if settings.IMAGES_PATH is not None:
            os.environ["CLUSTERLAB_IMAGES"] = str(settings.IMAGES_PATH)
        has_own_redis = not os.environ.get("REDIS_URL")
        # The lock is held until this process exits. Servers that share a Redis can also share the lock.
        needs_lock = has_own_redis or not os.environ.get("DATABASE_URL")
        lock = _lock_state_folder(host, port, not has_own_redis) if needs_lock else None
        _check_port(host, port)
        _on_stop_signal(_interrupt)
        self.stdout.write("  Starting ClusterLab. Its address will appear here when it's ready.")
        self.stdout.flush()
        folder = Path(tempfile.mkdtemp(prefix="clusterlab-"))
        supervisor = Supervisor(settings.BASE_DIR)
        supervisor.remove_on_exit(folder)
        try:
            site = self._prepare(supervisor, folder)
            self._add_hosts(supervisor, hosts)
            for name, argv in web_servers(host, port, web_workers).items():
                supervisor.add(name, argv)
            # The web server warms up while a host opens the first lab.
            if not _run_self_test(supervisor):
                raise CommandError("The workers couldn't start a lab. See the messages above.")
            if not wait_for(lambda: _is_up(host, port), READY_S, supervisor.watch):
                raise CommandError("The web server didn't start. See the messages above.")
            # Started last, because they would compete for the CPU with the parts that a lab needs.
            self._add_background_workers(supervisor)
            # From here on, a signal only sets a flag. A KeyboardInterrupt gets lost in a finalizer, and
            # inside Popen.poll it can leave a lock held, so that waiting for the child never ends.
            signals: list[int] = []
            _on_stop_signal(lambda number, frame: signals.append(number))
            self._announce(host, port, time.time() - started)
            if options["open"]:
                page = direct_url(host, port).rstrip("/") + options["open"]
                self._open(page.replace("//127.0.0.1:", "//localhost:", 1))
            self.stdout.flush()
            self._watch(supervisor, site, signals)
            self.stdout.write("\nStopping.")
        except KeyboardInterrupt:
            self.stdout.write("\nStopping.")
        finally:
            supervisor.stop()
            if lock is not None:
                lock.close()

    def _announce(self, host: str, port: int, startup_s: float) -> None:
        """Print the site's address, and the setup link if there is no account yet."""
        direct, public = direct_url(host, port), public_url(host, port)
        url = direct if public == direct else f"{public} through your proxy to {direct}"
        self.stdout.write(
            f"\n  ClusterLab is running: {url}"
            f"   (ready after {startup_s:.1f} s; press Ctrl-C to stop)\n\n"
        )
        if addresses.looks_like_wsl_nat(public, platform.release()):
            self.stdout.write(WSL_WARNING)
        if not settings.LESSONS_ARE_TRIED:
            call_command("setup_link", port=port, stdout=self.stdout)

    def _open(self, page: str) -> None:
        """Print a page's URL, and open it in a browser if this machine has a display."""
        self.stdout.write(f"  Open {page}\n")
        self.stdout.flush()
        if sys.platform == "darwin" or {"DISPLAY", "WAYLAND_DISPLAY"} & os.environ.keys():
            webbrowser.open(page)

    def _watch(self, supervisor: Supervisor, site: str, signals: list[int]) -> None:
        """Keep the processes running and renew the site's lock on Redis, until a signal arrives."""
        renewed_at = time.monotonic()
        prepare_at = renewed_at + PREPARE_AFTER_S
        while not signals:
            supervisor.watch()
            if time.monotonic() > prepare_at:
                prepare_at = math.inf
                supervisor.add("prepare", PREPARE, is_one_shot=True, niceness=LOW_PRIORITY)
            time.sleep(WATCH_PERIOD_S)
            if time.monotonic() - renewed_at > limits.HOST_FORGOTTEN_S / 3:
                renewed_at = time.monotonic()
                site_lock.renew(site)

    def _prepare(self, supervisor: Supervisor, folder: Path) -> str:
        """Set up what the web server and the workers need, and return the name of this site."""
        url = os.environ.get("REDIS_URL", "")
        has_own_redis = not url
        if has_own_redis:
            url = self._start_valkey(supervisor, folder)
        _use_redis(url)
        try:
            call_command("migrate", verbosity=0, interactive=False, stdout=self.stdout)
            site = site_lock.get_site_id()
            is_ours = site_lock.try_acquire(site)
            if is_ours:
                clear_stale_redis(settings.STATE_DIR)
        except OperationalError as problem:
            raise CommandError(f"Can't connect to the database. {_in_one_line(problem)}") from None
        except RedisError as problem:
            raise CommandError(f"Can't connect to Redis. {_in_one_line(problem)}") from None
        if not is_ours:
            raise CommandError(
                "Another ClusterLab site with a different database is using the Redis at REDIS_URL. "
                f"To share it, give this site a prefix: {start_command(REDIS_PREFIX='second')}"
            )
        _use_static_files(state_folder.collect_static_files(settings.STATE_DIR, has_own_redis))
        # This process has already run Django's system checks, which import every view.
        os.environ["CELERY_SKIP_CHECKS"] = "1"
        if forking.can_fork():
            import_string("clusterlab.preload.preload")()
        return site

    def _add_background_workers(self, supervisor: Supervisor) -> None:
        for name, (argv, niceness) in background_workers(_heavy_workers(), _own_name()).items():
            supervisor.add(name, argv, niceness=niceness)
        # Embedded in a worker, beat would be an unsupervised process.
        beat = [*CELERY, "beat", "-l", "WARNING", "--pidfile="]
        supervisor.add("beat", beat, niceness=LOW_PRIORITY)

    def _add_hosts(self, supervisor: Supervisor, count: int) -> None:
        for number in range(1, count + 1):
            name = f"{number}-{_own_name()}"
            queue = f"host@{name}"
            supervisor.add(queue, [*WORKER, "-c", "1", "-Q", queue, "-n", f"host{name}@%h"])

    def _start_valkey(self, supervisor: Supervisor, folder: Path) -> str:
        binary = valkey_binary()
        if binary is None:
            raise CommandError(
                "Can't find Valkey or Redis 6.2 or later. Install valkey-server, or set REDIS_URL."
            )
        path = folder / "valkey.sock"
        if len(str(path)) > limits.SOCKET_PATH_MAX:
            raise CommandError(
                f"The socket path {path} is too long. Set TMPDIR to a shorter path, such as /tmp."
            )
        supervisor.add("valkey", valkey_argv(binary, path, folder), stops_last=True)
        if not wait_for(path.exists, 10.0, supervisor.watch):
            log = folder / VALKEY_LOG
            output = log.read_text("utf-8", "replace").strip() if log.exists() else ""
            raise CommandError(f"{binary} didn't start. {output}".strip())
        return f"unix://{path}"


def _in_one_line(problem: Exception) -> str:
    return " ".join(str(problem).split())


def _on_stop_signal(handler: Callable[[int, Any], None]) -> None:
    # SIGINT needs a handler too, because it's ignored when a script starts us in the background.
    for number in (signal.SIGTERM, signal.SIGINT):
        signal.signal(number, handler)


def _interrupt(*_: Any) -> None:
    raise KeyboardInterrupt


def _port() -> int:
    text = os.environ.get("PORT", "8000")
    if not text.isdigit() or not 0 < int(text) < 65536:
        raise CommandError(f"PORT must be a number from 1 to 65535, not {text!r}.")
    return int(text)


def _host_workers() -> int:
    """Return the number of host workers. The default is two, so that one can take over immediately."""
    return _process_count("HOST_WORKERS", os.environ.get("HOST_WORKERS", "2"))


def _heavy_workers() -> int:
    """Return the number of workers for heavy jobs. The default is one for each core that this process may use."""
    return _process_count("HEAVY_WORKERS", os.environ.get("HEAVY_WORKERS", str(count_cores())))


def _web_workers() -> int:
    count = _process_count("WEB_WORKERS", os.environ.get("WEB_WORKERS", str(usual_web_workers())))
    if count > 1 and sys.platform != "linux":
        raise CommandError("WEB_WORKERS can only be more than 1 on Linux.")
    return count


def _process_count(variable: str, text: str) -> int:
    if not (text.isascii() and text.isdigit()) or not 0 < int(text) <= limits.HOSTS_MAX:
        raise CommandError(
            f"{variable} must be a number from 1 to {limits.HOSTS_MAX}, not {text!r}."
        )
    return int(text)


def _own_name() -> str:
    """Return an ID that separates this server's queues from those of other servers on the same Redis.

    The ID is stable across restarts, because Celery keeps every queue name forever.
    """
    where = f"{socket.gethostname()} {settings.STATE_DIR.resolve()} {os.environ.get('PORT', '')}"
    return hashlib.sha256(where.encode()).hexdigest()[:8]


def _lock_state_folder(host: str, port: int, is_shared: bool) -> IO[str]:
    try:
        return state_folder.lock_folder(settings.STATE_DIR, direct_url(host, port), is_shared)
    except state_folder.FolderInUse as problem:
        spare_port = addresses.find_spare_port(host) or port
        raise CommandError(
            f"Another ClusterLab is already using this state folder: {problem}\n"
            "Stop it first, or give this one its own folder and port: "
            f"{start_command(CLUSTERLAB_STATE='~/second', PORT=str(spare_port))}"
        ) from None


def _check_port(host: str, port: int) -> None:
    try:
        addresses.check_port_free(host, port)
    except OSError as problem:
        raise CommandError(_explain_bind_error(host, port, problem)) from None


def _explain_bind_error(host: str, port: int, problem: OSError) -> str:
    if problem.errno == errno.EADDRINUSE:
        text = f"Port {port} on {host} is already in use ({problem.strerror})."
        if spare_port := addresses.find_spare_port(host):
            return f"{text} Try another port: {start_command(PORT=str(spare_port))}"
        return f"{text} Set PORT to a free one."
    if problem.errno == errno.EACCES:
        return f"Port {port} requires root ({problem.strerror}). Choose a port above 1023."
    return f"HOST must be an address of this machine, not {host!r} ({problem.strerror})."


def _is_up(host: str, port: int) -> bool:
    """Return whether the web server accepts connections."""
    with socket.socket(addresses.address_family(host)) as probe:
        probe.settimeout(0.2)
        return probe.connect_ex((host, port)) == 0


def _use_redis(url: str) -> None:
    """Point this process and its children at a Redis. Forked children keep the settings, and others read them again."""
    os.environ["REDIS_URL"] = settings.REDIS_URL = url
    settings.CELERY_BROKER_URL = broker_url(url)
    settings.CHANNEL_LAYERS["default"]["CONFIG"]["hosts"][0]["address"] = url


def _use_static_files(folder: Path) -> None:
    os.environ["CLUSTERLAB_STATIC"] = str(folder)
    settings.STATIC_ROOT = folder
    settings.SERVESTATIC_USE_FINDERS = settings.DEBUG


def _run_self_test(supervisor: Supervisor) -> bool:
    """Start the self-test lab, and return whether it publishes two frames in time."""
    from clusterlab.runtime import keys
    from clusterlab.runtime.labs.lifecycle import open_lab
    from clusterlab.runtime.messaging import mailbox
    from clusterlab.runtime.models import Lab

    frames = keys.connection().pubsub(ignore_subscribe_messages=True)
    frames.subscribe(keys.group_channel(SELF_TEST))
    if Lab.objects.filter(id=SELF_TEST).exists():
        Lab.objects.filter(id=SELF_TEST).update(trouble="", host="", falls=[])
        mailbox.mark_watched(SELF_TEST, 30)
        mailbox.wake("")
    else:
        open_lab(id=SELF_TEST)
    received = []

    def has_two_frames() -> bool:
        message = frames.get_message(timeout=0.05)
        if message:
            received.append(message)
        return len(received) >= 2

    passed = wait_for(has_two_frames, READY_S, supervisor.watch)
    frames.close()
    client = keys.connection()
    client.zrem(keys.WANTED_LABS, SELF_TEST)
    client.delete(keys.watched(SELF_TEST))
    return passed
