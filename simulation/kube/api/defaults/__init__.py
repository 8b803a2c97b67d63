"""Defaulting: the values that the API server sets when a manifest omits them."""
