"""Write dispatch: authorizes a committed write and passes it to the handler for its verb.

Runs when a log entry is applied, in log order, so that every member would reach the same decision. The
result is either a change to the store or an error with Kubernetes' own message.
"""

from simulation.kube.api import authorization
from simulation.kube.api.changing import change
from simulation.kube.api.creating import create
from simulation.kube.api.deleting import delete, evict
from simulation.kube.cluster import Cluster
from simulation.kube.store.writes import Result, Write

VERBS = {
    "create": create,
    "update": change,
    "patch": change,
    "delete": delete,
    "evict": evict,
}


def commit(cluster: Cluster, write: Write, by: str, causes: tuple[int, ...]) -> Result:
    """Check a write against the current store and apply it."""
    refused = authorization.refused_write(cluster, write) if write.requester is not None else None
    return refused or VERBS[write.verb](cluster, write, by, causes)
