"""Bounds of the web side, each with its reason. Read as `limits.NAME`: a test can set one low."""

MESSAGE_BYTES_MAX = 600_000
"""A pasted manifest and its envelope."""

QUESTION_BYTES_MAX = 16 * 1024
"""A question is a line that a person types, and so is a command that carries no manifest."""

BODY_BYTES_MAX = 64 * 1024
"""The size of a request body. Most forms hold only a few short fields, and Django would spool any body to disk."""

CUE_SHEET_BODY_BYTES_MAX = 256 * 1024
"""The size of a request to /teach, which can carry a cue sheet: 40,000 characters of up to four bytes each."""

REQUESTS_AT_ONCE = 16
"""More only wait for each other: for the interpreter, and with SQLite for its one writer, who is chosen by chance."""

ID_LENGTH_MAX = 64
"""The id that a browser gives a command; the journal has room for as much."""

MESSAGES_PER_SECOND = 20
MESSAGES_BURST = 60
"""Faster than any hand; a double click is two, and a page acknowledges twice a second."""

REFUSALS_IN_A_ROW_MAX = 5_000
"""A page with a fault stops long before; a client that goes on after so many is cut off. Messages that come too
fast for an answer are not even read."""

WINDOW_FRAMES = 32
"""Frames a socket may owe an acknowledgement for: Daphne itself has no back-pressure. A page
acknowledges every tenth, so that a slow line still has two on the way."""

WINDOW_BYTES_MAX = 4 * 1024 * 1024
"""Bytes a socket may owe an acknowledgement for, answers too: they lie in Daphne's memory until it
reads. Ten of the largest messages would be 9 MB, and a hundred sockets that read nothing 900 MB."""

FRAMES_KEPT = 64
"""Deltas a hub keeps of each lab, to build merged ones and for viewers that come back."""

SILENCE_MAX_S = 30
"""A socket that owes an acknowledgement for this long is closed, whatever else it says."""

HEARTBEAT_S = 2.0
"""A socket that was sent nothing for this long is sent the last number."""

LINGER_S = 30.0
"""How long a hub stays subscribed for viewers that come back."""

QUIET_S = 10.0
"""After this long without a frame a hub asks whether it missed the last one."""

WATCH_S = 15
"""How long a lab counts as watched after its viewers last said so."""

LESSON_LABS_PER_HOUR = 3_600
"""Labs of lessons one address may open an hour: four classes of thirty who go back, and begin again, thirty times each."""

CODES_PER_HOUR = 120
"""Wrong transfer codes per address and hour. Enough for a class that mistypes, and far too few to guess one of 31^8."""

CODE_LASTS_S = 900
"""Long enough to find the other device."""

WRITING_WAITS_S = 10.0
"""How long a visitor waits for others to write into a database that lets one do so at a time."""
