"""Web frontend for labs: pages and WebSockets."""
