"""Lab queries. They are read-only, aren't journaled and return immediately."""

from collections.abc import Callable
from typing import Any

from msgspec import to_builtins

from simulation.formats.yaml_emitter import to_yaml
from simulation.kernel.messages import collect_messages, messages_in_output
from simulation.kernel.reasons import Refused
from simulation.kube.api.reads import lookup_object
from simulation.kube.api.serialization.codec import to_json
from simulation.kube.network.policies import isolating_policies
from simulation.kube.objects.kinds import KINDS, AnyObject
from simulation.kube.objects.pod import Pod
from simulation.kube.rules.pods import ready_since
from simulation.kube.store.ledger import Entry
from simulation.kubectl.cmd.last_applied import get_last_applied
from simulation.kubectl.printed_facts import facts_field
from simulation.lab.commands import FAULTS
from simulation.lab.commands.files import file_version
from simulation.lab.commands.usage import arguments_of
from simulation.lab.etcd_log import describe_log_index
from simulation.lab.input_validation import require_serializable
from simulation.lab.inspect.causes import entries_about, find_creation_entry, find_explaining_entry
from simulation.lab.inspect.download import download_manifests
from simulation.lab.inspect.facts import describe_object_facts, redact
from simulation.lab.inspect.helm_files import helm_role
from simulation.lab.inspect.network.objects import describe_network_object
from simulation.lab.inspect.network.page import show_page
from simulation.lab.inspect.network.request import follow_request
from simulation.lab.inspect.network.senders import find_senders
from simulation.lab.inspect.new_app import new_app_choices
from simulation.lab.inspect.origin import describe_origin
from simulation.lab.inspect.permissions import explain_permissions
from simulation.lab.inspect.placement import explain_placement
from simulation.lab.inspect.plain import remove_diagnoses
from simulation.lab.inspect.pod import inspect_pod
from simulation.lab.inspect.release_causes import explain_values
from simulation.lab.inspect.releases import query_release
from simulation.lab.inspect.replacement import replacement_manifest
from simulation.lab.inspect.workload import calls_of, workload_history
from simulation.lab.lab import Lab
from simulation.lab.limits import WHY_STEPS_MAX
from simulation.lab.pieces.query import describe_pieces, turn_dial
from simulation.lab.terminal_input import handle_line
from simulation.shell.command_line import MANIFEST_SUFFIXES
from simulation.terminal import terminal
from simulation.terminal.hosts.workstation import prompt_fields
from simulation.terminal.restrictions import is_turned_off
from simulation.terminal.sent_requests import collect_latest_request
from simulation.terminal.sessions.blocking import is_blocked


def answer(lab: Lab, question: dict[str, Any]) -> Any:
    """Answer a query. Raise Refused if it is invalid or refers to something that doesn't exist."""
    require_serializable(question)
    handler = _QUESTIONS.get(str(question.get("ask")))
    if handler is None:
        raise Refused("question-unknown", ask=str(question.get("ask"))[:40])
    # The server asks for `plain` while a task is protected, which may begin after its lab has opened.
    is_plain = bool(question.get("plain"))
    try:
        with lab.sessions.protect(is_plain):
            found = handler(lab, question)
    except (KeyError, TypeError, ValueError) as problem:
        raise Refused("command-malformed", detail=str(problem)[:200]) from None
    is_plain |= lab.sessions.state.is_exam is True
    return remove_diagnoses(question["ask"], found) if is_plain else found


def _find_object(lab: Lab, query: dict[str, Any]) -> AnyObject:
    """Return the object that a query names, looked up as kubectl would."""
    kind, key = str(query["kind"]), str(query["key"])
    namespace, _, name = key.rpartition("/")
    obj = lookup_object(lab.world, kind, namespace, name)
    if obj is None:
        lab.world.refuse_missing(kind, key)
    return obj


