"""Every route says what an exam does to it."""

import pytest
from django.urls import URLResolver, get_resolver, resolve

from clusterlab.asgi import sockets
from clusterlab.exam_rules import rule_of
from tests.support.server.candidate import Candidate


def list_routes(routes):
    for each in routes:
        yield from list_routes(each.url_patterns) if isinstance(each, URLResolver) else [each]


def test_every_route_declares_whether_an_exam_closes_it():
    routes = list(list_routes([get_resolver(), *sockets]))

    assert {"lesson/<str:name>", "on-call", "ws/lab/<str:lab_id>"} <= {
        str(each.pattern) for each in routes
    }
    assert [str(each.pattern) for each in routes if rule_of(each) is None] == []


@pytest.mark.django_db(transaction=True)
def test_an_exam_closes_a_route_without_a_rule(monkeypatch):
    client = Candidate("exam").client
    assert client.get("/gallery").status_code == 200

    monkeypatch.delattr(resolve("/gallery").tried[-1][-1], "exam_rule")

    assert client.get("/gallery").status_code == 409
