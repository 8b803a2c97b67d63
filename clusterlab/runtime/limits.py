"""Limits for the runtime. Use them as `limits.NAME`, so that tests can lower them."""

# --- data in Redis

VALKEY_MB = 512
"""The memory of the embedded Valkey. A test holds the Compose and Kubernetes files to the same number."""

REDIS_SHARE = 0.9
"""How full Redis may be before new labs are refused. The rest is for the labs that are running."""

LEASE_MS = 1_500
"""How long a host can go without renewing a lab's lease before it's presumed dead."""

SLOW_LEASE_MS = 5_000
SLOW_MACHINES = 50
"""The longer lease for a lab that is being restored or has this many machines. Such labs can delay
renewals by seconds on a busy server, and a short lease would pass them from host to host
forever."""

TURN_CPU_S = 3.0
"""CPU time that a host may spend on one lab without a pause, about a hundred times a normal turn. Past
that the host is stuck, and its watchdog ends it."""

LONG_TURN_CPU_S = 15.0
"""The same for restoring a lab, for a lab with many machines, and for the host's own work between labs.
Replaying a long journal takes five seconds, and storing 5,000 machines takes two and a half."""

WORK_S = 60.0
"""The same in wall time, for a host that is blocked and uses no CPU."""

WATCHDOG_WAITS_S = 1.0
"""How long the watchdog waits for Redis, and for a host to print its stacks and exit."""

MASK_WORK_MAX = 1_000_000
"""The work of masking one message's Secrets. A host does it between other labs' turns."""
MASK_CHARACTERS_MAX = 200_000
"""The length of the secret values that a lab remembers. Beyond it, the lab keeps only those that it still has."""

FORGET_S = 3_600
"""How long unused keys stay in Redis."""

WANTED_MAX = 10_000
"""Labs in the list of labs that need a host. The least recently requested are dropped first."""

HOST_FORGOTTEN_S = 60
"""Silence after which a host is removed from the list of hosts."""

BEAT_MAX_S = 5.0
"""Time without a heartbeat after which a host counts as dead. Hosts send two per second."""

WAKE_UPS_MAX = 4
"""Queued wake-up signals per host. One is enough, because a host checks everything when it
wakes."""

INBOX_MAX = 500
"""Messages waiting for one lab. Further messages are rejected as too frequent."""

INBOX_BYTES_MAX = 4 * 1024 * 1024
"""Total size of those messages. Valkey rejects all writes once it reaches its limit."""

CONNECT_S = 3
"""Timeout for connecting. Any network that is fast enough for a lab connects sooner."""

REDIS_ANSWER_S = 5
"""Timeout for a Redis response, which normally takes a millisecond. A frozen Redis must not block
the host."""

PICTURE_TEXT_BYTES_MAX = 8_192
"""Size above which a snapshot is compressed, once for all viewers."""

FRAME_BYTES_MAX = 900_000
"""Size of an outgoing message, because Daphne's default limit is 1 MiB. Larger ones are rejected or
replaced by a snapshot."""

INCOMING_BYTES_MAX = 4 * 1024 * 1024
"""The largest WebSocket message that the web server reads. Oversized messages up to this size get
an error, and larger ones close the socket."""

REPORT_EVERY_S = 1.0
"""Minimum time between a lab's reports to a class dashboard. Nobody reads 200 rows faster."""

REPORTED_LINE_MAX = 60
"""Characters of a terminal line in such a report."""

REPORTED_ERROR_MAX = 160
"""Characters of a command's error message in such a report."""

# --- who hosts a lab

ACTIVE_S = 900
"""Time since a lab was last requested, after which no host takes it over."""

CRASHES_MAX = 2
CRASHES_WITHIN_S = 60
"""A lab is quarantined if two hosts crash while running it within a minute."""

SERVING_S = 60
"""How long Redis remembers which lab a host was working on. After a crash, another host reads it
within seconds."""

SUSPECT_FOR_MS = 10_000
"""If a host gets stuck while lab time passes, a kubectl command that is still running is blamed only if it
started within this much lab time. Older ones are just watching or waiting."""

BANNED_S = 600
"""How long a lab refuses a message that stopped its host. Pages stop resending after 30 seconds, and the
rest of the time catches people who type the same line again."""

RESTARTS_PER_HOUR = 6
"""Restarts of a stopped lab per hour. Each one could crash a host."""

IDLE_S = 60.0
"""Time without viewers after which a host unloads a lab."""

SUBSCRIPTION_S = 30
"""How long frames include an optional table after a viewer subscribes to it. Pages renew every 10 seconds,
so a subscription survives a lost message."""

