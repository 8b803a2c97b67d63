"""A check reports ClusterLab's own errors in the instructor's language, and real tools' errors as they are."""

import re

import pytest
from django.utils import translation

from clusterlab.content.sheets.checker import check
from clusterlab.content.sheets.manifest_checker import check_manifest

ENGLISH_PHRASE = re.compile(r"[a-z]+ [a-z]+ [a-z]+|unknown [a-z]+")


def report(line: str) -> str:
    with translation.override("ko"):
        (problem,) = check(f"cue\n{line}\nwait 1s\n", {})
    return problem.text


@pytest.mark.parametrize(
    ("line", "named"),
    [
        ("power-off", "power-off NODE"),
        ("leak report lots", '"lots"'),
        ("power-on worker-1", "worker-1"),
        ("load 999999999/s http://shop.local/", "999999999"),
        ("kubectl edit deploy web", "대화형"),
        ("until pods(", "괄호"),
        ('until frob("a")', "frob"),
        ('until pods("web").frob', "frob"),
        ("until frob > 1", "frob"),
        ("until pods(1, 2) == 1", "pods()"),
        ('until 1 + "a" == 2', "종류"),
    ],
)
def test_clusterlabs_own_error_is_korean(line: str, named: str) -> None:
    text = report(line)
    assert named in text and not ENGLISH_PHRASE.search(text)


def test_what_kubectl_prints_stays_english() -> None:
    assert 'Error from server (NotFound): pods "nope" not found' in report("kubectl get pod nope")
    assert report("kubectl frob") == 'error: unknown command "frob" for "kubectl"'


def test_a_manifest_that_is_not_an_object_is_explained_in_korean() -> None:
    with translation.override("ko"):
        assert "오브젝트" in check_manifest("a.yaml", "- a")[0].text
