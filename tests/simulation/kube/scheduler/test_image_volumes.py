"""ImageLocality counts the images of volumes as well as those of containers."""

from simulation.kube.objects.pod import Container, Pod, PodSpec
from simulation.kube.scheduler.conversion import build_pod_info


def test_a_pod_needs_the_images_of_its_volumes():
    volumes = [{"name": "a", "image": {"reference": "model:1"}}, {"name": "b", "emptyDir": {}}]
    pod = Pod(spec=PodSpec((Container("app", "nginx"),), rest={"volumes": volumes}))

    assert build_pod_info(pod).images == ("nginx", "model:1")
