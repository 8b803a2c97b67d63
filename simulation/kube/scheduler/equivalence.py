"""Equivalence classes of nodes, for scheduling thousands of identical pods.

Gives the same result as a full scheduling cycle, at a cost proportional to what changed. For the pods of
one template, many nodes are equivalent: they have the same resource score, number of matching pods and
zone. Each node is classified once and again when it changes, and a decision compares only the few classes
in its search window. `cycle.py` evaluates nodes one by one, and handles pods whose constraints involve
other pods and pods that fit nowhere.
"""

from itertools import compress, islice
from typing import Any, NamedTuple

from simulation.kernel.dice import Dice
from simulation.kernel.units import Bytes
from simulation.kube.limits import SORTS_PER_NODE_MAX, TEMPLATES_KEPT_MAX
from simulation.kube.rules.zones import ZONE_LABEL
from simulation.kube.scheduler.cache import SchedulerCache
from simulation.kube.scheduler.cycle import ScheduleResult
from simulation.kube.scheduler.filters import (
    FILTERS,
    FilterPlugin,
    num_feasible_nodes_to_find,
    run_filter_plugins,
)
from simulation.kube.scheduler.framework import (
    HOSTNAME,
    NodeInfo,
    PodInfo,
    Skip,
    Snapshot,
    default_normalize_score,
)
from simulation.kube.scheduler.plugins import image_locality
from simulation.kube.scheduler.plugins.node_affinity import NodeAffinity, matches_node_affinity
from simulation.kube.scheduler.plugins.node_resources import (
    NodeResourcesBalancedAllocation,
    balanced_allocation_score,
    least_allocated_score,
)
from simulation.kube.scheduler.plugins.pod_topology_spread import (
    count_matching_pods,
    default_constraints,
    default_score,
    normalize_spread_scores,
)
from simulation.kube.scheduler.plugins.taint_toleration import TaintToleration

UNFIT = 0
"""The class number of nodes that a template doesn't fit on."""
ABSENT: Bytes = -1
"""The size of an image that a node does not have."""
EMPTY = Snapshot(())


class NodeClass(NamedTuple):
    """The properties of a node that affect its score for one template."""

    room: int
    """Points for what would be left, and for its balance."""
    balance: int
    """The part of `room` that is for its balance."""
    soft_taints: int
    like: int
    """Pods that it is spread away from."""
    zone: str | None
    is_named: bool
    """Whether it has the label by which hosts are told apart."""
    images: tuple[Bytes, ...]


class Order:
    """The nodes in the order of the search, and their names in theirs."""

    def __init__(self, nodes: tuple[NodeInfo, ...]) -> None:
        self.nodes = nodes
        self.place_of = {node.name: place for place, node in enumerate(nodes)}
        self.names = sorted(self.place_of)
        rank = {name: number for number, name in enumerate(self.names)}
        self.ranks = [rank[node.name] for node in nodes] * 2


