"""Take the pictures for the README and the manual: `python -m tools.screenshots`.

Starts a temporary site, uses it in Chromium in each language, and writes docs/images. Set PORT to
choose the site's port. To retake only some pictures, name them: `python -m tools.screenshots loop`.
"""

import base64
import io
import json
import os
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

from PIL import Image
from playwright.sync_api import Browser, Page, ViewportSize, expect, sync_playwright

from tests.support.browser.visitor import Visitor
from tests.support.server.running import PATIENCE_S, Site, free_port, run
from tools.machine import find_chromium

IMAGES = Path(__file__).resolve().parents[1] / "docs" / "images"
LOCALES = {"en": "en-US", "ko": "ko-KR"}
STUDENTS = {
    "en": ("Alex", "Priya", "Marco"),
    "ko": ("민준", "서연", "도윤"),
}
SCENE = {"en": "A worker dies", "ko": "워커 노드가 꺼지면"}
FLAGS = [
    "--no-sandbox",
    "--disable-gpu",
    "--disable-background-networking",
    "--disable-dev-shm-usage",
]
PASSWORD = "only for the screenshots"
LOOP_TITLES = {
    "en": ("1. Break it", "2. See why", "3. Fix it and try again"),
    "ko": ("1. 고장 내기", "2. 원인 보기", "3. 고치고 다시 도전"),
}
LOOP_BUTTONS = {"en": ("Why?", "Try to prevent it"), "ko": ("왜?", "막아 보기")}
HOME_SCREEN: ViewportSize = {"width": 1280, "height": 660}
LOOP_SCREEN = (390, 664)
"""Three phone screens side by side are still legible at a README's width."""
LOOP_STYLE = (
    "display: flex; gap: 14px; width: max-content; padding: 14px; background: #2b2540;"
    " color: white; font-size: 26px; font-weight: 700; text-align: center"
)
BREAK_APPS = (
    """kubectl patch service cart -p '{"spec": {"selector": {"app": "crat"}}}'""",
    "echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: lock-pay},"
    " spec: {podSelector: {matchLabels: {app: pay}},"
    " ingress: [{from: [{podSelector: {matchLabels: {app: cart}}}]}]}}' | kubectl apply -f -",
)
ALERT_LINK = "/on-call/cant-pay/3"
INVESTIGATION = {
    "kubectl get services": "CLUSTER-IP",
    "kubectl get pods -o wide": "RESTARTS",
    "kubectl describe service pay": "Endpoints:",
}
"""Each command, and a part of its output."""
FILL_COURSE = (
    "import json; from tools.bench_gradebook import fill_course; print(json.dumps(fill_course(12)))"
)
SETTLE_MS = 1_500
"""Time for the page to finish drawing a change."""


def open_page(browser: Browser, site: Site, language: str, **options: Any) -> Page:
    """Open the site as a new visitor."""
    context = browser.new_context(
        base_url=site.url,
        viewport={"width": 1280, "height": 800},
        locale=LOCALES[language],
        color_scheme="dark",
        **options,
    )
    context.set_default_timeout(PATIENCE_S * 1000)
    return context.new_page()


def capture(page: Page) -> bytes:
    """Return the page as a PNG, without hover effects."""
    page.mouse.move(0, 0)
    page.evaluate("document.activeElement.blur(); document.fonts.ready.then(() => {})")
    page.wait_for_timeout(SETTLE_MS)
    return page.screenshot()


def play_loop(visitor: Visitor, language: str) -> list[bytes]:
    """Capture the loss of worker-3, a step of Why?, and a rematch that a second pay pod wins."""
    page = visitor.page
    why, prevent = (
        page.get_by_role("button", name=name, exact=True) for name in LOOP_BUTTONS[language]
    )
    page.locator("#scene [data-power=worker-3]").click()
    expect(page.locator("#scene [data-node=worker-3]")).to_have_attribute("data-look", "off")
    visitor.advance(10)
    screens = [capture(page)]

    visitor.advance(410)
    expect(prevent).to_be_visible()
    why.click()
    forward = page.locator("#loop [data-main]")
    for _ in range(2):
        forward.click()
        page.wait_for_timeout(SETTLE_MS)
    screens.append(capture(page))

    page.keyboard.press("Escape")
    prevent.click()
    expect(page.locator("#loop, #scene [data-look=off]")).to_have_count(0)
    page.locator("#scene [data-name='deployment/pay'] button").last.click()
    page.locator("[data-rematch]").click()
    expect(page.locator("#loop [data-main]:not([aria-busy=true])")).to_be_visible()
    expect(page.locator("[data-caption]")).to_have_attribute("data-level", "ok")
    return [*screens, capture(page)]


