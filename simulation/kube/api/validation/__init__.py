"""Validation of each kind, with the messages of pkg/apis/*/validation."""
