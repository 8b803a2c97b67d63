"""A fault's timers work without any registration outside its own module."""

import sys
from runpy import run_path

from simulation.kube import faults
from simulation.kube.faults import timers


def test_the_handlers_of_a_new_fault_module_are_collected(tmp_path, monkeypatch):
    (tmp_path / "new_fault.py").write_text('HANDLERS = {"new/timer": print}\n')
    monkeypatch.setattr(faults, "__path__", [*faults.__path__, str(tmp_path)])

    collected = run_path(timers.__file__)["FAULT_HANDLERS"]

    assert collected == {**timers.FAULT_HANDLERS, "new/timer": print}
    del sys.modules["simulation.kube.faults.new_fault"], faults.new_fault
