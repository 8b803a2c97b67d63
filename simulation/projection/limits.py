"""Limits for what a lab sends to the page."""

TOLD_WHOLE_WORKERS_MAX = 12
"""Workers up to which every pod is sent as a separate row of about 1 KB. Larger labs are drawn as
tiles."""

UNWELL_PODS_TOLD_MAX = 60
"""Failing or pending pods that a large lab lists individually. Nobody reads a longer list."""
