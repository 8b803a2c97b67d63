"""Handling of lines typed into the browser terminal.

A read-only line returns its output. A line that changes something is returned in parsed form: as lab
commands, as the arguments for a session, or as an object to open in the editor. The page therefore needs
no parser.
"""

import re
from typing import Any

import msgspec

from simulation.containers.scripts.programs import SHELLS
from simulation.formats import pasted_text
from simulation.kube.controllers.deployment.revisions import LAST_APPLIED
from simulation.kubectl.cli.parser import parse
from simulation.kubectl.cli.resources import resolve_resource
from simulation.kubectl.cmd import config
from simulation.kubectl.paths import home_relative
from simulation.kubectl.printed_facts import facts_field
from simulation.kubectl.printers.output import split_stderr
from simulation.kubectl.sightings import Sightings, collect_sightings, report_visit
from simulation.lab.commands import FAULTS, parse_fault, to_json
from simulation.lab.commands.files import is_valid_file_path
from simulation.lab.lab import Lab
from simulation.shell import parser
from simulation.shell.command_line import (
    BASH_C,
    redirected_manifest,
    single_command,
    with_status,
)
from simulation.shell.errors import CommandError
from simulation.shell.words import literal_text
from simulation.terminal import pipelines, terminal
from simulation.terminal.hosts import ssh
from simulation.terminal.hosts.workstation import current_directory, is_edit_command
from simulation.terminal.restrictions import is_turned_off

STATEFUL_BUILTINS = ("alias", "cd", "export", "unset")
"""Commands whose effect the shell in a container keeps for later lines."""
CHANGES_DIRECTORY = re.compile(r"\b(?:cd|pushd|popd)\b")
"""Matches a line that changes directory, so its paths can't be resolved against the current one."""
EDITORS = ("code", "emacs", "nano", "vi", "vim")
THEN_EDITOR = re.compile(rf"([^\n#]*[^\n#\\])(;|&&) *((?:{'|'.join(EDITORS)}) [^;&|<>()`\n]+)")
"""A line that ends by opening a file, such as `kubectl create … > job.yaml && vim job.yaml`."""
REPLAY_THEN_RUN = 'eval "$1"; eval "$2"'


def handle_line(
    lab: Lab, line: str, server: str = "", inside: tuple[str, ...] = (), status: int = 0
) -> dict[str, Any]:
    """Return a line's output, and what the page should do next.

    `status` is the previous line's exit status, for $?. The result can have these keys:

    - `before`: stderr output that precedes the rest.
    - `waits`: send `argv` as a session.
    - `records`: the line's requests have side effects. A client that may send commands should send `argv` as a
    session and show that output instead.
    - `orders`: commands to send.
    - `edit`: an object to open.
    - `behind`: the next line doesn't have to wait for this one.
    - `opens`: a manifest to open once it has been written.
    - `more`: the input is incomplete and continues on the next line.
    - `delimiter`: with `more`, the input stays incomplete at least until a line contains this text.
    - `enters`: later lines are typed in a container. The page passes this value back as `inside`.
    - `editor_line`: the end of the line, which opens a file. The page sends it afterward, unless
    `needs_success` is set and the rest failed.
    - `shown`: in an On call lab, the objects that the line has shown.
    - `facts`: what it has printed about them.
    """
    line = with_status(line, status)
    if not lab.world.is_on_call:
        return _dispatch(lab, line, server, inside)
    with collect_sightings(Sightings()) as sightings:
        response = _dispatch(lab, line, server, inside)
    if response["waits"]:
        return response
    streams = [response.get(each, "") for each in ("before", "stdout", "stderr")]
    for text in streams:
        sightings.match_output(text.splitlines())
    return response | sightings.response_fields() | facts_field(lab.world, sightings.shown, streams)


def _dispatch(lab: Lab, line: str, server: str, inside: tuple[str, ...]) -> dict[str, Any]:
    incomplete = parser.find_incomplete(line)
    if incomplete is not None:
        return _response("", f"{incomplete.text}\n", incomplete.exit_code) | {
            "more": incomplete.quote or "line",
            "delimiter": incomplete.delimiter,
        }
    if inside:
        return _handle_in_remote_shell(lab, inside, line, server)
    if chain := THEN_EDITOR.fullmatch(line):
        command, separator, editor_line = chain.groups()
        if parser.find_incomplete(command) is None:
            editor_fields = {"editor_line": editor_line, "needs_success": separator == "&&"}
            return _handle_on_workstation(lab, command, server) | editor_fields
    return _handle_on_workstation(lab, line, server)


