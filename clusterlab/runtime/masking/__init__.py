"""Masking of Secrets' values, for replays and for people who may only watch a lab."""
