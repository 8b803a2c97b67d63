"""`kubectl config`: the kubeconfig's clusters, users and contexts, and the current namespace.

Everyone in a lab shares one file, the equivalent of ~/.kube/config. It points to the lab's cluster. Other
clusters that a user adds are stored but can't be reached.
"""

import base64
from collections.abc import Mapping
from copy import deepcopy
from typing import Any

import msgspec

from simulation.kernel.messages import phrase
from simulation.kernel.records import Json
from simulation.kube.rules import signing
from simulation.kubectl.cli.help_pages import command_help
from simulation.kubectl.cli.parser import ParsedCommand
from simulation.kubectl.errors import API_ENDPOINT, connection_refused_text, usage_error
from simulation.kubectl.paths import HOME_DIR, absolute_path, home_relative
from simulation.kubectl.printers.output import format_value
from simulation.kubectl.printers.tables import render_table
from simulation.kubectl.session import Session, WorkstationState
from simulation.kubectl.terminal import KubectlWorld
from simulation.shell.errors import CommandError, UsageError, not_simulated_error
from simulation.shell.interpreter import Env
from simulation.shell.output import Output
from simulation.shell.streams import STDERR

FILE = f"{HOME_DIR}/.kube/config"
LAB, USER = "clusterlab", "learner"
USUAL: Json = {
    "apiVersion": "v1",
    "clusters": [
        {
            "cluster": {
                "certificate-authority-data": "DATA+OMITTED",
                "server": f"https://{API_ENDPOINT}",
            },
            "name": LAB,
        }
    ],
    "contexts": [{"context": {"cluster": LAB, "user": USER}, "name": LAB}],
    "current-context": LAB,
    "kind": "Config",
    "users": [
        {
            "name": USER,
            "user": {
                "client-certificate-data": "DATA+OMITTED",
                "client-key-data": "DATA+OMITTED",
            },
        }
    ],
}
"""What the file holds until somebody changes it."""
PARTS = {"clusters": "cluster", "contexts": "context", "users": "user"}
"""Lists of the file, and where the content of an entry stands."""
SECRETS = ("password", "token")
HIDDEN = "DATA+OMITTED"
"""What stands for keys and certificates when the file is shown."""
OF_FILES = ("certificate-authority", "client-certificate", "client-key")
DEFAULT = "default"


def config_of(world: KubectlWorld) -> Json:
    """Return what the file holds."""
    home = world.sessions.state.home
    return home.config if home is not None and home.config else USUAL


def _keep(world: KubectlWorld, config: Json) -> None:
    state = world.sessions.state
    state.home = state.home or WorkstationState(Env())
    state.home.config = config


def entry(config: Json, part: str, name: str) -> Json | None:
    """Return the content of an entry, None if there is none of that name."""
    found = (each[PARTS[part]] for each in config[part] if each["name"] == name)
    return next(found, None)


def _put(config: Json, part: str, name: str, content: Json | None) -> None:
    """Write an entry, or take it out."""
    kept = [each for each in config[part] if each["name"] != name]
    made = [] if content is None else [{"name": name, PARTS[part]: content}]
    config[part] = sorted([*kept, *made], key=lambda each: str(each["name"]))


def context_of(world: KubectlWorld, call: ParsedCommand) -> Json:
    """Return the context that a line means; raise CommandError if it leads nowhere."""
    config = config_of(world)
    name = call.flag("context") or config.get("current-context", "")
    context = entry(config, "contexts", name)
    if context is None:
        if call.given("context"):
            text = f"context was not found for specified context: {name}"
            raise CommandError(f"Error in configuration: {text}")
        if name:
            raise CommandError(
                f"Error in configuration: context was not found for specified context: {name}"
            )
        return {}
    wrong = [
        f'{sort} "{context[sort]}" was not found for context "{name}"'
        if context.get(sort)
        else f'{sort} was not specified for context "{name}"'
        for part, sort in (("users", "user"), ("clusters", "cluster"))
        if entry(config, part, context.get(sort, "")) is None
    ]
    if wrong and not (call.given("cluster") and call.given("user")):
        listed = wrong[0] if len(wrong) == 1 else "\n" + "\n".join(f"* {each}" for each in wrong)
        raise CommandError(f"Error in configuration: {listed}")
    return context


