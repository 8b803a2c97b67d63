"""On call in a browser: from the dark shop to the review."""

import re

import pytest
from playwright.sync_api import expect

from tests.support.server.on_call import link_to

pytestmark = [pytest.mark.slow, pytest.mark.running_labs]
WORDS_MAX = 130
COUNT_WORDS = """() => {
  const typed = document.querySelectorAll("#terminal, #card samp, #result code, #transcript :is(code, pre, samp, time)");
  const count = (element) => element.checkVisibility() ? element.innerText.match(/\\S*[\\p{L}\\d]\\S*/gu)?.length ?? 0 : 0;
  const sum = (elements) => [...elements].reduce((total, each) => total + count(each), 0);
  return sum(document.querySelectorAll("header.top, main")) - sum(typed);
}"""


def check_length(page):
    assert page.evaluate(COUNT_WORDS) <= WORDS_MAX, page.locator("main").inner_text()


def click(page, name):
    page.get_by_role("button", name=name, exact=True).click()


def press(page, *names):
    """Click buttons, and check the length of each screen. A review loads in parts, so use `click` to open one."""
    for name in names:
        click(page, name)
        check_length(page)


def build(page, line):
    """Tap a command together, and run it."""
    while line:
        pieces = page.locator("#pane-builder button[lang=en]")
        expect(pieces.first).to_be_visible()
        piece = next(each for each in pieces.all_inner_texts() if f"{line} ".startswith(f"{each} "))
        pieces.get_by_text(piece, exact=True).click()
        line = line.removeprefix(piece).lstrip()
    page.locator("#pane-builder").get_by_role("button", name="실행").click()


def start(visitor, alert, cause):
    visitor.page.goto(visitor.submit(link_to(alert, cause)))
    expect(visitor.page.locator("[data-kind=Dark][data-key=pods]")).to_be_visible()
    return visitor.page


def earned(page):
    return page.locator("[data-verdict][data-earned=true]")


def open_card(page, part, selector):
    page.locator(f"[data-kind=Dark][data-key={part}]").click()
    page.locator(f"#scene {selector}").first.click()
    return page.locator("#card")


def explain(page, suspect, fact):
    press(page, "원인 고르기", suspect)
    page.locator("#question [data-fact]").filter(has_text=fact).first.dblclick()
    # Another look at the picture doesn't discard the diagnosis.
    press(page, "닫기", "원인 고르기")
    click(page, "제출")
    expect(earned(page)).to_have_count(3)


def test_a_beginner_solves_the_starter_causes_from_the_card_on_a_korean_phone(visit):
    visitor = visit("ko", 390, 664, has_touch=True, is_mobile=True, bypass_csp=True)
    page = start(visitor, "cant-pay", "selector-typo")
    expect(page.locator("#scene").get_by_text("pay", exact=True)).to_have_count(0)
    expect(page.locator("#alert")).to_contain_text("어두운 곳을 눌러 보세요")
    assert visitor.axe_violations() == []
    card = open_card(page, "services", "[data-kind=Service][data-key$=pay]")
    expect(page.locator("#result")).to_contain_text("pay 서비스로 이어진 파드가 없어요")
    expect(page.locator("[data-close-up] [data-verdict=other]").first).to_contain_text("app=pay")
    expect(card.locator("dd").nth(1)).to_have_text("0")
    card.get_by_role("button", name="바꾸기").first.click()
    assert visitor.axe_violations() == []
    press(page, "app=cart")
    expect(page.locator("#alert[data-level=bad]")).to_contain_text("아직 복구된 게 아니에요")
    card.get_by_role("button", name="바꾸기").first.click()
    press(page, "app=pay")
    expect(card).to_contain_text("selector updated")
    explain(page, "서비스 pay", "찾는 레이블")
    expect(page.locator("#transcript [data-mark]")).to_contain_text(["단서", "복구"])
    expect(page.locator("#transcript")).to_contain_text("서비스 pay: 찾는 레이블")
    expect(page.locator("#replay-time")).to_be_visible()
    check_length(page)
    assert visitor.axe_violations() == []

    start(visitor, "cant-pay", "wrong-port")
    open_card(page, "pods", "[data-kind=Pod][data-key*=pay]")
    expect(card.locator("dd").nth(2)).to_have_text("8080")
    press(page, "닫기")
    open_card(page, "services", "[data-kind=Service][data-key$=pay]")
    page.locator("#result").filter(has_text="pay 서비스").click()
    expect(page.locator("#terminal")).to_contain_text("TargetPort:")
    page.locator("#result").click()
    press(page, "파드로 보내는 포트: 바꾸기", "8080")
    expect(card.locator("dd").nth(2)).to_contain_text("8080")
    explain(page, "서비스 pay", "보내는 포트")

    start(visitor, "restarting-pods", "crashing-version")
    open_card(page, "pods", "[data-kind=Pod][data-phase=bad]")
    press(page, "로그: 확인하기")
    expect(card.locator("dl")).to_contain_text("PORT must be a port number")
    press(page, "디플로이먼트 보기")
    expect(card.locator("dl")).to_contain_text("PORT=")
    press(page, "재시작")
    expect(card).to_contain_text("restarted")
    # The command ends before the Deployment controller has made the new revision.
    restarted_at = visitor.sync()
    visitor.wait_until(lambda: visitor.sync() > restarted_at + 1_000, visitor.sync)
    press(page, "이전 버전으로 롤백")
    expect(card.get_by_role("button", name="2번째 배포")).to_contain_text("지금과 같은 이미지")
    card.get_by_role("button", name="1번째 배포").click()
    expect(card).to_contain_text("rolled back")
    explain(page, f"디플로이먼트 {card.locator('h2').inner_text()}", "PORT=")

    start(visitor, "unhealthy-node", "no-power")
    open_card(page, "nodes", "[data-kind=Node][data-key=worker-2]")
    press(page, "kubelet: 확인하기")
    expect(card.locator("dd")).to_contain_text(["NotReady", "서버가 아예 응답하지 않아요"])
    press(page, "다른 명령…")
    build(page, "ssh worker-2 df -h")
    expect(page.locator("#terminal")).to_contain_text("df -h")
    page.locator("#scene [data-kind=Node][data-key=worker-2]").click()
    card.get_by_role("button", name="전원 켜기").click()
    expect(card).to_contain_text("완료")
    explain(page, "노드 worker-2", "응답하지 않아요")


