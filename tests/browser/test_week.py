"""The week's days, as a visitor plays them."""

import re

import pytest
from playwright.sync_api import expect

from tests.support.browser.listener import Listener
from tests.support.browser.visitor import Visit

pytestmark = [pytest.mark.slow, pytest.mark.running_labs]
WORDS_MAX = 130


def read(visitor, text, place="[data-caption]"):
    """Wait for a text, and check that its screen is short enough, apart from YAML."""
    page = visitor.page
    expect(page.locator(place)).to_contain_text(text)
    # A preview adds words when it arrives.
    expect(page.locator("#strip[aria-busy=true]")).to_have_count(0)
    shown, yaml = (
        " ".join(page.locator(each).all_inner_texts())
        for each in ("header.top, main", "[data-yaml]")
    )
    assert len(re.findall(r"\S*\w\S*", shown)) - len(re.findall(r"\S*\w\S*", yaml)) <= WORDS_MAX, (
        shown
    )


def tap(visitor, name, place="main"):
    button = visitor.page.locator(place).get_by_role("button", name=re.compile(f"^{name}"))
    expect(button).to_be_in_viewport(ratio=0.9)
    button.click()


def test_the_first_two_days_and_the_last_on_a_korean_phone_without_typing(visit: Visit):
    visitor = visit(lang="ko", width=390, height=664, has_touch=True, bypass_csp=True)
    page = visitor.page
    page.goto(visitor.submit("/week/start", day="saturday", off="worker-1"))
    read(visitor, "실패한 요청은 없었어요.")
    visitor.node("worker-2").click()
    expect(visitor.node("worker-2")).to_contain_text("꺼짐")
    tap(visitor, "다른 서버 끄기")
    read(visitor, "pay 파드는 하나뿐이었어요")
    tap(visitor, "막아 보기")
    tap(visitor, "pay", "#piece")
    read(visitor, "목표 1개, 준비 0개", "#dial")
    tap(visitor, "2", "#dial")
    read(visitor, "replicas: 2", "#piece [data-focus]")
    read(visitor, re.compile(r"실패한 요청0직전 11,\d{3}"), "#strip")
    assert visitor.axe_violations() == []
    tap(visitor, "전체 테스트")
    read(visitor, re.compile(r"바꾸기 전11,\d{3}지금0"), "#receipt")
    assert visitor.axe_violations() == []

    tap(visitor, "다음 날: 일요일")
    read(visitor, "전기 공사를 해요", "#morning")
    tap(visitor, "없어요")
    read(visitor, "셋 다 멈췄어요.", "#controls")
    tap(visitor, "막아 보기")
    tap(visitor, "모두", "#piece")
    tap(visitor, "워커별", "#dial")
    read(visitor, re.compile(r"실패한 요청\d\d,\d{3}직전"), "#strip")
    tap(visitor, "영역별", "#dial")
    tap(visitor, "전체 테스트")
    read(visitor, "파드를 늘릴 수 없어요", "#receipt")
    expect(page.locator(".week-strip [data-won]")).to_have_count(2)

    page.reload()
    read(visitor, re.compile(r"바꾸기 전\d\d,\d{3}지금0"), "#receipt")

    page.goto(visitor.submit("/week/start", day="friday"))
    read(visitor, "report", "#morning [data-yaml]")
    tap(visitor, "web", "#morning")
    read(visitor, "일부만 맞았어요.", "#controls")
    tap(visitor, "막아 보기")
    tap(visitor, "우선순위", "#tray")
    tap(visitor, "report", "#piece")
    tap(visitor, "낮음", "#dial")
    read(visitor, re.compile(r"cart 처리량 초당 \d+건"), "#strip")
    tap(visitor, "전체 테스트")
    read(visitor, "cart 요청이 아직 실패해요")
    tap(visitor, "다시 시도", "#controls")
    expect(page.locator("#tray [data-blamed]")).to_have_text("오토스케일러")
    tap(visitor, "오토스케일러", "#tray")
    tap(visitor, "cart", "#piece")
    tap(visitor, "50%", "#dial")
    tap(visitor, "전체 테스트")
    read(visitor, re.compile(r"지금([\d,]+)이 \1건은 판정에서"), "#receipt")
    expect(visitor.node("worker-1")).to_be_visible()
    tap(visitor, "완성한 가게 보기")
    expect(page.locator("main")).to_contain_text("priorityClassName: low")
    page.get_by_role("button", name="새벽 3시 장애 대응하기").click()
    read(visitor, "결제가 하나도 안 돼요", "#alert")


