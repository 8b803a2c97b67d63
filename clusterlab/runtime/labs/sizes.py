"""Cluster sizes that the gallery offers.

A host can create a cluster of up to a thousand workers while the visitor waits. A larger cluster takes longer
than the host's leases last, so it's only offered once it's in the disk cache.
"""

from functools import cache

from django.conf import settings

from clusterlab.runtime.labs.lifecycle import DEFAULT_SEED
from clusterlab.runtime.storage import disk_cache, lab_cache
from simulation.lab.genesis import Genesis
from simulation.scenarios import catalogue


def available_sizes() -> dict[int, bool]:
    """Return each worker count, and whether a cluster of that size can be opened now."""
    found = dict.fromkeys(catalogue.SIZES, True)
    if settings.WORKERS_MAX >= catalogue.LARGEST:
        name = lab_cache.cache_key(genesis_for_size(catalogue.LARGEST))
        found[catalogue.LARGEST] = disk_cache.has_entry(name)
    return found


@cache
def genesis_for_size(workers: int) -> Genesis:
    """Return the genesis of the large cluster with this many workers."""
    content = catalogue.with_workers(catalogue.free_lab_content(catalogue.LARGE), workers)
    return Genesis(DEFAULT_SEED, catalogue.LARGE, content, 0)
