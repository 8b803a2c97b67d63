"""ServiceAccount and token controllers."""
