"""What learners type into their phones leads to this site, however it was started."""

from typing import Any

import pytest
from django.test import RequestFactory

from clusterlab.classroom.views import join_url
from clusterlab.start_command import VARIABLES

AT_HOME = "localhost:8000"
LAPTOP = ["localhost", "127.0.0.1", "192.168.0.24", "kims-laptop", "kims-laptop.local"]


@pytest.mark.parametrize(
    ("came_by", "environ", "names", "address"),
    [
        ("lab.example", {}, ["lab.example"], "http://lab.example"),
        (AT_HOME, {}, LAPTOP, ""),
        (AT_HOME, {"HOST": "0.0.0.0"}, LAPTOP, "http://192.168.0.24:8000"),
        (AT_HOME, {"HOST": "0.0.0.0"}, ["localhost", "kims-laptop"], ""),
        # In containers, where the names are what the school has written down.
        (AT_HOME, {"HOST": "0.0.0.0", "ALLOWED_HOSTS": "localhost"}, ["localhost"], ""),
        (
            AT_HOME,
            {"HOST": "0.0.0.0", "ALLOWED_HOSTS": "…"},
            ["localhost", ".example", "lab.example"],
            "http://lab.example:8000",
        ),
    ],
)
def test_phones_get_an_address_that_they_can_reach_or_none(
    monkeypatch: pytest.MonkeyPatch,
    settings: Any,
    came_by: str,
    environ: dict[str, str],
    names: list[str],
    address: str,
) -> None:
    for name in ("HOST", "ALLOWED_HOSTS"):
        monkeypatch.setenv(name, environ.get(name, ""))
    settings.ALLOWED_HOSTS = names

    request = RequestFactory().get("/", headers={"host": came_by})

    assert join_url.site_url(request) == address


def test_an_instructor_reads_how_this_server_lets_phones_in(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    for name in VARIABLES:
        monkeypatch.delenv(name, raising=False)
    assert join_url.lan_setup_hint() == "HOST=0.0.0.0 make run"

    monkeypatch.setenv("HOST", "127.0.0.1")
    monkeypatch.setenv("PORT", "8001")
    assert join_url.lan_setup_hint() == "HOST=0.0.0.0 PORT=8001 make run"

    monkeypatch.setenv("HOST", "0.0.0.0")
    assert join_url.lan_setup_hint().startswith("ALLOWED_HOSTS=")
