"""The story of a fault in the control plane: an election, or its effect on the quorum."""

from collections.abc import Iterator
from functools import partial

from simulation.kernel.units import Instant
from simulation.kube.store.ledger import Entry
from simulation.why.harm import describe_harm
from simulation.why.steps import Cue, Line, Scene, say
from simulation.why.subject import NO_QUORUM
from simulation.why.survey import Survey, short_name
from simulation.why.workers import describe_fault

STATUS = "etcdctl endpoint status --cluster -w table"
LEASES = "kubectl get leases -n kube-system"
READY = "kubectl get --raw /readyz"


def list_cues(survey: Survey) -> Iterator[Cue]:
    """Yield the steps that have happened so far."""
    action, lost = survey.action, survey.first(*NO_QUORUM)
    elected = survey.first("etcd-leader-elected")
    if elected and not lost and (cues := Election(survey, elected).list_cues()):
        yield from cues
        return
    yield Cue("fault", action.at, action, _tell_fault, action.at)
    yield Cue(
        "no-quorum" if lost else "majority", action.at, lost or action, _tell_quorum, action.at
    )
    if entry := survey.first("office-lost" if lost else "office-taken"):
        yield Cue("stopped" if lost else "takeover", entry.at, entry, _tell_lease, entry.at)
    later = survey.ledger.since(lost.id) if lost else []
    if restored := next((e for e in later if e.reason.key == "quorum-restored"), None):
        yield Cue("recovered", restored.at, restored, _tell_restored, restored.at)
    elif lost:
        yield Cue("now", survey.end, lost, _tell_workers, survey.end)


def _tell_fault(scene: Scene) -> Line:
    return Line([describe_fault(scene.entry)], scene.survey.nodes, STATUS)


def _tell_quorum(scene: Scene) -> Line:
    quorum = scene.tables["quorum"]["etcd"]
    count = say("voters", up=quorum["connected"], total=quorum["all"], needed=quorum["quorum"])
    return Line(
        [count, say("can-save" if quorum["has"] else "cannot-save")],
        list(scene.tables["member"]),
        READY,
    )


def _tell_restored(scene: Scene) -> Line:
    return Line([say("restored"), say("can-save")], list(scene.tables["member"]), READY)


def _tell_lease(scene: Scene) -> Line:
    reason = scene.entry.reason
    return Line([say(reason.key, **reason.params)], [str(reason.params["node"])], LEASES)


def _tell_workers(scene: Scene) -> Line:
    workers = [name for name, row in scene.tables["machine"].items() if row["role"] == "worker"]
    return Line([say("pods-stay"), describe_harm(scene), say("nothing-heals")], workers, READY)


class Election:
    """The round of an election that its winner won."""

    def __init__(self, survey: Survey, elected: Entry) -> None:
        self._action, self._elected = survey.action, elected
        self._winner, self._term = short_name(elected.subject), elected.reason.params["term"]
        self._ballots = [
            (kind, sender, receiver, sent, arrives, is_granted)
            for _, sender, receiver, kind, sent, arrives, term, is_granted in survey.ballots.values()
            if term == self._term
            and survey.action.at <= sent <= elected.at
            and (receiver if "reply" in kind else sender) == self._winner
        ]

    def list_cues(self) -> list[Cue]:
        """Return the fault, the timeout, the request, the votes and the majority."""
        sent = {kind: at for kind, _, _, at, _, _ in self._ballots}
        if not {"vote", "vote-reply"} <= sent.keys():
            return []
        start, entry = self._action.at, self._elected
        timeout, asked = sent.get("pre-vote", sent["vote"]), sent["vote"]
        voted = min(sent["vote-reply"], entry.at - 1)
        return [
            Cue("fault", start, self._action, partial(self._tell, "fault"), start),
            Cue(
                "timeout",
                start,
                self._action,
                partial(self._tell, "silence"),
                max(start, timeout - 1),
            ),
            Cue("request", asked, self._action, partial(self._tell, "requests"), asked),
            Cue("votes", voted, self._action, partial(self._tell, "replies"), voted),
            Cue("majority", entry.at, entry, partial(self._tell, "result"), entry.at),
        ]

    def _voters(self, sent_by: Instant) -> list[str]:
        replies = (each for each in self._ballots if each[0] == "vote-reply")
        return sorted({name for _, name, _, at, _, is_yes in replies if is_yes and at <= sent_by})

    def _tell(self, kind: str, scene: Scene) -> Line:
        node, quorum = self._winner, scene.tables["quorum"]["etcd"]
        voters, members = self._voters(scene.at), scene.tables["member"]
        sentences = {
            "fault": [describe_fault(self._action), say("no-leader")],
            "silence": [say("timeout", node=node), say("random-timers")],
            "requests": [say("asked-for-votes", node=node)],
            "replies": [say("voted", voters=", ".join(voters), node=node), say("one-vote")],
            "result": [
                say("won", node=node, up=len(voters) + 1, total=quorum["all"]),
                say("can-save"),
            ],
        }[kind]
        reached = quorum["reaches"].get(node, ())
        ballots = {
            "requests": [
                {"from": node, "to": name, "kind": "request", "isLost": name not in reached}
                for name, row in members.items()
                if name != node and row["votes"]
            ],
            "replies": [{"from": e, "to": node, "kind": "yes", "isLost": False} for e in voters],
        }
        votes = {"requests": [node], "replies": [node], "result": [node, *voters]}
        beat = {
            "kind": "silence" if kind == "fault" else kind,
            "term": self._term,
            "ballots": ballots.get(kind, []),
            "votes": {node: votes[kind]} if kind in votes else {},
            "winner": node if kind == "result" else "",
        }
        light = {"fault": scene.survey.nodes, "replies": voters}.get(kind, [node])
        return Line(sentences, light, STATUS, beat)
