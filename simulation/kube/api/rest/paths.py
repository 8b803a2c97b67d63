"""URL paths of API resources."""

from msgspec.structs import replace

from simulation.kernel.records import Record
from simulation.kube.api.serialization.conversion import READABLE_VERSIONS
from simulation.kube.objects.kind_info import KindInfo
from simulation.kube.objects.kinds import KINDS

NAMESPACE_SUBRESOURCES = ("finalize", "status")


class RequestInfo(Record):
    """The kind, namespace, name and subresource in a URL path."""

    kind: KindInfo
    """With the version that the path names."""
    namespace: str
    """Empty for all."""
    name: str
    """Empty for a list."""
    subresource: str = ""

    @property
    def key(self) -> str:
        """The object's key in the store."""
        return f"{self.namespace}/{self.name}" if self.namespace else self.name


def parse_request_path(path: str) -> RequestInfo | None:
    """Parse a path such as /api/v1/namespaces/default/pods/web/log or /apis/apps/v1/deployments."""
    root, *words = path.strip("/").split("/")
    group = ""
    if root == "apis" and words:
        group, *words = words
    version, *words = words or [""]
    namespace = ""
    if len(words) > 2 and words[0] == "namespaces" and words[2] not in NAMESPACE_SUBRESOURCES:
        _, namespace, *words = words
    if root != ("apis" if group else "api") or not words:
        return None
    plural, name, subresource, *_ = (*words, "", "")
    if len(words) > 3 and subresource != "proxy":
        return None
    for info in KINDS.values():
        if (info.group, info.plural) == (group, plural) and version in served_versions(info):
            if (name and not namespace) if info.namespaced else namespace:
                return None
            shown = info if version == info.version else replace(info, version=version)
            return RequestInfo(shown, namespace, name, subresource)
    return None


def served_versions(info: KindInfo) -> list[str]:
    """Return the versions in which the server has a kind, starting with the stored one."""
    others = (*info.other_versions, *READABLE_VERSIONS.get(info.kind, ()))
    return [info.version, *(each.rpartition("/")[2] for each in others)]
