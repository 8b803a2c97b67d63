"""The frame's table of the terminal's files."""

from unittest.mock import patch

from simulation.projection import frame
from tests.support.engine.terminals import lab


def test_a_frame_hashes_only_the_files_that_changed() -> None:
    frames = frame.FrameFolder(lab())
    frames.lab.world.outside.files = {"kept": "1", "edited": "2", "deleted": "3"}
    frames.snapshot()
    frames.lab.world.outside.files = {"kept": "1", "edited": "4"}

    with patch.object(frame, "file_version", wraps=frame.file_version) as hashed:
        rows = frames.snapshot()["file"]

    hashed.assert_called_once_with("4")
    assert rows == frame.FrameFolder(frames.lab).snapshot()["file"]
