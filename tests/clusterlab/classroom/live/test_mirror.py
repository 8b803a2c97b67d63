"""The mirror: what the instructor and the cues do in the shared lab reaches every screen."""

from typing import Any

import pytest
from asgiref.sync import sync_to_async
from django.test import Client

from clusterlab.asgi import application
from clusterlab.classroom.live import lab_control, mirror
from clusterlab.classroom.models import Classroom
from clusterlab.classroom.permissions import INSTRUCTOR, LEARNER, PROJECTOR, Visitor
from clusterlab.runtime import keys, limits
from clusterlab.runtime.mirror import mirror_store
from clusterlab.runtime.mirror.mirror_store import OMITTED
from simulation.kernel.reasons import Refused
from tests.support.server.classroom import Hall, a_browser, heard
from tests.support.server.sockets import Socket

pytestmark = pytest.mark.django_db(transaction=True)
SECRET = "apiVersion: v1\nkind: Secret\nmetadata:\n  name: db\nstringData:\n  password: hunter2\n"
MENU = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: menu\ndata:\n  soup: tomato\n"


def report(hall: Hall, **fields: Any) -> dict[str, Any]:
    """Send a report as the console does, and return the mirror."""
    cookies = {name: each.value for name, each in hall.browser.cookies.items()}
    mirror.update(hall.id, Visitor.of(cookies, ""), INSTRUCTOR, fields)
    return mirror.read(hall.id)


def command(id: str, line: str = "kubectl get pods", **fields: Any) -> dict[str, Any]:
    return {"id": id, "line": line, "is_new": True, **fields}


def play(hall: Hall, *lines: str, **files: str) -> dict[str, Any]:
    """Run lines as a cue does, and return the mirror."""
    scene = {"lines": lines, "files": files, "echo": hall.id, "pace": {"paused": False}}
    lab_control.send_scene(hall.room.link, scene)
    for _ in range(2 * len(lines) + 1):
        hall.serve(seconds=0.5)
    return mirror.read(hall.id)


def test_an_overlay_has_a_small_state_and_makes_way_for_the_task() -> None:
    hall, overlay = Hall(), {"name": "chaos", "frame": 3, "y": 0.5, "isPaused": True}
    assert report(hall, overlay=overlay)["overlay"] == overlay
    for state in ("x" * limits.MIRROR_OVERLAY_CHARACTERS_MAX, {"nested": 1}):
        with pytest.raises(Refused):
            report(hall, overlay=overlay | {"app": state})
    hall.do("copy")
    assert mirror.read(hall.id)["overlay"] is None


def test_the_class_follows_the_timeline_into_the_past_and_back() -> None:
    hall = Hall()
    assert [report(hall, past=at)["past"] for at in (0, None, 30_000)] == [0, None, 30_000]
    for bad in (-1, 2**60, 0.5, "now"):
        with pytest.raises(Refused, match="message-malformed"):
            report(hall, past=bad)
    assert report(hall, typing="k")["past"] == 30_000


def test_reports_change_the_mirror_and_are_recorded_once() -> None:
    hall = Hall()
    Classroom.objects.update(poster=True)
    number, before = hall.room.number, hall.room.steps.count()
    assert report(hall, typing="")["panel"] == ""
    assert hall.room.poster
    fields = {
        "view": "apps",
        "highlight": {"kind": "Node", "key": "worker-1"},
        "browser": {"url": "http://shop.local/", "n": 1},
        "commands": [command("a", output="NAME\n", is_read_only=True), command("b", "k scale")],
    }
    shown = report(hall, **fields)
    assert report(hall, **fields) == shown
    assert (shown["view"], shown["terminal"][0]["output"]) == ("apps", "NAME")
    kinds = [each.kind for each in hall.room.steps.all()][before:]
    assert kinds == ["view", "highlight", "open", "line"]
    assert (hall.room.number, hall.room.poster) == (number, False)

    # The console was reloaded during a watch, and the instructor types again.
    report(hall, commands=[command("watch", running=True)])
    assert not report(hall, typing="k")["terminal"][-1]["running"]

    # A command that is still streaming doesn't come back after a reset.
    report(hall, commands=[command("c", running=True)])
    mirror_store.reset(hall.id, keeps_view=True)
    shown = report(hall, commands=[command("c", is_new=False)])
    assert (shown["view"], shown["highlight"], shown["terminal"]) == ("apps", None, [])
    keys.connection().delete(keys.class_mirror(hall.id))
    assert report(hall, typing="k")["view"] == ""


def test_long_text_is_shortened_and_bad_reports_are_refused() -> None:
    hall = Hall()
    rows = "\n".join(f"row-{number}: value" for number in range(1, 5_001))
    editor = {"name": "long.yaml", "text": rows, "line": 2_500}
    shown = report(hall, commands=[command(id, output=rows) for id in "ab"], editor=editor)
    (last,) = shown["terminal"]
    assert len(last["output"]) <= limits.MIRROR_TEXT_CHARACTERS_MAX
    assert last["output"].startswith("row-1:") and last["output"].endswith("row-5000: value")
    assert OMITTED in last["output"].splitlines()
    lines = shown["editor"]["text"].splitlines()
    assert (lines[0], lines[shown["editor"]["line"] - 1]) == (OMITTED, "row-2500: value")
    assert report(hall, clear=True)["terminal"] == []
    for bad in ({"panel": "x"}, {"typing": 1}, {"selection": {"kind": "Pod", "key": "x" * 999}}):
        with pytest.raises(Refused, match="message-malformed"):
            report(hall, **bad)


