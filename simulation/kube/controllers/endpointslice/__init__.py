"""EndpointSlice controller, with its slice reconciler and cache."""
