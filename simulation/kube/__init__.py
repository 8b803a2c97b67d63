"""Simulated Kubernetes cluster."""
