"""Patches: the four patch types, which the API server merges itself, and field ownership."""
