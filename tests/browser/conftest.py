"""Fixtures for end-to-end tests: the site as `make run` starts it, and a real browser."""

from collections.abc import Generator, Iterator

import pytest
from playwright.sync_api import Browser

from tests.support.browser.browser_site import BrowserSite
from tests.support.browser.chromium import launch_chromium
from tests.support.browser.evidence import save_evidence, tab_logs
from tests.support.browser.paint import SKIP_PAINTING
from tests.support.browser.visitor import Visit, Visitor
from tests.support.server.running import Site
from tests.support.server.site_seed import seed_site
from tools.machine import find_chromium, headless_shell


def pytest_runtest_setup() -> None:
    tab_logs.clear()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item: pytest.Item) -> Generator[None]:
    """Save a failed test's tabs before its fixtures close them."""
    try:
        return (yield)
    except (Exception, pytest.fail.Exception) as failure:
        if tab_logs:
            failure.add_note(save_evidence(item.name))
        raise


@pytest.fixture(scope="package")
def shared_site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[BrowserSite]:
    """The site that the tests in this process share."""
    running = BrowserSite(tmp_path_factory.mktemp("site"))
    yield running
    running.end()


@pytest.fixture
def own_site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[BrowserSite]:
    """A site for a test that kills processes. The next test would find a shared site still recovering."""
    running = BrowserSite(tmp_path_factory.mktemp("site"))
    yield running
    running.end()


@pytest.fixture
def site(request: pytest.FixtureRequest) -> BrowserSite:
    """The shared site, unless the test uses `own_site`. The test's name seeds its choices."""
    if "own_site" in request.fixturenames:
        running = request.getfixturevalue("own_site")
    else:
        running = request.getfixturevalue("shared_site")
        request.addfinalizer(running.unload_labs)
    seed_site(running.folder, request.node.name)
    running.pause_new_labs(not request.node.get_closest_marker("running_labs"))
    return running


@pytest.fixture(scope="package")
def browser() -> Iterator[Browser]:
    """Chromium. The headless shell is the same engine without a window, and needs half the CPU."""
    binary = headless_shell() or find_chromium()
    if binary is None:
        pytest.skip("Chromium isn't installed")
    with launch_chromium(binary) as launched:
        yield launched


@pytest.fixture
def visit(request: pytest.FixtureRequest, site: Site, browser: Browser) -> Iterator[Visit]:
    """Return a function that creates a visitor with a fresh browser profile. Any page error fails the test.

    `panels` lists what a free lab has open: one side panel, and perhaps the charts. Each one takes CPU time to load, and without
    a GPU, animations take half a core, so tests ask for what they need. Pages skip the director's beats,
    unless `beats` or `animated` is set.
    """
    visitors: list[Visitor] = []

    def new_visitor(
        lang: str = "en",
        width: int = 1440,
        height: int = 900,
        scheme: str = "dark",
        animated: bool = False,
        panels: str = "machines",
        beats: bool = False,
        **context_options: object,
    ) -> Visitor:
        context = browser.new_context(
            viewport={"width": width, "height": height},
            color_scheme=scheme,  # type: ignore[arg-type]
            reduced_motion="no-preference" if animated else "reduce",
            locale={"ko": "ko-KR", "en": "en-US"}[lang],
            **context_options,  # type: ignore[arg-type]
        )
        context.add_init_script(f"""try {{
          if (!localStorage.getItem("clusterlab.beside")) localStorage.setItem("clusterlab.beside", "{panels}");
        }} catch {{}}""")
        context.add_init_script(SKIP_PAINTING)
        if not (beats or animated):
            context.add_init_script("globalThis.skipsBeats = true")
        visitors.append(Visitor(site, context.new_page()))
        return visitors[-1]

    yield new_visitor
    evidence = save_evidence(request.node.name) if any(each.errors for each in visitors) else ""
    for visitor in visitors:
        visitor.page.context.close()
    assert [error for visitor in visitors for error in visitor.errors] == [], evidence