# --- memory for labs

LAB_BASE_BYTES = 1536 * 1024
LAB_BYTES_PER_STATE_BYTE = 1.8
LAB_BYTES_PER_WORKER = 120 * 1024
"""A hosted lab's memory, from its uncompressed checkpoint or its scenario. The default lab takes about 2 MB,
100 workers take 14 MB, and 1,000 take 115 MB."""

PROCESSES_BYTES = 1024**3
LABS_SHARE = 0.75
LABS_SHARE_MIN = 0.25
"""Labs get three quarters of the memory that the site's processes leave, and jobs and checkpoints need the rest.
They get at least a quarter of the total, because a small container may run nothing but a host."""

SMALL_LAB_BYTES_MAX = 8 * 1024**2
LARGE_LABS_SHARE = 2 / 3
"""A larger lab only opens if a third of the labs' memory stays free for lessons, tasks and the week."""

OWNER_BYTES_MAX = 256 * 1024**2
OWNER_SHARE = 0.25
"""A person whose open labs use this much, or a quarter of the labs' memory, can't open another."""

LAB_GROWTH = 1.2
"""A large lab has to be admitted again once it has grown by this factor. Ordinary use stays below that."""

WAITING_NOTICE_S = 2.0
"""How often viewers are told that their lab is waiting for memory, so that a new viewer soon finds out."""

# --- host restarts

HOST_BYTES_MAX = 2 * 1024**3
"""Memory at which a host hands over its labs and restarts, on the assumption that it's leaking. A
host with 400 labs uses 1 GB, and storing 5,000 machines takes 1.2 GB."""

HOST_EXIT_BYTES = 3 * 1024**3
HOST_EXIT_BYTES_PER_MACHINE = 512 * 1024
"""The watchdog ends a host that uses more than 3 GiB plus 512 KiB for each simulated machine in its labs.
That is well above what labs need, so only runaway work gets there."""

HOST_LIVES_S = 3_600
"""Minimum age of a host before such a restart. If a younger host is that large, its labs are the
cause, and restarting wouldn't help."""

GOING_S = 60
"""Minimum time between such restarts, so that one host is replaced before the next leaves."""

# --- one turn of a host

TAKE_S = 0.2
"""Time that a host spends taking over labs in one pass. Its current labs have to keep running."""

BACKLOG_FIBERS = 8
"""With this many short fibers suspended, a host takes over only one lab per pass until it catches up. Each
of those fibers keeps a lab in memory, while a lab that waits for a host costs nothing."""

TURN_MS_MAX = 1_000
"""Turn duration at which a host stops accepting new labs. At that point, its labs update only once
a second."""

MESSAGES_PER_TURN_MAX = 100
"""Messages handled per lab in one turn, so that the other labs are served too."""

PACES_KNOWN = 32
"""Speed changes whose IDs are remembered. A page may resend one a few seconds later."""

SLICE_EVENTS_MAX = 4_000
"""Events per lab in one turn. A lab that needs more falls behind and tells its viewers."""

SLICE_MS = 50
"""Time per lab in one turn. A count isn't enough, because some events cost 1,000 times as much as
others."""

SLICE_STEP_EVENTS = 50
"""Events between checks of the clock. In the worst case, a slice takes twice its allotted time."""

QUERY_MS_PER_TURN = 50
"""Time for one lab's queries in one turn. The remaining queries wait while other labs are
served."""

FIBER_SLICE_S = 0.020
"""How long a lab runs a line, script or replay before the host suspends it and serves the other labs."""

FIBER_SLICES_PER_TURN_S = 0.060
"""Total time for such slices in one turn. After that, new fibers are suspended at their first chance and
suspended fibers wait for the next turn, so a turn stays short however many labs are busy."""

LONG_FIBER_S = 0.25
LONG_FIBERS_MAX = 4
"""Only this many fibers per host run on past a quarter of a second of CPU, oldest first, because each may
grow to 100 MB. The others wait. Ordinary lines finish sooner and never wait for a long fiber."""

MESSAGE_CPU_S = 20.0
"""A query or command that is still running after this much CPU has escaped the work budget, which stops a
line within five seconds. It's canceled and banned."""

ADVANCE_CPU_S = 300.0
"""The same for one step of lab time, in which fifty containers may each use up their budget. The lab is
stopped unless a running command can be blamed."""

BUSY_EVERY_S = 1.0
"""How often viewers of a suspended lab are told that it's busy. A page that hears nothing resends its
requests after three seconds."""

