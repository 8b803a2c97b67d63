"""Form parser. Finds the requests that a browser could send from a page."""

from collections import defaultdict
from collections.abc import Iterator
from html.parser import HTMLParser
from urllib.parse import urljoin

Data = dict[str, list[str]]
Attributes = dict[str, str]


class _Parser(HTMLParser):
    """Collects forms and their controls by the form's ID. A control's `value` is what it would send."""

    def __init__(self) -> None:
        super().__init__()
        self.forms: dict[str, Attributes] = {}
        self.controls: dict[str, list[Attributes]] = defaultdict(list)
        self.form = ""
        self.control: Attributes = {}

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        found = {name: value or "" for name, value in attrs}
        if tag == "form":
            self.form = found.get("id") or str(len(self.forms))
            self.forms[self.form] = found
        elif tag in ("input", "button", "select", "textarea"):
            self.control = {"type": "submit" if tag == "button" else tag} | found
            self.controls[found.get("form", self.form)].append(self.control)
        elif tag == "option" and ("selected" in found or "value" not in self.control):
            self.control["value"] = found.get("value", "")

    def handle_data(self, data: str) -> None:
        if self.control.get("type") == "textarea":
            self.control["value"] = data.removeprefix("\n")

    def handle_endtag(self, tag: str) -> None:
        if tag == "form":
            self.form = ""
        elif tag in ("select", "textarea"):
            self.control = {}


def read_forms(html: str, url: str) -> Iterator[tuple[str, Data]]:
    """Yield the URL and the data of each button that submits a POST form."""
    parser = _Parser()
    parser.feed(html)
    for name, form in parser.forms.items():
        controls = [each for each in parser.controls[name] if "disabled" not in each]
        for button in (each for each in controls if each["type"] == "submit"):
            if button.get("formmethod", form.get("method", "")).lower() == "post":
                action = button.get("formaction", form.get("action", ""))
                yield urljoin(url, action), _collect(controls, button)


def _collect(controls: list[Attributes], button: Attributes) -> Data:
    data: Data = {}
    for each in controls:
        is_box = each["type"] in ("checkbox", "radio")
        is_sent = "checked" in each if is_box else each["type"] not in ("submit", "button", "file")
        if (is_sent or each is button) and each.get("name", "") not in ("", "csrfmiddlewaretoken"):
            data.setdefault(each["name"], []).append(each.get("value", "on" if is_box else ""))
    return data
