"""Fixtures for the server tests: a fake clock and an empty Redis for all, real processes for a few."""

import inspect
import tempfile
from collections.abc import AsyncIterator, Iterator
from pathlib import Path

import pytest
from django.contrib.contenttypes.management import create_contenttypes
from django.db import connection
from django.db.models.signals import post_migrate
from django.utils import translation

import clusterlab.clock
from clusterlab.classroom import limits as class_limits
from clusterlab.content import variants
from clusterlab.runtime import keys, limits
from tests.support.server.fake_clock import FakeClock
from tests.support.server.migrated_database import FILE_NAME, copy_migrated_database
from tests.support.server.running import House, house_for_tests
from tests.support.server.sockets import stop_other_tasks
from tests.support.server.transaction_guard import watch_transactions

MINUTE_S = 60


@pytest.fixture(scope="session")
def django_db_keepdb() -> bool:
    """Give pytest-django a database that is already migrated. On Postgres, it creates its own."""
    if connection.vendor != "sqlite":
        return False
    copy_migrated_database(Path(connection.settings_dict["TEST"]["NAME"]))
    # No test cuts the power, so none has to wait for the disk.
    connection.settings_dict["OPTIONS"]["init_command"] += "PRAGMA synchronous=OFF;"
    return True


@pytest.fixture(autouse=True)
def clock(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> FakeClock | None:
    """Give the test a fake clock and an empty Redis, unless it shares both with real processes."""
    if "shared_house" in request.fixturenames:
        return None
    keys.connection().flushdb()
    fake = FakeClock()
    for name in clusterlab.clock.__all__:
        monkeypatch.setattr(clusterlab.clock, name, getattr(fake, name))
    # Redis expires keys in real time too, so the keys that tests rely on have to outlast any test.
    monkeypatch.setattr(limits, "LEASE_MS", 20 * MINUTE_S * 1000)
    monkeypatch.setattr(limits, "SLOW_LEASE_MS", 50 * MINUTE_S * 1000)
    for name in ("SERVING_S", "GOING_S", "HOST_FORGOTTEN_S", "LOOK_FORGOTTEN_S", "CREATING_S"):
        monkeypatch.setattr(limits, name, 20 * MINUTE_S)
    monkeypatch.setattr(class_limits, "LISTEN_S", 20 * MINUTE_S)
    return fake


@pytest.fixture(autouse=True)
def slow_work_in_transactions(monkeypatch: pytest.MonkeyPatch) -> Iterator[list[str]]:
    """Fail a test during which the server does slow work while it holds the write lock."""
    offenses = watch_transactions(monkeypatch)
    yield offenses
    if offenses:
        pytest.fail(offenses[0], pytrace=False)


@pytest.fixture(autouse=True)
def original_cases(monkeypatch: pytest.MonkeyPatch) -> None:
    """Leave out `added_cases`, so that the same two commands solve every attempt at Fix a Service."""
    monkeypatch.setattr("clusterlab.content.tasks.registry.NEW_SEEDS", range(1, variants.SEEDS))


@pytest.fixture(autouse=True)
def cheap_passwords(settings) -> None:
    """The real hasher takes a second of CPU for each password."""
    settings.PASSWORD_HASHERS = ["django.contrib.auth.hashers.MD5PasswordHasher"]


@pytest.fixture(scope="session", autouse=True)
def no_permissions() -> None:
    """Django would recreate its permission rows after each flush, and ClusterLab doesn't use them."""
    post_migrate.disconnect(dispatch_uid="django.contrib.auth.management.create_permissions")
    post_migrate.disconnect(create_contenttypes)


@pytest.fixture(autouse=True)
def default_language() -> None:
    """Django's test client leaves a request's language active, where it would affect the next test."""
    translation.deactivate()


@pytest.fixture
async def background_tasks() -> AsyncIterator[None]:
    yield
    await stop_other_tasks()


@pytest.fixture(autouse=True)
def clean_up_async_tests(request: pytest.FixtureRequest) -> None:
    if inspect.iscoroutinefunction(request.function):
        request.getfixturevalue("background_tasks")


@pytest.fixture
def short_tmp_path() -> Iterator[Path]:
    """A folder that can hold Valkey's socket. pytest's own paths are too long for that."""
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        yield Path(folder)


@pytest.fixture(scope="module")
def shared_house(tmp_path_factory: pytest.TempPathFactory) -> Iterator[House]:
    """A database and a web server for a whole file.

    Its workers would take the labs of in-process tests, so such a file must not have any.
    """
    keys.connection().flushdb()
    state = tmp_path_factory.mktemp("house")
    with house_for_tests(state) as house:
        if connection.vendor == "sqlite":
            copy_migrated_database(state / FILE_NAME)
        else:
            house.migrate()
        house.start_web()
        yield house


@pytest.fixture
def house(shared_house: House) -> Iterator[House]:
    """The shared house with one worker. Tests may kill its processes and start others."""
    keys.connection().delete(keys.WANTED_LABS)
    if not shared_house.workers:
        shared_house.start_worker()
    yield shared_house
    shared_house.close_viewers()
    shared_house.kill_workers(keep=1)
