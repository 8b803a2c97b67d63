"""WebSocket close codes, from the range that is reserved for applications."""

NOT_FOUND = 4404
"""The lab doesn't exist, or this link doesn't open it. The page reconnects after any code except this one."""
ACK_TIMEOUT = 4408
"""The client took too long to acknowledge messages."""
MOVED = 4410
"""The lab has a new URL, which an earlier message announced."""
TOO_MANY_REFUSALS = 4429
"""The client sent too many refused messages in a row."""
SEND_FAILED = 4500
"""A bug on the server prevented a message from being sent."""
BACKEND_UNAVAILABLE = 4503
"""Redis or the database didn't respond, so the client wouldn't receive any updates."""
