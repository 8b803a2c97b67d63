"""Compares the validation of a lab and of a real API server, on generated manifests."""
