"""Queries behind the inspector's panels."""
