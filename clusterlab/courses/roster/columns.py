"""Finds the columns of a roster that hold names, student IDs and email addresses."""

import re
from itertools import zip_longest

from clusterlab.courses import limits

Columns = dict[str, int]
"""The position of each field that a file has."""

HEADINGS = {
    "name": "fullname studentname 성명 학생명 학생이름 학생성명 수강생명 name 이름 student 학생 수강생",
    "first": "firstname givenname givennames forename first",
    "last": "lastname surname familyname last 성",
    "school_id": "studentid studentnumber studentno studentidnumber 학번 idnumber id번호 sisuserid "
    "orgdefinedid emplid schoolid campusid universityid "
    "matriculationnumber rollnumber rollno sid 학생번호 사번 id 아이디",
    "email": "email emailaddress studentemail mail 이메일 이메일주소 메일 메일주소 전자우편",
}
"""In order of preference, and written as `simplify` returns them."""
CANVAS_COLUMNS = ("ID", "SIS User ID", "SIS Login ID", "Section")
EMAIL = re.compile(r"[^\s@]+@[^\s@]+")
STUDENT_ID = re.compile(r"[^\s@\d]*\d[^\s@]*")
SOMEONE_ELSE = re.compile(
    "parent|guardian|mother|father|emergency|advis|instructor|teacher|professor|faculty|tutor"
    "|supervisor|manager|sponsor|보호자|부모|비상|교수|강사|담당|조교"
)
"""An address in such a column must never receive a student's sign-in link."""
PERSONAL = re.compile("personal|private|home|alternat|secondary|other|개인|보조")
HANGUL = re.compile("[가-힣]+")


def from_header(cells: list[str]) -> Columns:
    """Return the columns that a row names, or none if it isn't a header."""
    cells = cells[: limits.ROSTER_COLUMNS_MAX]
    if any(EMAIL.fullmatch(cell) or re.fullmatch(r"\w{0,3}\d{5,}", cell) for cell in cells):
        return {}
    headings = [simplify(cell) for cell in cells]
    columns = {}
    for field, known in HEADINGS.items():
        if found := next((each for each in known.split() if each in headings), None):
            columns[field] = headings.index(found)
    if "last" in columns and "name" in columns and headings[columns["name"]] in ("name", "이름"):
        columns.setdefault("first", columns.pop("name"))
    if "name" in columns:
        columns.pop("first", None)
        columns.pop("last", None)
    return columns


def has_name(columns: Columns) -> bool:
    """Return whether the students' names are in these columns."""
    return bool(columns.keys() & {"name", "first", "last"})


def find_email(header: list[str], rows: list[list[str]]) -> Columns:
    """Return a column such as "Campus Email" that holds the students' addresses, if there is one."""
    headings = [cell[:100].casefold() for cell in header[: limits.ROSTER_COLUMNS_MAX]]
    found = [
        index
        for index, heading in enumerate(headings)
        if re.search("mail|메일", heading)
        and not SOMEONE_ELSE.search(heading)
        and any(EMAIL.fullmatch(row[index]) for row in rows if index < len(row))
    ]
    found.sort(key=lambda index: bool(PERSONAL.search(headings[index])))
    return {"email": found[0]} if found else {}


def simplify(heading: str) -> str:
    """Return a heading in lowercase, without spaces, punctuation or remarks in parentheses."""
    plain = heading[:100].casefold().replace("#", "number")
    plain = re.sub(r"name\s*\((first|last)\)", r"\1name", plain)
    return re.sub(r"\([^()]*\)|[\W_]", "", plain)


def guess(rows: list[list[str]]) -> Columns:
    """Choose the columns of a file that has no header, from what its first rows look like."""
    columns: Columns = {}
    words: dict[int, list[str]] = {}
    id_lengths: dict[int, int] = {}
    table = zip_longest(*(row[: limits.ROSTER_COLUMNS_MAX] for row in rows), fillvalue="")
    for index, column in enumerate(table):
        cells = [cell for cell in column if cell]
        ids = [cell for cell in cells if STUDENT_ID.fullmatch(cell)]
        if not cells or ids[:3] == ["1", "2", "3"][: len(ids) or 1]:
            continue  # It's empty, or it numbers the rows.
        if 2 * sum(bool(EMAIL.fullmatch(cell)) for cell in cells) >= len(cells):
            columns.setdefault("email", index)
        elif 2 * len(ids) >= len(cells):
            id_lengths[index] = len(ids[-1])
        else:
            words[index] = cells
    if id_lengths:
        columns["school_id"] = max(id_lengths, key=id_lengths.__getitem__)
    if not words:
        return {}
    # Names vary more than departments or sections do.
    first, name = min(words), max(words, key=lambda index: len(set(words[index])))
    is_split = not any(" " in cell or HANGUL.fullmatch(cell) for cell in words[first])
    if is_split and first + 1 in words:
        return {"first": first, "last": first + 1} | columns
    return {"name": name} | columns


def join_name(first: str, last: str) -> str:
    """Return a full name. A Korean name starts with the family name and has no space."""
    return last + first if HANGUL.fullmatch(last + first) else f"{first} {last}".strip()
