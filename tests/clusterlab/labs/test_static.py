"""Files of the page arrive whole, compressed or not, and Django is asked for nothing but pages."""

import shutil
import zlib
from pathlib import Path
from typing import Any

import pytest
from asgiref.testing import ApplicationCommunicator
from django.conf import settings
from django.core.management import call_command
from django.test import override_settings

from clusterlab.labs.static_files import StaticFilesMiddleware
from tests.support.server.running import PATIENCE_S

pytestmark = pytest.mark.slow

STATIC = Path(settings.BASE_DIR, "static")
LARGEST = max(STATIC.rglob("*.js"), key=lambda path: path.stat().st_size)


async def django(scope: Any, receive: Any, send: Any) -> None:
    """Stand in for Django."""
    await send({"type": "http.response.start", "status": 204, "headers": []})
    await send({"type": "http.response.body", "body": b"a page"})


async def asked(
    files: StaticFilesMiddleware, path: str, **headers: str
) -> tuple[int, dict[str, str], bytes]:
    """Return status, headers and body of an answer."""
    named = [(name.replace("_", "-").encode(), value.encode()) for name, value in headers.items()]
    scope = {"type": "http", "method": "GET", "path": path, "headers": named}
    client = ApplicationCommunicator(files, scope)
    begins, body = await client.receive_output(PATIENCE_S), await client.receive_output(PATIENCE_S)
    found = {name.decode(): value.decode() for name, value in begins["headers"]}
    return begins["status"], found, body["body"]


@pytest.mark.parametrize("collected", [False, True])
@pytest.mark.parametrize("encoding", ["identity", "gzip"])
async def test_a_file_arrives_whole(collected: bool, encoding: str, tmp_path: Path) -> None:
    source = tmp_path / "static"
    source.mkdir()
    shutil.copy(LARGEST, source)
    with override_settings(
        STATICFILES_DIRS=[source],
        STATIC_ROOT=tmp_path / "root",
        SERVESTATIC_USE_FINDERS=not collected,
    ):
        if collected:
            call_command("collectstatic", interactive=False, verbosity=0)
        files = StaticFilesMiddleware(django)

    status, headers, content = await asked(
        files, f"/static/{LARGEST.name}", accept_encoding=encoding
    )

    assert status == 200
    if headers.get("content-encoding") == "gzip":
        # One member only: browsers read no further than the first.
        content, rest = _first_member(content)
        assert rest == b""
    assert (encoding, collected) != ("gzip", True) or "content-encoding" in headers
    assert content == LARGEST.read_bytes()
    assert headers["x-content-type-options"] == "nosniff"


async def test_a_browser_that_has_a_file_is_not_sent_it_again() -> None:
    files, path = StaticFilesMiddleware(django), f"/static/{LARGEST.relative_to(STATIC)}"
    _, headers, _ = await asked(files, path)

    status, _, content = await asked(files, path, if_none_match=headers["etag"])

    assert (status, content) == (304, b"")


async def test_a_file_with_a_content_hash_is_cached_forever() -> None:
    files = StaticFilesMiddleware(django)

    kept = [
        (await asked(files, f"/static/{path.relative_to(STATIC)}"))[1]["cache-control"]
        for path in (next((STATIC / "vendor").glob("*.js")), STATIC / "js" / "words.js")
    ]

    assert ["immutable" in each for each in kept] == [True, False]


async def test_django_handles_everything_else() -> None:
    for path in ("/", "/lab/x", "/static/", "/static/../manage.py", "/static/no-such-file.js"):
        assert await asked(StaticFilesMiddleware(django), path) == (204, {}, b"a page")


def _first_member(content: bytes) -> tuple[bytes, bytes]:
    reader = zlib.decompressobj(16 + zlib.MAX_WBITS)
    whole = reader.decompress(content)
    return whole, reader.unused_data