def apply_context(world: KubectlWorld, call: ParsedCommand) -> ParsedCommand:
    """Return the call with its context's namespace and user. Raise CommandError if it points to another cluster."""
    if call.verb.startswith("config") or call.on("help"):
        return call
    if call.given("kubeconfig"):
        # Only the usual file lies where kubectl looks for one.
        raise CommandError(f"error: stat {call.flag('kubeconfig')}: no such file or directory")
    config, context = config_of(world), context_of(world, call)
    cluster, user = call.flag("cluster") or context.get("cluster", ""), call.flag("user")
    found = entry(config, "clusters", cluster)
    if call.given("cluster") and found is None:
        raise CommandError(f'error: no server found for cluster "{cluster}"')
    # `create rolebinding --user` names who gets the role.
    gives_role = call.verb.endswith(("binding", "subject"))
    if user and not gives_role and entry(config, "users", user) is None:
        raise CommandError(f'error: auth info "{user}" does not exist')
    server = (found or {}).get("server", "http://localhost:8080")
    if server != f"https://{API_ENDPOINT}" and not call.given("server"):
        host = server.partition("//")[2].rstrip("/")
        if host.startswith(("localhost", "127.")):
            raise CommandError(connection_refused_text(host))
        raise CommandError(f"Unable to connect to the server: dial tcp {host}: i/o timeout")
    who = context.get("user", "") if gives_role or not user else user
    held = entry(config, "users", who) or {}
    return msgspec.structs.replace(
        call,
        flags=call.flags if call.given("as") else {**call.flags, **_identity(world, held)},
        usual_namespace=context.get("namespace") or DEFAULT,
    )


def _identity(world: KubectlWorld, user: Json) -> dict[str, tuple[str, ...]]:
    """Return whom a certificate makes of a user, as flags; raise CommandError if nobody knows it."""
    name, text = user.get("client-certificate"), user.get("client-certificate-data", HIDDEN)
    if name:
        found = world.outside.files.get(home_relative(name))
        if found is None:
            why = f"open {name}: no such file or directory"
            raise CommandError(f"error: unable to read client-cert {name} due to {why}")
        text = found
    elif text != HIDDEN:
        text = base64.b64decode(text).decode()
    if text == HIDDEN:
        return {}
    who = signing.certificate_identity(text)
    if who is None:
        raise CommandError("error: You must be logged in to the server (Unauthorized)")
    return {"as": (who[0],), **({"as-group": who[1]} if who[1] else {})}


def argv_with_context_user(
    argv: tuple[str, ...], before: ParsedCommand, after: ParsedCommand
) -> tuple[str, ...]:
    """Return the command line with `--as` flags added for the user that its context selects."""
    if before.given("as") or not after.given("as"):
        return argv
    groups = (f"--as-group={each}" for each in after.every("as-group"))
    return (argv[0], f"--as={after.flag('as')}", *groups, *argv[1:])


# --- looking


def view(world: KubectlWorld, call: ParsedCommand) -> Output:
    """Print what the file holds."""
    if call.args:
        raise usage_error(f"unexpected arguments: [{' '.join(call.args)}]", call.verb)
    config = deepcopy(config_of(world))
    if call.on("minify"):
        name = call.flag("context") or config.get("current-context", "")
        context = entry(config, "contexts", name)
        if context is None:
            raise CommandError("error: current-context must exist in order to minify")
        kept = {"contexts": name, "clusters": context.get("cluster"), "users": context.get("user")}
        for part, wanted in kept.items():
            config[part] = [each for each in config[part] if each["name"] == wanted]
    for each in config["users"] if not call.on("raw") else ():
        held = each["user"]
        held |= {name: "REDACTED" for name in held if name in SECRETS}
        held |= {name: HIDDEN for name in held if name.endswith("-data")}
    return Output(format_value(world, call.flag("output") or "yaml", config))


