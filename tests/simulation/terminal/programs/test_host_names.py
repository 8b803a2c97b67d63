"""Where a name leads: to an entry in /etc/hosts, to the lab, or to the internet that a lab can't reach."""

import pytest

from simulation.kernel.messages import message
from tests.support.engine.terminals import a_lab, typed


@pytest.mark.parametrize(
    "url", ["https://raw.githubusercontent.com/a/b", "http://downloads.example.org/b"]
)
def test_a_download_fails_with_the_reason_and_saves_nothing(url):
    lab = a_lab()

    result = typed(lab, f"curl -sS -O {url}")

    assert result.status == 6
    assert message("note-no-internet", host=url.split("/")[2]) in result.stderr
    assert typed(lab, "cat b").status == 1


def test_a_file_from_a_well_known_site_is_called_a_placeholder():
    result = typed(a_lab(), "curl -s https://github.com/a/install.sh")

    assert message("note-placeholder-site", host="github.com") in result.stderr


def test_a_public_name_works_once_an_ingress_has_it():
    lab = a_lab()
    typed(lab, "kubectl create ingress menu --class=nginx --rule='menu.example.com/a=web:80'")
    lab.advance(lab.now + 5_000)

    result = typed(lab, "curl -s http://menu.example.com/b")

    assert ("404 Not Found" in result.stdout, result.stderr) == (True, "")


def test_an_entry_in_the_hosts_file_decides_where_a_name_leads():
    lab = a_lab()
    typed(lab, "kubectl run menu --image=nginx:1.27")
    typed(lab, "kubectl expose pod menu --port=80 --type=NodePort")
    lab.advance(lab.now + 30_000)
    node = lab.world.machines["worker-1"].address
    pod = typed(lab, "kubectl get pod menu -o jsonpath={.status.podIP}").stdout.strip()
    port = typed(lab, "kubectl get svc menu -o jsonpath='{.spec.ports[0].nodePort}'").stdout.strip()

    typed(lab, f"echo '{node} a menu.test # b' >> /etc/hosts")
    typed(lab, f"kubectl exec menu -- sh -c 'echo {pod} inner.test >> /etc/hosts'")

    assert typed(lab, "cat /etc/hosts").stdout.startswith("127.0.0.1\tlocalhost\n")
    assert "Welcome to nginx" in typed(lab, f"curl -s http://menu.test:{port}").stdout
    assert "Welcome to nginx" in typed(lab, "kubectl exec menu -- curl -s inner.test").stdout
