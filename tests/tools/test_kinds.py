"""docs/kinds.md matches the code, and the terminal points out kinds that are only stored."""

from tests.support.engine.terminals import a_lab, typed
from tools import kinds

KEPT = """
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: a}
"""


def test_the_kinds_page_is_up_to_date() -> None:
    assert kinds.PAGE.read_text(encoding="utf-8") == kinds.render_page()


def test_a_stored_only_kind_gets_a_note_and_an_unknown_kind_is_rejected() -> None:
    lab = a_lab()
    unknown = KEPT.replace("ValidatingAdmissionPolicy", "Nonsense")

    kept = typed(lab, "kubectl apply -f f.yaml", {"f.yaml": KEPT})
    refused = typed(lab, "kubectl apply -f f.yaml", {"f.yaml": unknown})

    assert "doesn't simulate ValidatingAdmissionPolicy objects" in kept.stderr
    assert 'no matches for kind "Nonsense"' in refused.stderr
