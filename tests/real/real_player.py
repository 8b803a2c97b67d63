"""Plays scripts on real control planes."""

import json
import secrets
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import NamedTuple

from simulation.kernel.units import SECOND
from simulation.scenarios.script import parse_duration
from tests.real.answers import Answer
from tests.real.kubelets import Kubelets
from tests.real.lab_player import lab_objects
from tests.real.plane import Plane, control_plane
from tests.real.scripts import Script
from tests.real.shell import Shell


class Played(NamedTuple):
    """What a version of Kubernetes answered to a script."""

    script: Script
    version: str
    answers: list[Answer]


def play_for_real(scripts: list[Script], jobs: int) -> Iterator[Played]:
    """Play one suite's scripts, up to `jobs` at a time."""
    shared = [each for each in scripts if not each.alone]
    for group in filter(None, [shared, *([each] for each in scripts if each.alone)]):
        nodes = lab_objects("nodes") if group[0].has_nodes else []
        with control_plane() as plane, Kubelets(plane, nodes) as kubelets:
            if nodes:
                _copy_add_ons(plane)
            # The scripts without nodes list cluster-wide objects, so they take turns.
            pool = ThreadPoolExecutor(jobs if nodes else 1)
            try:
                yield from pool.map(partial(_play, kubelets), group)
            finally:
                pool.shutdown(wait=False, cancel_futures=True)


def _copy_add_ons(plane: Plane) -> None:
    """Copy the lab's classes and system workloads, so that the scheduler has the same room."""
    plane.create_namespace("ingress-nginx")
    for item in lab_objects("storageclasses,ingressclasses,daemonsets,deployments"):
        del item["metadata"]["resourceVersion"]
        api, kind = f"/apis/{item['apiVersion']}", item["kind"].lower()
        if namespace := item["metadata"].get("namespace"):
            item["spec"]["template"]["spec"]["serviceAccountName"] = "default"
            path = f"{api}/namespaces/{namespace}/{kind}s"
            plane.send("POST", path, item)
            plane.wait_for(f"{path}/{item['metadata']['name']}", _is_available)
        else:
            plane.send("POST", f"{api}/{kind}es", item)


def _is_available(workload: str) -> bool:
    fields = json.loads(workload)["status"].keys()
    return "observedGeneration" in fields and fields.isdisjoint(
        ("unavailableReplicas", "numberUnavailable")
    )


def _play(kubelets: Kubelets, script: Script) -> Played:
    plane = kubelets.plane
    # The answers use the name that the namespace has in the lab.
    namespace = shown = "default" if script.has_nodes else script.name
    if script.has_nodes and not script.alone:
        namespace = f"n{secrets.token_hex(3)}"
    if namespace != "default":
        plane.create_namespace(namespace)
    shell, answers = Shell(plane, namespace), []
    for command in script.commands:
        answer = Answer(command)
        match command.split():
            case ["wait", span]:
                time.sleep(parse_duration(span) / SECOND)
                kubelets.settle(namespace)
            case ["power-off", node]:
                kubelets.power_off(node)
            case ["power-on", node]:
                kubelets.power_on(node)
            case _:
                answer = shell.run(command)
        plane.check_processes()
        stdout, stderr = (text.replace(namespace, shown) for text in (answer.stdout, answer.stderr))
        answers.append(answer._replace(stdout=stdout, stderr=stderr))
    return Played(script, plane.version(), answers)
