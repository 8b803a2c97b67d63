"""Generate docs/kinds.md, which lists the API kinds and how far a lab supports each.

With `--check`, write nothing and fail if the page is out of date.
"""

import sys
from pathlib import Path

from simulation.kernel.message_catalog import CATALOG
from simulation.kube.objects.kinds import KINDS
from simulation.kubectl.printers import ignored_fields

PAGE = Path(__file__).parent.parent / "docs" / "kinds.md"
HEAD = """# Kinds

A lab supports each API kind at one of two levels:

- **Simulated:** the cluster acts on the object. [What ClusterLab simulates](model.md) describes how closely.
- **Stored only:** the lab validates what it can, stores the object and returns it, but doesn't act on it.

Custom resources are stored only, unless you [run your own controller](real-clients.md). Any other kind is rejected, as it would be on a
cluster without its CustomResourceDefinition.

`.venv/bin/python -m tools.kinds` generates this page.

| API version | Simulated | Stored only |
| --- | --- | --- |
"""

FIELDS = """
## Fields that aren't simulated

These fields belong to simulated kinds, but the lab doesn't implement them.

| Kind | Field | What happens |
| --- | --- | --- |
"""


def fields() -> str:
    """Return the table rows for the fields that aren't simulated."""
    listed = [
        *(("Pod", name, key) for name, key, _ in ignored_fields.IGNORED_POD_FIELDS),
        *(
            ("Pod", f"containers.{name}", key)
            for name, key, _ in ignored_fields.IGNORED_CONTAINER_FIELDS
        ),
        *(
            ("Pod", f"securityContext.{name}", "field-profiles")
            for name in ignored_fields.IGNORED_SECURITY_PROFILES
        ),
        *(
            ("PersistentVolumeClaim", name, key)
            for name, key in ignored_fields.IGNORED_CLAIM_FIELDS
        ),
    ]
    return "".join(f"| {kind} | `spec.{name}` | {CATALOG[key]} |\n" for kind, name, key in listed)


def row(api_version: str) -> str:
    """Return the table row for the kinds in an API version."""
    kinds = [each for each in KINDS.values() if each.api_version == api_version]
    simulated = {each.kind for each in kinds if each.simulated or each.kind == "Binding"}
    stored = {each.kind for each in kinds} - simulated
    return f"| {api_version} | {', '.join(sorted(simulated))} | {', '.join(sorted(stored))} |\n"


def render_page() -> str:
    """Return the page."""
    listed = sorted(
        {each.api_version for each in KINDS.values()}, key=lambda each: ("/" in each, each)
    )
    return HEAD + "".join(map(row, listed)) + FIELDS + fields()


def main() -> int:
    """Write the page, or check it."""
    if "--check" not in sys.argv[1:]:
        PAGE.write_text(render_page(), encoding="utf-8")
        return 0
    if PAGE.read_text(encoding="utf-8") == render_page():
        return 0
    print("docs/kinds.md is out of date: python -m tools.kinds", file=sys.stderr)
    return 1


if __name__ == "__main__":
    sys.exit(main())
