"""Cue sheet checks. Their entry point is `clusterlab.classroom.sheet_checker`."""
