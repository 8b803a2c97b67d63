"""What the supervisor's forked children inherit, and what they don't."""

import os
import sys
import textwrap
from pathlib import Path

import pytest

from tests.support.server.running import run

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(sys.platform != "linux", reason="only Linux forks"),
]

PARENT = """
import os, random, signal, sys, threading
from pathlib import Path
from clusterlab.runtime.site.supervisor import Supervisor
sys.path.insert(0, sys.argv[1])
supervisor = Supervisor(Path(sys.argv[1]))
def start(**options):
    return supervisor.add("child", [sys.executable, "-m", "child"], **options).process
"""


def supervise(folder: Path, parent: str, child: str) -> list[str]:
    """Run a supervisor whose `start()` starts the child's code, and return the words that both print."""
    (folder / "child.py").write_text(f"import os, random, signal, sys\n{textwrap.dedent(child)}")
    environ = {**os.environ, "CLUSTERLAB_STATE": str(folder)}
    code, output = run(["-c", PARENT + textwrap.dedent(parent), str(folder)], environ)
    assert code == 0, output
    return output.split()


@pytest.mark.parametrize(
    ("setup", "is_forked"),
    [
        ("", True),
        ("sys.platform = 'darwin'", False),
        ("threading.Thread(target=threading.Event().wait, daemon=True).start()", False),
    ],
    ids=["on Linux", "on macOS", "beside a thread"],
)
def test_a_child_is_only_forked_where_that_is_safe_and_runs_the_same_either_way(
    setup: str, is_forked: bool, tmp_path: Path
) -> None:
    parent = f"{setup}\nprint(start(niceness=1).wait())"
    child = """
        print("clusterlab" in sys.modules, os.getcwd(), os.nice(0), os.getpgid(0) == os.getpid())
        print(signal.getsignal(signal.SIGTTOU).name, repr(sys.stdin.read()))
        sys.exit(3)
    """

    output = supervise(tmp_path, parent, child)

    niceness = str(min(os.nice(0) + 1, 19))
    assert output == [str(is_forked), str(tmp_path), niceness, "True", "SIG_IGN", "''", "3"]


def test_a_child_that_is_stopped_immediately_does_not_use_the_parents_handler(
    tmp_path: Path,
) -> None:
    parent = """
        signal.signal(signal.SIGTERM, lambda *_: None)
        child = start()
        child.terminate()
        print(child.wait())
    """

    assert supervise(tmp_path, parent, "signal.pause()") == ["-15"]


def test_a_child_that_crashes_does_not_run_the_parents_cleanup(tmp_path: Path) -> None:
    parent = """
        try:
            print(start().wait())
        finally:
            print("cleanup")
    """

    output = supervise(tmp_path, parent, "1 / 0")

    assert "ZeroDivisionError:" in output
    assert (output[-2:], output.count("cleanup")) == (["1", "cleanup"], 1)


def test_a_child_that_crashes_does_not_print_secrets(tmp_path: Path) -> None:
    parent = "import django; django.setup(); start().wait()"
    child = "from django.conf import settings; raise ValueError(settings.SECRET_KEY)"

    assert supervise(tmp_path, parent, child)[-2:] == ["ValueError:", "[redacted]"]


def test_a_child_holds_neither_the_parents_lock_nor_its_database_connection(tmp_path: Path) -> None:
    parent = """
        from django.db import connection
        lock = open(Path(sys.argv[1]) / "lock", "w")
        connection.ensure_connection()
        start().wait()
    """
    child = """
        from django.db import connection
        from pathlib import Path
        print(connection.connection, *(each.resolve().name for each in Path("/dev/fd").iterdir()))
    """

    connection, *files = supervise(tmp_path, parent, child)

    assert connection == "None"
    assert "lock" not in files


def test_children_draw_different_random_numbers(tmp_path: Path) -> None:
    first, second = supervise(tmp_path, "start().wait(); start().wait()", "print(random.random())")

    assert first != second


def test_preloading_leaves_no_thread_or_event_loop_for_children_to_share(tmp_path: Path) -> None:
    parent = """
        import asyncio, gc, django
        django.setup()
        from clusterlab.preload import preload
        preload()
        gc.unfreeze()
        loops = sum(issubclass(type(each), asyncio.AbstractEventLoop) for each in gc.get_objects())
        print(loops, len(os.listdir("/proc/self/task")))
    """

    assert supervise(tmp_path, parent, "") == ["0", "1"]
