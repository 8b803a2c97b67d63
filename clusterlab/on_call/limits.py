"""Limits for On call."""

from clusterlab.labs.limits import ON_CALL_BODY_BYTES_MAX

LINES_MAX = 2_000
"""Lines that one investigation stores. A thorough one has about 50."""

LINE_CHARACTERS_MAX = 2_000
"""What's stored of a command."""

SENT_OUTPUT_CHARACTERS_MAX = ON_CALL_BODY_BYTES_MAX // 8
"""The part of a line's output that the page sends. A character takes up to six bytes in JSON, and the rest of the
request is for the line's other fields."""

STORED_OUTPUT_LINES = 40
"""Lines that are stored from each end of an output. Those around a clue are stored as well."""

STORED_OUTPUT_CHARACTERS_MAX = 8_000
"""What's stored of each end of an output and of each clue, however long its lines are."""

SHOWN_MAX = 1_000
"""Objects that one line can uncover."""

SHOWN_CHARACTERS_MAX = 64 * 1024
"""What's stored of their names. Real ones average about 40 characters."""

FINDINGS_MAX = 3
"""Faults that one answer can name. It's more than any cause has, so it gives nothing away."""

POINTED_ROWS_MAX = 40
"""Rows of output behind one of a card's facts."""

FACTS_BYTES_MAX = 64 * 1024
"""What's stored of a line's facts. A pod's take about 250 bytes, and a shop has about 30 pods."""

LINES_PER_HOUR = 3_000
CHECKS_PER_HOUR = 600
"""Lines that one learner can store, and changes that they can have checked."""

HELPING_CHANGES_MAX = 6
"""How many changes before a repair are tested for whether it needed them."""

ALTERED_SETTINGS_MAX = 200
"""A change that alters more settings than this is never paired with its reversal."""

ADOPTED_MAX = 10
"""The most changes that one request takes from the journal, when no page has stored their lines."""

SCRAPES_MAX = 1_800
"""Scrapes for one graph. They're a second apart for half an hour, and further apart in a longer investigation."""

REPLAYED_COMMANDS_MAX = 5_000
"""Journal entries in one replay."""
