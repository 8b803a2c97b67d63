"""Default scheduler plugins, in their simple form that handles one pod at a time.

Each plugin has a `name` and implements filtering, scoring or both:

    prepare(pod, snapshot) -> state            per-pod state for the filter, or SKIP
    filter(pod, node, state) -> FilterStatus   whether the pod may run on the node
    scores(pod, candidates, snapshot)          0..100 per candidate, or None to skip scoring

Plugins read only NodeInfo and PodInfo, so each can be covered by table-driven tests.
"""
