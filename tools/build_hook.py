"""Wheel build hook: builds the static files and translations, and packages them with the lessons."""

import sys
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface

PACKED = (
    "static",
    "templates",
    "locale",
    "lessons",
    "alerts",
    "tasks",
    "week",
    "classes",
    "docs",
    "CHANGELOG.md",
    "CONTRIBUTING.md",
    "SECURITY.md",
)
"""Folders and files that are installed under clusterlab/packed."""


class BuildHook(BuildHookInterface):  # type: ignore[type-arg]
    """Runs whenever a wheel is built, wherever the sources come from."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        """Build the generated files and add them to the wheel."""
        root = Path(self.root)
        sys.path.insert(0, str(root))
        from tools import catalogs, vendor

        catalogs.compile_catalogs()
        if vendor.main():
            raise SystemExit(1)
        if version != "editable":
            packed = {str(root / name): f"clusterlab/packed/{name}" for name in PACKED}
            build_data["force_include"].update(packed)
