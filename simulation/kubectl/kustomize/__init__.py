"""Kustomize, as used by `-k` and `kubectl kustomize`."""
