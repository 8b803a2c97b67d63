"""Limits for stored replays."""

REPLAYS_MAX = 200
"""Replays per owner, which covers a few years of classes."""

REPLAYS_PER_ADDRESS_PER_HOUR = 120
"""Recordings that one address may start. A whole class can be behind one router."""

REPLAY_TITLE_CHARACTERS_MAX = 100
"""The length of a title."""

REPLAY_CAPTION_CHARACTERS_MAX = 200
"""The length of a caption, which has to fit in a slide's title."""

REPLAY_SKIPPED_CHARACTERS_MAX = 50_000
"""The IDs of the slides that an owner leaves out. That's several for each chapter of the longest replay."""

REPLAY_COMMANDS_MAX = 20_000
"""Journal entries of one lab in a replay, including autosaves and real clients' requests."""

REPLAY_DRAFT_KEPT_DAYS = 7
"""How long a replay waits to be published."""

REPLAY_KEPT_DAYS = 730
"""How long a published replay is kept after its last view. Slides may only be used once a year."""
