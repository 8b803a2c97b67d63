"""The loop that follows a failure: Why?, the rematch, and a survival level's tries."""
