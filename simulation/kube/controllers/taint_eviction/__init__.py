"""Taint eviction controller and its timers."""
