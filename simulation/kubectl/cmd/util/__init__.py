"""Helpers that kubectl's commands share: loading manifests, computing patches and planning writes."""
