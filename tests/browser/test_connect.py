"""The Connect kubectl dialog."""

import urllib.error
import urllib.request

import pytest
import yaml
from playwright.sync_api import expect

from tests.support.browser.limits import WAIT_MAX_S
from tests.support.browser.visitor import Visit, Visitor

pytestmark = pytest.mark.slow


def check_a_watch_in_a_paused_lab_gets_a_notice(learner: Visitor, server: str) -> None:
    clients = learner.page.locator("#clients")
    watch = urllib.request.Request(
        f"{server}/api/v1/nodes?watch=true", headers={"User-Agent": "k9s/0.50"}
    )
    with urllib.request.urlopen(watch, timeout=WAIT_MAX_S):
        expect(clients).to_contain_text("k9s is waiting, but the lab is paused")
        # The dialog covers the notice.
        clients.locator("[aria-label=Close]").dispatch_event("click")
        expect(clients).to_have_text("k9s connected")


def test_a_learner_downloads_a_kubeconfig_connects_and_revokes_it(visit: Visit) -> None:
    learner = visit(permissions=["clipboard-read", "clipboard-write"]).open_lab()
    page = learner.page
    button = learner.from_menu("").get_by_role("button", name="Connect kubectl")
    dialog = page.get_by_role("dialog", name="Connect kubectl")
    button.press("Enter")
    expect(dialog.get_by_role("button", name="Download kubeconfig")).to_be_focused()

    with page.expect_download() as started:
        page.keyboard.press("Enter")
    file, text = started.value.suggested_filename, started.value.path().read_text()
    server = yaml.safe_load(text)["clusters"][0]["cluster"]["server"]
    expect(dialog.get_by_role("tabpanel")).to_contain_text(f"export KUBECONFIG=~/Downloads/{file}")
    assert server.rpartition(".")[2] not in page.content()

    # Sites without HTTPS have no Clipboard API.
    page.evaluate("navigator.clipboard.writeText = undefined")
    dialog.get_by_role("button", name="Copy contents").click()
    expect(dialog).to_contain_text("Copied. Save it")
    assert page.evaluate("navigator.clipboard.readText()") == text

    dialog.get_by_role("tab", name="bash").press("ArrowLeft")
    dialog.get_by_role("tabpanel").get_by_role("button").click()
    expect(dialog.get_by_role("tabpanel").get_by_role("button")).to_have_text("Copied")
    copied = page.evaluate("navigator.clipboard.readText()")
    assert copied == f'$env:KUBECONFIG = "$HOME\\Downloads\\{file}"'

    request = urllib.request.Request(f"{server}/api/v1/nodes", headers={"User-Agent": "k9s/0.50"})
    urllib.request.urlopen(request, timeout=WAIT_MAX_S).close()
    expect(dialog).to_contain_text("k9s connected.")
    check_a_watch_in_a_paused_lab_gets_a_notice(learner, server)

    dialog.get_by_text("Manage kubeconfigs (1)").click()
    assert learner.axe_violations() == []
    dialog.get_by_role("button", name=f"Revoke {file}").click()
    expect(dialog.get_by_text("Manage kubeconfigs (0)")).to_be_focused()
    expect(dialog).to_contain_text("Get a kubeconfig to connect your terminal.")
    with pytest.raises(urllib.error.HTTPError, match="401"):
        urllib.request.urlopen(request, timeout=WAIT_MAX_S)

    page.keyboard.press("Escape")
    expect(page.get_by_role("button", name="Menu")).to_be_focused()
