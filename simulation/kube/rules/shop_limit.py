"""The CPU limit that the bundled shops have, and that a stored shop gets when it's opened."""

import re

from msgspec.structs import replace

from simulation.kernel.units import MilliCpu
from simulation.kube.objects.pod import Container, PodSpec, PodTemplateSpec

SHOP_IMAGE = re.compile("shop[.]local/((new/)?(web|cart|pay|shop):.*|[a-z]+:1[.]4|v3/pay:.*)")


def limit_for(image: str, request: MilliCpu | None) -> MilliCpu | None:
    """Return the limit that goes with a CPU request, if the image is one of the shop's."""
    return request * 13 // 10 if request and SHOP_IMAGE.fullmatch(image) else None


def with_limit(spec: PodSpec) -> PodSpec:
    """Return a pod spec whose shop containers have a CPU limit."""
    containers = (
        _set_limit(each, each.resources.limits.cpu or _usual_limit(each))
        if _usual_limit(each)
        else each
        for each in spec.containers
    )
    return replace(spec, containers=tuple(containers))


def without_limit(template: PodTemplateSpec) -> PodTemplateSpec:
    """Return a template as it would be without the shop's usual limit."""
    containers = tuple(
        _set_limit(each, None) if each.resources.limits.cpu == _usual_limit(each) else each
        for each in template.spec.containers
    )
    return replace(template, spec=replace(template.spec, containers=containers))


def _usual_limit(container: Container) -> MilliCpu | None:
    return limit_for(container.image, container.resources.requests.cpu)


def _set_limit(container: Container, cpu: MilliCpu | None) -> Container:
    resources = replace(container.resources, limits=replace(container.resources.limits, cpu=cpu))
    return replace(container, resources=resources)
