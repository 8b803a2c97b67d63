"""Monitoring: Prometheus metrics and the status page for administrators."""
