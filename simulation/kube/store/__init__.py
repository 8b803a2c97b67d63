"""Object store: the cluster's committed state (its "belief"), and the ways to read it."""
