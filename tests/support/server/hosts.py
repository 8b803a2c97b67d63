"""A host that runs in the test's own process."""

from clusterlab.runtime.host.hosted_lab import HostedLab
from clusterlab.runtime.host.loop import Host
from clusterlab.runtime.labs.lifecycle import open_lab


def a_hosted_lab() -> tuple[Host, HostedLab]:
    lab = open_lab().lab
    host = Host("a")
    host._take(lab.id)
    return host, host.labs[lab.id]
