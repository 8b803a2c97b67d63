"""Page object for the lab in an instructor's console."""

import re

from playwright.sync_api import expect

from tests.support.browser.visitor import SETTLE

MANIFEST = """apiVersion: v1
kind: Secret
metadata: {name: db}
stringData: {password: hunter2}
---
apiVersion: v1
kind: Pod
metadata: {name: hello}
spec: {containers: [{name: hello, image: nginx}]}
"""
PODS = "kubectl get pods -o jsonpath='pods={.items[*].metadata.name};'"


class ConsoleLab:
    """The shared lab in a console."""

    def __init__(self, page):
        self.page, self.area = page, page.locator("#shared-lab")
        expect(self.area.locator("#timeline")).to_be_attached()
        self.marks = self.area.get_by_role("button", name=re.compile(r"^Bookmark \S"))

    def switch(self, button):
        """Press a button that takes the class to another lab, and return that lab."""
        body = self.page.locator("body")
        before = body.get_attribute("data-lab")
        self.page.get_by_role("button", name=button).click()
        expect(body).not_to_have_attribute("data-lab", before)
        return ConsoleLab(self.page)

    def run(self, line, until):
        self.page.evaluate(SETTLE)
        if self.area.locator("[data-tab=terminal]").count():
            self.area.locator("[data-tab=terminal]").click()
        else:
            self.page.keyboard.press("/")
        self.area.locator("#terminal textarea:visible").focus()
        self.page.keyboard.insert_text(line)
        self.page.keyboard.press("Enter")
        expect(self.area.get_by_role("log")).to_contain_text(re.compile(until))

    def pod_names(self):
        self.run(PODS, until=r"pods=[a-z][^;]*;")
        text = self.area.get_by_role("log").inner_text()
        return re.findall(r"pods=([a-z][^;]*);", text)[-1].split()