def get_contexts(world: KubectlWorld, call: ParsedCommand) -> Output:
    """Print the contexts."""
    config = config_of(world)
    names = [each["name"] for each in config["contexts"]]
    missing = [name for name in call.args if name not in names]
    shown = [name for name in names if name in call.args or not call.args]
    if call.flag("output") == "name":
        return Output("".join(f"{name}\n" for name in shown))
    rows = (
        [] if call.on("no-headers") else [["CURRENT", "NAME", "CLUSTER", "AUTHINFO", "NAMESPACE"]]
    )
    for name in shown:
        held = entry(config, "contexts", name) or {}
        mark = "*" if name == config.get("current-context") else ""
        rows.append(
            [mark, name, *(held.get(field, "") for field in ("cluster", "user", "namespace"))]
        )
    said = "".join(f"error: context {name} not found\n" for name in missing)
    return Output("".join(f"{line}\n" for line in render_table(rows)), said, int(bool(missing)))


def print_names(world: KubectlWorld, call: ParsedCommand) -> Output:
    """Print the current context, or the names of clusters or users."""
    config = config_of(world)
    if call.verb == "config current-context":
        if not config.get("current-context"):
            raise CommandError("error: current-context is not set")
        return Output(f"{config['current-context']}\n")
    listed = config["clusters" if call.verb == "config get-clusters" else "users"]
    return Output("".join(f"{name}\n" for name in ("NAME", *(each["name"] for each in listed))))


# --- changing


def modify_config(world: KubectlWorld, session: Session, call: ParsedCommand) -> None:
    """Modify the kubeconfig and report the change."""
    config = deepcopy(config_of(world))
    if call.verb in ("config set-cluster", "config set-credentials"):
        files = {**world.outside.files, **session.files}
        call = msgspec.structs.replace(call, flags=_with_files(call, files))
    try:
        said = CONFIG_MODIFIERS[call.verb](config, call)
    except UsageError:
        session.say(world.now, command_help(call.verb))
        raise
    _keep(world, config)
    session.say(world.now, said)
    if call.verb == "config delete-context" and call.args[0] == config.get("current-context"):
        text = 'warning: this removed your active context, use "kubectl config use-context" to select a different one'
        session.say(world.now, text, STDERR)


def _with_files(call: ParsedCommand, files: Mapping[str, str]) -> dict[str, tuple[str, ...]]:
    """Return the flags of a call with the whole paths of files, or what is in them (--embed-certs)."""
    flags = dict(call.flags)
    if call.on("embed-certs") and not any(call.flag(flag) for flag in OF_FILES):
        is_cluster = call.verb == "config set-cluster"
        wanted = "certificate-authority" if is_cluster else "client-certificate or --client-key"
        raise CommandError(f"error: you must specify a --{wanted} to embed")
    for flag in OF_FILES:
        if not call.given(flag):
            continue
        name = flags.pop(flag)[-1]
        if not call.on("embed-certs"):
            # kubectl makes an empty name the path of the folder itself.
            flags[flag] = (absolute_path(name or "."),)
        elif name:
            if home_relative(name) not in files:
                why = f"stat {name}: no such file or directory"
                raise CommandError(f"error: could not stat {flag} file {name}: {why}")
            flags[f"{flag}-data"] = (
                base64.b64encode(files[home_relative(name)].encode()).decode(),
            )
    return flags


def _only(call: ParsedCommand, count: int = 1) -> tuple[str, ...]:
    """Return the words of a line; raise CommandError if there are more or fewer."""
    if len(call.args) != count:
        raise UsageError(f"error: Unexpected args: [{' '.join(call.args)}]")
    return call.args


