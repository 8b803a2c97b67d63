"""The sample 15-week plan. A test compares it with the table in docs/term-plan.md."""

from collections.abc import Iterator
from datetime import UTC, date, datetime, time, timedelta
from typing import NamedTuple

from django.utils.translation import gettext, gettext_noop

from clusterlab.content.lessons.loader import PROJECT
from clusterlab.courses.assignments import content
from clusterlab.courses.assignments.forms import DEFAULT_TIMES
from clusterlab.courses.assignments.rules import DEFAULT_RULES
from clusterlab.courses.grades import lesson_rules
from clusterlab.courses.lifecycle.creation import new_room_code
from clusterlab.courses.models import EXAM, LESSONS, TASKS, Assignment, Course


class Week(NamedTuple):
    """One week's topic and work. Names are separated by spaces."""

    topic: str
    lessons: str = ""
    tasks: str = ""
    exam: str = ""
    category: str = ""
    """The category of its exam, if that isn't the default."""


WEIGHTS: dict[str, float] = {LESSONS: 15, TASKS: 25, "project": 10, EXAM: 20, "final": 30}
CLASS_TIME = time(9)
EXAM_WINDOW = timedelta(minutes=30)
"""For how long after the class begins students can start an exam."""
WEEKS = (
    Week(
        gettext_noop("Containers and images"),
        "container-or-virtual-machine build-once-run-anywhere",
    ),
    Week(gettext_noop("Orchestration and nodes"), "who-repairs-it-at-night who-decides-who-works"),
    Week(gettext_noop("The control plane"), "nobody-left-to-decide why-three-not-four"),
    Week(
        gettext_noop("Node failures and Deployments"),
        "a-node-dies you-only-say-how-many",
        "deploy-an-app survive-any-node",
    ),
    Week(
        gettext_noop("Pods, Services and Ingress"),
        "two-programs-one-address one-name-for-many the-way-in-from-outside",
        "expose-an-app",
    ),
    Week(
        gettext_noop("Autoscaling and the project"),
        "it-scales-itself project",
        "survive-a-flash-sale build-an-image",
    ),
    Week(
        gettext_noop("Midterm"),
        exam="roll-back-a-release fix-a-service route-with-an-ingress scale-with-demand",
    ),
    Week(
        gettext_noop("Manifests, debugging and configuration"),
        "apply-a-manifest debug-a-pod change-a-configmap",
        "find-the-error-in-the-logs move-settings-to-a-configmap",
    ),
    Week(
        gettext_noop("Secrets, probes and resources"),
        "who-can-read-a-secret probe-a-container set-requests-and-limits",
        "fix-the-probes",
    ),
    Week(
        gettext_noop("Request routing and graceful shutdown"),
        "how-a-request-finds-its-pod graceful-shutdown",
        "alert:restarting-pods",
    ),
    Week(
        gettext_noop("Helm, gateways and canaries"),
        "helm-says-deployed from-ingress-to-gateway release-a-canary",
        "ship-the-shop send-traffic-to-a-canary",
    ),
    Week(
        gettext_noop("Network policies and storage"),
        "restrict-network-traffic keep-data-in-a-volume run-a-statefulset",
        "expose-the-shop",
    ),
    Week(gettext_noop("Jobs and zones"), "run-a-job zones-and-disks", "keep-the-orders"),
    Week(
        gettext_noop("Permissions and pod security"),
        "grant-permissions pod-security",
        "secure-the-shop",
    ),
    Week(
        gettext_noop("Final exam"),
        exam="fix-a-cronjob give-each-replica-a-volume update-without-downtime start-a-stuck-pod "
        "fix-a-secret grant-least-privilege fix-an-egress-policy survive-a-node-failure",
        category="final",
    ),
)


def _work(week: Week) -> Iterator[tuple[str, str, list[content.Item]]]:
    """Yield the kind, category and items of a week's assignments. Uninstalled content is left out."""
    lessons = week.lessons.split()
    for kind, category, names in (
        (LESSONS, "", [name for name in lessons if name != PROJECT]),
        (LESSONS, "project", [name for name in lessons if name == PROJECT]),
        (TASKS, "", week.tasks.split()),
        (EXAM, week.category, week.exam.split()),
    ):
        catalog = content.catalog(kind) if names else {}
        if items := [catalog[name] for name in names if name in catalog]:
            yield kind, category, items


def build(course: Course, start: date, class_time: time = CLASS_TIME) -> Iterator[Assignment]:
    """Yield the plan's assignments, unsaved. Work is open for its week, and an exam on the week's first day."""
    for index, week in enumerate(WEEKS):
        first_day = start + timedelta(weeks=index)
        for kind, category, items in _work(week):
            weights = {each.name: each.weight for each in items}
            opens_at = datetime.combine(first_day, DEFAULT_TIMES["opens"], course.zone)
            due_at = datetime.combine(
                first_day + timedelta(days=6), DEFAULT_TIMES["due"], course.zone
            )
            rules = DEFAULT_RULES[kind]
            if kind == EXAM:
                opens_at = datetime.combine(first_day, class_time, course.zone).astimezone(UTC)
                due_at, rules = opens_at + EXAM_WINDOW, rules | {"room_code": new_room_code()}
            yield Assignment(
                course=course,
                kind=kind,
                title=_title(gettext(week.topic), kind, items),
                category=category,
                items=list(weights),
                weights=weights,
                challenges=lesson_rules.with_challenges(weights) if kind == LESSONS else [],
                points=sum(weights.values()),
                opens_at=opens_at,
                due_at=due_at,
                accepts_late=kind == LESSONS,
                minutes=sum(each.minutes for each in items) if kind == EXAM else 0,
                **rules,
            )


def _title(topic: str, kind: str, items: list[content.Item]) -> str:
    if kind == EXAM:
        return topic
    title = content.default_title(kind, items)
    if kind == TASKS:
        return f"{gettext('Homework')}: {topic if len(items) > 1 else title}"
    if len(items) == 1:
        return title
    return f"{title if items[0].number else gettext('Lessons')}: {topic}"
