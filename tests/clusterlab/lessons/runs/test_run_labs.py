"""The lesson files that the server sends to a lab along with a solution."""

from clusterlab.content.lessons.registry import course_lessons
from clusterlab.lessons.runs.run_labs import build_lines_payload

APPLY = "kubectl apply -f cart.yaml"


def test_a_solution_gets_the_files_that_it_names_unless_it_writes_them() -> None:
    lesson = course_lessons()["you-only-say-how-many"]
    write = "cat > cart.yaml <<EOF\nkind: Deployment\nEOF"

    assert list(build_lines_payload(lesson, [APPLY])["files"]) == ["cart.yaml"]
    assert build_lines_payload(lesson, [write, APPLY])["files"] == {}
