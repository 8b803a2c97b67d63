"""Volumes and container filesystems."""