def test_a_day_by_keyboard_and_by_ear(visit: Visit):
    visitor = visit(width=1366, height=650)
    page, listener = visitor.page, Listener(visitor.page)

    def press(name, key="Tab"):
        """Tab to a button, and press it."""
        for _ in range(60):
            if page.evaluate("document.activeElement.textContent").startswith(name):
                return page.keyboard.press("Enter")
            page.keyboard.press(key)
        raise AssertionError(f"The keyboard never reached {name}")

    page.goto(visitor.submit("/week/start", day="monday"))
    assert "I mailed a coupon" in listener.hear("What will break?")
    press("Nothing", "Shift+Tab")
    received = listener.hear("Button: Try to prevent it")
    assert "requests failed" in received and "Not quite. It was web." in received
    read(visitor, "each pod can serve 104")
    expect(page.locator("#controls [data-main]")).to_be_focused()
    page.keyboard.press("Enter")
    listener.hear("An autoscaler adds pods")
    expect(page.locator("#piece").get_by_role("button", name="web", exact=True)).to_be_focused()
    page.keyboard.press("Enter")
    press("50%")
    listener.hear("It survives this run.")
    scrubber = page.get_by_role("slider", name="Time in this run")
    pods = page.locator("#scene [data-kind=Pod][data-key^='default/web']")
    scrubber.press("Home")
    expect(pods).to_have_count(3)
    scrubber.press("End")
    expect(pods).to_have_count(8)
    expect(scrubber).to_have_attribute("aria-valuetext", re.compile("web gets 360 requests"))
    press("Run the full test")

    assert "An autoscaler reacts after the load" in listener.hear("Button: On to Tuesday")
    expect(pods).to_have_count(8)
    expect(page.locator("#controls [data-main]")).to_be_focused()


def test_dragged_edited_and_typed_changes_all_reach_tomorrows_file(visit: Visit):
    visitor = visit(width=1920, height=950)
    page = visitor.page
    page.goto(visitor.submit("/week/start", day="sunday"))
    tap(visitor, "All three", "#morning")
    read(visitor, "You called it.", "#controls")
    tap(visitor, "Try to prevent it")
    spread = page.locator("#tray").get_by_role("button", name="Spread")
    spread.drag_to(page.locator('#scene [data-kind=Service][data-key="default/cart"]'))
    read(visitor, "cart Each worker", "#piece")
    tap(visitor, "All", "#piece")
    tap(visitor, "Each worker", "#dial")
    read(visitor, "pay Each worker", "#piece")

    visitor.enter_command(
        "sed -i 's|kubernetes.io/hostname|topology.kubernetes.io/zone|' shop.yaml"
    )
    expect(page.locator("#dial [aria-pressed=true]")).to_have_text("Each zone")
    expect(page.locator("#piece")).to_contain_text("The cluster has: Each worker")
    visitor.enter_command("kubectl apply -f shop.yaml")
    expect(page.locator("#piece")).to_contain_text("Applied")
    expect(page.locator("#strip")).to_contain_text(re.compile(r"Failed requests0was \d"))
    visitor.enter_command("kubectl annotate deployment cart team=shop")
    expect(page.locator("[data-caption]")).to_contain_text(
        "Deployment/cart has drifted from shop.yaml"
    )
    tap(visitor, "Run the full test")
    read(visitor, "team: shop", "#receipt")

    tap(visitor, "Mon", ".week-strip")
    tap(visitor, "web", "#morning")
    tap(visitor, "Try to prevent it")
    tap(visitor, "Editor")
    expect(page.locator("#editor")).to_contain_text("topology.kubernetes.io/zone")
    expect(page.locator("#editor")).to_contain_text("team: shop")


def test_a_replayed_day_and_a_skip_keep_the_learners_lines(visit: Visit):
    visitor = visit(width=1366, height=768)
    page = visitor.page
    page.goto(visitor.submit("/week/start", day="saturday"))
    tap(visitor, "pay", "#morning")
    tap(visitor, "Try to prevent it")
    visitor.enter_command("echo '# Mine' >> shop.yaml; kubectl scale deployment pay --replicas=2")
    tap(visitor, "(Apply, and|Run the full) test")
    tap(visitor, "On to Sunday")
    expect(page.locator("#morning")).to_be_visible()

    tap(visitor, "Sat", ".week-strip")
    tap(visitor, "Keep building", "#receipt")
    tap(visitor, "(Apply, and|Run the full) test")
    expect(page.locator("#receipt")).to_be_visible()
    tap(visitor, "Tue", ".week-strip")

    read(visitor, "plus the parts that you skipped")
    expect(page.get_by_text("What will break?")).to_be_hidden()
    tap(visitor, "Release it")
    tap(visitor, "Try to prevent it")
    visitor.enter_command("grep -c -e Mine -e topologyKey shop.yaml | sed 's/^/lines=/'")
    expect(page.locator("#terminal")).to_contain_text("lines=4")


def test_the_owners_change_shows_whole_lines(visit: Visit):
    visitor = visit(width=1366, height=650)
    visitor.page.goto(visitor.submit("/week/start", day="friday"))

    lines = visitor.page.locator("[data-yaml]").evaluate(
        "(box) => box.clientHeight / parseFloat(getComputedStyle(box).lineHeight)"
    )

    assert lines == pytest.approx(round(lines), abs=0.1)