REPLAY_S = 0.010
"""A checkpoint is due when replaying everything since the last one would take longer than this."""

QUICK_CHECKPOINT_S = 0.1
REPLAYS_PER_CHECKPOINT = 5
"""A lab that takes longer than QUICK_CHECKPOINT_S to store is stored when a replay would take five
times as long. It then spends a sixth of its time on checkpoints, and failover takes a second
longer."""

STORED_BYTES_PER_S = 5_000_000
"""The assumed speed of a slow disk, used for checkpoint timeouts. With too short a timeout, a large
checkpoint would be rewritten over and over."""

STORE_S = 0.020
"""Time spent storing labs in one turn, about one checkpoint's worth, because clicks wait for it.
The remaining labs are stored in later turns."""

LONGEST_STEP_S = 2.0
"""Real time that a lab catches up in one step, however long its host was busy."""

SPEED_AUTO_MAX = 60.0
"""The top speed in Auto mode. Any faster, and viewers would miss what happens."""

BEATS_S_MAX = 10.0
"""The longest that Auto waits for a page to show its beats. A page is never further behind than this."""

# --- the database

PATIENCE_S = 0.1
"""How long a host and its labs wait for the database: one frame. A write normally takes 5 ms."""

PATIENCE_MAX_S = 1.0
"""The longest such wait. When the database is slow, a host waits twice as long as the last
operation took."""

PROBE_S = 0.25
"""How often a host retries the database after a failure."""

AWAY_S = 4.0
"""How long the database can be unavailable before users are told. A busy server can be slow for a
few seconds without anything being wrong."""

OUTAGE_GAP_S = 60.0
"""Database failures this far apart are logged as separate outages. A write that failed may never be
retried, so an outage doesn't always end with a success."""

LEAVING_S = 8.0
"""How long a host that is shutting down can take to store its labs before it's killed."""

# --- storage

CHECKPOINTS_KEPT = 24
"""Checkpoints per lab, about 1 MB in total, spaced so that rewinding replays at most a seventh of
the lab's life. The same number are kept from before an update."""

PINS_MAX = 200
"""Saved moments per lab, at 33 KiB each. A lesson saves two per step, and one when a learner starts
exploring freely."""

NEW_LABS_KEPT = 32
NEW_LAB_BYTES_MAX = 24 * 1024 * 1024
"""Number and size of the prepared checkpoints that a process caches for new labs. A small lab takes
40 KiB, 1,000 workers take 4.3 MB, and 5,000 take 21 MB."""

COPY_FILE_BYTES_MIN = 128 * 1024
COPY_FILES_MAX = 6
"""Prepared checkpoints above the minimum size are also saved in the state folder, because large
labs take seconds to create. There's room for the offered sizes and as many others."""

CREATING_S = 5.0
"""How long a host waits for another host to prepare a scenario's checkpoint. It's longer than that
normally takes, and short enough for its other labs to wait."""

FORGOTTEN_AT_ONCE_MAX = 200
"""Expired labs deleted per batch, so that cleanup doesn't block the database."""

# --- lookback

TRAIL_STEPS_KEPT = 60
TRAILS_KEPT = 8
"""Checkpoints per lab, and labs per worker, that are cached for rewinding. At 40 KiB each, they
take 20 MB."""

PROOF_EVENTS_MAX = 100_000
"""Events replayed to verify history from before an update, a second or two of work. Longer
intervals show only their stored checkpoints."""

PROOFS_KEPT = 1_000
"""Cached results of those checks, a few bytes each."""

LOOK_EXPIRES_S = 15
"""How long a request to rewind stays valid. A viewer who is still waiting sends it again."""

LOOK_BUDGET_S = 1.0
"""Time spent rewinding one lab before another lab gets a turn. The work resumes where it
stopped."""

LOOK_OVERTIME_S = 0.25
"""A costly line that is still being replayed this long after that is suspended until the lab's next turn."""

LOOKS_SUSPENDED_MAX = 4
"""Suspended replays in one worker, which may hold 100 MB each. Further ones finish their line first."""

LOOKERS_MAX = 500
"""Viewers of one lab who can rewind at the same time, each to one moment."""

LOOKS_WAITING_MAX = 200
"""Labs queued for rewinding. A longer queue would take longer than viewers wait."""

LOOK_FORGOTTEN_S = 60
"""Silence after which a rewind task is presumed to have died with its worker."""

# --- processes of one machine

HOSTS_MAX = 64
"""Hosts that one machine starts. Each is a separate Python process."""

BACKOFF_MAX_S = 10.0
"""The longest delay before restarting a process that keeps exiting."""