def _handle_on_workstation(lab: Lab, line: str, server: str) -> dict[str, Any]:
    try:
        typed_words, is_background = pipelines.split_background(pipelines.split_line(line))
        words = list(typed_words)
        if words and words[0] in FAULTS and not is_turned_off(lab.world, words[0]):
            commands = parse_fault(words).resolve(lab.world)
            orders = [to_json(each) for each in commands]
            for name in (each["node"] for each in orders if each.get("node") in lab.world.machines):
                report_visit("Machine", name)
            return _response() | {"orders": orders}
        edit_target = _file_to_edit(lab, words) or _object_to_edit(lab, words)
    except CommandError as problem:
        lines = (problem.text, *pasted_text.line_notes(line, problem.text))
        return _response("", "".join(f"{each}\n" for each in lines), problem.exit_code)
    if edit_target:
        return _response() | {"edit": edit_target}
    shell_response = _open_ssh_shell(lab, words) or _open_exec_shell(lab, words, server)
    if shell_response is not None:
        return shell_response
    response = _run_read_only(lab, words, server)
    manifest_path = (
        redirected_manifest(line) if response["waits"] and tuple(words[:2]) == BASH_C else ""
    )
    if manifest_path and CHANGES_DIRECTORY.search(line) is None:
        response |= {"opens": home_relative(manifest_path, current_directory(lab.world))}
    return response | {"behind": True} if is_background else response


def _handle_in_remote_shell(
    lab: Lab, inside: tuple[str, ...], line: str, server: str
) -> dict[str, Any]:
    """Run a line in a container or on a node. The directory and variables persist for later lines."""
    response = _run_read_only(lab, [*inside, line], server)
    if response["status"] or response["waits"] or not _only_changes_shell_state(line):
        return response
    if inside[0] == "ssh":
        # ssh takes a single string, which contains all earlier lines separated by newlines.
        script = "".join((*inside[2:], line, "\n"))
        return response | {"enters": _ssh_shell(lab, (*inside[:2], script))}
    prefix = inside[: inside.index("-c", inside.index("--")) + 1]
    earlier_lines = f"{inside[-1]}\n" if len(inside) > len(prefix) else ""
    argv = (*prefix, REPLAY_THEN_RUN, "sh", f"{earlier_lines}{line}")
    directory = _run_read_only(lab, [*argv, "pwd"], server)["stdout"].strip()
    return response | {"enters": {"argv": argv, "prompt": f"{directory} # "}}


def _is_shell(program: str) -> bool:
    return program.rpartition("/")[2] in SHELLS


def _only_changes_shell_state(line: str) -> bool:
    """Return whether a line only changes the shell's state, so that it can be replayed before later lines."""
    command = single_command(line)
    if command is None or command.redirects:
        return False
    name, *arguments = [*map(literal_text, command.words)] or [""]
    opens_shell = name == "chroot" and bool(arguments) and all(map(_is_shell, arguments[1:]))
    return not name or name in STATEFUL_BUILTINS or opens_shell


def _run_read_only(lab: Lab, words: list[str], server: str) -> dict[str, Any]:
    """Run a command read-only. If it needs a session instead, the response has `waits` set."""
    output = terminal.run_read_only(lab.world, words, server)
    before, after = split_stderr(output)
    response = _response(output.stdout, after, output.exit_code)
    return response | {
        "before": before,
        "waits": output.waits,
        "records": output.records,
        "argv": words,
    }


def _open_exec_shell(lab: Lab, words: list[str], server: str) -> dict[str, Any] | None:
    """Handle `kubectl exec -it POD -- sh`. Return None for any other line."""
    if len(words) < 4 or words[0] not in pipelines.KUBECTL_NAMES or words[1] != "exec":
        return None
    try:
        call = parse(tuple(words))
    except CommandError:
        return None
    shell = call.args_after_dash
    if len(shell) != 1 or not _is_shell(shell[0]) or not call.bool_flag("stdin"):
        return None
    # Running pwd shows whether the shell can be opened, and where it starts.
    prefix = [*words[: words.index("--") + 1], shell[0], "-c"]
    response = _run_read_only(lab, [*prefix, "pwd"], server)
    if response["status"] or response["waits"]:
        return response | {"argv": words}
    prompt = f"{response['stdout'].strip()} # "
    return _response() | {
        "before": response["before"],
        "enters": {"argv": prefix, "prompt": prompt},
    }


