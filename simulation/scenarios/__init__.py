"""Scenarios that labs start from, and the script player."""
