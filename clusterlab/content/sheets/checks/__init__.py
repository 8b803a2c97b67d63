"""Cue sheet checks. Their entry point is `clusterlab.content.sheets.checker`."""
