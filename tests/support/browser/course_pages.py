"""Uses a course's pages as an instructor or a student."""

import csv
import io
import re
from urllib.parse import urlsplit

from playwright.sync_api import Locator, Page, expect

from tests.support.browser.visitor import PHONE, Visitor

ROSTER = """클라우드 컴퓨팅 수강생 명단,,

학번,성명,이메일
00123,학생 01,student01@example.edu
00456,학생 02,student02@example.edu
00789,학생 03,
""".replace("\n", "\r\n")
LESSON, TASK = "a-node-dies", "fix-a-service"
LONG_AGO, FAR_AHEAD = "2020-03-02", "2099-03-02"


def follow(page: Page, name: str) -> None:
    page.get_by_role("link", name=name, exact=True).click()
    page.wait_for_load_state()


def press(page: Page, name: str) -> None:
    page.get_by_role("button", name=name, exact=True).click()
    page.wait_for_load_state()


def download(page: Page, link: str) -> list[list[str]]:
    with page.expect_download() as started:
        page.get_by_role("link", name=link).click()
    return parse_csv(started.value.path().read_bytes())


def parse_csv(content: bytes) -> list[list[str]]:
    return list(csv.reader(io.StringIO(content.decode("utf-8-sig"))))


def check_on_a_phone(visitor: Visitor) -> None:
    """Check that the current page is accessible and fits a phone's width."""
    page, size = visitor.page, visitor.page.viewport_size
    page.wait_for_load_state()
    page.set_viewport_size({"width": PHONE["width"], "height": PHONE["height"]})
    page.evaluate("document.fonts.ready.then(() => {})")
    assert page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"], page.url
    assert visitor.axe_violations() == [], page.url
    page.set_viewport_size(size)


def create_course(instructor: Visitor, title: str) -> str:
    """Sign in and create a course without rendering any page. Return the course's URL."""
    instructor.submit_sign_in()
    people = instructor.submit("/teach/courses", title=title, time_zone="UTC")
    return people.removesuffix("/people")


def submit_roster(instructor: Visitor, course: str, roster: str = ROSTER) -> list[str]:
    """Import a roster without rendering any page, and return the students' sign-in links."""
    path = f"{urlsplit(course).path}/people/import"
    entries = re.search(r'name="entries" value="([^"]+)', instructor.post(path, text=roster).text())
    assert entries is not None
    instructor.submit(path, entries=entries[1])
    links = instructor.page.request.get(f"{course}/people/links.csv")
    return [row[-1] for row in parse_csv(links.body())[1:]]


def import_roster(instructor: Visitor) -> list[str]:
    """Import the roster, and return the students' sign-in links."""
    page = instructor.page
    follow(page, "People")
    follow(page, "Import a roster")
    file = {"name": "roster.csv", "mimeType": "text/csv", "buffer": ROSTER.encode("cp949")}
    page.locator("[type=file]").set_input_files(file)
    press(page, "Preview")
    expect(page.locator("tbody tr").first).to_have_text(re.compile(r"4\s+학생 01\s+00123"))
    check_on_a_phone(instructor)
    press(page, "Import 3 students")
    check_on_a_phone(instructor)
    return [row[-1] for row in download(page, "Download sign-in links")[1:]]


def sign_in(device: Visitor, link: str) -> None:
    device.page.goto(link)
    press(device.page, "Continue as 학생 01")
    device.page.wait_for_url("**/courses/*")


def assign(page: Page, kind: str, item: str, fields: dict[str, str]) -> None:
    """Fill in the open form for a new assignment. `fields` maps labels to values."""
    page.locator(f"[name=kind][value={kind}]").check()
    page.locator(f"[type=checkbox][value={item}]").check()
    for label, value in fields.items():
        if label.startswith("Late penalty"):
            page.get_by_text("More options").click()
            page.get_by_label("Accept late work").check()
        page.get_by_label(label, exact=True).fill(value)
    press(page, "Create assignment")
    expect(page.get_by_label(f"Title: {fields['Title']}")).to_be_visible()


def open_assignment(student: Visitor, title: str) -> None:
    student.page.goto(student.site.url)
    follow(student.page, title)


def cells(page: Page, student: str) -> Locator:
    return page.get_by_role("row", name=student).get_by_role("cell")
