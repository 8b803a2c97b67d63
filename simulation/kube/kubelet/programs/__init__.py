"""Models of the programs in containers: how they start, serve, wait and exit."""