def capture_loop(browser: Browser, site: Site, language: str) -> bytes:
    """Put the loop's three screens side by side, each under its title."""
    page = open_page(
        browser, site, language, device_scale_factor=2, reduced_motion="reduce", bypass_csp=True
    )
    page.add_init_script("globalThis.skipsBeats = true")
    width, height = LOOP_SCREEN
    page.set_viewport_size({"width": width, "height": height})
    screens = play_loop(Visitor(site, page).open_lab(), language)
    panels = "".join(
        f'<div>{title}<img width="{width}" style="display: block; margin-top: 10px; border-radius: 12px"'
        f' src="data:image/png;base64,{base64.b64encode(screen).decode()}"></div>'
        for title, screen in zip(LOOP_TITLES[language], screens, strict=True)
    )
    # One of the site's own pages supplies the fonts.
    page.goto("/manual/")
    page.set_viewport_size({"width": 4 * width, "height": 2 * height})
    sheet = f'<div id="sheet" style="{LOOP_STYLE}">{panels}</div>'
    page.evaluate("html => { document.body.innerHTML = html; }", sheet)
    page.wait_for_timeout(SETTLE_MS)
    return page.locator("#sheet").screenshot()


def capture_home(browser: Browser, site: Site, language: str) -> bytes:
    """Show Saturday's shop, as a new visitor sees it."""
    page = open_page(browser, site, language)
    page.set_viewport_size(HOME_SCREEN)
    page.goto("/")
    expect(page.locator("#home-cluster [data-node]")).to_have_count(4)
    return capture(page)


def capture_apps(browser: Browser, site: Site, language: str) -> bytes:
    """Break two of the shop's apps from the terminal, and follow a request in the Apps view."""
    page = open_page(browser, site, language)
    page.goto("/")
    page.locator(".ways form button.card-link").click()
    page.locator("[data-tab=apps]").click()
    page.locator("[data-opens=terminal]").click()
    for count, line in enumerate(BREAK_APPS, 1):
        page.locator("#terminal textarea").focus()
        page.keyboard.insert_text(line)
        page.keyboard.press("Enter")
        expect(page.locator("[data-apps] [data-problem]")).to_have_count(count)
    page.locator("#fold").click()
    page.locator("[data-link=source] button", has_text="shop.local/pay").click()
    expect(page.locator("#inspector")).to_contain_text("504")
    return capture(page)


def capture_lesson(browser: Browser, site: Site, language: str) -> bytes:
    """Fail lesson 7's challenge, and replay the outage."""
    page = open_page(browser, site, language)
    page.goto("/lesson/a-node-dies")
    page.locator("main [name=challenge]").click()
    page.locator("[data-test]").click()
    page.locator("[data-check=serving] button").click()
    page.locator("#replay input").fill("10")
    return capture(page)


def capture_on_call(browser: Browser, site: Site, language: str) -> bytes:
    """Investigate an alert whose cause is a typo in a Service's selector."""
    page = open_page(browser, site, language)
    visitor = Visitor(site, page)
    page.goto(visitor.submit(ALERT_LINK))
    expect(page.locator("[data-kind=Dark][data-key=pods]")).to_be_visible()
    for line, output in INVESTIGATION.items():
        visitor.enter_command(line)
        expect(page.locator("#terminal")).to_contain_text(output)
    return capture(page)


def capture_setup(browser: Browser, site: Site, language: str) -> bytes:
    """Capture the form for the first account, which only a new site shows."""
    page = open_page(browser, site, language)
    page.goto(site.setup_path())
    page.locator("[name=username]").fill("instructor")
    return capture(page)


