"""The instructor's home page and library: demos, rehearsals, class names and files."""

import unicodedata
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from clusterlab.classroom import creation, limits
from clusterlab.classroom.library import storage
from clusterlab.classroom.models import Classroom, LibraryFile
from clusterlab.classroom.sheet_loader import load_sheet
from clusterlab.jobs import worker
from clusterlab.jobs.models import HEAVY
from clusterlab.labs import limits as web_limits
from tests.support.server.classroom import a_browser, an_instructor

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
SHEET, MANIFEST = LibraryFile.SHEET, LibraryFile.MANIFEST
JSON = {"Accept": "application/json"}
CONFIG = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: greeting\n"


@pytest.fixture
def instructor(settings: Any) -> tuple[Any, Client]:
    settings.PASSWORD_HASHERS = ["django.contrib.auth.hashers.MD5PasswordHasher"]
    return an_instructor()


@pytest.fixture
def user(instructor: tuple[Any, Client]) -> Any:
    return instructor[0]


@pytest.fixture
def browser(instructor: tuple[Any, Client]) -> Client:
    return instructor[1]


def page(browser: Client, path: str = "/teach") -> str:
    return browser.get(path).content.decode()


def upload(browser: Client, files: dict[str, bytes]) -> str:
    uploads = [SimpleUploadedFile(name, content) for name, content in files.items()]
    return page(browser, browser.post("/teach/library/upload", {"files": uploads}).url)


def stored() -> dict[str, tuple[str, str]]:
    return {each.name: (each.kind, each.text) for each in LibraryFile.objects.all()}


def check(browser: Client, file: LibraryFile) -> list[tuple[int, str]]:
    answer = browser.post(f"/teach/library/{file.id}/check")
    return [(each["line"], each["severity"]) for each in answer.json()["problems"]]


# --- classes


def test_a_demo_starts_at_once_and_is_named_in_both_languages(browser: Client) -> None:
    answer = browser.post("/teach", {"what": "demo:default", "names": "real"})

    room = Classroom.objects.get()
    assert answer.url == f"/class/{room.id}/console"
    assert room.started_at and room.code and room.poster and room.names == "real"
    assert load_sheet(room).is_demo
    assert load_sheet(room).title == {"en": "Demo: The shop", "ko": "데모: 가게"}
    assert 'value="real" checked' in page(browser)


def test_a_scenario_waits_for_students_and_an_unknown_one_is_refused(browser: Client) -> None:
    assert browser.post("/teach", {"what": "scenario:large"}).status_code == 302
    assert Classroom.objects.get().started_at is None
    assert browser.post("/teach", {"what": "demo:nothing"}).status_code == 400


def test_a_class_can_be_renamed_and_an_empty_name_restores_its_title(browser: Client) -> None:
    browser.post("/teach", {"what": "demo:default"})
    rename = f"/class/{Classroom.objects.get().id}/rename"

    assert browser.post(rename, {"title": " Week <1> ", "back": "results"}).url.endswith("/results")
    assert browser.post(rename, {"title": "x" * 101}).status_code == 400
    assert an_instructor("lee")[1].post(rename, {"title": "Mine"}).status_code == 404
    assert "<b>Week &lt;1&gt;</b>" in page(browser)

    browser.post(rename, {"title": ""})
    assert "<b>Demo: The shop</b>" in page(browser)


