"""Bodies of requests are bounded before anything reads them."""

import json

import pytest
from channels.testing import HttpCommunicator
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from clusterlab.asgi import application
from clusterlab.content.sheets.limits import SHEET_LETTERS_MAX
from clusterlab.labs import limits, protocol
from clusterlab.labs.body_limit import limit_for
from simulation.kernel.reasons import Refused
from tests.support.server.request_bodies import asked
from tests.support.server.running import PATIENCE_S

pytestmark = pytest.mark.django_db(transaction=True)


async def test_a_body_that_says_it_is_large_is_not_read() -> None:
    assert await asked(b"300000000", [b"x" * 1_000] * 3) == (413, 0)
    assert await asked(b"-1", [b"x"]) == (413, 0)


async def test_a_body_that_does_not_say_how_large_it_is_is_counted(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(limits, "BODY_BYTES_MAX", 2_500)

    assert await asked(None, [b"x" * 1_000] * 9) == (413, 3)


async def test_a_form_reaches_the_site() -> None:
    status, taken = await asked(b"2000", [b"x" * 1_000] * 2)

    assert status != 413
    assert taken == 2


async def test_the_longest_korean_cue_sheet_fits_into_a_request_to_teach_only() -> None:
    sheet = "가".encode() * SHEET_LETTERS_MAX
    length = str(len(sheet)).encode()

    assert (await asked(length, [sheet], "/teach"))[0] != 413
    assert (await asked(length, [sheet], "/join"))[0] == 413
    assert (await asked(None, [sheet] * 3, "/teach"))[0] == 413


async def refusal(path: str, **headers: str) -> str:
    """Post three megabytes, and return the body of the refusal."""
    fields = {"host": "localhost", "content-length": "3000000", **headers}
    encoded = [(name.replace("_", "-").encode(), text.encode()) for name, text in fields.items()]
    request = HttpCommunicator(application, "POST", path, b"x" * 3_000_000, encoded)
    response = await request.get_response(PATIENCE_S)
    await request.wait(PATIENCE_S)
    assert response["status"] == 413
    return response["body"].decode()


async def test_a_large_upload_gets_a_translated_page_with_its_limit_and_a_way_back() -> None:
    path, people = "/teach/courses/a/people/import", "http://localhost/teach/courses/a/people"

    page = await refusal(path, accept="text/html", accept_language="ko", referer=people)
    from_elsewhere = await refusal(path, accept="text/html", referer="http://other.example/")

    assert "2 MiB까지" in page and f'href="{people}"' in page
    assert "The limit here is 2 MiB." in from_elsewhere and "other.example" not in from_elsewhere


async def test_a_script_gets_the_limit_as_json() -> None:
    answer = json.loads(await refusal("/lesson/a/act", accept="*/*"))

    assert "64 KiB" in answer["error"]
    assert answer["refused"]["params"] == {"size_bytes": 3_000_000, "limit_bytes": 64 * 1024}


def test_the_test_client_has_the_servers_limits(db) -> None:
    def post(path: str, size: int) -> int:
        return Client().post(path, b"x" * size, "application/json").status_code

    for path in ("/lesson/a/act", "/on-call/runs/a/act", "/teach"):
        assert post(path, limit_for(path)) != 413
        assert post(path, limit_for(path) + 1) == 413


def test_too_many_files_get_a_page_with_the_limit_and_no_traceback(admin_user, caplog) -> None:
    browser = Client(enforce_csrf_checks=True)
    browser.force_login(admin_user)
    browser.get("/teach/tasks")
    files = [SimpleUploadedFile(f"{number}.yaml", b"a: 1") for number in range(112)]

    response = browser.post("/teach/tasks/import", {"files": files}, HTTP_ACCEPT="text/html")

    assert response.status_code == 413
    assert "up to 100 files at a time" in response.content.decode()
    assert "Traceback" not in caplog.text
    assert browser.get("/", HTTP_HOST="not a host").status_code == 400


@pytest.mark.parametrize(("method", "path"), [("get", "/on-call"), ("post", "/join")])
def test_too_many_fields_get_a_page_with_the_limit_and_no_traceback(
    method: str, path: str, caplog
) -> None:
    browser = Client(enforce_csrf_checks=True)
    browser.get("/")
    fields = "&".join(f"f{number}=" for number in range(1_501))
    url, body = (f"{path}?{fields}", "") if method == "get" else (path, fields)

    response = browser.generic(
        method.upper(), url, body, "application/x-www-form-urlencoded", HTTP_ACCEPT="text/html"
    )

    assert response.status_code == 400
    assert "up to 1500 fields" in response.content.decode()
    assert "Traceback" not in caplog.text


def nested_poll(depth: int) -> str:
    return '{"do": "poll", "x": ' + "[" * (depth - 1) + "]" * (depth - 1) + "}"


@pytest.mark.parametrize(
    ("depth", "status"),
    [(limits.JSON_DEPTH_MAX, 200), (limits.JSON_DEPTH_MAX + 1, 400), (30_000, 400)],
)
def test_json_that_is_nested_too_deeply_gets_a_400(client: Client, depth: int, status: int) -> None:
    client.post("/lesson/a-node-dies/start")

    response = client.post("/lesson/a-node-dies/act", nested_poll(depth), "application/json")

    assert response.status_code == status


@pytest.mark.parametrize("depth", [limits.JSON_DEPTH_MAX + 1, 5_000])
def test_a_socket_refuses_json_that_is_nested_too_deeply(depth: int) -> None:
    with pytest.raises(Refused, match="message-malformed"):
        protocol.parse_frame(nested_poll(depth), None)
