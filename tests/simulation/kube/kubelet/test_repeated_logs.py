"""Probes and failing steady traffic appear in logs, though no single request of theirs runs."""

from simulation.kernel.units import HOUR, MINUTE, SECOND
from simulation.lab.genesis import Genesis
from simulation.lab.lab import Lab
from simulation.machines.limits import LOG_REPEATS_MAX, LOG_SERIES_MAX
from simulation.scenarios.catalogue import content_of
from tests.support.engine.terminals import a_lab, open_lab, typed

SHOP = Genesis(7, "shop-v2", content_of("shop-v2"), 1_790_000_000)


def probed(probes: str) -> Lab:
    lab = a_lab()
    container = f"{{name: web, image: 'nginx:1.27', {probes}}}"
    pod = (
        f"apiVersion: v1\nkind: Pod\nmetadata: {{name: menu}}\nspec: {{containers: [{container}]}}"
    )
    typed(lab, "kubectl apply -f pod.yaml", {"pod.yaml": pod})
    return lab


def lines(lab: Lab, arguments: str, text: str) -> list[str]:
    log = typed(lab, f"kubectl logs --tail=-1 {arguments}").stdout
    return [line for line in log.splitlines() if text in line]


def wait(lab: Lab, duration: int) -> None:
    lab.advance(lab.now + duration)


def test_nginx_logs_each_probe_with_its_own_time_and_result():
    lab = probed("readinessProbe: {httpGet: {path: /open, port: 80}}")
    wait(lab, MINUTE)
    before = lines(lab, "menu", "kube-probe/1.36")

    typed(lab, "kubectl exec menu -- sh -c 'echo > /usr/share/nginx/html/open'")
    wait(lab, 30 * SECOND)

    after = lines(lab, "menu", "kube-probe/1.36")
    assert len(set(before)) == len(before) > 3
    assert all('"GET /open HTTP/1.1" 404' in line for line in before)
    assert after[: len(before)] == before
    assert ['HTTP/1.1" 200' in line for line in after[len(before) :]] == [True] * 3


def test_a_startup_probe_is_logged_until_it_passes_and_a_log_keeps_the_latest_probes():
    startup = "startupProbe: {httpGet: {path: '/?start', port: 80}}"
    lab = probed(f"{startup}, livenessProbe: {{httpGet: {{path: '/?live', port: 80}}}}")

    wait(lab, HOUR)

    assert len(lines(lab, "menu", "?start")) == 1
    assert len(lines(lab, "menu", "?live")) == LOG_REPEATS_MAX


def test_the_previous_log_shows_the_probes_that_killed_a_container():
    lab = probed("livenessProbe: {httpGet: {path: /nope, port: 80}}")

    wait(lab, MINUTE)

    assert len(lines(lab, "menu --previous", '"GET /nope HTTP/1.1" 404')) == 3


def test_an_app_logs_failing_calls_for_as_long_as_they_fail():
    lab = open_lab(SHOP)
    failures = "GET / 502 cart:"
    assert lines(lab, "deploy/web", failures) == []

    typed(lab, "kubectl set selector service cart app=nothing")
    wait(lab, MINUTE)
    assert failures in lines(lab, "deploy/web", "")[-1]

    typed(lab, "kubectl set selector service cart app=cart")
    wait(lab, 5 * SECOND)
    logged = lines(lab, "deploy/web", failures)
    wait(lab, MINUTE)
    assert lines(lab, "deploy/web", failures) == logged
    assert len(set(logged)) == len(logged) > 10


def test_a_log_keeps_only_the_latest_outages():
    lab = open_lab(SHOP)

    for label in ("nothing", "cart") * (LOG_SERIES_MAX + 1):
        typed(lab, f"kubectl set selector service cart app={label}")
        wait(lab, 4 * SECOND)

    assert len(lines(lab, "deploy/web", "GET / 502 cart:")) == LOG_SERIES_MAX
