"""Limits of the week and the jobs."""

NOTE_CHARACTERS_MAX = 200
"""How much of an error is quoted in shop.yaml, above the lines that caused it. kubectl may repeat a whole object."""
CACHED_SHOPS_MAX = 64
"""Combined shops that a process keeps, because the home page asks for one until a worker has drawn it."""

COMMANDS_FINISH_MS = 7 * 60_000
"""The lab time that a try gives a running command, such as a rollout that another command waits for."""
