"""The tests of the runtime, lessons and courses again, on a real Postgres that is started for them."""

import asyncio
import contextlib
import os
import signal
import subprocess
import sys
import urllib.parse
from collections.abc import Iterator
from pathlib import Path

import psycopg
import pytest

from clusterlab.runtime import keys
from clusterlab.runtime.site.supervisor import die_with_parent
from tests.support.server.class_clients import (
    SHEET,
    TASK,
    ClassScreen,
    Instructor,
    LabScreen,
    Learner,
    on_their_own,
)
from tests.support.server.compose_file import Composed
from tests.support.server.faults import until_it_takes_labs
from tests.support.server.postgres import a_database
from tests.support.server.processes import children_of, ps_field
from tests.support.server.running import (
    QUIET,
    ROOT,
    TEST_SETTINGS,
    House,
    Viewer,
    free_port,
    house_for_tests,
    wait_until,
)
from tests.support.server.update_guide import commands
from tools.machine import find_postgres

EVERY_PROCESS_DIES = "test_end_to_end.py::test_a_lab_survives_the_death_of_every_process"
UPGRADE = "runtime/storage/test_release_upgrades.py::test_a_fork_from_before_an_update_also_uses_the_new_rules"
COURSES = [
    "courses/assignments/test_assigned_work.py::test_late_work_is_penalized_and_the_best_variant_counts",
    "courses/assignments/test_assigned_work.py::test_an_exam_counts_from_its_start_and_can_be_retaken",
    "courses/assignments/test_rules.py::test_an_exam_withholds_its_own_solutions_and_all_others_while_it_is_open",
    "courses/views/test_grade_page.py::test_an_override_is_logged_once_and_can_be_removed",
    "courses/grades/test_gradebook.py::test_misconceptions_come_from_predictions_and_checks",
    "courses/test_insights.py::test_a_challenges_first_mistake_outlasts_its_run",
    "courses/roster/test_merge.py::test_the_preview_changes_nothing_and_the_merge_keeps_the_work_of_both",
    "courses/roster/test_roster_import.py::test_importing_again_updates_students_and_keeps_their_links",
    "courses/roster/test_sign_in.py::test_every_device_is_the_same_person_and_brings_its_progress",
    "courses/roster/test_sign_in.py::test_the_join_form_explains_a_refusal",
    "courses/assignments/test_protection.py::test_one_students_extension_protects_the_task_from_everyone",
    "courses/roster/test_stored_links.py",
    "test_disclosure.py::test_stored_attempts_get_their_kinds",
    "jobs/test_stored_jobs.py",
    "lessons/test_stored_incidents.py",
    "lessons/runs/test_spaced_review.py::test_merging_two_learners_keeps_the_later_answer_to_each_question",
    "lti/test_queue.py::test_penalties_extensions_overrides_and_excuses_are_sent",
]
"""SQLite ignores row locks and column lengths, and compares JSON as text. Postgres doesn't."""
BINARIES = find_postgres()
pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(BINARIES is None, reason="there is no Postgres on this machine"),
]


@pytest.fixture(scope="module")
def database_url() -> Iterator[str]:
    """A server of its own, gone with the tests."""
    with a_database() as url:
        yield url


@pytest.mark.parametrize(
    "tests",
    [
        [
            "runtime/test_runtime.py",
            "runtime/failover/test_host_failures.py",
            "accounts/test_visitors.py",
            UPGRADE,
            *COURSES,
        ],
        pytest.param(["courses", "lti/test_queue.py", "lti/test_roles.py"], marks=pytest.mark.soak),
        pytest.param(
            [
                "runtime/storage/test_release_upgrades.py",
                "lessons/runs/test_progress.py",
                EVERY_PROCESS_DIES,
            ],
            marks=pytest.mark.soak,
        ),
    ],
    ids=[
        "journals, hosts, learners and grades",
        "courses and LTI",
        "upgrades, lessons and the death of every process",
    ],
)
def test_on_postgres(database_url: str, tests: list[str]) -> None:
    paths = [f"tests/clusterlab/{each}" for each in tests]
    result = subprocess.run(
        [sys.executable, "-m", "pytest", *paths],
        cwd=ROOT,
        env={**os.environ, "DATABASE_URL": database_url},
        capture_output=True,
        text=True,
    )

    assert result.returncode == 0, result.stdout[-4000:] + result.stderr[-1000:]
    assert "passed" in result.stdout