def test_an_investigation_survives_a_lost_connection_an_undo_and_a_reload(visit):
    visitor = visit(width=1366, height=650)
    page = start(visitor, "cant-pay", "wrong-port")
    failures = []
    page.route("**/act", lambda route: failures.append(route.fulfill(status=503)), times=1)

    visitor.enter_command("kubectl describe service pay")
    visitor.enter_command("kubectl delete deployment cart")
    expect(page.locator("#graph [data-route$=cart] [data-level]")).to_have_text("100%")
    press(page, "Undo")
    expect(page.get_by_role("button", name="Undo")).to_have_count(0)
    page.reload()

    expect(page.locator("#terminal")).to_contain_text("TargetPort:")
    expect(page.locator("#scene [data-kind=Service]")).to_have_text(["pay"])
    visitor.enter_command("kubectl delete service pay")
    expect(page.locator("#graph [data-marker=own]")).to_have_count(1)
    expect(page.locator("#graph [data-level]")).to_have_text(["100%"])
    press(page, "Hint", "Light the whole shop")
    expect(page.locator("#scene [data-kind=Deployment]")).to_have_count(3)
    press(
        page,
        "Point at the evidence",
        "Show the repair",
        "Undo my changes and run the repair",
    )
    expect(page.locator("#terminal")).to_contain_text("service/pay patched")
    press(page, "Skip 1 minute")
    expect(page.locator("#controls")).to_contain_text(re.compile(r"[1-9]:\d\d"))
    expect(page.locator("#alert")).to_contain_text("Customers are being served again")
    press(page, "Hint")
    expect(page.get_by_role("button", name="the repair")).to_have_count(0)
    press(page, "Explain it")
    click(page, "I don’t know")
    expect(page.locator("#transcript button b")).to_have_text(
        ["Clue", "Did harm", "Undone", "Did harm", "Undone", "Repair"]
    )
    expect(page.locator("#times [data-earned=true]")).to_have_count(2)
    expect(page.locator("#transcript pre mark")).to_contain_text("TargetPort")
    expect(page.locator("#scene")).to_contain_text("100% fail")
    check_length(page)
    click(page, "Shortest way")
    page.locator("#transcript button").filter(has_text="Restored").click()
    expect(page.locator("#scene")).to_contain_text("All served")
    check_length(page)
    page.get_by_role("button", name="Same alert, new cause").click()
    expect(page.locator("[data-kind=Dark][data-key=pods]")).to_be_visible()
    expect(page.locator("h1")).to_contain_text("can't pay")
    assert len(failures) == 1
    visitor.errors[:] = [each for each in visitor.errors if "503" not in each]


def test_only_output_arrives_a_long_one_is_stored_and_a_lost_line_is_checked_on_load(visit):
    visitor, received = visit(), []
    visitor.page.on(
        "websocket", lambda socket: socket.on("framereceived", lambda each: received.append(each))
    )
    page = start(visitor, "cant-pay", "selector-typo")
    visitor.enter_command("kubectl get ingress")
    expect(page.locator("#scene [data-kind=Ingress]")).to_be_visible()
    assert "snapshot" in "".join(received)
    assert not re.search(r"worker-|pay-|no-endpoints", "".join(received))

    def lose_lines(route):
        action = route.request.post_data_json
        route.continue_(post_data={"do": "poll"} if action["do"] == "record" else action)

    page.route("**/act", lose_lines)
    with page.expect_request(lambda request: '"record"' in (request.post_data or "")):
        visitor.enter_command("kubectl set image deploy/cart cart=shop.local/v2/cart:none")
    page.reload()
    expect(page.locator("#graph [data-marker=own]")).to_have_count(1)
    page.unroute("**/act")

    visitor.enter_command("kubectl get all -o json")
    visitor.enter_command("kubectl set selector service pay app=pay")
    # The stuck rollout adds a pod whose label changes with time, so this screen's words aren't counted.
    click(page, "Explain it")
    click(page, "I don’t know")
    expect(page.locator("#transcript [data-mark=clue]")).to_have_count(1)


def test_a_lost_worker_leads_on_to_its_rematch(visit):
    page = start(visit(), "unhealthy-node", "no-power")

    press(page, "Hint", "Stop and see the review")
    click(page, "I don’t know")
    page.get_by_role("button", name="Try to prevent it").click()

    expect(page.get_by_role("button", name="Break it again")).to_be_visible()
