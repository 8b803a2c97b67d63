"""Control plane membership changes, modeled on kubeadm and etcdctl.

Joining: the machine boots and registers, and its etcd member is added as a non-voting learner. Once it has
caught up, it is promoted to a voter, and the node's API server, controller manager and scheduler start.
Leaving: the member transfers leadership if it is the leader, and is removed, followed by its machine and
Node. Only one change runs at a time. A change that could lose quorum is rejected, as with etcd's
--strict-reconfig-check.
"""

from typing import TYPE_CHECKING

import msgspec

from simulation.kernel.reasons import Reason, Refused
from simulation.kernel.records import State
from simulation.kernel.timeline import Event, Phase
from simulation.kernel.units import SECOND, Duration, Instant
from simulation.kube.api.defaults.objects import with_defaults
from simulation.kube.api.server import Reply, Server
from simulation.kube.faults import control_plane, impact, inventory, power
from simulation.kube.kubelet.static_pods.kubeadm import make_control_plane_pods
from simulation.kube.objects.node import Node
from simulation.kube.store.writes import Write
from simulation.machines.machine import CONTROL_PLANE, OFF, Machine, switch_on
from simulation.raft.limits import MEMBERS_MAX
from simulation.raft.member import Member
from simulation.raft.messages import Membership
from simulation.raft.quorum import quorum_size
from simulation.raft.roles import RaftConfig

if TYPE_CHECKING:
    from simulation.kube.faults.cluster import FaultsCluster

POLL_INTERVAL: Duration = SECOND // 2
"""How often a membership change is polled. kubeadm also retries a learner's promotion until it succeeds."""

CAUGHT_UP_PERCENT = 90
"""etcd only promotes a learner that has this percentage of the leader's log."""

JOINING, LEARNING, STARTING, LEAVING = "joining", "learning", "starting", "leaving"


class MembershipChange(State):
    """A membership change in progress: one node joining or leaving."""

    node: str
    stage: str
    since: Instant
    cause: int


class MembersState(State):
    """The checkpointed state of membership changes."""

    change: MembershipChange | None = msgspec.field(name="move", default=None)
    highest_number: int = msgspec.field(name="made", default=0)
    """The highest number given to a control plane node so far. Names are never reused."""


