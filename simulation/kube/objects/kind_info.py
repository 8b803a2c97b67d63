"""Kind descriptor: a kind's names, and how the API server handles its objects.

A kind has its own module in this package, with its structs and an entry built by `define_kind`. `kinds.py`
lists the entries.
"""

from collections.abc import Callable
from typing import Any

from simulation.kernel.records import Record
from simulation.kube.objects.field_errors import ErrorList

GATEWAY_GROUP = "gateway.networking.k8s.io"


class KindInfo(Record):
    """A kind's discovery information and rules."""

    kind: str
    group: str
    version: str
    plural: str
    singular: str
    short_names: tuple[str, ...]
    namespaced: bool
    categories: tuple[str, ...]
    struct: type
    simulated: bool = True
    scalable: bool = False
    """Whether it has the subresource `scale`: a number of pods that can be changed alone."""
    owns: tuple[str, ...] = ()
    """Kinds that its controller makes: they go when their owner goes."""
    component: str = ""
    """What that controller is called in Events; if empty, as in "replicaset-controller"."""
    templated: bool = False
    """Whether `spec.template` is a pod's: it gets a pod's defaults, checks and columns."""
    defaults: Callable[[Any], Any] | None = None
    """Returns an object with what its manifest left out."""
    check: Callable[[dict[str, Any]], ErrorList] | None = None
    """Returns what is wrong with a manifest whose fields and types are right."""
    changed: Callable[[dict[str, Any], dict[str, Any]], ErrorList] | None = None
    """Returns what is wrong with a manifest in the place of another: before, after."""
    fixed: tuple[str, ...] = ()
    """Fields that cannot be changed: "spec.selector"."""
    selectable: tuple[str, ...] = ()
    """Fields that a field selector may name, besides name and namespace: "status.phase"."""
    columns: tuple[str, ...] = ()
    """What `kubectl get` shows between name and age."""
    cells: Callable[[Any], list[Any]] | None = None
    """Returns the cells for these columns."""
    definition: dict[str, Any] = {}
    """What a CustomResourceDefinition says of this version of its kind; empty for Kubernetes' own."""
    other_versions: tuple[str, ...] = ()
    """Versions that such a definition serves besides: "example.com/v1beta1"."""

    @property
    def api_version(self) -> str:
        """Return "v1" or "group/version"."""
        return f"{self.group}/{self.version}" if self.group else self.version

    @property
    def full(self) -> str:
        """Return the plural with its group, as API errors name it: "deployments.apps"."""
        return f"{self.plural}.{self.group}" if self.group else self.plural

    @property
    def typed(self) -> str:
        """Return the singular with its group, as messages name it: "deployment.apps"."""
        return f"{self.singular}.{self.group}" if self.group else self.singular

    @property
    def located(self) -> str:
        """Return group, version and plural as Go prints them: "/v1, Resource=pods"."""
        return f"{self.group}/{self.version}, Resource={self.plural}"

    @property
    def in_all(self) -> bool:
        """Tell whether `kubectl get all` means it, too."""
        return "all" in self.categories

    @property
    def custom(self) -> bool:
        """Tell whether the kind comes from a CustomResourceDefinition."""
        return self.group == GATEWAY_GROUP or bool(self.definition)

    @property
    def has_plain_status(self) -> bool:
        """Whether status is an ordinary field, as in a custom kind without that subresource."""
        return bool(self.definition) and "status" not in (self.definition.get("subresources") or ())


def define_kind(
    struct: type,
    group: str,
    plural: str,
    short: str = "",
    version: str = "v1",
    namespaced: bool = True,
    in_all: bool = False,
    **rules: Any,
) -> KindInfo:
    """Return a kind's KindInfo. rules: its fields from `simulated` onward."""
    name = struct.__name__
    return KindInfo(
        name,
        group,
        version,
        plural,
        name.lower(),
        tuple(short.split()),
        namespaced,
        ("all",) if in_all else (),
        struct,
        **rules,
    )
