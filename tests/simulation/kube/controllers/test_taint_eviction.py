"""Which pods a NoExecute taint removes."""

from simulation.kube.objects.pod import Pod
from tests.narration.stories import JournaledLab


def test_a_finished_pod_is_deleted_from_a_dead_node_when_its_toleration_ends():
    visit = JournaledLab("empty").play("kubectl create job once --image=busybox -- true; wait 20")

    def pods():
        return [e for e in visit.lab.world.store.list(Pod) if e.metadata.namespace == "default"]

    visit.play(f"power-off {pods()[0].spec.node_name}; wait 300")
    assert [each.status.phase for each in pods()] == ["Succeeded"]

    visit.play("wait 70")
    assert pods() == []
