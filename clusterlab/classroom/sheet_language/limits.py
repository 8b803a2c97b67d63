"""Limits for cue sheets. Use them as `limits.NAME`, so that tests can lower them."""

FILE_CHARACTERS_MAX = 500_000
"""Characters in all of a cue sheet's files and here-documents, which don't count toward its own length. That's
twenty copies of Online Boutique."""

FILES_MAX = 500
"""File definitions in a cue sheet. A saved demo has one for each time that the editor applied a manifest."""

DISPLAYED_CHARACTERS_MAX = 30_000
DISPLAYED_LINES_MAX = 1_000
"""How much of a file `display` sends to the screens. Every student receives it with each state update."""
