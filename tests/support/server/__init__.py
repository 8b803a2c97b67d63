"""Helpers for testing the server: simulated users, fakes and real processes."""