@contextlib.contextmanager
def standing_still(folder: Path) -> Iterator[None]:
    """Freeze a server with all of its processes, as a machine does that runs out of memory."""
    server = int((folder / "data" / "postmaster.pid").read_text().split()[0])
    # The server stops first. It then can't reap a child whose connection closes, or start another.
    os.kill(server, signal.SIGSTOP)
    wait_until(lambda: ps_field(server, "state").startswith("T"))
    pids = [*children_of(server), server]
    for pid in pids:
        os.kill(pid, signal.SIGSTOP)
    try:
        yield
    finally:
        for pid in pids:
            os.kill(pid, signal.SIGCONT)


def test_labs_keep_running_while_postgres_stalls_and_after_it_drops_all_connections(
    database_url: str, tmp_path: Path
) -> None:
    folder = Path(urllib.parse.unquote(urllib.parse.urlparse(database_url).netloc.split("@")[1]))
    with house_for_tests(tmp_path, DATABASE_URL=database_url) as house:
        house.migrate()
        house.start_worker()
        house.start_web()
        lab = house.open_lab()
        lab.until(lambda message: message["t"] == "snapshot")

        with standing_still(folder):
            lab.send({"do": "power-off", "node": "worker-3", "id": "off"})
            held = lab.until(lambda message: message["t"] == "held")
            lab.advances_within()
        lab.until(lambda message: message["t"] == "applied" and message["id"] == "off")
        with psycopg.connect(host=str(folder), user="postgres", dbname="postgres") as admin:
            others = "FROM pg_stat_activity WHERE pid <> pg_backend_pid() AND backend_type LIKE 'client%'"
            admin.execute(f"SELECT pg_terminate_backend(pid) {others}")
        on = lab.ask({"do": "power-on", "node": "worker-3"})

    assert held["reason"]["key"] == "database-away"
    assert on["t"] == "applied"


class ComposeSite:
    """A checkout whose `docker compose exec postgres` runs beside a real server. Other Docker commands do nothing."""

    def __init__(self, url: str, folder: Path) -> None:
        self.folder = folder / "checkout"
        self.folder.mkdir()
        (folder / "docker").write_text('#!/bin/sh\n[ $2 = exec ] || exit 0\nshift 4\nexec "$@"\n')
        (folder / "docker").chmod(0o755)
        self.environ = {
            **os.environ,
            "PATH": f"{folder}:{BINARIES}:{os.environ['PATH']}",
            "PORT": str(free_port()),
            "PGHOST": urllib.parse.unquote(urllib.parse.urlparse(url).netloc.rpartition("@")[2]),
            "DATABASE_URL": url.replace("postgres@", "clusterlab@").replace(
                "/postgres", "/clusterlab"
            ),
        }
        self.run("git init -q && git -c user.name=a -c user.email=a@b commit --allow-empty -m a")
        self.run(
            "createuser -U postgres --superuser clusterlab && createdb -U clusterlab clusterlab"
        )

    def run(self, script: str) -> str:
        result = subprocess.run(
            ["sh", "-c", script], cwd=self.folder, env=self.environ, capture_output=True, text=True
        )
        assert result.returncode == 0, f"{script}\n{result.stdout}{result.stderr}"
        return result.stdout

    def sql(self, query: str, database: str = "clusterlab") -> list[str]:
        return self.run(f'psql -U clusterlab {database} -Atq -c "{query}"').split()

    def manage(self, arguments: str) -> None:
        self.run(f"cd '{ROOT}' && {sys.executable} manage.py {arguments}")

    def back_up(self) -> None:
        self.run("\n".join(commands("backups.md", "Back up Postgres")))

    def go_back(self, backup: Path) -> None:
        recipe = "\n".join(commands("backups.md", "Restore Postgres"))
        self.run(recipe.replace("../clusterlab-backup-DATE-TIME", str(backup)))


