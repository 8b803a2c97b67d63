"""Simulated etcd: runs a Raft group on machines with network links and disks."""
