"""Download slides."""

import pytest
from playwright.sync_api import expect

from tests.support.browser.visitor import Visitor
from tests.support.decks import download_deck, is_drawn, read_deck

pytestmark = pytest.mark.slow

MARKUP = "</a:t> & \"<b>'"


def test_an_owner_edits_a_replay_and_downloads_it_as_a_korean_deck(visit):
    owner = visit("ko", scheme="light").open_lab()
    owner.enter_command("echo dropped $((6*7))")
    owner.wait_for_output("dropped 42")
    owner.enter_command(r"printf '\033[31m빨강\007 <u>\n%s\n' $((6*8))")
    owner.wait_for_output("48")
    owner.enter_command(
        "kubectl create secret generic db --from-literal=p=hunter2-swordfish --dry-run=client"
    )
    owner.wait_for_output("secret/db created")
    owner.power_off("cp-3")
    owner.advance(10)
    owner.page.locator("#share summary").click()
    with owner.page.expect_popup() as opened:
        owner.page.locator("#share").get_by_role("button", name="다시 보기").click()
    share = Visitor(owner.site, opened.value)
    page = share.page
    page.get_by_label("제목", exact=True).fill(f"3주차 {MARKUP}")
    page.get_by_role("checkbox", name="echo dropped").uncheck()
    page.get_by_label("챕터 3 자막").fill(MARKUP)

    name, content = download_deck(page)

    _, printed, secret, *election = slides = read_deck(content)
    assert name == "3주차 a t & b '.pptx"
    assert printed.title == MARKUP and {"빨강 <u>", "48"} <= set(printed.notes)
    assert any("p=••••••" in line for line in secret.notes)
    assert "hunter" not in str(slides) and "dropped" not in str(slides)
    assert len({each.title for each in election}) == 5 and "리더" in election[-1].title
    for slide in election:
        assert slide.title in slide.alt_text and slide.title in slide.notes[0]
        assert "$ power-off cp-3" in slide.notes
    assert all(map(is_drawn, slides))
    assert len({each.picture.tobytes() for each in slides}) == len(slides)
    expect(page.locator("#slides-status")).to_contain_text(name)
    assert share.errors == []


def test_an_owner_leaves_out_single_slides_and_only_changes_are_saved(visit):
    owner = visit().open_lab()
    owner.enter_command("kubectl get pods -A")
    owner.wait_for_output("coredns")
    owner.power_off("cp-3")
    owner.advance(10)
    owner.page.locator("#share summary").click()
    with owner.page.expect_popup() as opened:
        owner.page.locator("#share").get_by_role("button", name="Replay").click()
    page, saves = opened.value, []
    page.on("request", lambda request: request.method == "POST" and saves.append(request))
    page.get_by_text("Choose slides").click()
    rows = page.locator("#slide-choice label")
    expect(rows).to_have_count(7)
    titles = rows.all_inner_texts()
    for row in rows.all():
        row.uncheck()
    page.locator("#slides").click()
    expect(page.locator("#slides-status")).to_contain_text("Choose at least one slide.")
    rows.nth(1).check()
    rows.nth(3).check()

    listing, step = read_deck(download_deck(page)[1])
    download_deck(page)
    page.reload()
    again = read_deck(download_deck(page)[1])

    assert [listing.title, step.title] == [each.title for each in again] == titles[1:4:2]
    assert listing.title == "kubectl get pods -A" and len(saves) == 2
    assert "coredns" in listing.alt_text and not is_drawn(listing), "Long output fills its slide"


def test_a_download_that_failed_can_be_tried_again_and_its_first_slide_has_traffic(visit):
    pictures = []
    for animated in (False, True):
        visitor = visit(animated=animated)
        page = visitor.page
        page.goto(f"{visitor.site.url}/replay/scene-cluster/share")
        expect(page.frame_locator("iframe").locator("[data-stage]")).to_be_visible()
        if not animated:
            page.context.set_offline(True)
            page.locator("#slides").click()
            expect(page.locator("#slides-status")).to_contain_text("try again")
            page.context.set_offline(False)
        pictures.append(read_deck(download_deck(page)[1])[0].picture.tobytes())

    assert len(set(pictures)) == 2, "Only the dots depend on the setting for reduced motion"
