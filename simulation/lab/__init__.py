"""The lab: one object that applies commands, answers queries and advances time."""
