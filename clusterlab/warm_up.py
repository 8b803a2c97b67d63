"""Fills the web server's caches before it takes connections.

None of these caches has a lock. If a class arrived at a cold server, every thread would build its own copy.
"""

from django.conf import settings
from django.template.loader import get_template
from django.urls import reverse
from django.utils.translation import override

from clusterlab.labs.translations import REASONS_PART, load_catalog

FIRST_TEMPLATES = (
    "account.html", "base.html", "classroom/bar.html", "classroom/goal.html",
    "code.html", "course.html", "courses/due_work.html", "courses/lost_link_offer.html",
    "courses/signed_out.html", "drawings/*.svg", "lab.html", "landing.html", "navigation.html",
    "next_step.html", "only.html", "practice/job_card.html", "practice/running.html",
    "practice/shop_day.html", "practice/week_strip.html", "stop.html", "suggestion.html", "trying.html",
    "workspace.html",
)  # fmt: skip
"""The home page and a lab's page. Django compiles an included template only when a page first draws it."""
FIRST_CATALOGS = (REASONS_PART, "pages/home/main", "pages/lab/main")


def warm_up() -> None:
    """Build each language's URL table and the first pages' catalogs, and compile those pages."""
    for language, _ in settings.LANGUAGES:
        with override(language):
            reverse("words-script", args=[language])
        for part in FIRST_CATALOGS:
            load_catalog(language, part)
    folder = settings.BASE_DIR / "templates"
    for pattern in FIRST_TEMPLATES:
        for path in folder.glob(pattern):
            get_template(str(path.relative_to(folder)))
