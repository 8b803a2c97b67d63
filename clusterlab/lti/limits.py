"""Limits on LTI."""

LEEWAY_S = 60
"""How far an LMS's clock may differ from ours."""
STATE_S = 600
"""How long an LMS has to complete a launch."""
TICKET_S = 600
"""How long the Open ClusterLab and Continue buttons work."""
PICKER_S = 3_600
"""How long an instructor has to pick an assignment."""
DOUBLE_CLICK_S = 30
"""How long a picker that has been submitted repeats its answer."""
LOGINS_PER_HOUR = 20_000
"""Launches from one IP address, which a whole campus may share."""
CACHE_S = 3_600
"""How long an LMS's public keys and access tokens are cached."""
TIMEOUT_S = 10
"""How long an LMS has to respond."""
RESPONSE_BYTES_MAX = 16 * 2**20
"""One response from an LMS."""
PAGES_MAX = 500
"""Pages in a roster or a list of grade columns."""
URL_CHARACTERS_MAX = 2_000
"""A URL of an LMS."""
ID_CHARACTERS_MAX = 255
"""An ID that an LMS assigns. LTI sets this limit."""
LIST_CHARACTERS_MAX = 4_000
"""A platform's list of sites, which becomes part of a response header."""
DEPLOYMENT_CHARACTERS_MAX = 100_000
"""A platform's list of deployment IDs."""
LAUNCH_ERRORS_MAX = 10
"""Failed launches that are kept for each platform, and other errors that are listed for it."""
FAILURES_SHOWN_MAX = 200
"""Failed scores that a course's LMS page lists."""
JOB_S = 20
"""How long one Celery job keeps starting new calls to an LMS."""
RETRY_FIRST_S = 10
"""The wait after a score's first failure. It doubles each time."""
RETRY_S_MAX = 3_600
"""The longest wait before another try."""
UNPUBLISHED_TRIES_MAX = 2_900
"""Tries to send a score that gets HTTP 422, which is how Canvas responds until an assignment is published. They
take about four months."""
ROSTER_FRESH_S = 3_600
"""A launch syncs the roster if the last sync is older than this."""
ROSTER_AGE_S_MAX = 86_400
"""A course that is in use syncs this often without a launch, because students stay signed in."""
COURSE_IN_USE_DAYS = 14
"""A course is in use for this long after a launch or a visit by its staff."""
LOOKUP_TRIES_MAX = 30
"""Tries to find a new activity's grade column. They take almost a day, and then the selection counts as abandoned."""
ROSTER_TRIES_MAX = 8
"""Tries to sync a roster before waiting for the next launch."""
COPIED_EXAM_WAIT_DAYS = 365
"""An exam that is copied from a past term opens this much later, unless an instructor sets its dates."""
