"""`kubectl explain` and its schema data."""
