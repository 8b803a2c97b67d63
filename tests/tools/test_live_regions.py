"""Only the announcer adds live regions."""

import re

from tools.vendor import ROOT, modules

LIVE = re.compile(r"""aria-?live|role\W{1,4}(status|alert|log)["']|<output""", re.IGNORECASE)
SILENCED = re.compile(r"(role\W+log\W[^<>]{0,40}|<output )aria-live\W+off")


def test_no_script_or_template_adds_a_live_region() -> None:
    sources = {path: path.read_text("utf-8") for path in modules()}
    for path in (ROOT / "templates").rglob("*.html"):
        # An error that comes with its page never changes.
        sources[path] = path.read_text("utf-8").replace('role="alert"', "")

    found = [path.name for path, text in sources.items() if LIVE.search(SILENCED.sub("", text))]

    assert found == ["announcer.ts"], "Use data-announce or announce() instead."