def test_newer_data_is_refused_until_the_documented_recipe_goes_back(
    empty_database_url: str, tmp_path: Path
) -> None:
    site = ComposeSite(empty_database_url, tmp_path)
    site.manage("migrate -v 0")
    site.manage(
        "shell -c 'from clusterlab.runtime.labs.lifecycle import *; open_lab(id=\"before\")'"
    )
    site.back_up()
    site.sql("UPDATE runtime_lab SET engine = engine + 1; CREATE TABLE later (id int)")
    for command in ("migrate", "up"):
        with pytest.raises(AssertionError, match="The data comes from a newer release"):
            site.manage(f"{command} --skip-checks")

    site.go_back(*tmp_path.glob("clusterlab-backup-*"))

    site.manage("migrate --check")
    assert site.sql("SELECT id FROM runtime_lab") == ["before"]
    assert site.sql("SELECT to_regclass('later')") == []
    (kept,) = site.sql("SELECT datname FROM pg_database WHERE datname LIKE 'replaced%'")
    assert site.sql("SELECT to_regclass('later')", kept) == ["later"]


def test_a_recipe_that_fails_leaves_the_data_and_earlier_backups_as_they_were(
    empty_database_url: str, tmp_path: Path
) -> None:
    site = ComposeSite(empty_database_url, tmp_path)
    site.sql("CREATE TABLE grades AS SELECT 7 AS points")
    site.back_up()
    (backup,) = tmp_path.glob("clusterlab-backup-*")
    dump = (backup / "clusterlab.dump").read_bytes()

    with pytest.MonkeyPatch.context() as outage:
        outage.setitem(site.environ, "PGHOST", str(tmp_path))
        with pytest.raises(AssertionError, match="pg_dump: error"):
            site.back_up()
    assert [each for each in tmp_path.glob("clusterlab-backup-*") if not each.suffix] == [backup]
    assert (backup / "clusterlab.dump").read_bytes() == dump

    site.sql("UPDATE grades SET points = 8")
    (backup / "clusterlab.dump").write_bytes(dump[:-20])
    with pytest.raises(AssertionError, match="pg_restore: error"):
        site.go_back(backup)
    assert site.sql("SELECT points FROM grades") == ["8"]


@pytest.fixture
def empty_database_url() -> Iterator[str]:
    """A server that no other test has migrated."""
    with a_database() as url:
        yield url


def test_the_parts_of_compose_yaml_run_a_lab_together(
    empty_database_url: str, tmp_path: Path
) -> None:
    """Start what the containers start, with what they are given; only the addresses are this machine's."""
    house = House(tmp_path / "state", os.environ["REDIS_URL"])
    composed = Composed(SECRET_KEY="a secret", DB_PASSWORD="with/slash", ALLOWED_HOSTS="127.0.0.1")
    beside = {"REDIS_PREFIX": "composed:", "HOSTNAME": "c0ffee", "DATABASE_URL": empty_database_url}
    beside |= TEST_SETTINGS | {"CLUSTERLAB_IMAGES": str(tmp_path)}
    path = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
    environ = {**os.environ, **composed.environment, **house.environ, **beside, "PATH": path}
    listener = "tcp:8000:interface=0.0.0.0", f"tcp:{house.port}:interface=127.0.0.1"
    subprocess.run(composed.commands.pop("migrate"), cwd=ROOT, env=environ, check=True)
    parts = []
    try:
        for command in composed.commands.values():
            command = [each.replace(*listener) for each in command]
            parts.append(
                subprocess.Popen(
                    command, cwd=ROOT, env=environ, preexec_fn=die_with_parent, **QUIET
                )
            )  # type: ignore[call-overload]
        wait_until(house.is_ready)

        viewer = house.open_lab()
        viewer.until(lambda message: message["t"] == "snapshot")
        assert viewer.ask({"do": "power-off", "node": "worker-3"})["t"] == "applied"
        assert [each.poll() for each in parts] == [None] * len(parts)
    finally:
        for each in parts:
            each.kill()
            each.wait()


