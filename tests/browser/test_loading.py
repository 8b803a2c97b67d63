"""What pages download, and what they do when a download fails."""

import pytest

from tests.support.browser.first_load import KIB_MAX, PAGES, REQUESTS_MAX, first_load
from tests.support.browser.visitor import Visit

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("name", [*PAGES, "home"])
def test_a_first_visit_stays_within_the_budget(visit: Visit, name: str) -> None:
    # An English page loads the same files with a smaller catalog.
    sizes = first_load(visit("ko", panels="terminal"), name)
    print(*sizes, sep="\n")

    assert len(sizes) <= REQUESTS_MAX
    assert 0 < sum(size for _, size in sizes) / 1024 <= KIB_MAX


def test_a_page_reloads_when_an_update_has_removed_its_chunks(visit: Visit) -> None:
    visitor = visit(panels="terminal").open_lab()
    page = visitor.page
    page.route("**/vendor/*.js", lambda route: route.fulfill(status=404))

    with page.expect_event("load"):
        visitor.open_editor()

    page.close()
    visitor.errors.clear()
