"""Frames for an exam's lab. They hold only the names that tab completion needs.

Ordinary frames would give answers away. The story lists the commands that set up the task, and other tables
show why requests fail and what is really happening on each node.
"""

from simulation.projection.deltas import Tables
from simulation.projection.frame import FrameFolder

NAMED = ("file", "ingress", "machine", "node", "pod", "service", "workload")
FIELDS = ("kind", "name", "ns", "version")


class ExamFrameFolder(FrameFolder):
    """Reads a lab's settings and the names of its objects."""

    def snapshot(self) -> Tables:
        """Return what an examinee may see now."""
        tables = self._read()
        self._tables = {"settings": tables["settings"]}
        for name in NAMED:
            for key, row in tables.get(name, {}).items():
                shown = {field: row[field] for field in FIELDS if field in row}
                self._tables.setdefault(name, {})[key] = shown
        return self._tables