class Members:
    """Adds and removes control plane nodes, one at a time."""

    def __init__(self, state: MembersState | None = None) -> None:
        self.state = state or MembersState()

    # --- Commands

    def add(self, cluster: FaultsCluster) -> None:
        """Create a control plane node, which boots and then joins."""
        count = len(cluster.control_plane())
        if count >= MEMBERS_MAX:
            raise Refused("too-many-members", limit=MEMBERS_MAX)
        self._check_can_change(cluster)
        voters = cluster.consensus.membership().voters
        reachable_count = _count_reachable(cluster, voters)
        # Assume that the new member never starts. As in etcd, a single member can always add a second.
        if len(voters) > 1 and reachable_count < quorum_size(len(voters) + 1):
            raise Refused(
                "members-unhealthy", up=reachable_count, needed=quorum_size(len(voters) + 1)
            )
        machine = self._create_machine(cluster)
        cause = cluster.fault("member-joins", f"Machine/{machine.name}", node=machine.name)
        due = switch_on(machine, cluster.now, cluster.settings.boot_duration, cluster.dice)
        cluster.timeline.at(due, "machine/booted", machine.name, (machine.boots,), Phase.REALITY)
        self._begin(cluster, MembershipChange(machine.name, JOINING, cluster.now, cause))

    def remove(self, cluster: FaultsCluster, name: str) -> None:
        """Start removing a control plane node: its etcd member, then its machine and its Node."""
        machine = cluster.machine(name)
        if machine.role != CONTROL_PLANE:
            raise Refused("not-a-control-plane-node", node=name)
        if name and self.state.change is not None and self.state.change.node == name:
            raise Refused("members-changing", node=name)
        self._check_can_change(cluster)
        remaining = [each for each in cluster.consensus.membership().voters if each != name]
        if not remaining:
            raise Refused("last-control-plane-node", node=name)
        reachable_count = _count_reachable(cluster, remaining)
        if reachable_count < quorum_size(len(remaining)):
            raise Refused(
                "members-would-lose-quorum", up=reachable_count, needed=quorum_size(len(remaining))
            )
        cause = cluster.fault("member-leaves", f"Machine/{name}", node=name)
        self._begin(cluster, MembershipChange(name, LEAVING, cluster.now, cause))

    def _check_can_change(self, cluster: FaultsCluster) -> None:
        if self.state.change is not None:
            raise Refused("members-changing", node=self.state.change.node)
        if not cluster.has_quorum():
            raise Refused("members-without-quorum")

    def _create_machine(self, cluster: FaultsCluster) -> Machine:
        names = cluster.control_plane()
        numbers = [int(name.rpartition("-")[2]) for name in names]
        self.state.highest_number = number = max(self.state.highest_number, *numbers) + 1
        template = cluster.machines[names[0]]
        # Avoid the addresses of the original control plane nodes and of the workers.
        address, network = (f"10.0.0.{10 + number}", f"10.244.{number}")
        if number >= 10:
            address, network = f"10.0.1.{number % 250}", f"10.245.{number % 250}"
        machine = Machine(
            name=f"cp-{number}",
            role=CONTROL_PLANE,
            zone=inventory.choose_zone(cluster, names, number),
            cpu=template.cpu,
            memory=template.memory,
            disk=template.disk,
            power=OFF,
            boots=0,
            since=cluster.now,
            address=address,
            pod_cidr=f"{network}.0/24",
        )
        inventory.add_machine(cluster, machine)
        return machine

    # --- Stages

    def _begin(self, cluster: FaultsCluster, change: MembershipChange) -> None:
        self.state.change = change
        self._schedule_poll(cluster)

    def _schedule_poll(self, cluster: FaultsCluster) -> None:
        change = self.state.change
        if change is not None:
            data = (change.since,)
            cluster.timeline.at(
                cluster.now + POLL_INTERVAL, "membership/look", change.node, data, Phase.API
            )

    def poll(self, cluster: FaultsCluster, event: Event) -> None:
        """Advance the current change by one step if it can, and schedule the next poll."""
        change = self.state.change
        if change is None or event.data != (change.since,) or event.subject != change.node:
            return
        STAGES[change.stage](self, cluster, change)
        self._schedule_poll(cluster)

    def _add_learner(self, cluster: FaultsCluster, change: MembershipChange) -> None:
        machine = cluster.machines[change.node]
        if not machine.is_on or cluster.store.get(Node, change.node) is None:
            return
        membership = cluster.consensus.membership()
        if change.node not in membership.learners:
            with_learner = Membership(membership.voters, (), (*membership.learners, change.node))
            cluster.consensus.change_members(with_learner, cluster.now)
            return
        cluster.consensus.add_member(
            Member.new(change.node, membership, cluster.dice, _raft_config(cluster)),
            cluster.now,
            running=False,
        )
        cluster.api.state.servers[change.node] = Server(change.node, alive=False, joined=False)
        params = {"node": change.node}
        cluster.add_to_ledger("member-learns", f"Member/{change.node}", (change.cause,), **params)
        self._start_pods(cluster, change.node, ("etcd",), change.cause)
        change.stage = LEARNING

    def _promote_learner(self, cluster: FaultsCluster, change: MembershipChange) -> None:
        membership = cluster.consensus.membership()
        if change.node in membership.voters and not membership.outgoing:
            cluster.add_to_ledger(
                "member-promoted", f"Member/{change.node}", (change.cause,), node=change.node
            )
            self._start_pods(cluster, change.node, control_plane.PROCESSES[1:], change.cause)
            change.stage = STARTING
        elif cluster.consensus.has_caught_up(change.node, CAUGHT_UP_PERCENT):
            learners = tuple(each for each in membership.learners if each != change.node)
            voters = tuple(sorted((*membership.voters, change.node)))
            cluster.consensus.change_members(Membership(voters, (), learners), cluster.now)

    def _wait_for_api_server(self, cluster: FaultsCluster, change: MembershipChange) -> None:
        if cluster.api.state.servers[change.node].alive or not cluster.machines[change.node].is_on:
            self.state.change = None
            cluster.reality_changed(change.cause)

    def _leave(self, cluster: FaultsCluster, change: MembershipChange) -> None:
        """Take the next step in removing a member: hand over its leadership, drop its vote, or delete its machine."""
        membership, consensus = cluster.consensus.membership(), cluster.consensus
        if change.node not in membership.all_members():
            self.state.change = None
            consensus.remove_member(change.node, cluster.now)
            if cluster.machines[change.node].power != OFF:
                power.lose_power(cluster, change.node)
            del cluster.api.state.servers[change.node]
            impact.clear_impact(cluster, change.node)
            inventory.forget_machine(cluster, change.node)
            cluster.add_to_ledger(
                "member-removed", f"Member/{change.node}", (change.cause,), node=change.node
            )
            cluster.reality_changed(change.cause)
        elif consensus.leader() == change.node:
            successors = [each for each in membership.voters if each != change.node]
            running_successors = [each for each in successors if cluster.consensus.is_running(each)]
            if running_successors:
                consensus.transfer_leadership(running_successors[0], cluster.now)
        elif not membership.outgoing:
            voters = tuple(each for each in membership.voters if each != change.node)
            consensus.change_members(Membership(voters, (), membership.learners), cluster.now)

    def _start_pods(
        self, cluster: FaultsCluster, node: str, names: tuple[str, ...], cause: int
    ) -> None:
        """Create the mirror pods for a node's new static pods, which its kubelet then runs."""
        reason = Reason("kubelet-mirrors", {"pod": names[0], "node": node})
        node_object = cluster.store.get("Node", node)
        uid = node_object.metadata.uid if node_object else ""
        writes = tuple(
            Write("create", with_defaults(pod), reason)
            for pod in make_control_plane_pods(cluster.machines[node], uid)
            if pod.spec.containers[0].name in names
        )
        reply = Reply("api/ignored", node)
        cluster.api.send(cluster, "kubelet", node, writes, reply, (cause,))


STAGES = {
    JOINING: Members._add_learner,
    LEARNING: Members._promote_learner,
    STARTING: Members._wait_for_api_server,
    LEAVING: Members._leave,
}


def _count_reachable(cluster: FaultsCluster, names: tuple[str, ...] | list[str]) -> int:
    leader = cluster.consensus.leader()
    return sum(each in names for each in cluster.consensus.reachable_members(leader))


def _raft_config(cluster: FaultsCluster) -> RaftConfig:
    return next(iter(cluster.consensus.state.instances.values())).member.rules


HANDLERS = {"membership/look": lambda cluster, event: cluster.members.poll(cluster, event)}
