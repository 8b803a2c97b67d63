"""How the supervisor's children relate to the terminal and the CPU scheduler."""

import os
import signal

from clusterlab.runtime.site.supervisor import Supervisor


def test_children_share_a_session_so_that_nice_works_but_do_not_get_ctrl_c(tmp_path):
    supervisor = Supervisor(tmp_path)
    pid = supervisor.add("sleeper", ["sleep", "600"]).process.pid
    try:
        assert os.getsid(pid) == os.getsid(0)
        assert os.getpgid(pid) != os.getpgid(0)
    finally:
        supervisor.stop()


def test_a_terminal_cannot_suspend_a_child_for_logging(tmp_path):
    supervisor = Supervisor(tmp_path)
    child = supervisor.add("logger", ["sh", "-c", f"kill -{signal.SIGTTOU:d} $$"])
    try:
        assert child.process.wait(timeout=60) == 0
    finally:
        supervisor.stop()