SOCKET_PATH_MAX = 100
"""Length of a Unix socket path. It has to fit in sockaddr_un."""

CONNECTIONS_WAITING_MAX = 1_024
"""The web server's listen backlog. With Twisted's default of 50, browsers in a class that joins
together would have to retry after 1, 3 and 7 seconds."""

# --- the mirror, which shows a class what its instructor does

MIRROR_KEPT_S = 3 * 3_600
"""How long Redis keeps a class's mirror after its last change. That's longer than any break."""

MIRROR_COMMANDS_MAX = 6
"""Commands in the mirrored terminal. A projector has no room for more."""

MIRROR_TERMINAL_CHARACTERS_MAX = 12_000
"""Length of the mirrored terminal, which goes to every phone. The oldest commands make room."""

MIRROR_TEXT_CHARACTERS_MAX = 8_000
"""Length of a mirrored command, or of its output. Longer text loses its middle."""

MIRROR_EDITOR_CHARACTERS_MAX = 16_000
"""Length of the mirrored editor's text, about 500 lines. A longer file is cut around the cursor."""

MIRROR_OVERLAY_CHARACTERS_MAX = 1_000
"""The state of a view that covers a class's picture, such as the selected cell of a chaos test."""

MIRROR_LABEL_CHARACTERS_MAX = 400
"""Length of a mirrored object key, file name, prompt or status. An object's key has up to 317."""


# --- real clients

API_WRITES_PER_SECOND = 5
API_WRITES_BURST = 100
"""Journaled writes with one key. The burst lets Helm install a large chart without waiting."""

API_LAB_WRITES_PER_SECOND = 20
API_LAB_WRITES_BURST = 200
"""Journaled writes to one lab, with all of its keys together."""

API_CPU_SHARE = 0.25
API_CPU_BURST_S = 5.0
"""The share of its host's time that one lab's clients may use, and how much of it they can save up."""

API_WAITING_MAX = 100
"""Requests that wait for one lab. The rest of its inbox stays free for clicks."""

API_LAB_STREAMS_MAX = 500
"""Open watches, log streams and exec sessions in one lab."""

API_STREAM_HOLD_S = 5.0
"""How long a host holds a stream that has nothing new. The web process then asks again."""

API_GRACE_S = 3.0
"""A host only starts a write if the client will wait at least this much longer for the result."""

API_DATABASE_WAIT_S = 5.0
"""How long a write waits for an unavailable database. A client only learns the reason from the
response, so that has to arrive before the client gives up."""

API_LENT_MS = 50
"""Lab time that a write may use immediately, even in a paused lab. A healthy cluster needs about 12 ms."""

API_CONNECTED_S = 10.0
"""How long after its last request the page shows a client as connected."""

API_CLIENTS_SHOWN_MAX = 8
"""Connected clients that the page lists."""

RECORDING_KEPT_S = 300
"""How long the recording of a check stays cached. After that, watching it records it again."""

PIN_WAIT_S = 3.0
"""How long to wait for a host to save a moment of a lab, which it does in its next turn."""

PIN_LOOK_S = 0.05
"""Time between checks for that saved moment."""

HEAVY_WORKERS_USUAL_MAX = 16
"""The most heavy workers that start by default. A container may see all the cores of a large machine, and each
worker needs memory."""

CORES_PER_WEB_WORKER = 4
"""By default, one web server starts for this many cores. The others are left for hosts and jobs."""

READ_LINES_MAX = 1_000
"""Read-only lines that are stored for a lab's replays. A replay can't have that many chapters."""

READ_LINE_BYTES_MAX = 2_000
"""The size of such a line. A longer one wouldn't fit on a slide."""

NIGHTLY_BACKUPS_KEPT = 5
"""Enough to undo on Monday a mistake from Friday. Each one can be nearly as large as the database."""

UPDATE_BACKUPS_KEPT = 3
"""Backups from before an update. A broken release is often followed by a fix or two before anyone goes back."""

UPDATE_BACKUPS_KEPT_DAYS = 30
"""Going back any later would lose too much work, and a backup still holds data that has been erased since."""

BACKUP_SPARE_BYTES = 100 * 10**6
"""Disk space that an automatic backup leaves free, so that the site can keep saving work while it's written."""

BACKUP_FAILURE_SHOWN_S = FORGET_S
"""How long a failed backup is reported. Each retry renews or clears the report."""

TIMES_SAVED_TOGETHER_MAX = 25
"""Labs whose time a host saves in one commit. Each commit waits for the disk, and a larger one would hold
SQLite's write lock for too long."""