def _open_ssh_shell(lab: Lab, words: list[str]) -> dict[str, Any] | None:
    """Handle `ssh NODE` without a command. Return None for any other line."""
    if words[:1] != ["ssh"]:
        return None
    try:
        host, command = ssh.parse_ssh_args(words)
        if command:
            return None
        machine = ssh.resolve_host(lab.world, host)
    except CommandError as problem:
        return _response("", f"{problem.text}\n", problem.exit_code)
    return _response() | {"enters": _ssh_shell(lab, ("ssh", machine.name))}


def _ssh_shell(lab: Lab, argv: tuple[str, ...]) -> dict[str, Any]:
    """Return the argv prefix that runs later lines on a node, and the prompt to show."""
    directory = _run_read_only(lab, [*argv, "pwd"], "")["stdout"].strip()
    display_dir = re.sub("^/root(?=/|$)", "~", directory)
    return {"argv": argv, "prompt": f"root@{argv[1]}:{display_dir}# "}


def _response(stdout: str = "", stderr: str = "", status: int = 0) -> dict[str, Any]:
    return {"stdout": stdout, "stderr": stderr, "status": status, "waits": False}


def _file_to_edit(lab: Lab, words: list[str]) -> dict[str, str] | None:
    """Return the file that a line such as `nano FILE` opens, or None. The file doesn't have to exist."""
    if tuple(words[:2]) == BASH_C and len(words) == 3:
        words = _expand_editor_line(lab, words[2])
    if not words or words[0] not in EDITORS:
        return None
    paths = [word for word in words[1:] if not word.startswith(("-", "+"))]
    if not paths:
        return None
    name = home_relative(paths[0], current_directory(lab.world))
    if not is_valid_file_path(lab.world, name or "/"):
        raise CommandError(f'{words[0]}: "{paths[0]}" is not a file', 1)
    return {"kind": "File", "key": name}


def _expand_editor_line(lab: Lab, line: str) -> list[str]:
    """Return the words of a line such as `vim ~/$FILE`, or nothing if it isn't a single editor command."""
    if line.lstrip().partition(" ")[0] not in EDITORS or single_command(line) is None:
        return []
    return str(_run_read_only(lab, [*BASH_C, f"printf '%s\\n' {line}"], "")["stdout"]).splitlines()


def _object_to_edit(lab: Lab, words: list[str]) -> dict[str, str] | None:
    """Return the object that `kubectl edit` opens, or None for any other line."""
    if len(words) < 2 or words[0] not in pipelines.KUBECTL_NAMES:
        return None
    # Flags can come before the verb, as in `kubectl -n shop edit service web`.
    has_later_verb = words[1].startswith("-") and "edit" in words
    if not (is_edit_command(words) or (has_later_verb and parse(tuple(words)).verb == "edit")):
        return None
    call = config.apply_context(lab.world, parse(tuple(words)))
    subcommand = call.args[0] if call.verb == "apply" else ""
    if subcommand:
        call = msgspec.structs.replace(call, args=call.args[1:])
    if call.has_flag("filename") or call.bool_flag("help") or not call.args:
        return None
    kind, slash, name = call.args[0].partition("/")
    resource = resolve_resource(kind)
    if not slash and len(call.args) > 1:
        name = call.args[1]
    if not name:
        return None
    key = f"{call.namespace}/{name}" if resource.namespaced else name
    live_object = lab.world.store.get(resource.kind, key)
    if live_object is not None:
        report_visit(resource.kind, key)
    if not subcommand:
        return {"kind": resource.kind, "key": key}
    # Without an annotation there is nothing to open, and kubectl says so.
    has_annotation = live_object is not None and LAST_APPLIED in live_object.metadata.annotations
    return {"kind": f"{resource.kind}/{subcommand}", "key": key} if has_annotation else None
