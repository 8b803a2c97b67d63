"""Limits for the steps of Why?."""

STORY_STEPS_MAX = 6
"""Steps of a story with one cause. Overlapping failures get one more."""
CAUSES_TOLD_MAX = 3
"""Failures that get steps of their own. The ending counts the others."""
SUSPECTS_MAX = 3
"""How many actions before an outage are replayed, if its log names no cause."""
QUOTED_COMMAND_MAX = 100
"""Characters of a command that fit in a step's sentence. The out-of-service taint takes 84."""
NAMED_NODES_MAX = 5
"""A sentence counts any more nodes than this, instead of naming them."""
NAMED_SERVICES_MAX = 3
"""A sentence about any more Services than this only says that customers got errors."""
