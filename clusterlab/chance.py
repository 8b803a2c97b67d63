"""The server's random choices, such as a task's variant or an alert's cause.

Use it as `chance.source.NAME()`, so that tests can replace it with a seeded generator. Secrets, codes and IDs
come from the `secrets` module instead.
"""

from random import Random, SystemRandom

source: Random = SystemRandom()
