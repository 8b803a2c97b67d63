"""Limits on courses."""

TITLE_CHARACTERS_MAX = 100
"""The title of a course or an assignment."""
STUDENTS_MAX = 5_000
"""Students in one course."""
ASSIGNMENTS_MAX = 200
"""Assignments in one course."""
TRASH_DAYS = 30
"""How long a deleted assignment or course can be restored."""
SIGN_OUT_NOTICE_DAYS = 30
"""How long a browser is told why it was signed out of a course. Some students never sign in there again."""
BROWSERS_MAX = 100
"""Browsers in which one student is signed in. Another sign-in ends the oldest one."""
WRONG_LINKS_PER_HOUR = 1_000
"""Unknown sign-in and join links that one IP address can open."""
JOINS_PER_HOUR = 2_000
"""Times that one IP address can submit a course's join form."""
STUDENTS_DELETED_AT_ONCE_MAX = 25
"""Students that are deleted in one transaction when their course is deleted."""
JOIN_REPEAT_S = 30
"""How long a join form can be submitted again, as in a double click."""
COURSES_PER_ACCOUNT_MAX = 500
"""An account that is on the staff of this many courses can't create another."""
ASSIGNMENT_ITEMS_MAX = 100
"""Lessons or tasks in one assignment."""
ASSIGNMENT_POINTS_MAX = 10_000
"""What one assignment can be worth."""
EXAM_MINUTES_MAX = 1_440
"""An exam's time limit, before any extra time."""
ATTEMPTS_MAX = 100
"""The highest limit on attempts that homework can have."""
VISITOR_PROTECTION_DAYS = 14
"""Days before a due date for which graded work hides its answers from visitors, so that no course takes them for a term."""
ALERT_CLOSES_DAYS_BEFORE = 7
"""Days before graded work opens from which its alerts are closed in On call."""
CHECKS_MAX = 100
"""The highest limit on checks per attempt that homework can have."""
ADDED_MINUTES_MAX = 60
"""The time that an instructor can add to a running exam at once."""
REOPENED_MINUTES_MIN = 5
"""The least time that a reopened exam has left, so that it doesn't end before its student is back."""
WRONG_ROOM_CODES_PER_HOUR = 20
"""Wrong guesses by one student at an exam's room code. Changing the code resets the count."""
EXAM_MOVES_MAX = 100
"""Recorded moves of one exam to another device. Later moves replace the oldest."""
LINK_REQUESTS_PER_HOUR = 600
"""Requests for a sign-in link by email, per IP address. A whole class can share one."""
LINK_EMAILS_PER_HOUR = 3
"""Emails with sign-in links that one email address can receive."""
SHIFT_MAX = 52
"""The largest shift of the term plan, in weeks or days."""
FIRST_YEAR = 2000
"""The earliest year in which an assignment can open or be due."""
LAST_YEAR = 2099
"""The latest year in which an assignment can open or be due."""
OPEN_INVITATIONS_MAX = 50
"""Unused staff invitations in one course."""
INVITATION_DAYS = 7
"""How long a staff invitation works."""
INVITED_ACCOUNTS_PER_HOUR = 60
"""Attempts to create an account from an invitation, per address and hour."""
PEOPLE_PER_PAGE_MAX = 100
"""Students on one page of the roster, and new or unchanged rows in an import's preview."""
EXTRA_TIME_PERCENT_MAX = 300
"""A student's extra exam time."""
ROSTER_TITLE_ROWS_MAX = 50
"""Rows at the top of a roster file that are searched for its header."""
ROSTER_BATCH_MAX = 200
"""Imported students that are saved in one transaction, while other writers wait."""
IMPORT_UNDO_DAYS = 30
"""How long a roster import can be undone."""
ROSTER_COLUMNS_MAX = 200
"""Columns of a roster file that are searched for names, IDs and email addresses."""
ROSTER_ROW_LINES_MAX = 50
"""Lines in one row of a roster file. A quotation mark that stays open longer is reported."""
WORKBOOK_UNPACKED_BYTES_MAX = 20 * 1024 * 1024
"""An Excel roster after it's unzipped."""
WORKBOOK_CHARACTERS_MAX = 2_000_000
"""The text in an Excel roster's visible sheets, as CSV."""
WORKBOOK_SHEETS_MAX = 50
"""Visible sheets of an Excel roster that are read."""
WORKBOOK_MEMORY_BYTES_MAX = 256 * 1024 * 1024
"""The memory of the process that reads an Excel roster."""
WORKBOOK_READ_S = 10
"""How long that process can run."""
WORKBOOKS_PER_HOUR = 300
"""Excel rosters that one account can upload."""
LMS_COLUMN_CHARACTERS_MAX = 255
"""An imported Canvas ID or section name."""
STARTS_PER_HOUR_MAX = 120
"""How often one student can start a homework task or an exam. It isn't per network, because a class shares one."""
UNCHECKED_AT_ONCE_MAX = 500
"""How many homework tasks with unchecked work are queued for grading at a time."""
DUE_SHOWN_MAX = 5
"""Assignments of one course on the home page."""
GRADEBOOK_ROWS_MAX = 250
"""Students on one page of the gradebook."""
LOG_ROWS_MAX = 100
"""Entries on one page of a course's change log."""
MISCONCEPTIONS_MAX = 12
"""Misconceptions on a course's Insights page."""
CAUSES_PER_TASK_MAX = 3
"""Mistakes from one task on the Insights page. The assignment's results have the rest."""
NOTE_CHARACTERS_MAX = 2_000
"""The note that explains an override."""
EXTENSION_DAYS_MAX = 1_000
"""How far an extension can move a due date."""
