"""Kubelet: runs the pods on one machine and reports their status."""
