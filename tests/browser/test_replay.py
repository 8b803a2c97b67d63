"""A replay as a downloaded file, and in a frame on another site."""

from collections.abc import Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

import pytest
from django.core.management import call_command
from playwright.sync_api import expect

from tests.support.browser.visitor import Visit, Visitor

pytestmark = pytest.mark.slow

MARKUP = "</script><u>text</u>"


@pytest.fixture
def slides_url(tmp_path: Path) -> Iterator[str]:
    """Another origin, which serves the test's folder."""
    handler = partial(SimpleHTTPRequestHandler, directory=tmp_path)
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        Thread(target=server.serve_forever).start()
        yield f"http://127.0.0.1:{server.server_port}/"
        server.shutdown()


def test_a_downloaded_replay_plays_offline(visit: Visit, tmp_path: Path) -> None:
    owner, file = visit().open_lab(), tmp_path / "demo.html"
    owner.power_off("cp-3")
    owner.advance(10)
    owner.enter_command(f"echo '{MARKUP}' $((6*7))")
    owner.wait_for_output("> 42")
    owner.power_off("worker-3")
    owner.advance(400)
    owner.page.locator("#share summary").click()
    with owner.page.expect_popup() as opened:
        owner.page.locator("#share").get_by_role("button", name="Replay").click()
    share = Visitor(owner.site, opened.value).page
    share.get_by_role("button", name="Publish").click()
    expect(share.get_by_label("Embed code")).to_be_visible()
    with share.expect_download() as download:
        share.get_by_role("button", name="Download HTML").click()
    download.value.save_as(file)
    owner.page.context.close()

    page, requests = visit(animated=True, offline=True).page, []
    page.on("request", lambda request: requests.append(request.url))
    page.goto(file.as_uri())
    caption = page.locator("[data-caption]")
    expect(caption).to_contain_text("4 workers run")
    for text in (
        "cp-3 lost power",
        "timer ran out",
        "for itself",
        "votes once",
        "became the leader",
    ):
        page.keyboard.press("PageDown")
        expect(caption).to_contain_text(text)
        expect(page.get_by_role("button", name="Play")).to_be_visible()
    expect(page.locator("[data-chapter]")).to_have_text("power-off cp-3")
    page.keyboard.press("PageDown")
    expect(page.locator("samp")).to_have_text(f"{MARKUP} 42")
    page.keyboard.press("End")
    expect(page.locator("[data-node=worker-3]")).to_contain_text("NotReady")
    page.keyboard.press(".")
    expect(page.locator("[data-blank]")).to_be_visible()
    assert requests == [file.as_uri()] and page.workers == []
    expect(page.get_by_role("link")).to_have_count(0)

    blocked = visit(java_script_enabled=False).page
    blocked.goto(file.as_uri())
    expect(blocked.get_by_role("main")).to_contain_text("Download the file")
    expect(page.get_by_role("main")).not_to_contain_text("Download the file")


def test_a_viewer_chooses_which_node_loses_power(visit: Visit, tmp_path: Path) -> None:
    script, file, page = tmp_path / "demo.txt", tmp_path / "demo.html", visit().page
    script.write_text("# choose: worker-2\npower-off worker-3\nwait 1m\n")
    call_command("replay", script, "-o", file)
    page.goto(file.as_uri())

    page.locator("[data-power=worker-2]").click()
    page.keyboard.press("End")

    expect(page.locator("[data-node=worker-2]")).to_contain_text("NotReady")


def test_another_site_frames_a_replay(visit: Visit, tmp_path: Path, slides_url: str) -> None:
    teacher, viewer = visit("ko"), visit()
    teacher.page.goto(f"{teacher.site.url}/replay/scene-a-node-dies/share")
    embed = teacher.page.get_by_label("삽입 코드").input_value()
    head = '<meta charset="utf-8"><link rel="icon" href="data:,">'
    (tmp_path / "index.html").write_text(head + embed, "utf-8")
    teacher.page.close()

    page = viewer.page
    page.goto(slides_url)
    frame = page.frame_locator("iframe")
    caption = frame.locator("[data-caption]")
    caption.click()
    page.keyboard.press("End")
    for _ in range(3):
        page.keyboard.press("ArrowLeft")
    expect(caption).to_contain_text("정답: C")
    assert page.context.cookies() == []
    page.keyboard.press("Escape")
    expect(page.locator("iframe")).not_to_be_focused()

    with page.expect_popup() as opened:
        frame.get_by_role("link", name="여기서부터 해 보기").click()
    copy = Visitor(viewer.site, opened.value)
    copy.page.get_by_role("button", name="Open my copy").click()
    copy.page.wait_for_url("**/lab/**", wait_until="commit")
    expect(copy.wait_for_lab().not_ready_mark("worker-3")).to_be_visible()