class Template:
    """The nodes as the pods of one template see them."""

    def __init__(self, pod: PodInfo, order: Order) -> None:
        self.pod, self.order = pod, order
        states = [(plugin, plugin.prepare(pod, EMPTY)) for plugin in FILTERS]
        self.filters: list[tuple[FilterPlugin, Any]] = [
            (plugin, state) for plugin, state in states if not isinstance(state, Skip)
        ]
        self.is_balanced = NodeResourcesBalancedAllocation().scores(pod, [], EMPTY) is not None
        spread = default_constraints(pod)
        self.selector = spread[0].selector if spread else None
        self.images = [image_locality.normalize_image_name(image) for image in pod.images]
        self.sorts: list[NodeClass | None] = [None]
        self.numbers: dict[NodeClass, int] = {}
        self.sort_at = [UNFIT] * (2 * len(order.nodes))
        """The number of each node's sort, twice in a row: then any window is one slice."""
        self.like_in: dict[str, int] = {}
        """Zone to the like pods on nodes that the template may use."""
        self._like_at = [0] * len(order.nodes)
        self._sizes_at = [(ABSENT,) * len(self.images)] * len(order.nodes)
        self.holders = [0] * len(self.images)
        """How many nodes have each image."""
        self.turn = -1
        """Up to which change of the table it is up to date."""

    def look_at(self, place: int) -> None:
        """Reclassify one node."""
        node, pod = self.order.nodes[place], self.pod
        like = count_matching_pods(node, pod.namespace, self.selector)
        zone = node.labels.get(ZONE_LABEL)
        counted = like if matches_node_affinity(pod, node) else 0
        self.like_in[zone or ""] = self.like_in.get(zone or "", 0) + counted - self._like_at[place]
        self._like_at[place] = counted
        sizes = tuple(node.images.get(image, ABSENT) for image in self.images)
        if sizes != self._sizes_at[place]:
            for number, (before, after) in enumerate(
                zip(self._sizes_at[place], sizes, strict=True)
            ):
                self.holders[number] += (after != ABSENT) - (before != ABSENT)
            self._sizes_at[place] = sizes
        number = UNFIT
        if run_filter_plugins(pod, node, self.filters)[1].ok:
            balance = balanced_allocation_score(pod, node) if self.is_balanced else 0
            room = least_allocated_score(pod, node) + balance
            soft = _TAINTS.soft_taints(pod, node)
            number = self._number_of(
                NodeClass(room, balance, soft, like, zone, HOSTNAME in node.labels, sizes)
            )
        self.sort_at[place] = self.sort_at[place + len(self.order.nodes)] = number

    def _number_of(self, sort: NodeClass) -> int:
        number = self.numbers.get(sort)
        if number is None:
            number = self.numbers[sort] = len(self.sorts)
            self.sorts.append(sort)
        return number

    def best(self, numbers: list[int], hosts: int) -> frozenset[int]:
        """Return the sorts with the most points among those that a window of so many hosts has."""
        sorts = [sort for number in numbers if (sort := self.sorts[number]) is not None]
        sums = [sort.room for sort in sorts]
        images = dict.fromkeys([sort.images for sort in sorts])
        if len(images) > 1:
            points_of = {sizes: self._image_points(sizes) for sizes in images}
            sums = [sort.room + points_of[sort.images] for sort in sorts]
        if any(sort.soft_taints for sort in sorts):
            taints = default_normalize_score([sort.soft_taints for sort in sorts], reverse=True)
            sums = [each + 3 * points for each, points in zip(sums, taints, strict=True)]
        if self.selector is not None:
            spread = normalize_spread_scores(self._spread_scores(sorts, hosts))
            sums = [each + 2 * points for each, points in zip(sums, spread, strict=True)]
        most = max(sums)
        return frozenset(
            number for number, total in zip(numbers, sums, strict=True) if total == most
        )

    def scores(self, start: int, visited: int) -> dict[str, dict[str, int]]:
        """Return what `prioritize_nodes` would for the feasible nodes in a search window."""
        window = self.sort_at[start : start + visited]
        numbers = sorted(set(window) - {UNFIT})
        sorts = [sort for number in numbers if (sort := self.sorts[number]) is not None]
        taints = default_normalize_score([sort.soft_taints for sort in sorts], reverse=True)
        columns = {
            "TaintToleration": [3 * points for points in taints],
            "NodeResourcesFit": [sort.room - sort.balance for sort in sorts],
        }
        if self.selector is not None:
            raw = self._spread_scores(sorts, visited - window.count(UNFIT))
            columns["PodTopologySpread"] = [2 * points for points in normalize_spread_scores(raw)]
        if self.is_balanced:
            columns["NodeResourcesBalancedAllocation"] = [sort.balance for sort in sorts]
        columns["ImageLocality"] = [self._image_points(sort.images) for sort in sorts]
        rows = {
            number: {plugin: column[row] for plugin, column in columns.items()}
            for row, number in enumerate(numbers)
        }
        names, ranks = self.order.names, self.order.ranks[start : start + visited]
        return {names[rank]: rows[n] for rank, n in zip(ranks, window, strict=True) if n != UNFIT}

    def _image_points(self, sizes: tuple[Bytes, ...]) -> int:
        present = [pair for pair in zip(sizes, self.holders, strict=True) if pair[0] != ABSENT]
        return image_locality.calculate_image_score(present, len(sizes), len(self.order.nodes))

    def _spread_scores(self, sorts: list[NodeClass], hosts: int) -> list[int]:
        zones = len({sort.zone or "" for sort in sorts})
        known: dict[tuple[int | None, str | None], int] = {}
        for sort in sorts:
            here, zone = (sort.like if sort.is_named else None), sort.zone
            if (here, zone) not in known:
                in_zone = self.like_in[zone] if zone is not None else None
                known[here, zone] = default_score(here, in_zone, hosts, zones)
        return [known[sort.like if sort.is_named else None, sort.zone] for sort in sorts]


