"""Ingress classes: which Ingresses the lab's controller serves."""

from collections.abc import Iterable

from simulation.kube.objects.service import Ingress, IngressClass

LOAD_BALANCER_ADDRESS = "203.0.113.10"
"""Where users find the balancer in front of the ingress controllers; from a block that RFC 5737
keeps for examples."""
SERVICE_ADDRESSES = tuple(f"203.0.113.{number}" for number in range(100, 200))
"""The pool for other LoadBalancer Services."""
CONTROLLER_SERVICE = "ingress-nginx/ingress-nginx-controller"
CONTROLLER = "k8s.io/ingress-nginx"
DEFAULT_CLASS = "ingressclass.kubernetes.io/is-default-class"
CLASS_ANNOTATION = "kubernetes.io/ingress.class"
CLASS_NAME = "nginx"
"""What that annotation, which is older than classes, says of Ingresses for ingress-nginx."""


def is_served(classes: Iterable[IngressClass], ingress: Ingress) -> bool:
    """Tell whether ingress-nginx serves an Ingress: by its class, or by the older annotation.

    Follows GetIngressClass of internal/ingress/controller/store/store.go. An Ingress of a lab that is
    older than its API server's defaults has neither, and is served if its class would be the default.
    """
    served = [each for each in classes if each.spec.controller == CONTROLLER]
    name = ingress.spec.ingress_class_name
    if name is not None:
        return any(each.metadata.name == name for each in served)
    if CLASS_ANNOTATION in ingress.metadata.annotations:
        return ingress.metadata.annotations[CLASS_ANNOTATION] == CLASS_NAME
    return any(each.metadata.annotations.get(DEFAULT_CLASS) == "true" for each in served)