def _object(lab: Lab, query: dict[str, Any]) -> Any:
    """Return what the inspector shows about one object, including its last 20 events."""
    obj = _find_object(lab, query)
    events = lab.world.events.for_object(obj, lab.world.now)
    # Warnings from before a pod became ready no longer apply.
    ready_at = ready_since(obj) if isinstance(obj, Pod) else None
    content = to_json(obj, lab.world.calendar)
    return {
        "object": redact(content) if query.get("redact") else content,
        "facts": describe_object_facts(lab.world, obj, content),
        "events": [
            {
                "type": event.type,
                "reason": event.reason,
                "message": event.message,
                "count": event.count,
                "first": event.first,
                "last": event.last,
                "source": event.source,
                "over": ready_at is not None and event.last <= ready_at,
            }
            for event in events[-20:]
        ],
        "origin": describe_origin(lab.world, obj),
        "network": describe_network_object(lab.world, obj),
        "calls": calls_of(lab.world, obj),
        "history": workload_history(lab.world, obj),
        "isolated": isolating_policies(lab.world, obj) if isinstance(obj, Pod) else {},
        "inside": inspect_pod(lab.world, obj) if isinstance(obj, Pod) else None,
    }


def _query_yaml(lab: Lab, query: dict[str, Any]) -> Any:
    if query["kind"] == "File":
        name = str(query["key"])
        is_manifest = not lab.world.servers() and name.endswith(MANIFEST_SUFFIXES)
        text = lab.world.outside.files.get(name)
        file = {"text": text or "", "applies": is_manifest, "version": file_version(text)}
        draft = str(query.get("draft", file["text"]))
        role = is_manifest and helm_role(lab.world.outside.files, name, draft)
        return file | {"applies": False, "helm": role} if role else file
    # The kind "Deployment/edit-last-applied" selects a Deployment's last-applied configuration.
    name, _, subcommand = str(query["kind"]).partition("/")
    obj = _find_object(lab, {**query, "kind": name})
    content = get_last_applied(obj) if subcommand else to_json(obj, lab.world.calendar)
    content.pop("status", None)
    for field in ("uid", "resourceVersion", "generation", "creationTimestamp"):
        content.get("metadata", {}).pop(field, None)
    kind, namespace = KINDS[name], obj.metadata.namespace
    target = (
        f"{kind.qualified_plural}/{obj.metadata.name}",
        *(("-n", namespace) if namespace else ()),
    )
    verb = ("apply", subcommand) if subcommand else ("edit",)
    return {"yaml": to_yaml(content), "argv": ["kubectl", *verb, *target]}


def _query_why(lab: Lab, query: dict[str, Any]) -> Any:
    if "kind" in query:
        return _why_object(lab, _find_object(lab, query))
    chain = lab.world.ledger.chain(int(query.get("entry", query["id"])))
    return {"chain": [_describe_entry(lab, each) for each in chain[:WHY_STEPS_MAX]]}


def _why_object(lab: Lab, obj: AnyObject) -> Any:
    entry, subject = find_explaining_entry(lab.world, obj)
    chain = lab.world.ledger.chain(entry.id) if entry else []
    # Truncate the middle of a long chain, because the root cause matters most.
    del chain[WHY_STEPS_MAX - 1 : -1]
    creation = find_creation_entry(entries_about(lab.world, subject), subject)
    return {
        "chain": [_describe_entry(lab, each) for each in chain],
        "creation": creation.id if creation else None,
        "created": obj.metadata.creation_timestamp or 0,
        "is_cut": bool(chain and chain[-1].causes),
    }


def _describe_entry(lab: Lab, entry: Entry) -> dict[str, Any]:
    is_restricted = lab.sessions.state.is_restricted
    values = [] if is_restricted else explain_values(lab.world, lab.world.ledger, [entry])
    return {
        **({"values": to_builtins(values)} if values else {}),
        "id": entry.id,
        "at": entry.at,
        "reason": {"key": entry.reason.key, "params": entry.reason.params},
        "subject": entry.subject,
        "by": entry.by,
        "actor": lab.actor_of(entry.id),
    }


def _query_log_entry(lab: Lab, query: dict[str, Any]) -> Any:
    return describe_log_index(lab.world, int(query["index"]))