def capture_class(browser: Browser, site: Site, language: str) -> bytes:
    """Teach the chapter up to its question about a dead worker, and capture the instructor's console."""
    console = open_page(browser, site, language)
    console.goto(site.setup_path())
    # Once the account exists, the link leads to the sign-in form.
    console.locator("[name=username]").fill("instructor")
    for field in console.locator("[type=password]").all():
        field.fill(PASSWORD)
    console.locator("main .primary").click()
    console.locator("#teach-scenes").click()
    code = "".join(console.locator("#poster [data-code]").inner_text().split())
    students = [open_page(browser, site, language) for _ in STUDENTS[language]]
    for student, name in zip(students, STUDENTS[language], strict=True):
        student.goto("/join")
        student.locator("#class-code").press_sequentially(code)
        student.locator("#name").fill(name)
        student.locator("form .primary").click()
        expect(student.locator("#column .sentence")).to_contain_text(name)
    console.locator("#next").click()
    expect(console.locator("#poster")).to_have_count(0)
    console.locator("#go-to").click()
    console.locator("#dialog").get_by_role("button", name=SCENE[language]).click()
    expect(students[0].get_by_text(SCENE[language], exact=True)).to_be_visible()
    console.locator("#next:not([aria-disabled])").click()
    for student, answer in zip(students, "aba", strict=True):
        student.locator(f'input[value="{answer}"]').check(force=True)
    return capture(console)


def open_course(browser: Browser, site: Site, language: str, path: str = "") -> Page:
    """Create a course with a term's work, and open one of its pages as its instructor."""
    command = ["manage.py", "shell", "--no-imports", "-c", FILL_COURSE]
    status, output = run(command, {**os.environ, "CLUSTERLAB_STATE": str(site.folder)})
    if status:
        sys.exit(output)
    course = json.loads(output.splitlines()[-1])
    name, value = course["cookie"].split("=")
    page = open_page(browser, site, language)
    page.context.add_cookies([{"name": name, "value": value, "url": site.url}])
    page.goto(course["path"] + path)
    return page


def capture_gradebook(browser: Browser, site: Site, language: str) -> bytes:
    """Show a small class's grades at the end of a term."""
    page = open_course(browser, site, language)
    expect(page.get_by_text("Student 0001")).to_be_visible()
    return capture(page)


def capture_assignment(browser: Browser, site: Site, language: str) -> bytes:
    """Select a task on the form for a new assignment."""
    page = open_course(browser, site, language, "/assignments/new")
    page.locator("label:has([name=kind][value=tasks])").click()
    page.locator(".for-tasks .choice input").first.check()
    return capture(page)


PICTURES: dict[str, Callable[[Browser, Site, str], bytes]] = {
    "setup": capture_setup,
    "home": capture_home,
    "loop": capture_loop,
    "apps": capture_apps,
    "lesson": capture_lesson,
    "on-call": capture_on_call,
    "class": capture_class,
    "gradebook": capture_gradebook,
    "assignment": capture_assignment,
}
"""In the order that they're taken. `setup` and `class` need a site that has no account yet."""


def save(png: bytes, name: str) -> None:
    """Write a picture as WebP."""
    path = IMAGES / f"{name}.webp"
    Image.open(io.BytesIO(png)).convert("RGB").save(path, quality=70, method=6)
    print(f"{path.name}: {path.stat().st_size // 1024} KiB", flush=True)


def main() -> None:
    """Take the pictures that the command line names, or all of them."""
    names = set(sys.argv[1:] or PICTURES)
    if not names <= PICTURES.keys():
        sys.exit(f"Choose from these pictures: {', '.join(PICTURES)}.")
    binary = find_chromium() or sys.exit("Chromium isn't installed. Run `make test` to install it.")
    port = os.environ.get("PORT") or str(free_port())
    expect.set_options(timeout=PATIENCE_S * 1000)
    IMAGES.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory() as folder, sync_playwright() as playwright:
        site = Site(Path(folder), PORT=port)
        try:
            for name in (each for each in PICTURES if each in names):
                for language in LOCALES:
                    with playwright.chromium.launch(executable_path=binary, args=FLAGS) as browser:
                        save(PICTURES[name](browser, site, language), f"{name}.{language}")
        finally:
            site.end()


if __name__ == "__main__":
    main()
