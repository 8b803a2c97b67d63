"""Bounds of the runtime, each with its reason. Read as `limits.NAME`, so that a test can set one low."""

# --- what lies in Redis

LEASE_MS = 1_500
"""A host that does not renew for this long is presumed dead."""

SLOW_LEASE_MS = 5_000
SLOW_MACHINES = 50
"""The same for a lab that is being restored, and for one with so many machines: each of them can keep Python busy
for half a second at a time, and on a busy machine the pulse comes seconds late then. Hosts that are taken for
dead would begin with the lab one after the other, and none would come to an end."""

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

FORGET_S = 3_600
"""What is not asked for disappears from Redis after an hour."""

WANTED_MAX = 10_000
"""Labs that are looked for; those that were asked for longest ago make room."""

HOST_FORGOTTEN_S = 60
"""A host that was silent for this long is forgotten."""

BEAT_MAX_S = 5.0
"""A host that has not said for this long that it is alive counts as dead; it does so twice a second."""

WAKE_UPS_MAX = 4
"""Wake-ups that wait for one host: once awake it looks at everything."""

INBOX_MAX = 500
"""Messages a lab may have waiting; more are refused as too frequent."""

INBOX_BYTES_MAX = 4 * 1024 * 1024
"""What they may come to: when Valkey is full, at 512 MB, it takes no more writes at all."""

CONNECT_S = 3
"""Longer than any network takes that a lab could be played over."""

REDIS_ANSWER_S = 5
"""Redis answers within a millisecond; a frozen one must not hold up the host that could say so."""

PICTURE_TEXT_BYTES_MAX = 8_192
"""Larger pictures are compressed, once for all viewers."""

FRAME_BYTES_MAX = 900_000
"""Daphne by itself sends no message above 1 MiB; what is larger is refused, or asked for as a snapshot."""

INCOMING_BYTES_MAX = 4 * 1024 * 1024
"""What the web server takes in at all: so much is refused with a reason, more closes the socket."""

REPORT_EVERY_S = 1.0
"""How a lab is doing is told a class's wall no more often: nobody reads two hundred rows faster."""

REPORTED_LINE_MAX = 60
"""Characters of a line of the terminal that such a row holds."""

# --- who hosts a lab

ACTIVE_S = 900
"""A lab that was not asked for during this time is not taken over."""

CRASHES_MAX = 2
CRASHES_WITHIN_S = 60
"""A lab with which two hosts crashed within a minute is quarantined."""

SERVING_S = 60
"""What a host was working on when it crashed is asked within seconds of that."""

SUSPECT_FOR_MS = 10_000
"""If a host gets stuck while lab time passes, a kubectl command that is still running is blamed only if it
started within this much lab time. Older ones are just watching or waiting."""

BANNED_S = 600
"""How long a lab refuses a message that stopped its host. Pages stop resending after 30 seconds, and the
rest of the time catches people who type the same line again."""

RESTARTS_PER_HOUR = 6
"""A stopped lab may be restarted so often: each time may crash a host."""

IDLE_S = 60.0
"""A lab without viewers is let go after this long."""

# --- when a host starts anew

HOST_BYTES_MAX = 2 * 1024**3
"""A host of 400 labs takes 1 GB, and one of a lab with 5,000 machines 1.2 GB while it stores it. One that
is heavier has grown for another reason, and its process ends."""

HOST_EXIT_BYTES = 3 * 1024**3
HOST_EXIT_BYTES_PER_MACHINE = 512 * 1024
"""The watchdog ends a host that uses more than 3 GiB plus 512 KiB for each simulated machine in its labs.
That is well above what labs need, so only runaway work gets there."""

HOST_LIVES_S = 3_600
"""One that is so heavy after less than an hour is so because of its labs, and so would the next one be."""

GOING_S = 60
"""After one host went the next may go: by then the first has been replaced."""

# --- one turn of a host

TAKE_S = 0.2
"""What a look may spend on taking labs: those that are here already must go on meanwhile."""

TURN_MS_MAX = 1_000
"""A host whose turns take longer shows its labs once a second instead of ten times: no more are opened."""

MESSAGES_PER_TURN_MAX = 100
"""Messages of one lab; its neighbours are served in the same turn."""

PACES_KNOWN = 32
"""Wishes about the pace that are known again: a page asks again after some seconds, under the same id."""

SLICE_EVENTS_MAX = 4_000
"""Events of one lab in one turn; a lab that needs more lags and says so."""

SLICE_MS = 50
"""Time of one lab in one turn: events differ in work by a thousand, and neighbours wait meanwhile."""

SLICE_STEP_EVENTS = 50
"""Events between two looks at the clock: at the worst of them a slice takes twice its time."""

QUERY_MS_PER_TURN = 50
"""Time for one lab's questions in one turn; the rest of them wait, and neighbours are served."""

JOB_SLICE_S = 0.020
"""How long a lab runs a line, script or replay before the host suspends it and serves the other labs."""

JOB_SLICES_PER_TURN_S = 0.060
"""Total time for such slices in one turn. After that, new jobs are suspended at their first chance and
suspended jobs wait for the next turn, so a turn stays short however many labs are busy."""

