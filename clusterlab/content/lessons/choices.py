"""Wrong choices for the phone's builder: the other names, ports, labels and images in the learner's lab."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from zlib import crc32

from clusterlab.content.lessons.command_parts import Part
from clusterlab.content.lessons.wrong_values import LABEL_KEYS, MACHINE, PORT_KEYS, wrong_parts
from clusterlab.content.lessons.yaml_fields import Field, read_fields
from simulation.kube.rules.names import SYSTEM_NAMESPACES

Scene = dict[str, list[str]]
"""A lab's values by their role, such as "port". The most relevant come first."""

STANDARD_VALUES = {
    "accessModes": ["ReadWriteOnce", "ReadWriteMany", "ReadOnlyMany"],
    "apiGroups": ["apps", "batch"],
    "apiVersion": ["v1", "apps/v1", "networking.k8s.io/v1"],
    "concurrencyPolicy": ["Allow", "Forbid", "Replace"],
    "drop": ["ALL", "NET_RAW"],
    "effect": ["NoSchedule", "NoExecute", "PreferNoSchedule"],
    "httpGet": ["/ready", "/healthz"],
    "ingressClassName": ["nginx", "traefik"],
    "kind": ["Pod", "Deployment", "Service"],
    "namespace": ["default", "kube-system"],
    "pathType": ["Prefix", "Exact"],
    "port": ["80", "8080"],
    "protocol": ["TCP", "UDP"],
    "resources": ["pods", "deployments", "secrets"],
    "restartPolicy": ["Always", "OnFailure", "Never"],
    "seccompProfile": ["RuntimeDefault", "Unconfined"],
    "storageClassName": ["standard", "nfs-csi"],
    "type": ["ClusterIP", "NodePort", "LoadBalancer"],
    "verbs": ["get", "list", "delete"],
}
APP_KIND = re.compile(r"^kind: (Pod|Deployment|StatefulSet|Job|Service)$", re.MULTILINE)
AMOUNT = re.compile(r"(\d+)(m|Mi|Gi|%|)")
IMAGE = re.compile(r"(?<![\w/.])[a-z]+\.[a-z.]+/[\w/-]+:\d[\w.]*")
ROUND_NUMBERS = {
    "": (0, 1, 2, 3, 4, 5, 6, 8, 10, 12, 20, 30, 60, 90, 120, 150, 180, 240, 300),
    "%": (10, 30, 50, 70, 80, 100),
    "m": (50, 100, 250, 400, 500, 800, 1000, 2000),
    "Mi": (32, 64, 128, 192, 256, 512, 1024),
    "Gi": (1, 2, 5, 10, 20),
}
AMOUNTS_SHOWN = 5


def role_of(field: Field) -> str:
    """Return what a field has in common with the fields that it could be confused with."""
    *_, parent, key = "", "", *field.keys
    if key in PORT_KEYS or key == "PORT" or (key == "value" and field.value.isdigit()):
        return "port"
    if key == "kubernetes.io/metadata.name":
        return "namespace"
    if parent in LABEL_KEYS:
        return f"label {key}"
    if parent in ("httpGet", "env", "seccompProfile") and key != "value":
        return parent
    return "volume" if key == "name" and parent in ("volumes", "volumeMounts") else key


def read_scene(texts: Iterable[str], file_names: Iterable[str] = ()) -> Scene:
    """Collect the values in some manifests, and the images in any text. System objects don't count."""
    scene: Scene = defaultdict(list, {"file": list(file_names)})
    for text in texts:
        # A lesson adds its own objects after the ones that every lab has.
        for document in reversed(text.split("\n---\n")):
            if any(mark in document for mark in (*SYSTEM_NAMESPACES, "name: kubernetes")):
                continue
            scene["image"] += IMAGE.findall(document)
            is_app = APP_KIND.search(document)
            for field in read_fields(document).values():
                role = role_of(field)
                if role not in ("kind", "name") or (is_app and field.keys == ["metadata", "name"]):
                    scene[role].append(field.value)
    return {role: list(filter(_is_plain, dict.fromkeys(found))) for role, found in scene.items()}


def _is_plain(value: str) -> bool:
    return "___" not in value and re.fullmatch(r"[\w./][\w./:-]*", value) is not None


def other_amounts(value: str, key: str) -> list[str]:
    """Return the round numbers near an amount. Its place among them varies, so that gives nothing away."""
    if not (amount := AMOUNT.fullmatch(value)):
        return []
    number, unit = int(amount[1]), amount[2]
    numbers = sorted({number, *ROUND_NUMBERS[unit]})
    start = max(0, numbers.index(number) - crc32(f"{key}{value}".encode()) % AMOUNTS_SHOWN)
    return [f"{each}{unit}" for each in numbers[start : start + AMOUNTS_SHOWN] if each != number]


def other_values(field: Field, scene: Scene) -> list[str]:
    """Return the values that a learner could take for a field's own."""
    role = role_of(field)
    if field.value in ("true", "false"):
        return ["true", "false"]
    if role != "port" and (amounts := other_amounts(field.value, role)):
        return amounts
    found = dict.fromkeys([*scene.get(role, []), *STANDARD_VALUES.get(role, [])])
    others = [each for each in found if each != field.value]
    if role == "host" and not others:
        others.append(f"http://{field.value}")
    if not others and re.fullmatch(r"[A-Za-z][\w-]*", field.value):
        others = [each for each in scene.get("name", []) if each != field.value]
    return others[:2]


def other_words(parts: list[Part], scene: Scene) -> Iterator[str]:
    """Yield versions of a command's parts that refer to something else in the lab."""

    def swap(text: str, right: str, role: str) -> list[str]:
        before, _, after = text.rpartition(right)
        known = [*scene.get(role, []), *STANDARD_VALUES.get(role, [])]
        return [before + each + after for each in known if each != right][:1]

    for part in parts:
        taint, _, effect = part.text.rpartition(":")
        if taint and effect in STANDARD_VALUES["effect"] and "/" not in taint:
            # A built-in taint has a prefix, and its effect isn't the learner's choice.
            yield from (f"{taint}:{each}" for each in STANDARD_VALUES["effect"] if each != effect)
    for index, value in wrong_parts(parts):
        text = parts[index].text
        if image := IMAGE.search(text):
            yield from swap(text, image[0], "image")
        elif value.subject == "namespace" or MACHINE.fullmatch(value.right):
            yield value.text
        elif text.endswith(".yaml"):
            yield from swap(text, text.split()[-1], "file")
        elif value.subject == "port":
            yield from swap(text, value.right, "port")
        elif value.right in scene.get("name", []):
            yield from swap(text, value.right, "name")
    for part in parts:
        flag, _, amount = part.text.rpartition("=")
        if flag and "port" not in flag.lower():
            yield from (f"{flag}={each}" for each in other_amounts(amount, flag)[1:2])
