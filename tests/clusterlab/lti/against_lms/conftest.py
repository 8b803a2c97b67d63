"""Fixtures for tests against the test LMS. It's a real server, and ClusterLab runs in the test's process."""

import contextlib

import pytest

from clusterlab.lti import limits
from clusterlab.lti.models import Platform
from tests.clusterlab.lti.against_lms.visitor import TOOL_URL, Visitor
from tests.lms.process import Lms
from tests.lms.tls import TOOL_HOST
from tests.support.server.running import PATIENCE_S
from tools.machine import find_lms_python


@pytest.fixture(scope="session")
def lms_process(tmp_path_factory):
    if find_lms_python() is None:
        pytest.skip("The test LMS isn't installed")
    with contextlib.closing(Lms(tmp_path_factory.mktemp("lms"), TOOL_URL)) as lms:
        yield lms


@pytest.fixture
def lms(lms_process, db, settings, monkeypatch):
    """An empty LMS. It knows ClusterLab's keys, and its first client is registered."""
    lms = lms_process
    settings.ALLOWED_HOSTS = [TOOL_HOST]
    monkeypatch.setattr(limits, "TIMEOUT_S", PATIENCE_S)
    for name, value in lms.certificates.environ.items():
        monkeypatch.setenv(name, value)
    lms.switch(reset=True)
    lms.request("POST", "/tool-keys", json=Visitor(lms, "").get("/lti/jwks").json())
    Platform.objects.create(**lms.registration())
    return lms


@pytest.fixture
def instructor(lms):
    """An instructor who has added a task to the LMS and opened it."""
    visitor = Visitor(lms, "instructor-01")
    visitor.pick()
    visitor.open()
    return visitor


@pytest.fixture
def student(lms, instructor):
    return Visitor(lms, "student-01")
