"""Requests typed in the terminal reach an app's log, unless a viewer types them."""

import pytest

from tests.support.browser.visitor import Visit, open_terminal

pytestmark = pytest.mark.slow


def test_only_a_learners_request_is_logged_and_a_viewers_command_is_refused(visit: Visit) -> None:
    learner = open_terminal(visit)
    learner.kubectl("run site --image=nginx:1.27")
    learner.advance(30)
    viewer = visit(panels="terminal").open_lab(learner.share_link("viewer"))

    for visitor in (viewer, learner):
        visitor.enter_command("kubectl exec site -- curl -sI localhost")
        visitor.wait_for_output("200 OK")
        visitor.wait_for_prompt()

    assert learner.terminal_text().count("200 OK") == 1
    learner.enter_command("echo logged: $(kubectl logs site | grep -c HEAD)")
    learner.wait_for_output("logged: 1")

    viewer.enter_command("power-off worker-1")
    viewer.wait_for_output("only")
    viewer.wait_for_prompt()
