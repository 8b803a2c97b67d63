"""Bounds of the course, each with its reason. Read as `limits.NAME`: a test can set one low."""

LABS_SHOWN_MAX = 12
"""Free labs on home: older ones are abandoned, or will be deleted."""

LESSONS_IN_A_ROW_MAX = 7
"""More on home are too narrow for their titles."""

TEXT_WORDS_MAX = 55
"""More is not read beside a picture in which something happens."""

TEXT_LETTERS_MAX = 155
"""The Korean equivalent of 55 English words, not counting spaces."""

ANSWER_LETTERS_MAX = 90
"""Two lines on a phone."""

RIGHT_ANSWER_LONGER_MAX = 1.5
"""As many times as long as the longest wrong one."""

PERSONS_AT_ONCE_MAX = 500
"""People deleted before the next are looked for; a database that serves labs must not be held up."""

FILE_BYTES_MAX = 1_000_000
"""The longest lesson of the course has 20 KB; a film that lies beside one is not read."""

SCHOOL_LESSONS_MAX = 200
"""A folder with more folders of texts is not one of lessons."""

NAME_LETTERS_MAX = 80
"""The name of a lesson is its address, and a column of the database has 100."""

ID_LETTERS_MAX = 50
"""Of a step or a stop: columns of the database have no more."""
