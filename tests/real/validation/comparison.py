"""The `validation` and `solutions` suites of `make compare`."""

import json
import os
import re
from collections.abc import Mapping
from functools import partial
from http.client import RemoteDisconnected
from tempfile import TemporaryDirectory
from unittest.mock import patch

import django

from simulation.kernel.records import Json
from tests.real.differences import accepted, problems
from tests.real.plane import Plane, control_plane
from tests.real.validation import recording
from tests.real.validation.answers import ACCEPTED, MALFORMED, agree, dry_run, open_lab, summarize
from tests.real.validation.cases import generate_cases


def check_validation(record: bool) -> list[str]:
    """Send the generated manifests to both servers, and return the problems."""
    cases = generate_cases()
    print(f"Sending {len(cases)} manifests as dry runs.", flush=True)
    with control_plane(api_only=True) as plane:
        post = partial(post_to, plane)
        answered = [(case, summarize(*dry_run(post, case.manifest))) for case in cases]
        if record:
            recording.save(plane.version(), answered)
    found = find_differences(answered)
    invalid = [case for case, answer in answered if not answer.startswith((ACCEPTED, MALFORMED))]
    same = sum(case.name not in found for case in invalid)
    print(f"validation: {len(cases) - len(found)} of {len(cases)} cases match")
    print(f"That includes {same} of the {len(invalid)} that decode but are refused.\n")
    return check_against_list(found, accepted("validation"))


def check_solutions() -> list[str]:
    """Return a problem for each object of a lesson or a task that the real server refuses."""
    print("Playing the solutions of all lessons and tasks.", flush=True)
    with TemporaryDirectory() as state, patch.dict(os.environ, CLUSTERLAB_STATE=state):
        os.environ.setdefault("DJANGO_SETTINGS_MODULE", "clusterlab.settings")
        django.setup()
        from tests.real.validation.solutions import solution_manifests

        manifests = solution_manifests()
    with control_plane(api_only=True) as plane:
        responses = {
            name: dry_run(partial(post_to, plane), each) for name, each in manifests.items()
        }
    refused = [
        f"{name} is refused: {body['message']}"
        for name, (code, body) in responses.items()
        # A Binding is validated before its pod is looked up, and that pod only exists in the lab.
        if summarize(code, body) != ACCEPTED and (manifests[name]["kind"], code) != ("Binding", 404)
    ]
    print(f"solutions: {len(manifests) - len(refused)} of {len(manifests)} objects are accepted\n")
    return refused


def post_to(plane: Plane, path: str, body: Json) -> tuple[int, Json]:
    """Post to the real API server, and return the response's status code and body."""
    try:
        return 201, json.loads(plane.send("POST", path, body))
    except RemoteDisconnected:
        # A few invalid manifests make the request's handler panic, which closes the connection.
        plane.check_processes()
        return 500, {"message": "The server closed the connection."}
    except OSError as error:
        if (error.errno or 0) < 400:
            raise
        return error.args[0], json.loads(error.args[1])


def find_differences(answered: recording.Answered) -> dict[str, str]:
    """Return both answers for each case that a lab answers differently, by the case's name."""
    post, found = open_lab(), {}
    for case, real in answered:
        lab = summarize(*dry_run(post, case.manifest))
        if not agree(real, lab):
            found[case.name] = f"- {real}\n+ {lab}\n"
    return found


def check_against_list(found: Mapping[str, str], listed: Mapping[str, str]) -> list[str]:
    """Describe the unlisted differences, and the entries that have none. An entry is a regular expression."""
    grouped = dict.fromkeys(listed, "")
    for name, difference in found.items():
        grouped[next((each for each in listed if re.search(each, name)), name)] = difference
    return problems(grouped, listed)
