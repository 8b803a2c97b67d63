"""Template tags for a page's scripts, translated strings and bundled fonts."""

import json
import logging
from typing import Any

from django import template
from django.conf import settings
from django.templatetags.static import static
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString

from clusterlab.labs.translations import render_translations_script

log = logging.getLogger(__name__)
register = template.Library()


def _built() -> dict[str, Any]:
    # The list has to match the files that this server serves, even if the checkout has been rebuilt since.
    root = (
        settings.BASE_DIR / "static" if settings.SERVESTATIC_USE_FINDERS else settings.STATIC_ROOT
    )
    path = root / "vendor" / "built.json"
    return json.loads(path.read_text(encoding="utf-8")) if path.exists() else {}


@register.simple_tag
def fonts() -> SafeString:
    """Return the link to the fonts; none when nothing is built, and then those of the system serve."""
    path = _built().get("fonts")
    return format_html('<link rel="stylesheet" href="{}">', static(path)) if path else SafeString()


@register.simple_tag
def script(name: str) -> SafeString:
    """Return the tags that load a bundled module of static/js, such as "lesson/main", and its imports."""
    files = _built().get("scripts", {}).get(name)
    if not files:
        log.error("The script %s isn't built. Run: python -m tools.vendor", name)
        return SafeString()
    entry, *imports = map(static, files)
    links = [("stylesheet" if url.endswith(".css") else "modulepreload", url) for url in imports]
    preloads = format_html_join("", '<link rel="{}" href="{}">', links)
    return format_html('{}<script type="module" src="{}"></script>', preloads, entry)


@register.simple_tag
def words(*scripts: str) -> SafeString:
    """Return the texts of the scripts that a page loads, in its reader's language."""
    return render_translations_script(*scripts)
