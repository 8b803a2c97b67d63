"""What the page and the server must agree upon, though each writes it down for itself."""

import re

from clusterlab.labs import close_codes, limits
from clusterlab.lessons.limits import SAVED_FILE_BYTES_MAX
from simulation.lab.commands import FAULTS
from simulation.lab.limits import FILES_BYTES_MAX
from tests.support.server.running import ROOT

SOCKET = "".join(
    (ROOT / "static/js/core" / name).read_text(encoding="utf-8")
    for name in ("socket.ts", "lab-client.ts")
)


def number(name: str, script: str = SOCKET) -> int:
    """Return a constant of a script."""
    found = re.search(rf"^(?:export )?const {name} = ([0-9_]+);$", script, re.MULTILINE)
    assert found is not None, f"the script has no {name}"
    return int(found[1])


def test_the_page_sends_nothing_that_exceeds_the_servers_limits() -> None:
    assert number("MESSAGE_BYTES_MAX") == limits.MESSAGE_BYTES_MAX
    shell = (ROOT / "static/js/workspace/terminal/shell.ts").read_text(encoding="utf-8")
    assert number("QUESTION_BYTES_MAX", shell) == limits.QUESTION_BYTES_MAX


def test_the_page_marks_every_lab_command_as_the_simulators() -> None:
    script = (ROOT / "static/js/workspace/terminal/command-kind.ts").read_text(encoding="utf-8")
    listed = script.partition("SIMULATOR_COMMANDS =")[2].split("`")[1].split()

    assert set(listed) == {*FAULTS, "request", "trace"}


def test_the_page_knows_how_large_a_file_can_be() -> None:
    upload = (ROOT / "static/js/workspace/editor/upload.ts").read_text(encoding="utf-8")
    lesson = (ROOT / "static/js/pages/lesson/tools/step-file.ts").read_text(encoding="utf-8")

    assert number("FILE_BYTES_MAX", upload) == FILES_BYTES_MAX
    assert number("SAVED_FILE_BYTES_MAX", lesson) == SAVED_FILE_BYTES_MAX


def test_the_page_acknowledges_before_the_server_waits_for_it() -> None:
    assert 2 * number("ACK_EVERY_FRAMES") <= limits.WINDOW_FRAMES
    assert number("PULSE_MS") < limits.SILENCE_MAX_S * 1000


def test_the_page_drops_a_connection_only_after_several_heartbeats() -> None:
    assert number("SILENCE_MS_MAX") >= 3 * limits.HEARTBEAT_S * 1000


def test_the_page_stops_reconnecting_only_if_the_lab_does_not_exist() -> None:
    assert re.findall(r"goneCode: (\w+),", SOCKET) == ["NOT_FOUND_CODE"]
    assert number("NOT_FOUND_CODE") == close_codes.NOT_FOUND


def test_each_close_reason_has_its_own_code() -> None:
    codes = {name: code for name, code in vars(close_codes).items() if name.isupper()}

    assert len(set(codes.values())) == len(codes) == 6
    # RFC 6455, 7.4.2: what is left to applications.
    assert all(4000 <= code <= 4999 for code in codes.values())
