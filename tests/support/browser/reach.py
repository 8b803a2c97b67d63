"""Checks that a user can scroll to every control, and that nothing covers it there."""

from collections.abc import Iterable

from playwright.sync_api import Page

from tests.support.browser.visitor import SETTLE

ZOOMED = ((683, 325), (320, 256))
"""A laptop's window at 200%, and the smallest one that WCAG asks for, which is 1280 by 1024 at 400%."""
PICTURE_PX_MIN = 150
FIND_PROBLEMS = """(pictureMin) => {
  const problems = [];
  const parentsOf = (each) => (each.parentElement ? [each.parentElement, ...parentsOf(each.parentElement)] : []);
  const isControl = "a[href], button, summary, select, textarea, input, label:has(input), [role=slider]";
  for (const control of document.querySelectorAll(isControl)) {
    const isHidden = !control.checkVisibility({ visibilityProperty: true }) || control.offsetWidth < 2;
    if (isHidden || control.closest(".skip, .unseen, [inert], label > input")) continue;
    control.scrollIntoView({ block: "center", inline: "nearest" });
    // A script can scroll a box that has no scrollbar, but a user can't.
    for (const box of parentsOf(control).slice(0, -2)) {
      const { overflowX, overflowY } = getComputedStyle(box);
      if (overflowY === "hidden") box.scrollTop = 0;
      if (overflowX === "hidden") box.scrollLeft = 0;
    }
    if (getComputedStyle(document.body).overflowY === "hidden") scrollTo(0, 0);
    const { left, top, width, height } = control.getClientRects()[0];
    const found = document.elementFromPoint(left + width / 2, top + height / 2);
    if (control.contains(found)) continue;
    const name = (each) => each.ariaLabel || each.textContent.slice(0, 40) || each.outerHTML.slice(0, 80);
    problems.push(`${name(control)}: ${found ? `covered by ${name(found)}` : "out of reach"}`);
  }
  if (document.documentElement.scrollWidth > innerWidth) problems.push("the page scrolls sideways");
  const picture = document.querySelector(".cluster-viewport");
  if (picture?.checkVisibility({ visibilityProperty: true }) && picture.offsetHeight < pictureMin)
    problems.push(`the picture is ${picture.offsetHeight} px tall`);
  return problems;
}"""


def zoom_problems(page: Page, sizes: Iterable[tuple[int, int]] = ZOOMED) -> list[str]:
    """Return what is out of reach, covered or squeezed on the current screen, in each zoomed window."""
    problems = []
    for width, height in sizes:
        page.set_viewport_size({"width": width, "height": height})
        for _ in range(3):
            page.evaluate("new Promise(requestAnimationFrame)")
        page.evaluate(SETTLE)
        problems += [f"{width} px, {each}" for each in page.evaluate(FIND_PROBLEMS, PICTURE_PX_MIN)]
    return problems
