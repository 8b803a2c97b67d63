"""Take the pictures for the README and the manual: `python -m tools.screenshots`.

Starts a temporary site, uses it in Chromium in each language, and writes docs/images. Set PORT to
choose the site's port.
"""

import io
import os
import sys
import tempfile
from pathlib import Path

from PIL import Image
from playwright.sync_api import Browser, Page, expect, sync_playwright

from tests.support.server.running import PATIENCE_S, Site, free_port
from tools.machine import find_chromium

IMAGES = Path(__file__).resolve().parents[1] / "docs" / "images"
LOCALES = {"en": "en-US", "ko": "ko-KR"}
STUDENTS = {
    "en": ("Alex", "Priya", "Marco"),
    "ko": ("민준", "서연", "도윤"),
}
FLAGS = [
    "--no-sandbox",
    "--disable-gpu",
    "--disable-background-networking",
    "--disable-dev-shm-usage",
]
PASSWORD = "only for the screenshots"
RECOVERED_AT = (6, 5)
"""The lab clock passes this minute and second before the replacement pods are ready."""
STEP_MS = 20_000
"""If a step doesn't move the clock in this time, nothing is left to happen."""
BREAK_APPS = (
    """kubectl patch service cart -p '{"spec": {"selector": {"app": "crat"}}}'""",
    "echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: lock-pay},"
    " spec: {podSelector: {matchLabels: {app: pay}},"
    " ingress: [{from: [{podSelector: {matchLabels: {app: cart}}}]}]}}' | kubectl apply -f -",
)
SETTLE_MS = 1_500
"""Time for the page to finish drawing a change."""


def open_page(browser: Browser, url: str, language: str) -> Page:
    """Open the site as a new visitor."""
    context = browser.new_context(
        base_url=url,
        viewport={"width": 1280, "height": 800},
        locale=LOCALES[language],
        color_scheme="dark",
    )
    context.set_default_timeout(PATIENCE_S * 1000)
    return context.new_page()


def capture(page: Page) -> Image.Image:
    """Return the page as an image, without hover effects."""
    page.mouse.move(0, 0)
    page.evaluate("document.activeElement.blur(); document.fonts.ready.then(() => {})")
    page.wait_for_timeout(SETTLE_MS)
    return Image.open(io.BytesIO(page.screenshot())).convert("RGB")


def record_node_failure(page: Page) -> list[Image.Image]:
    """Power off worker-3 in a paused lab, and capture each event until its pods are replaced."""
    page.goto("/")
    page.locator("main form button.card-link").click()
    expect(page.locator("body.lab:not(.loading)")).to_be_attached()
    speed, clock = page.locator("#pace"), page.locator("#labclock")
    expect(speed).to_contain_text("×")
    page.locator("#play").click()
    expect(speed).not_to_contain_text("×")
    frames = [capture(page)]
    page.locator('[data-power="worker-3"]').click()
    expect(page.locator("#story > ol > li").first).to_be_attached()
    frames.append(capture(page))
    while True:
        before = clock.inner_text()
        # The button is in the speed menu, which would cover the picture.
        page.locator('#controls [data-term="step"]').dispatch_event("click")
        try:
            expect(clock).not_to_have_text(before, timeout=STEP_MS)
        except AssertionError:
            assert tuple(map(int, before.split(":"))) >= RECOVERED_AT, (
                f"the lab stopped at {before}"
            )
            return frames
        expect(speed).not_to_contain_text("×")
        frames.append(capture(page))


def capture_apps(page: Page) -> Image.Image:
    """Break two of the shop's apps from the terminal, and follow a request in the Apps view."""
    page.goto("/")
    page.locator("main form button.card-link").click()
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


def capture_lesson(page: Page) -> Image.Image:
    """Fail lesson 7's challenge, and replay the outage."""
    page.goto("/lesson/a-node-dies")
    page.locator("main [name=challenge]").click()
    page.locator("[data-test]").click()
    page.locator("[data-check=serving] button").click()
    page.locator("#replay input").fill("10")
    return capture(page)


def capture_setup(page: Page) -> Image.Image:
    """Capture the form for the first account, which only a new site shows."""
    page.goto("/teach")
    page.locator("[name=username]").fill("instructor")
    return capture(page)


def capture_class(browser: Browser, url: str, language: str) -> Image.Image:
    """Teach the shipped class up to its first question, and capture the instructor's console."""
    console = open_page(browser, url, language)
    console.goto("/teach")
    console.locator("[name=username]").fill("instructor")
    for field in console.locator("[type=password]").all():
        field.fill(PASSWORD)
    console.locator("main .primary").click()
    console.locator('[data-teach][value="sheet:a-node-dies"]').click()
    code = "".join(console.locator("#poster [data-code]").inner_text().split())
    students = [open_page(browser, url, language) for _ in STUDENTS[language]]
    for student, name in zip(students, STUDENTS[language], strict=True):
        student.goto("/join")
        student.locator("#class-code").press_sequentially(code)
        student.locator("#name").fill(name)
        student.locator("form .primary").click()
        expect(student.locator("#column .sentence")).to_contain_text(name)
    console.locator("#next").click()
    expect(console.locator("#poster")).to_have_count(0)
    console.locator("#next:not([aria-disabled])").click()
    for student, answer in zip(students, "aba", strict=True):
        student.locator(f'input[value="{answer}"]').check(force=True)
    return capture(console)


def save(frames: list[Image.Image], name: str) -> None:
    """Write a picture, or an animation that lingers on its last frame."""
    durations = [1_800] * (len(frames) - 1) + [4_000]
    path = IMAGES / f"{name}.webp"
    frames[0].save(
        path, save_all=True, append_images=frames[1:], duration=durations, quality=70, method=6
    )
    print(f"{path.name}: {len(frames)} frames, {path.stat().st_size // 1024} KiB", flush=True)


def main() -> None:
    """Take every picture."""
    binary = find_chromium() or sys.exit("Chromium isn't installed. Run `make test` to install it.")
    port = os.environ.get("PORT") or str(free_port())
    url = f"http://127.0.0.1:{port}"
    expect.set_options(timeout=PATIENCE_S * 1000)
    IMAGES.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory() as folder, sync_playwright() as playwright:
        site = Site(Path(folder), PORT=port)
        try:
            for language in LOCALES:
                with playwright.chromium.launch(executable_path=binary, args=FLAGS) as browser:
                    if language == "en":
                        save([capture_setup(open_page(browser, url, language))], "setup.en")
                    frames = record_node_failure(open_page(browser, url, language))
                    save(frames, f"node-failure.{language}")
                    save([capture_apps(open_page(browser, url, language))], f"apps.{language}")
                    save([capture_lesson(open_page(browser, url, language))], f"lesson.{language}")
                    save([capture_class(browser, url, language)], f"class.{language}")
        finally:
            site.end()


if __name__ == "__main__":
    main()
