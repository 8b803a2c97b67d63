"""Fixtures for tests that point the real kubectl, Helm and Python clients at real ClusterLab processes."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.clients.computer import Computer
from tests.clusterlab.conftest import house, shared_house  # noqa: F401 (fixtures)
from tests.support.server.running import House, Viewer, Visitor
from tools.machine import find_clients


@pytest.fixture(scope="session", autouse=True)
def clients_installed() -> None:
    if find_clients() is None:
        pytest.skip(
            "kubectl and Helm are missing. Install micromamba, and run python -m tools.machine."
        )


@pytest.fixture
def page(house: House) -> Viewer:  # noqa: F811
    """The owner's page of a new default lab. Use `page.ask` to click, as in {"do": "power-off", …}."""
    viewer = house.open_lab()
    viewer.until(lambda message: message["t"] == "snapshot")
    return viewer


@pytest.fixture
def computer(page: Viewer, tmp_path: Path) -> Iterator[Computer]:
    """A computer that is connected to that lab, which runs at 12x so that tests wait less."""
    page.ask({"pace": {"speed": 12}})
    connected = Computer(tmp_path, Visitor(page.house.url("")).kubeconfig(page.lab, page.secret))
    yield connected
    connected.close()
