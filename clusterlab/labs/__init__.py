"""Web frontend for labs: visitors, roles, pages and WebSockets."""