def _query_scheduling(lab: Lab, query: dict[str, Any]) -> Any:
    key = str(query["pod"])
    pod = lab.world.store.get(Pod, key)
    if not isinstance(pod, Pod):
        lab.world.refuse_missing("Pod", key)
    explanation = lab.world.scheduler.explain(lab.world, pod)
    events = lab.world.events.for_object(pod, lab.world.now)
    return {
        "placed": pod.spec.node_name,
        "then": next(
            (each.message for each in reversed(events) if each.reason == "FailedScheduling"), ""
        ),
        "nodes": [
            {
                "node": each.node,
                "fits": each.fits,
                "reasons": [text for texts in each.verdicts.values() for text in texts],
                "verdicts": each.verdicts,
                "lacks": [
                    {
                        "resource": shortage.resource,
                        "asked": shortage.requested,
                        "free": max(0, shortage.capacity - shortage.used),
                    }
                    for shortage in each.insufficient_resources
                ],
                "scores": each.scores,
                "total": each.total,
            }
            for each in explanation.nodes
        ],
        "message": explanation.message,
    }


def _query_kubectl(lab: Lab, query: dict[str, Any]) -> Any:
    argv = [str(word) for word in query["argv"]]
    with collect_messages([]) as messages:
        output = terminal.run_read_only(lab.world, argv, str(query.get("server", "")))
    return {
        "stdout": output.stdout,
        "stderr": output.stderr,
        "status": output.exit_code,
        "waits": output.waits,
        "records": output.records,
        "messages": messages_in_output(messages, output.stdout + output.stderr),
    }


def _query_faults(lab: Lab, query: dict[str, Any]) -> Any:
    """Return what tab completion needs to know about each fault."""
    return {
        verb: {"labs": fault.labs, "kinds": [each.kind for each in arguments_of(fault.usage)]}
        for verb, fault in FAULTS.items()
        if not is_turned_off(lab.world, verb)
    }


def _query_kinds(lab: Lab, query: dict[str, Any]) -> Any:
    """Return the other names of each built-in kind by its plural, for tab completion."""
    return {each.plural: [each.singular, *each.short_names] for each in KINDS.built_in.values()}


def _line(lab: Lab, query: dict[str, Any]) -> Any:
    inside = tuple(str(word) for word in query.get("inside") or ())
    status = int(query.get("status") or 0) % 256
    with collect_messages([]) as messages, collect_latest_request() as request:
        response = handle_line(
            lab, str(query["line"]), str(query.get("server", "")), inside, status
        )
    # On call labs omit the request, because the diagram would reveal its path and outcome.
    if request and not lab.world.is_on_call:
        response["request"] = request
    output = response.get("before", "") + response["stdout"] + response["stderr"]
    return response | prompt_fields(lab.world) | {"messages": messages_in_output(messages, output)}


def _query_session(lab: Lab, query: dict[str, Any]) -> Any:
    response = lab.sessions.output_since(str(query["session"]), int(query.get("from", 0)))
    session = lab.sessions.state.sessions[response["session"]]
    # A loop that started before its task was protected can still run `trace`.
    if query.get("plain") and session.script and session.is_protected is not True:
        raise Refused("homework-no-diagnosis")
    output = (each["text"] for each in response["lines"])
    response |= facts_field(lab.world, response.get("shown", ()), output)
    return response | prompt_fields(lab.world) | {"blocked": is_blocked(lab.world, session)}


_QUESTIONS: dict[str, Callable[[Lab, dict[str, Any]], Any]] = {
    "object": _object,
    "release": query_release,
    "download": download_manifests,
    "new-app": new_app_choices,
    "pieces": describe_pieces,
    "turn-dial": turn_dial,
    "entry": _query_log_entry,
    "yaml": _query_yaml,
    "replacement": replacement_manifest,
    "why": _query_why,
    "explain-scheduling": _query_scheduling,
    "placement": explain_placement,
    "permissions": explain_permissions,
    "kubectl": _query_kubectl,
    "faults": _query_faults,
    "kinds": _query_kinds,
    "request": follow_request,
    "page": show_page,
    "senders": find_senders,
    "line": _line,
    "session": _query_session,
}
