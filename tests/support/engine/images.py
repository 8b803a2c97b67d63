"""Builds an image and runs it in the cluster."""

from simulation.kernel.units import SECOND
from tests.support.engine.terminals import typed


def publish(lab, name, files, push=True):
    lab.world.outside.files = files
    assert typed(lab, f"docker build -q -t {name} .").status == 0
    assert not push or typed(lab, f"docker push {name}").status == 0


def run(lab, pod, image, node="worker-1", policy="IfNotPresent"):
    overrides = f"""--overrides='{{"spec": {{"nodeName": "{node}"}}}}'"""
    typed(lab, f"kubectl run {pod} --image={image} --image-pull-policy={policy} {overrides}")
    lab.advance(lab.now + 15 * SECOND)


def page(lab, pod, port=80):
    return typed(lab, f"kubectl exec {pod} -- wget -qO- localhost:{port}").text.strip()
