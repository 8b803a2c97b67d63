"""Page object for an instructor who teaches a class."""

import json
import uuid

from playwright.sync_api import Page, expect

from tests.support.browser.visitor import Visit, Visitor
from tests.support.server.running import Site


def choose(page: Page, selector: str) -> None:
    """Click a button on the Teach page, after opening the section that it's in."""
    button = page.locator(selector).first
    button.wait_for(state="attached")
    for section in page.locator("details.fold:not([open])", has=page.locator(selector)).all()[:1]:
        section.locator("> summary").click()
    button.click()


class Classroom:
    """A newly created class and its instructor's console."""

    def __init__(
        self,
        visit: Visit,
        site: Site,
        lang: str = "en",
        scheme: str = "light",
        sheet: str = "",
        start: str = "",
        what: str = "sheet:a-node-dies",
    ) -> None:
        """Open the console for `sheet` or `what`. With `start`, get there by clicking that button on /teach."""
        self.visit, self.site = visit, site
        self.instructor = visit(lang, scheme=scheme, bypass_csp=True)
        self.page = self.instructor.page
        self.instructor.submit_sign_in()
        if start:
            self._open_from_teach_page(sheet, start)
        else:
            what = "file" if sheet else what
            self.page.goto(self.instructor.submit("/teach", what=what, text=sheet))
        self.page.wait_for_url("**/console")
        self.state = json.loads(self.page.locator("#class").text_content() or "")["state"]
        self.code = self.state["code"]

    def _open_from_teach_page(self, sheet: str, start: str) -> None:
        self.page.goto(f"{self.site.url}/teach{'#library' if sheet else ''}")
        if sheet:
            # Tests share the account, so its library also has their sheets.
            file_name = f"sheet-{uuid.uuid4().hex}"
            file = {"name": f"{file_name}.txt", "mimeType": "text/plain", "buffer": sheet.encode()}
            self.page.locator("#upload").set_input_files(file)  # type: ignore[arg-type]
            row = self.page.locator("#library .rows > li").filter(has_text=file_name)
            row.locator(start).click()
        else:
            choose(self.page, start)

    def press(self, name: str) -> None:
        """Click a button in the console."""
        self.page.get_by_role("button", name=name, exact=True).first.click()

    def more(self, name: str) -> None:
        """Choose an item in the console's More menu, at either level."""
        menu = self.page.locator("#more")
        menu.locator("> summary").click()
        item = self.page.get_by_role("button", name=name, exact=True, include_hidden=True)
        menu.locator(item).wait_for(state="attached")
        for group in menu.locator("details", has=item).all():
            group.locator("summary").click()
        menu.locator(item).click()

    def go_to(self, place: str) -> None:
        """Choose a scene or a cue in the console's list."""
        self.page.locator("#go-to").click()
        self.page.locator("#dialog").get_by_role("button", name=place).click()

    def next(self, label: str) -> None:
        """Wait until the console's main button has this label, and click it."""
        expect(self.page.locator("#next")).to_have_text(label)
        self.page.locator("#next").click()

    def project(self, lang: str, scheme: str = "light") -> Page:
        """Open the projector page in another browser."""
        address = self.page.locator("#more a[href*=projector]").get_attribute("href")
        projector = self.visit(lang, width=1920, height=1080, scheme=scheme).page
        projector.goto(f"{self.site.url}{address}")
        return projector

    def join(self, name: str, lang: str, **more: object) -> Visitor:
        """Join a class that hasn't started, and wait for its welcome."""
        learner = self.enter(name, lang, **more)
        expect(learner.page.locator("#column .sentence")).to_contain_text(name)
        return learner

    def enter(self, name: str, lang: str, **more: object) -> Visitor:
        """Join as a new learner, and go straight to the class's page."""
        learner = self.visit(lang, **more)
        learner.page.goto(learner.submit(f"/join/{self.code}", name=name))
        return learner

    def type_code(self, name: str, lang: str, typed: str = "", **more: object) -> Visitor:
        """Join a class that hasn't started by typing its code and a name."""
        learner = self.visit(lang, **more)
        learner.page.goto(f"{self.site.url}/join")
        field = learner.page.locator("#class-code")
        field.press_sequentially(typed or self.code)
        if typed:
            field.press("Enter")
        learner.page.locator("#name").fill(name)
        learner.page.locator("form .primary").click()
        learner.page.wait_for_url("**/class/*")
        expect(learner.page.locator("#column .sentence")).to_contain_text(name)
        return learner

    def tile(self, name: str) -> object:
        """Open a learner's tile on the dashboard, and return it."""
        tile = self.page.locator("#students li").filter(has_text=name).first
        if not tile.locator("form").count():
            tile.get_by_role("button").first.click()
        return self.page.locator("#students li:has(form)")
