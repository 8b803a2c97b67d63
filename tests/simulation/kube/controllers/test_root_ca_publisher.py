"""The root CA certificate publisher."""

from simulation.kernel.units import SECOND
from tests.support.engine.terminals import lab, typed


def test_a_deleted_certificate_comes_back():
    cluster = lab()

    assert "deleted" in typed(cluster, "kubectl delete configmap kube-root-ca.crt").stdout
    cluster.advance(cluster.now + SECOND)

    assert "kube-root-ca.crt" in typed(cluster, "kubectl get configmaps").stdout


def test_an_edited_certificate_is_restored():
    cluster = lab()
    patch = """kubectl patch configmap kube-root-ca.crt -p '{"data": {"ca.crt": "edited"}}'"""

    assert typed(cluster, patch).stdout == "configmap/kube-root-ca.crt patched\n"
    cluster.advance(cluster.now + SECOND)

    config_map = typed(cluster, "kubectl get configmap kube-root-ca.crt -o yaml").stdout
    assert "BEGIN CERTIFICATE" in config_map
