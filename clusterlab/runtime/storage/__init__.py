"""Journals, checkpoints and cached labs."""
