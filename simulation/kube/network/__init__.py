"""Cluster networking: Services, DNS, ingress, user traffic and metrics."""
