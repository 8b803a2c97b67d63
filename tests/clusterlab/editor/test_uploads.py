"""The server decodes the files that a learner adds to a lab."""

import json
from base64 import b64encode

import pytest
from django.test import Client

from clusterlab.labs.body_limit import limit_for
from simulation.lab.limits import FILES_BYTES_MAX

pytestmark = pytest.mark.django_db
URL = "/editor/decode"


def body(content: bytes) -> str:
    return json.dumps({"content": b64encode(content).decode()})


def decode(content: bytes) -> dict[str, str]:
    return Client().post(URL, body(content), "application/json").json()


@pytest.mark.parametrize(
    ("word", "encoding"),
    [
        *(("가", each) for each in ("utf-8", "utf-8-sig", "utf-16", "cp949")),
        *((each, "cp1252") for each in ("Größe", "it’s")),
    ],
)
def test_a_file_reads_the_same_however_windows_saved_it(word, encoding):
    text = f"kind: ConfigMap\ndata:\n  text: {word}\n"

    assert decode(text.replace("\n", "\r\n").encode(encoding)) == {"text": text}


def test_an_empty_file_is_text():
    assert decode(b"") == {"text": ""}


@pytest.mark.parametrize(
    ("content", "cause"),
    [
        (b"PK\3\4\0\0", "Only text files"),
        (b"\0", "Only text files"),
        (b"a long line of text, and then a zero byte\0", "Only text files"),
        (b"name: \x81\n", "which text encoding"),
    ],
)
def test_a_refusal_names_its_cause(content, cause):
    assert cause in decode(content)["error"]


def test_a_malformed_request_is_refused():
    response = Client().post(URL, {"content": "?"}, "application/json")

    assert response.status_code == 400 and "content" in response.json()["error"]


def test_the_largest_file_fits_in_a_request():
    assert len(body(b"a" * FILES_BYTES_MAX)) <= limit_for(URL)