def _set_context(config: Json, call: ParsedCommand) -> str:
    if not call.args and not call.on("current"):
        raise CommandError("error: you must specify a non-empty context name or --current")
    name = config.get("current-context", "") if call.on("current") else _only(call)[0]
    if not name:
        raise CommandError("error: no current context is set")
    before = entry(config, "contexts", name)
    given = {flag: call.flag(flag) for flag in ("cluster", "namespace", "user") if call.given(flag)}
    held = {**({"cluster": "", "user": ""} if before is None else before), **given}
    _put(
        config,
        "contexts",
        name,
        {key: text for key, text in held.items() if text or key != "namespace"},
    )
    return f'Context "{name}" {"created" if before is None else "modified"}.'


def _use(config: Json, call: ParsedCommand) -> str:
    (name,) = _only(call)
    if entry(config, "contexts", name) is None:
        raise CommandError(f'error: no context exists with the name: "{name}"')
    config["current-context"] = name
    return f'Switched to context "{name}".'


def _rename(config: Json, call: ParsedCommand) -> str:
    old, new = _only(call, 2)
    held = entry(config, "contexts", old)
    if held is None:
        raise CommandError(f'error: cannot rename the context "{old}", it\'s not in {FILE}')
    if entry(config, "contexts", new) is not None:
        raise CommandError(
            f'error: cannot rename the context "{old}", the context "{new}" already exists in {FILE}'
        )
    _put(config, "contexts", old, None)
    _put(config, "contexts", new, held)
    if config.get("current-context") == old:
        config["current-context"] = new
    return f'Context "{old}" renamed to "{new}".'


def _delete(config: Json, call: ParsedCommand) -> str:
    (name,), sort = _only(call), call.verb.rpartition("-")[2]
    if entry(config, f"{sort}s", name) is None:
        raise CommandError(f"error: cannot delete {sort} {name}, not in {FILE}")
    _put(config, f"{sort}s", name, None)
    return f"deleted {sort} {name} from {FILE}"


def _set_entry(config: Json, call: ParsedCommand) -> str:
    (name,), part = _only(call), "clusters" if call.verb == "config set-cluster" else "users"
    if any(flag.startswith(("auth-provider", "exec-")) for flag in call.flags):
        raise not_simulated_error(
            phrase("credential-plugin"),
            phrase("either", first="--token", second="--username --password"),
        )
    held = dict(entry(config, part, name) or {})
    for flag in call.flags:
        if flag != "embed-certs":
            value: Any = call.on(flag) if flag == "insecure-skip-tls-verify" else call.flag(flag)
            held[flag] = value
    _put(config, part, name, held)
    return f'{"Cluster" if part == "clusters" else "User"} "{name}" set.'


def _property(config: Json, call: ParsedCommand) -> str:
    """Set or unset what a dotted name means: contexts.dev.namespace."""
    is_set = call.verb == "config set"
    path, *values = _only(call, 2 if is_set else 1)
    part, _, rest = path.partition(".")
    word = "set" if is_set else "unset"
    if path == "current-context":
        config[path] = values[0] if is_set else ""
        return f'Property "{path}" {word}.'
    if part not in PARTS:
        raise CommandError(f"error: unable to parse {path} after [] at api.Config")
    known = [each["name"] for each in config[part] if f"{rest}.".startswith(f"{each['name']}.")]
    name = max(known, key=len, default=rest.rpartition(".")[0] if is_set else rest)
    field = rest[len(name) + 1 :]
    if is_set and not field:
        raise CommandError(f"error: unable to parse {path} after [{part}] at api.Config")
    held = dict(entry(config, part, name) or {})
    if is_set:
        usual = {"cluster": "", "user": ""} if part == "contexts" else {}
        _put(config, part, name, {**usual, **held, field: values[0]})
    elif field:
        _put(config, part, name, {key: text for key, text in held.items() if key != field})
    else:
        _put(config, part, name, None)
    return f'Property "{path}" {word}.'


CONFIG_MODIFIERS = {
    "config delete-cluster": _delete,
    "config delete-context": _delete,
    "config delete-user": _delete,
    "config rename-context": _rename,
    "config set": _property,
    "config set-cluster": _set_entry,
    "config set-context": _set_context,
    "config set-credentials": _set_entry,
    "config unset": _property,
    "config use-context": _use,
}
"""Verbs that change the file; each returns what kubectl says."""
