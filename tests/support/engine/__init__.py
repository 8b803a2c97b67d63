"""Helpers for testing the engine. None of them needs Django."""
