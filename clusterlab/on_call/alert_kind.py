"""An assigned alert, as a kind of exercise. Its grade comes from the lab's journal and the stored answer.

The page reports the lines, so they only count as the evidence in that answer, and never as a repair.
"""

from collections.abc import Callable

from django.http import HttpRequest, HttpResponse

from clusterlab.content.alerts.as_task import grade_verdicts
from clusterlab.content.alerts.judge import judge
from clusterlab.content.alerts.opening import open_case
from clusterlab.content.tasks.grader import Grade
from clusterlab.content.tasks.schema import ALERT_PREFIX, Task
from clusterlab.on_call import labs, views
from clusterlab.on_call.answers import list_blamed
from clusterlab.on_call.graded import UNANSWERED
from clusterlab.on_call.models import Investigation
from clusterlab.practice.kinds import Kind, Opened, register
from clusterlab.practice.models import ALERT, AttemptTask
from clusterlab.runtime.models import Link
from simulation.scenarios.runner import Snapshot


@register
class Alert(Kind):
    """The attempt has the clock, the saved lab and the grade, and an investigation has the rest."""

    name = ALERT
    fits_exam = is_in_practice = False
    exam_role = Link.OWNER
    """An examinee gets no picture, but an alert has its covered one."""

    def claims(self, task: Task) -> bool:
        """No folder's name has the prefix."""
        return task.name.startswith(ALERT_PREFIX)

    def open_lab(self, row: AttemptTask) -> Opened:
        """Break the lab, and give the investigation its link once there is one."""
        investigation = find_investigation(row)
        opening = open_case(investigation.case)
        fields = labs.describe_opening(investigation, opening)

        def attach() -> None:
            link = Link.objects.get(attempt_tasks=row)
            investigation.labs.add(link.lab_id)
            Investigation.objects.filter(pk=investigation.pk).update(link=link, **fields)

        return Opened(opening.lab, attach)

    def show(self, request: HttpRequest, row: AttemptTask) -> HttpResponse:
        """It's the page of any investigation."""
        return views.render_investigation(request, find_investigation(row), shows_review=False)

    def grade(
        self, row: AttemptTask, start: Snapshot, final: Snapshot, pause: Callable[[], None]
    ) -> Grade:
        """Judge the lab as the student left it, and their diagnosis."""
        investigation = find_investigation(row)
        case, answer = investigation.case, investigation.answer or UNANSWERED
        return grade_verdicts(judge(case, start, final), list_blamed(answer), answer["is_right"])


def find_investigation(row: AttemptTask) -> Investigation:
    """Return a task's investigation, which starts with the cause and the values that the task stores."""
    task = row.task
    details = {
        "person_id": row.attempt.person_id,
        "alert": task.name.removeprefix(ALERT_PREFIX),
        "cause": task.cause,
        "seed": task.seed,
        "variables": task.variables,
    }
    found: Investigation = Investigation.objects.get_or_create(task=row, defaults=details)[0]
    return found