def test_a_class_on_two_web_servers_and_two_workers_survives_losing_one_of_each(
    tmp_path: Path,
) -> None:
    # Like two machines: they share the database, Valkey and the secret key, but no folder.
    doomed, spare = (House(tmp_path / name, os.environ["REDIS_URL"]) for name in "ab")
    with a_database() as url:
        try:
            for machine in (doomed, spare):
                machine.environ |= {"DATABASE_URL": url, "SECRET_KEY": "the same on both"}
                machine.environ |= {**TEST_SETTINGS, "CELERY_SKIP_CHECKS": "1"}
            doomed.migrate()
            for machine in (doomed, spare):
                machine.start_worker()
                machine.start_web()
                until_it_takes_labs(machine.workers[0])
            teacher = Instructor(doomed, SHEET)
            students, _ = on_their_own(spare.port, teacher, 4)
            for student in students[:2]:
                student.port = doomed.port

            asyncio.run(lose_one_of_each(doomed, spare, teacher, students))

            assert {student.place()["at"] for student in students} == {TASK}
        finally:
            doomed.end()
            spare.end()


async def lose_one_of_each(
    doomed: House, spare: House, teacher: Instructor, students: list[Learner]
) -> None:
    """Vote and click, kill a web server and a worker that has labs, and check that nothing is lost."""
    console = ClassScreen(teacher, teacher.ws)
    screens = [ClassScreen(each, f"/ws/class/{each.room}?as=learner") for each in students]
    labs = [LabScreen(each, each.lab) for each in students]
    await console.until(lambda: console.state)
    await console.say(do="ask", text="What comes next?", answers=["This", "That"])
    for screen in screens:
        await screen.until(lambda screen=screen: screen.state and screen.state["question"])
    await console.until(lambda: console.state["question"])
    asked = console.state["question"]
    vote = {"do": "vote", "question": asked["id"], "round": asked["round"]}
    for screen in screens[::2]:
        await screen.say(**vote, choice="a")
    for lab in labs:
        await lab.say(do="power-off", node="worker-1")

    lab_id = urllib.parse.urlparse(students[0].lab).path.rpartition("/")[2]
    holder = wait_until(lambda: keys.connection().get(keys.lease(lab_id)))
    os.kill(int(holder.split(b"-")[-2]), signal.SIGKILL)
    assert doomed.web is not None
    doomed.web.kill()
    # What a load balancer does.
    for browser in (teacher, *students):
        browser.port = spare.port

    for screen in screens[1::2]:
        await screen.say(**vote, choice="b")
    for student, lab in zip(students, labs, strict=True):
        await lab.say(do="power-off", node="worker-2")
        lab.leave()
        address = urllib.parse.urlparse(student.lab)
        secret = urllib.parse.parse_qs(address.query)["k"][0]
        viewer = Viewer(spare, address.path.rpartition("/")[2], secret)
        await asyncio.to_thread(viewer.advances_within)
        machines = viewer.state["machine"]
        assert [machines[name]["power"] for name in ("worker-1", "worker-2")] == ["off", "off"]
    await console.say(do="close")
    await console.until(lambda: "spread" in console.state["question"])
    assert console.state["question"]["spread"] == {"a": 2, "b": 2}
    for screen in (console, *screens):
        screen.leave()
