"""Limits for the web server. Use them as `limits.NAME`, so that tests can lower them."""

MESSAGE_BYTES_MAX = 600_000
"""Size of a WebSocket message. Enough for a pasted manifest and its envelope."""

QUESTION_BYTES_MAX = 16 * 1024
"""Size of a query, or of a command without a manifest. Both hold a single typed line."""

JSON_DEPTH_MAX = 200
"""Nesting of the JSON in a request or a WebSocket message. Far deeper JSON could decode in the web server, and then
exhaust the stack of the host that receives it."""

BODY_BYTES_MAX = 64 * 1024
"""The size of a request body. Most forms hold only a few short fields, and Django would spool any body to disk."""

CUE_SHEET_BODY_BYTES_MAX = 256 * 1024
"""The size of a request to /teach, which can carry a cue sheet: 40,000 characters of up to four bytes each."""

LIBRARY_BODY_BYTES_MAX = 2 * 1024 * 1024
"""The size of a request to an instructor's library, which can carry several uploaded files."""

ROSTER_BODY_BYTES_MAX = 2 * 1024 * 1024
"""The size of a request that imports a roster (400 bytes for each of 5,000 students) or saves a term plan."""

EDITOR_BODY_BYTES_MAX = 768 * 1024
"""The size of a request that decodes an uploaded file: the largest file that a lab holds, in base64."""

ON_CALL_BODY_BYTES_MAX = 2 * 1024 * 1024
"""The size of a request that stores a line in On call, with output such as that of `kubectl get all -o json`."""

EXAMPLE_BYTES_MAX = 60 * 1024
EXAMPLES_PER_COMMAND_MAX = 8
"""The size of a downloaded k8s.io example, and the number of downloads for one command. Together, they fit in a command's files."""

EXAMPLE_WAIT_S = 5
"""Time for a command's downloads. The socket's other messages wait, so that commands stay in order."""

EXAMPLE_REDIRECTS_MAX = 3
"""Redirects that a download follows. Each one has to stay under the configured address."""

REQUESTS_AT_ONCE = 16
"""Concurrent HTTP requests per process. More would only compete for the interpreter and for
SQLite's single write lock."""

ID_LENGTH_MAX = 64
"""Length of a command's ID. It has to fit the journal's column."""

MESSAGES_PER_SECOND = 20
MESSAGES_BURST = 60
"""Rate and burst limits for one WebSocket. They're well above what a person can click, plus the
page's two acknowledgments per second."""

REFUSALS_IN_A_ROW_MAX = 5_000
"""Consecutive rejected messages before a client is disconnected. Even a buggy page stops much
sooner. Messages that arrive too fast aren't parsed."""

WINDOW_FRAMES = 32
"""Unacknowledged frames per socket, because Daphne has no backpressure. Pages acknowledge every
tenth frame, so a slow connection can have two acknowledgments in flight."""

WINDOW_BYTES_MAX = 4 * 1024 * 1024
"""Unacknowledged bytes per socket, including responses, which Daphne holds in memory. Without this,
100 sockets that never read could hold 900 MB."""

FRAMES_KEPT = 64
"""Recent deltas that a web process keeps per lab, for slow viewers and viewers who reconnect."""

SILENCE_MAX_S = 30
"""How long a socket can owe an acknowledgment before it's closed, even if it sends other
messages."""

LINK_CHECK_S = 1.0
"""How often open sockets check that their link is still valid. Each command is checked too."""

LINK_CHECK_WAIT_S = 1.0
"""How long a command waits for that check. If the database hangs, the host holds the command and says why."""

RESTRICTIONS_KEPT_S = 300.0
"""How long a socket trusts its restrictions at most, because an outage of Redis can lose the announcement of a
change. Deciding again takes about 15 ms of CPU."""

HEARTBEAT_S = 2.0
"""Idle time after which a socket is sent the latest frame number."""

LINGER_S = 30.0
"""How long a web process stays subscribed to a lab after its last viewer leaves, in case they
return."""

QUIET_S = 10.0
"""Time without a frame after which a web process checks whether it missed one."""

WATCH_S = 15
"""How long a lab counts as watched after its viewers last checked in."""

LESSON_LABS_PER_HOUR = 3_600
"""Lesson labs per IP address and hour. Enough for four classes of 30 in which everyone goes back or
restarts 30 times."""

WRITING_WAITS_S = 10.0
"""How long a request waits for its turn to write to a single-writer database such as SQLite."""

HOLDER_KEYS_MAX = 20
"""Kubeconfigs that one person can have for one link. Most people need one for each computer."""

LINK_KEYS_MAX = 1_500
"""Kubeconfigs for one link. A class of 300 shares a view-only link."""

KEYS_PER_HOUR = 3_600
"""New kubeconfigs per IP address and hour. Several classes can be behind one router."""

KEY_USE_PRECISION_S = 60
"""How old a kubeconfig's "last used" time can get before a request updates it."""

TIMED_CLICKS_MAX = 2_000
"""Clicks that a web process times at once for the metrics. Some never get a reply, so it forgets the oldest."""

OUTAGE_JOBS_PER_HOUR = 240
"""Stories, rematches and tries that one link, or one learner in survival, can ask for."""

OUTAGE_RESULT_KEPT_S = 600
"""A result only has to last until its page fetches it."""

RESULT_WAIT_S = 0.6
RESULT_POLL_S = 0.01
"""How long a request for Why? may wait for its result, and how often it looks. A small lab's story takes less."""

OPENING_KEPT_S = 14 * 86_400
"""How long a survival level's opening is shared. An instructor may try the level a week before the class."""

OPENINGS_KEPT_MAX = 256
"""The bundled levels need 32. A day of the week has one for each shop that learners bring, and dials make few."""