_TAINTS = TaintToleration()
_AFFINITY = NodeAffinity()


class EquivalenceCache:
    """The node classes of recently scheduled templates, for one scheduler cache."""

    def __init__(self, table: SchedulerCache) -> None:
        self._table = table
        self._order = Order(())
        self._templates: dict[tuple[object, ...], Template] = {}

    def choose(
        self, pod: PodInfo, start: int, dice: Dice, attempt: int, with_scores: bool = False
    ) -> ScheduleResult | None:
        """Return what `schedule_pod` would, or None if it has to be called. Scores cost extra."""
        if self._table.with_affinity or pod.has_affinity() or pod.spread or pod.claims:
            return None
        nodes = self._table.snapshot().nodes
        if nodes is not self._order.nodes:
            self._order, self._templates = Order(nodes), {}
        only = _AFFINITY.named_nodes(pod)
        if only is not None:
            return self._choose_among(pod, only)
        if not nodes or pod.preferred_nodes or pod.host_ports or pod.node_name:
            return None
        return self._choose(self._template(pod), pod, start, dice, attempt, with_scores)

    def _choose_among(self, pod: PodInfo, only: tuple[str, ...]) -> ScheduleResult | None:
        """Return the one node that a pod may run on, if it fits there: a daemon's pod has no choice."""
        place = self._order.place_of.get(only[0]) if len(only) == 1 else None
        count = len(self._order.nodes)
        if place is None:
            return None
        node = self._order.nodes[place]
        states = ((plugin, plugin.prepare(pod, EMPTY)) for plugin in FILTERS)
        filters = [(plugin, state) for plugin, state in states if not isinstance(state, Skip)]
        return (
            ScheduleResult(node.name, {}, count)
            if run_filter_plugins(pod, node, filters)[1].ok
            else None
        )

    def _choose(
        self,
        template: Template,
        pod: PodInfo,
        start: int,
        dice: Dice,
        attempt: int,
        with_scores: bool,
    ) -> ScheduleResult | None:
        order, count = self._order, len(self._order.nodes)
        enough = num_feasible_nodes_to_find(count)
        end, visited = start + enough, enough
        window, ranks = template.sort_at[start:end], order.ranks[start:end]
        if UNFIT in window:
            once_round = template.sort_at[start : start + count]
            fitting = list(islice(compress(range(count), once_round), enough))
            if not fitting:
                return None
            visited = fitting[-1] + 1 if len(fitting) == enough else count
            window = list(compress(once_round[:visited], once_round))
            ranks = list(compress(order.ranks[start : start + visited], once_round))
        best = template.best(sorted(set(window)), len(window))
        tied = sorted(compress(ranks, map(best.__contains__, window)))
        # As in the plain cycle, where one that fits alone is taken without a roll.
        chosen = tied[0] if len(tied) == 1 else dice.pick(tied, "scheduler tie", pod.uid, attempt)
        scores = template.scores(start, visited) if with_scores and len(window) > 1 else {}
        return ScheduleResult(order.names[chosen], scores, visited)

    def _template(self, pod: PodInfo) -> Template:
        """Return the template of a pod, brought up to date."""
        key = _template_key(pod)
        found = self._templates.pop(key, None)
        if found is None or len(found.sorts) > SORTS_PER_NODE_MAX * len(self._order.nodes) + 100:
            found = Template(pod, self._order)
        self._templates[key] = found
        if len(self._templates) > TEMPLATES_KEPT_MAX:
            del self._templates[next(iter(self._templates))]
        names = self._table.changed_since(found.turn) if found.turn >= 0 else self._order.names
        for name in names:
            if name in self._order.place_of:
                found.look_at(self._order.place_of[name])
        found.turn = self._table.turn
        return found


def _template_key(pod: PodInfo) -> tuple[object, ...]:
    """Return all that a choice depends on, beside the pod's own uid."""
    return (
        pod.namespace,
        tuple(sorted(pod.requests.items())),
        pod.scored_cpu,
        pod.scored_memory,
        pod.own_score,
        pod.tolerations,
        tuple(sorted(pod.node_selector.items())),
        pod.required_nodes,
        pod.images,
        pod.default_selector,
    )
