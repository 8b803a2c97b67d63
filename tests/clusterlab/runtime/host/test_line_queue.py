"""The queue of lines that the server types into a lab."""

from clusterlab.runtime.host.line_queue import LineQueue
from clusterlab.runtime.messaging.mailbox import Message
from simulation.kernel.units import MINUTE
from simulation.lab.commands.terminal import Kubectl
from tests.support.engine.terminals import a_lab


def test_a_scene_that_is_sent_again_does_not_delay_the_next_one() -> None:
    lab, queue = a_lab(), LineQueue()
    scene = Message("scene", "first", "", "", {"lines": ["wait 1m", "power-off worker-1"]})
    queue.take(scene)
    queue.take(scene)
    assert queue.next_commands(lab, []) == []
    lab.advance(lab.now + MINUTE)
    queue.take(Message("scene", "second", "", "", {"lines": ["power-off worker-2"]}))
    assert [each.id for each in queue.next_commands(lab, [])] == ["first-1", "second-0"]


def test_kubectl_gives_the_controllers_time_to_react_to_the_previous_write() -> None:
    lab, queue = a_lab(), LineQueue()
    lines = [f"kubectl scale deployment/web --replicas={count}" for count in (0, 2)]
    queue.take(Message("scene", "bounce", "", "", {"lines": lines}))
    (down,) = queue.next_commands(lab, [])
    lab.submit(Kubectl(tuple(down.body["argv"])), down.id, "")
    lab.advance(lab.now + 30)
    assert queue.next_commands(lab, []) == []
    lab.advance(lab.now + 100)
    assert [each.id for each in queue.next_commands(lab, [])] == ["bounce-1"]
