"""Pod and node status reporting."""
