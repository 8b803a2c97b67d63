"""The comparison notices what matters, and stays away from the user's clusters."""

from pathlib import Path

import pytest

from tests.real import recordings
from tests.real.answers import Answer, compare
from tests.real.differences import problems
from tests.real.plane import Plane
from tests.real.scripts import Script, all_scripts, parse_scripts
from tests.real.shell import Shell

SCRIPT = Script("commands", "pods", False, ("get",))
ROWS = "web-bcdfg   1/1   Running   5s\nweb-zt4qh   0/1   Pending   2m3s\n"


def difference(lab: Answer) -> str:
    return compare(SCRIPT, [Answer("get", ROWS)], [lab])["pods"]


def test_random_names_ages_and_notes_dont_count() -> None:
    rows = "web-779k9  0/1  Pending  9s\nweb-x2x2x  1/1  Running  61s\n"

    assert difference(Answer("get", rows, "Note: A hint.\n")) == ""


@pytest.mark.parametrize(
    "lab",
    [
        Answer("get", ROWS.replace("0/1", "1/1")),
        Answer("get", ROWS + ROWS),
        Answer("get", stderr=ROWS),
        Answer("get", ROWS, code=1),
    ],
    ids=["value", "number of rows", "stream", "exit code"],
)
def test_anything_else_counts(lab: Answer) -> None:
    assert difference(lab)


def test_an_unlisted_difference_fails_and_so_does_one_that_has_gone() -> None:
    found = {"same": "", "known": "+a", "new": "+b", "fixed": ""}

    new, fixed = problems(found, dict.fromkeys(["known", "fixed", "not played"], "A reason."))

    assert new.startswith("new differs") and new.endswith("+b")
    assert fixed.startswith("fixed no longer differs")


def test_a_here_document_is_part_of_its_command() -> None:
    commands = ("read a <<< X", "cat <<X | sort\n# kept\n\nXY\nX", "wait 1s")

    scripts = parse_scripts("suite", "\n".join(["## one alone", "# dropped", *commands]))

    assert scripts == [Script("suite", "one", True, commands)]


def test_a_changed_script_needs_a_new_recording() -> None:
    script = all_scripts()[0]

    assert recordings.load(script)
    assert recordings.load(script._replace(commands=("kubectl get pods",))) is None


def test_commands_never_get_the_users_kubeconfig(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name in ("HOME", "KUBECONFIG", "KUBERNETES_SERVICE_HOST", "HTTPS_PROXY"):
        monkeypatch.setenv(name, "production")
    plane = Plane(tmp_path, {"kubectl": str(tmp_path / "kubectl")}, 1234, "token")

    output = Shell(plane, "default").run('env; cat "$KUBECONFIG"').stdout

    assert "=production" not in output
    assert '"server": "https://127.0.0.1:1234"' in output
