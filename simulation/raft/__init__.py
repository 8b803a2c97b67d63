"""Raft consensus, modeled on etcd's implementation. Independent of Kubernetes, networks and clocks.

A Member is a pure state machine: it takes messages and ticks, and produces messages and committed entries.
Its host decides how long a tick is, whether a message arrives, and when the machine loses power.
"""
