"""`trace`: prints the control plane's response to the last action so far, using only the ledger."""

from simulation.kernel.budget import charge
from simulation.kernel.messages import message, record
from simulation.kernel.units import SECOND
from simulation.kube.reasons import REASONS
from simulation.kube.store.ledger import Entry
from simulation.shell.errors import CommandError
from simulation.shell.output import Output
from simulation.terminal.effects import REQUESTS, Effects, is_action, is_same_client_run
from simulation.terminal.steps import Step, summarize_effects
from simulation.terminal.world import TerminalWorld


def trace(world: TerminalWorld, words: list[str]) -> Output:
    """Run `trace`. Raise CommandError if there's nothing to trace."""
    if words[1:]:
        raise CommandError(message("wrong-arguments", command="trace", usage="trace"), 2)
    charge(5 * len(world.ledger.entries))
    action = _find_last_action(world)
    if action is None:
        is_complete = world.ledger.next_id - 1 == len(world.ledger.entries)
        raise CommandError(message("trace-nothing") if is_complete else message("trace-forgotten"))
    effects = Effects(action)
    effects.extend(world.ledger.since(action.id))
    rows = [("TIME", "COMPONENT", "OBJECT", "MESSAGE")]
    rows += [_row(world, action, each) for each in summarize_effects(effects)]
    widths = [max(map(len, column)) + 2 for column in zip(*rows, strict=True)]
    lines = ["".join(map(str.ljust, row, widths, strict=False)).rstrip() for row in rows]
    if stop := effects.find_blocker(world):
        lines.append(record(stop[1]))
    return Output("\n".join(lines) + "\n")


def _find_last_action(world: TerminalWorld) -> Entry | None:
    """Return the last action. Skip commands that had no effect, unless their write timed out in etcd."""
    effective_causes, action = set[int](), None
    for entry in reversed(world.ledger.entries.values()):
        if action is not None:
            action = entry if is_same_client_run(entry, action) else action
        elif entry.by or entry.reason.key == "write-timed-out":
            effective_causes.update(entry.causes)
        elif is_action(world, entry) and (
            entry.id in effective_causes or entry.reason.key not in REQUESTS
        ):
            action = entry
    return action


def _row(world: TerminalWorld, action: Entry, step: Step) -> tuple[str, str, str, str]:
    entry, key = step.entry, step.entry.reason.key
    stories = (
        each.stories[key] for each in world.fault_declarations.values() if key in each.stories
    )
    template = REASONS.get(key) or next(stories).sentence
    params = {
        name: str(value).removeprefix("default/") for name, value in entry.reason.params.items()
    }
    if isinstance(since := entry.reason.params.get("since"), int):
        params["since"] = f"{round((since - action.at) / SECOND):+}s"
    kind, _, name = entry.subject.partition("/")
    subject = f"{kind}/{name.removeprefix('default/')}" if name and kind != "Session" else "-"
    text = template.format_map(params) + (f" (x{step.times})" if step.times > 1 else "")
    if step.similar:
        text += f" (+{len(step.similar)} similar)"
    return f"+{max(entry.at - action.at, 0) / SECOND:.3f}s", step.component, subject, text
