"""The state that a class's screens show, and the WebSockets that deliver it."""
