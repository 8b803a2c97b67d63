"""What the instructor's dashboard is told about a student's lab."""

from clusterlab.runtime.messaging.status_reports import Reporter


def test_visiting_different_pages_is_not_repeating_a_command():
    reporter = Reporter("lab")
    for url in ("shop.local/", "shop.local/orders"):
        reporter.acted({"do": "visit", "navigation": {"url": url}}, is_refused=False)
    reporter.has_news(0, failing=0, near={})
    assert reporter.row["last"]["n"] == 1
    assert reporter.row["last"]["act"]["url"] == "shop.local/orders"


def test_an_error_is_reported_until_the_next_command() -> None:
    reporter, apply = Reporter("lab"), {"do": "kubectl", "argv": ["kubectl", "apply", "-f", "a"]}
    lines = [{"stream": "stderr", "text": text} for text in ("Warning: old", "error: invalid")]
    reporter.acted(apply, is_refused=False)
    reporter.answered({"ask": "session"}, {"exit_code": 1, "lines": lines, "problems": []})
    reporter.has_news(0, failing=0, near={})
    assert reporter.row["error"] == "error: invalid"

    reporter.acted(apply, is_refused=False)
    reporter.has_news(1, failing=0, near={})
    assert reporter.row["error"] == ""


def test_the_coachs_lookup_does_not_replace_the_students_command():
    reporter = Reporter("lab")
    reporter.answered({"ask": "line", "line": "kubectl get pod x"}, {"status": 1, "stderr": "No"})
    reporter.answered({"ask": "line", "line": "kubectl get pods -A", "is_lookup": True}, {})
    reporter.has_news(0, failing=0, near={})
    assert (reporter.row["last"]["line"], reporter.row["error"]) == ("kubectl get pod x", "No")