def test_rehearsals_are_private_and_only_the_latest_are_kept(
    browser: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(limits, "CLASSES_MAX", 1)
    monkeypatch.setattr(limits, "REHEARSALS_MAX", 2)

    consoles = [browser.post("/teach/rehearse", {"what": "sheet:a-node-dies"}).url for _ in "abc"]

    assert [browser.get(each).status_code for each in consoles] == [404, 200, 200]
    assert all(room.started_at and room.code is None for room in Classroom.objects.all())
    assert "/console" not in page(browser)
    assert browser.post("/teach", {"what": "demo:default"}).status_code == 302
    assert browser.post("/teach/rehearse", {"what": "demo:default"}).status_code == 302


def test_the_results_of_an_ended_rehearsal_delete_it(browser: Client, user: Any) -> None:
    room = creation.open_rehearsal(user, "cue\n")
    assert browser.get(f"/class/{room.id}/results").status_code == 200

    Classroom.objects.update(ended_at=room.begun_at)

    assert browser.get(f"/class/{room.id}/results").url == "/teach#library"
    assert not Classroom.objects.exists()


def test_opening_classes_is_rate_limited_per_instructor(
    browser: Client, monkeypatch: pytest.MonkeyPatch, clock: object
) -> None:
    monkeypatch.setattr(limits, "CLASSES_PER_HOUR", 1)
    demo = {"what": "demo:default"}

    assert browser.post("/teach", demo).status_code == 302
    assert browser.post("/teach/rehearse", demo).status_code == 429
    assert an_instructor("lee")[1].post("/teach", demo).status_code == 302


def test_a_class_keeps_the_name_and_manifests_of_its_sheet(browser: Client, user: Any) -> None:
    storage.add_file(user, MANIFEST, "greeting.yaml", CONFIG)
    file = storage.add_file(user, SHEET, "Week 1", "cue\nkubectl apply -f greeting.yaml\n")

    browser.post("/teach", {"what": f"library:{file.id}"})
    LibraryFile.objects.all().delete()

    room = Classroom.objects.get()
    assert room.title == "Week 1"
    assert load_sheet(room).cues[0].parts[0].files == {"greeting.yaml": CONFIG}


def test_teaching_a_broken_sheet_leads_to_its_errors(browser: Client, user: Any) -> None:
    file = storage.add_file(user, SHEET, "Week 1", "cue\npowerof worker-3\n")

    answer = browser.post("/teach", {"what": f"library:{file.id}"})

    assert answer.url == f"/teach/library/{file.id}#check"
    assert "Fix the errors" in page(browser, answer.url)
    assert not Classroom.objects.exists()


def test_a_sheet_with_warnings_opens_and_the_console_reports_them_once(browser: Client) -> None:
    text = "cue\nask Who?\nanswer a Me\nanswer b You\nright c\n"

    console = browser.post("/teach", {"what": "file", "text": text}).url

    report = browser.get(console).context["sheet_warnings"]
    assert [(each["line"], each["severity"]) for each in report["problems"]] == [(5, "warning")]
    assert browser.get(console).context["sheet_warnings"] is None


def test_an_error_keeps_its_line_number_when_manifests_are_attached(
    browser: Client, user: Any
) -> None:
    storage.add_file(user, MANIFEST, "greeting.yaml", CONFIG)
    text = "cue\nkubectl apply -f greeting.yaml\npowerof worker-3\n"

    answer = browser.post("/teach", {"what": "file", "text": text})

    assert answer.status_code == 400 and "3: Unknown command" in answer.content.decode()


# --- files


def test_uploads_are_sorted_by_kind_and_each_failure_is_explained(browser: Client) -> None:
    korean, inline = "cue\nnote 안녕하세요\n", f"cue\nfile a.yaml <<END\n{CONFIG}END\n"
    files = {
        unicodedata.normalize("NFD", "첫 수업.txt"): korean.replace("\n", "\r\n").encode("cp949"),
        "wide.txt": korean.encode("utf-16"),
        "inline": inline.encode(),
        "broken.txt": b"powerof",
        "config.txt": CONFIG.encode(),
        "broken.yml": b"a: [",
        "slides.pptx": b"PK\x03\x04\x00\x00",
        "blank.txt": b"\n",
        "long.txt": b"x" * (limits.LIBRARY_FILE_LETTERS_MAX + 1),
    }

    home = upload(browser, files)

    assert stored() == {
        "첫 수업": (SHEET, korean),
        "wide": (SHEET, korean),
        "inline": (SHEET, inline),
        "broken": (SHEET, "powerof"),
        "config.txt": (MANIFEST, CONFIG),
        "broken.yml": (MANIFEST, "a: ["),
    }
    assert "slides.pptx: This isn’t a plain text file" in home
    assert "blank.txt: The file is empty" in home
    assert "long.txt: The file is too long" in home


def test_the_largest_upload_and_the_longest_file_fit_into_a_request() -> None:
    longest = len("가".encode()) * limits.LIBRARY_FILE_LETTERS_MAX

    assert longest < limits.UPLOAD_BYTES_MAX < web_limits.LIBRARY_BODY_BYTES_MAX - 30_000


def test_a_full_library_refuses_more_files(
    browser: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(limits, "LIBRARY_FILES_MAX", 1)

    assert "b.txt: Your library is full" in upload(browser, {"a.txt": b"cue", "b.txt": b"cue"})
    assert list(stored()) == ["a"]


def test_taken_names_are_numbered(user: Any) -> None:
    def twice(kind: str, name: str) -> str:
        return [storage.add_file(user, kind, name, "").name for _ in "ab"][1]

    assert twice(SHEET, "Week\n1") == "Week 1 (2)"
    assert twice(MANIFEST, "web.yaml") == "web-2.yaml"
    assert twice(SHEET, "x" * 200) == "x" * 96 + " (2)"


def test_a_stale_tab_cannot_save_over_a_newer_version(browser: Client, user: Any) -> None:
    file = storage.add_file(user, SHEET, "Week 1", "cue\n")
    url, version = f"/teach/library/{file.id}", storage.version_of(file)

    assert browser.post(url, {"text": "cue 1\r\n", "version": version}).status_code == 302
    stale = browser.post(url, {"text": "cue 2\n", "version": version})
    assert stale.status_code == 409 and "cue 2" in stale.content.decode()
    assert stored()["Week 1"][1] == "cue 1\n"

    version = browser.post(url, {"text": "cue 2\n"}, headers=JSON).json()["version"]
    browser.post(url, {"text": "cue 2\n", "version": version}, headers=JSON)
    assert stored()["Week 1"][1] == "cue 2\n"


def test_a_file_can_be_duplicated_renamed_downloaded_and_deleted(
    browser: Client, user: Any
) -> None:
    original = f"/teach/library/{storage.add_file(user, SHEET, 'Week 1', 'cue').id}"
    copy = browser.post(f"{original}/duplicate").url

    browser.post(f"{copy}/rename", {"name": "Week 1"})
    assert "You already have a file named" in page(browser)
    browser.post(f"{copy}/rename", {"name": 'a/"b"'})
    browser.post(f"{original}/delete")

    assert stored() == {'a-"b"': (SHEET, "cue")}
    download = browser.get(f"{copy}/download")
    assert download["Content-Disposition"] == r'attachment; filename="a-\"b\".txt"'
    assert download.content == b"cue"


def test_only_the_owner_can_reach_a_file(browser: Client, user: Any) -> None:
    sheet = storage.add_file(user, SHEET, "Week 1", "cue\n")
    storage.add_file(user, MANIFEST, "greeting.yaml", CONFIG)
    url, other = f"/teach/library/{sheet.id}", an_instructor("lee")[1]

    for client, status in ((other, 404), (a_browser(), 302)):
        for path in ("", "/text", "/notes", "/download"):
            assert client.get(url + path).status_code == status
        for path in ("", "/check", "/rename", "/duplicate", "/delete"):
            assert client.post(url + path, {"name": "x", "text": "x"}).status_code == status
    assert other.post("/teach", {"what": f"library:{sheet.id}"}).status_code == 400
    assert other.post("/teach/library/copy", {"what": f"library:{sheet.id}"}).status_code == 404
    assert other.get("/teach/library/manifests").json() == {"manifests": []}
    (listed,) = browser.get("/teach/library/manifests").json()["manifests"]
    assert browser.get(listed["url"]).json()["text"] == CONFIG


def test_a_lesson_has_notes_and_can_be_copied_and_taught(browser: Client) -> None:
    assert "/teach/notes/lesson/a-node-dies" in page(browser)
    assert browser.get("/teach/notes/lesson/a-node-dies").status_code == 200

    editor = browser.post("/teach/library/copy", {"what": "lesson:a-node-dies"}).url

    assert "# lesson: a-node-dies" in page(browser, editor)
    assert browser.get(f"{editor}/notes").status_code == 200
    what = f"library:{LibraryFile.objects.get().id}"
    assert browser.post("/teach", {"what": what}).url.endswith("/console")


@pytest.mark.parametrize(
    ("old", "new", "problems"),
    [
        ("", "", []),
        ("  selector", "\tselector", [(7, "error")]),
        ("replicas: 2", "replica: 2", [(6, "error")]),
        ("replicas: 2", "replicas: -1", [(6, "error")]),
        ("apps/v1", "v1", [(1, "error")]),
        ("Deployment", "Widget", [(2, "warning")]),
    ],
)
def test_checking_a_manifest_names_the_line(
    browser: Client, old: str, new: str, problems: list[tuple[int, str]]
) -> None:
    browser.post("/teach/library/new", {"kind": "manifest"})
    file = LibraryFile.objects.get()
    LibraryFile.objects.update(text=file.text.replace(old, new))

    assert check(browser, file) == problems


def test_checking_the_starter_sheet_finds_only_an_added_mistake(browser: Client) -> None:
    editor = browser.post("/teach/library/new", {"kind": "sheet"}).url
    text = LibraryFile.objects.get().text + "power-off worker-9\n"
    LibraryFile.objects.update(text=text)

    url = browser.post(f"{editor}/check").json()["url"]
    waiting = browser.get(url)
    assert (waiting.status_code, waiting.json()) == (202, {"place": 1})
    worker.run_next(HEAVY)

    assert [each["line"] for each in browser.get(url).json()["problems"]] == [text.count("\n")]
