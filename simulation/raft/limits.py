"""Limits for Raft."""

INFLIGHT_APPENDS_MAX = 512
"""Unacknowledged appends to one follower (etcd's MaxInflightMsgs)."""

ENTRIES_PER_APPEND_MAX = 1_000
"""Log entries in one append. A lagging follower catches up in several messages."""

MEMBERS_MAX = 7
"""Members of an etcd cluster, as etcd recommends. With seven, every write already needs four."""