def test_the_mirror_stays_small_and_expires() -> None:
    hall = Hall()
    ids = [str(number) for number in range(limits.MIRROR_COMMANDS_MAX + 1)]
    for id in ids:
        shown = report(hall, commands=[command(id)])
    assert [each["id"] for each in shown["terminal"]] == ids[1:]

    long = "x\n" * (limits.MIRROR_TERMINAL_CHARACTERS_MAX // 4)
    editor = {"name": "n" * 1_000, "text": "a: b\n" * limits.MIRROR_EDITOR_CHARACTERS_MAX}
    shown = report(hall, commands=[command(id, output=long) for id in "ab"], editor=editor)

    assert [each["id"] for each in shown["terminal"]] == ["b"]
    assert len(shown["editor"]["text"]) <= limits.MIRROR_EDITOR_CHARACTERS_MAX
    assert len(shown["editor"]["name"]) == limits.MIRROR_LABEL_CHARACTERS_MAX
    assert 0 < keys.connection().ttl(keys.class_mirror(hall.id)) <= limits.MIRROR_KEPT_S


def test_secret_values_are_never_stored_unless_they_are_printed() -> None:
    hall = Hall()
    line = "kubectl create secret generic db --from-literal=password=hunter2"
    editor = {"name": "db.yaml", "text": SECRET, "status": 'Invalid value: "hunter2"'}
    report(hall, typing=line, commands=[command("a", line)], editor=editor)
    shown = play(hall, f"kubectl apply -f - <<EOF\n{SECRET}EOF")
    assert shown["terminal"][-1]["output"] == "secret/db created"
    assert b"hunter2" not in keys.connection().get(keys.class_mirror(hall.id))
    shown = play(hall, "kubectl get secret db -o jsonpath='{.data.password}' | base64 -d")
    assert shown["terminal"][-1]["output"] == "hunter2"


def test_a_scene_shows_its_output_and_its_failures() -> None:
    hall = Hall()
    assert play(hall, "power-off worker-3")["panel"] == ""
    shown = play(hall, "power-off worker-9")
    assert shown["panel"] == "terminal" and "worker-9" in shown["terminal"][-1]["output"]
    shown = play(
        hall,
        "cat menu",
        "kubectl apply -f=menu",
        "kubectl create configmap copy --from-file=./menu",
        "kubectl apply -f missing.yaml",
        "kubectl edit deployment web",
        menu=MENU,
    )
    outputs = [each["output"] for each in shown["terminal"][1:]]
    assert outputs[:3] == [MENU.strip(), "configmap/menu created", "configmap/copy created"]
    assert "missing.yaml" in outputs[3]
    assert [each["failed"] for each in shown["terminal"][1:]] == [False] * 3 + [True] * 2


def test_a_watch_streams_until_the_next_command_and_a_reset_silences_it() -> None:
    hall = Hall()
    (watch,) = play(hall, "kubectl get configmaps -w &")["terminal"]
    assert watch["running"] and "late" not in watch["output"]
    background, watch, created = play(hall, "kubectl get pods -w", "kubectl create cm late")[
        "terminal"
    ]
    assert background["running"] and "late" in background["output"]
    assert watch["output"].endswith("^C") and not (watch["running"] or watch["failed"])
    assert created["output"] == "configmap/late created"
    mirror_store.reset(hall.id)
    assert len(play(hall, "kubectl create cm later")["terminal"]) == 1


def test_only_the_instructor_gets_the_lab_page_and_only_our_site_may_frame_it() -> None:
    hall = Hall()
    page = hall.browser.get(f"/class/{hall.id}/lab")
    assert "frame-ancestors 'self'" in page["Content-Security-Policy"]
    console = hall.browser.get(f"/class/{hall.id}/console")
    assert "frame-ancestors 'none'" in console["Content-Security-Policy"]
    for browser in (hall.join("Ada"), a_browser()):
        assert browser.get(f"/class/{hall.id}/lab?k={hall.room.secret}").status_code == 404


async def test_screens_get_the_whole_mirror_and_then_its_changes() -> None:
    hall = await sync_to_async(Hall)()
    student = await sync_to_async(hall.join)("Ada")

    async def connect(role: str, browser: Client) -> Socket:
        cookie = "; ".join(f"{name}={each.value}" for name, each in browser.cookies.items())
        headers = [(b"origin", b"http://localhost"), (b"cookie", cookie.encode())]
        socket = Socket(application, f"/ws/class/{hall.id}?as={role}", headers=headers)
        assert (await socket.connect())[0]
        return socket

    console = await connect(INSTRUCTOR, hall.browser)
    await console.send_json_to({"do": "mirror", "id": "1", "view": "apps"})
    await heard(console, "done")
    screens = [await connect(LEARNER, student), await connect(PROJECTOR, hall.browser)]
    for screen in screens:
        first = await heard(screen, "mirror")
        assert (first["view"], first["terminal"]) == ("apps", [])
        await screen.send_json_to({"do": "mirror", "id": "2", "typing": "boo"})
        assert (await heard(screen, "done", "refused"))["reason"]["key"] == "not-allowed"
    await console.send_json_to({"do": "mirror", "id": "3", "typing": "kub"})
    for screen in screens:
        assert await heard(screen, "mirror") == {"t": "mirror", "typing": "kub"}
    for socket in (console, *screens):
        await socket.disconnect()