LONG_JOB_S = 0.25
LONG_JOBS_MAX = 4
"""Only this many jobs per host run on past a quarter of a second of CPU, oldest first, because each may
grow to 100 MB. The others wait. Ordinary lines finish sooner and never wait for a long job."""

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
"""A checkpoint is due when replaying what came after the last one would take longer than this."""

QUICK_CHECKPOINT_S = 0.1
REPLAYS_PER_CHECKPOINT = 5
"""A lab with hundreds of machines takes longer than that to store. It is stored when replaying would take
five times as long: a sixth of its time goes into that, and a takeover takes a second more."""

STORED_BYTES_PER_S = 5_000_000
"""A host waits for its database as long as a slow disk takes for a large checkpoint: given up too early it
would be written again and again."""

STORE_S = 0.020
"""What a turn spends on storing labs; it stops behind the one that exceeds it, and the rest wait for the
next turn. A checkpoint is compressed for about that long, and a click meanwhile waits for it."""

LONGEST_STEP_S = 2.0
"""However long a host was busy, a lab never jumps more real seconds than this."""

SPEED_AUTO_MAX = 60.0
"""Auto hurries no faster: what happens on the way could not be seen."""

# --- the database

PATIENCE_S = 0.1
"""A host waits so long for its database, and all of its labs with it: one frame. Writing takes 5 ms."""

PATIENCE_MAX_S = 1.0
"""It waits twice as long as the last act took, but no longer than this."""

PROBE_S = 0.25
"""After a failure it is asked so often whether the database takes writes again."""

AWAY_S = 4.0
"""After so long without the database people are told. A busy machine is slow for seconds, and nothing is wrong."""

LEAVING_S = 8.0
"""A host that ends waits so long for its labs to be stored; then it is killed."""

# --- what is kept

CHECKPOINTS_KEPT = 24
"""A lab's checkpoints in the database, spread over its whole life: at 40 KiB each a lab takes 1 MB, and
looking back takes the replay of about a seventh of its life at most. As many again are kept
of the time before an update, which is not played again."""

PINS_MAX = 200
"""Moments of a lab that can be returned to, at 33 KiB each: a lesson pins each of its steps, and where
a learner began to play freely."""

NEW_LABS_KEPT = 32
NEW_LAB_BYTES_MAX = 24 * 1024 * 1024
"""Checkpoints that new labs are copied from: at 40 KiB each a process keeps 1 MB of them, and a few more with
large clusters: one with 1,000 workers takes 4.3 MB, and one with 5,000, which a setting allows, 21 MB."""

COPY_FILE_BYTES_MIN = 128 * 1024
COPY_FILES_MAX = 6
"""Copies of new labs that lie in the state folder, too: those of a hundred workers and more take up to five seconds to
create. The sizes that are offered, and as many others."""

CACHED_BYTES_MAX = 6 * 1024 * 1024
"""Checkpoints that lie in Redis, too: a cluster of 1,000 workers that has lost a zone has 20 MB, and a dozen of
them would fill it. They are read from the database."""

CREATING_S = 5.0
"""A host waits so long for another that makes the copy of a new scenario: longer than that takes, and
shorter than its own labs may stand still."""

FORGOTTEN_AT_ONCE_MAX = 200
"""Labs deleted before the next are looked for; a database that serves labs must not be held up."""

# --- looking back

TRAIL_STEPS_KEPT = 60
TRAILS_KEPT = 8
"""At 40 KiB a checkpoint these are 20 MB in a worker."""

PROOF_EVENTS_MAX = 100_000
"""Events that are played to see whether a past from before an update can be played again: a second or two.
Longer stretches are shown as they were stored."""

PROOFS_KEPT = 1_000
"""Answers to that question, a few bytes each."""

LOOK_EXPIRES_S = 15
"""No viewer waits longer for a picture of the past."""

LOOK_BUDGET_S = 1.0
"""Work on one lab's past before another lab's has its turn; it goes on where it stopped."""

LOOK_OVERTIME_S = 0.25
"""A costly line that is still being replayed this long after that is suspended until the lab's next turn."""

LOOKS_SUSPENDED_MAX = 4
"""Suspended replays in one worker, which may hold 100 MB each. Further ones finish their line first."""

LOOKERS_MAX = 500
"""Viewers of a lab who look back at the same time, each at one instant."""

LOOKS_WAITING_MAX = 200
"""Labs whose past waits for a worker: with the budget above, longer than viewers wait."""

LOOK_FORGOTTEN_S = 60
"""Work on a lab's past that was silent for this long ended with its worker."""

# --- processes of one machine

HOSTS_MAX = 64
"""Hosts that one machine starts: each is a process with an interpreter of its own."""

BACKOFF_MAX_S = 10.0
"""A process that ends by itself again and again is started no more rarely than this."""

SOCKET_PATH_MAX = 100
"""sockaddr_un has room for about this many characters."""

CONNECTIONS_WAITING_MAX = 1_024
"""Connections that wait to be taken: beyond Twisted's fifty the browsers of a class that joins at once would
try again after one second, three and seven."""
