"""Limits on real clients that each web process enforces. Hosts enforce the rest."""

REQUESTS_PER_SECOND = 50
REQUESTS_BURST = 300
"""Requests with one key. The burst matches kubectl's own limit for discovery."""

KEY_STREAMS_MAX = 50
"""Open watches, log streams and exec sessions with one key. k9s uses about ten."""

STREAM_BYTES_MAX = 16 * 1024 * 1024
"""What one stream may send before it's closed. Daphne buffers everything that a client doesn't read."""

LIST_BYTES_MAX = 32 * 1024 * 1024
"""A list that a client didn't split into pages. The large cluster's pods take about 4 MB."""

RESPONSE_WAIT_S = 30.0
"""How long a client waits for the lab's host before it gets a 504."""

RETRY_S = 7.0
"""When a read is sent again, in case its host died. This is longer than a host holds a stream."""

HEARTBEAT_S = 20.0
"""How often a quiet watch sends a space. Proxies usually close a connection after 60 silent seconds."""

KEY_CHECK_S = 1.0
"""How often open streams check that their key is still valid and still opens the same lab."""

UNATTENDED_S = 1_800.0
"""How long a client can keep a lab running while nobody views or changes it."""

CLIENT_FORGOTTEN_S = 600.0
"""A client that was silent for this long counts as new."""

CLIENT_NAME_MAX = 40
"""Characters of a client's name or command in the lab's story."""

URL_BYTES_MAX = 16 * 1024
"""A request's path and query. exec passes its command there."""

BODY_WORK_MAX = 1_000_000
"""Work to decode one request body, which is about a second of the web process's CPU. It covers a
CustomResourceDefinition of the largest size in JSON or protobuf, or ordinary YAML of the largest size."""

BODY_WORK_PER_SECOND = 100_000
BODY_WORK_BURST = 5_000_000
"""Work to decode one key's bodies: about a tenth of a core, after a burst that covers a large chart."""

BODY_THREADS = 2
"""Threads that decode bodies. Each key uses one at a time, so one client's large bodies don't hold up others."""

EXEC_INPUT_BYTES_MAX = 512 * 1024
"""Input to one exec command. It's journaled if the command writes, and a lab's containers can't store more."""

WARNING_HEADERS_MAX = 30
WARNING_CHARACTERS_MAX = 600
WARNING_BYTES_MAX = 3_000
"""Warnings in a response. Python's HTTP client rejects more than 100 headers, and nginx more than 4 KB of them."""
