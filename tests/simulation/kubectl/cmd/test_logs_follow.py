"""kubectl logs -f prints each new line once, and ends with its container."""

from simulation.kernel.units import SECOND
from simulation.lab import commands
from simulation.machines.limits import LOG_LINES_KEPT_MAX
from tests.support.engine.terminals import a_lab, read_session, start_session, typed


def lab_with(*lines: str):
    lab = a_lab()
    for line in lines:
        typed(lab, line)
    typed(lab, "kubectl wait --for=condition=Ready pod -l follow --timeout=60s")
    return lab


def test_each_container_is_followed_until_it_exits():
    run = "kubectl run {} -l follow=yes --image=busybox -- sh -c 'echo old; sleep {}; echo a; echo a; echo b; exit 1'"
    lab = lab_with(run.format("early", 10), run.format("late", 20))

    output = typed(lab, "kubectl logs -f -l follow --prefix --tail=0 | grep --line-buffered -v b$")

    assert output.stdout == "[pod/early/early] a\n" * 2 + "[pod/late/late] a\n" * 2
    assert output.status == 0


def test_a_full_log_is_followed_until_ctrl_c():
    lab = lab_with("kubectl run site -l follow=yes --image=nginx:1.27")
    lab.advance(lab.now + SECOND)
    request = "kubectl exec site -- curl -so /dev/null 'localhost/?[1-100]'"
    for _ in range(LOG_LINES_KEPT_MAX // 100):
        typed(lab, request)
    session = start_session(lab, "kubectl logs -f site --tail=0")

    for _ in range(3):
        lab.advance(lab.now + SECOND)
        typed(lab, request)
    lab.advance(lab.now + SECOND)
    assert not read_session(lab, session)["done"]
    lab.submit(commands.parse({"do": "cancel", "session": session}), "stop", "tester")

    answer = read_session(lab, session)
    assert sum('"GET /' in line["text"] for line in answer["lines"]) == 300
    assert answer["exit_code"] == 130
