"""The record of one revision of a release, with the field names that Helm stores."""

from typing import Any

import msgspec

from simulation.kernel.records import Json, Record

DEPLOYED, FAILED, SUPERSEDED = "deployed", "failed", "superseded"
UNINSTALLED, UNINSTALLING = "uninstalled", "uninstalling"
PENDING_INSTALL, PENDING_UPGRADE, PENDING_ROLLBACK = PENDING = (
    "pending-install",
    "pending-upgrade",
    "pending-rollback",
)
SERVER_SIDE = "ssa"


class Info(Record, omit_defaults=True):
    """A revision's state. Times are in RFC 3339."""

    first_deployed: str = ""
    last_deployed: str = ""
    deleted: str = ""
    description: str = ""
    status: str = ""
    notes: str = ""


class HookRun(Record, omit_defaults=True, kw_only=True):
    """A hook's latest run. The phase is empty if it has never run."""

    started_at: str = ""
    completed_at: str = ""
    phase: str


class Hook(Record, omit_defaults=True):
    """An object that Helm creates at some event, and that isn't part of the release's manifest."""

    name: str = ""
    kind: str = ""
    path: str = ""
    manifest: str = ""
    events: tuple[str, ...] = ()
    last_run: HookRun | None = None
    weight: int = 0
    delete_policies: tuple[str, ...] = ()
    output_log_policies: tuple[str, ...] = ()


class Release(Record, omit_defaults=True):
    """One revision of a release."""

    name: str
    info: Info
    chart: Json = {}
    """The chart, in Helm's JSON form."""
    config: Json = {}
    """The values that the user supplied, without the chart's defaults."""
    manifest: str = ""
    hooks: tuple[Hook, ...] = ()
    revision: int = msgspec.field(name="version", default=0)
    namespace: str = ""
    apply_method: str = ""
    labels: dict[str, str] = {}
    """The labels of its Secret. They aren't part of the stored record."""

    @property
    def status(self) -> str:
        """The revision's status, such as "deployed"."""
        return self.info.status

    def chart_field(self, name: str) -> str:
        """Return a text field of Chart.yaml, or "" if it's missing."""
        value = self.chart_metadata.get(name)
        return value if isinstance(value, str) else ""

    @property
    def chart_metadata(self) -> Json:
        """The contents of Chart.yaml."""
        metadata = self.chart.get("metadata")
        return metadata if isinstance(metadata, dict) else {}

    @property
    def chart_label(self) -> str:
        """The chart's name and version, such as "shop-1.0.0"."""
        if not self.chart_metadata:
            return "MISSING"
        return f"{self.chart_field('name')}-{self.chart_field('version')}"

    def with_info(self, **changes: Any) -> Release:
        """Return a copy with some fields of `info` replaced."""
        return msgspec.structs.replace(self, info=msgspec.structs.replace(self.info, **changes))
