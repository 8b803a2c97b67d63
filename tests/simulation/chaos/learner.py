"""Edits manifests as a report's "What to change" says, knowing nothing but its printed words."""

import json
import re
from itertools import takewhile

import yaml

from simulation.chaos.text_report import format_report
from tests.support.engine import weak_apps as apps

WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Pod")
BUDGET, CLAIM = "PodDisruptionBudget", "PersistentVolumeClaim"


def follow_advice(objects, table):
    """Return a copy of the objects with every change made."""
    objects = json.loads(json.dumps(objects))
    heading, *lines = takewhile(bool, "\n".join(format_report(table)).splitlines())
    assert heading == "What to change:"
    for line in lines:
        if line.startswith("  - "):
            editor = Editor(objects, line.split()[1])
        for pattern, edit in EDITS.items():
            if found := re.search(pattern, line):
                edit(editor, *found.groups())
    return objects


def locate(obj, path):
    *parents, last = path.split(".")
    for name in parents:
        obj = obj[name[:-2]][0] if name.endswith("[]") else obj.setdefault(name, {})
    return obj, last


class Editor:
    def __init__(self, objects, name):
        self.objects, self.name = objects, name
        self.workload = self.find(name, *WORKLOADS)
        self.pod = self.workload["spec"].get("template", self.workload)["spec"]
        self.container = self.pod["containers"][0]

    def find(self, name, *kinds):
        return next(e for e in self.objects if e["kind"] in kinds and e["metadata"]["name"] == name)

    def create(self, obj, name):
        namespace = self.workload["metadata"].get("namespace", "default")
        self.objects.append(obj | {"metadata": {"name": name, "namespace": namespace}})

    def set(self, path, value):
        if path == "kind" and self.workload["kind"] == "Pod":
            labels = self.workload["metadata"].get("labels", {"app": self.name})
            template = {"metadata": {"labels": labels}, "spec": self.pod}
            spec = {"selector": {"matchLabels": labels}, "template": template}
            self.workload |= {"apiVersion": "apps/v1", "spec": spec}
        parent, field = locate(self.workload, path)
        parent[field] = yaml.safe_load(value)

    def remove(self, path):
        parent, field = locate(self.workload, path)
        del parent[field]

    def annotate(self, key, value):
        self.workload["metadata"].setdefault("annotations", {})[key] = value

    def spread(self, rule, path):
        parent, field = locate(self.workload, path)
        selector = {"labelSelector": self.workload["spec"]["selector"]}
        parent.setdefault(field, []).append(yaml.safe_load(rule) | selector)

    def unpin(self, label):
        if not self.pod.get("nodeSelector", {}).pop(label, None):
            del self.pod["affinity"]["nodeAffinity"]

    def add_budget(self, setting):
        budget = apps.budget(selector=self.workload["spec"]["selector"], **yaml.safe_load(setting))
        self.create(budget, f"{self.name}-{len(self.objects)}")

    def change_budget(self, setting):
        self.objects.remove(self.find(self.name, BUDGET))
        self.add_budget(setting)

    def add_autoscaler(self, most):
        autoscaler = apps.autoscaler(int(most))
        autoscaler["spec"]["scaleTargetRef"]["name"] = self.name
        self.create(autoscaler, self.name)

    def change_autoscaler(self, setting):
        self.find(self.name, "HorizontalPodAutoscaler")["spec"] |= yaml.safe_load(setting)

    def mount(self, path, sub_path):
        self.claim = dict(apps.CLAIM["spec"])
        others = [e for e in self.container.get("volumeMounts", []) if e["mountPath"] != path]
        mount = {"name": "kept", "mountPath": path, "subPath": sub_path}
        self.container["volumeMounts"] = [*others, mount]

    def add_claim(self):
        name = f"{self.name}-kept"
        self.create(apps.CLAIM | {"spec": self.claim}, name)
        volume = {"name": "kept", "persistentVolumeClaim": {"claimName": name}}
        self.pod.setdefault("volumes", []).append(volume)

    def add_claim_template(self):
        template = {"metadata": {"name": "kept"}, "spec": self.claim}
        self.workload["spec"]["volumeClaimTemplates"] = [template]

    def set_class(self, name):
        self.claim["storageClassName"] = name

    def share_claim(self, claim, mode, name):
        self.find(claim, CLAIM)["spec"] |= {"accessModes": [mode], "storageClassName": name}

    def add_sub_path(self, name):
        self.container["volumeMounts"][0]["subPath"] = name


EDITS = {
    r"Replace its `(\w+)` hook": lambda editor, name: editor.container["lifecycle"].pop(name),
    r"(?:Set|Rewrite it as|hook with) `(\S+): (.+?)`": Editor.set,
    r"Add `(\S+)`, such as `(.+?)`": Editor.set,
    r"remove any `(\w+)`": lambda editor, name: editor.workload["spec"]["strategy"].pop(name, None),
    r"Use one replica": lambda editor: editor.set("spec.replicas", "1"),
    r"Remove `(\S+)`, so": Editor.remove,
    r"Remove `(\S+)` from": Editor.unpin,
    r"annotation `(\S+): (.+?)`": Editor.annotate,
    r"Add `(\{.+\})` to `(\S+)`": Editor.spread,
    r"Add a PodDisruptionBudget .* `spec\.(.+?)`": Editor.add_budget,
    r"Give its PodDisruptionBudget `spec\.(.+?)`": Editor.change_budget,
    r"Add a HorizontalPodAutoscaler with `spec.maxReplicas: (\d+)`": Editor.add_autoscaler,
    r"Give its autoscaler `spec\.(.+?)`": Editor.change_autoscaler,
    r"`mountPath: (\S+)` and `subPath: (\S+)`": Editor.mount,
    r"Mount a PersistentVolumeClaim": Editor.add_claim,
    r"Give it `(accessModes.+?)`": lambda editor, text: editor.claim.update(yaml.safe_load(text)),
    r"Give each pod a claim in": Editor.add_claim_template,
    r"Give the claim .* `storageClassName: (\S+)`": Editor.set_class,
    r"files in `(\S+)` .*\[(\w+)\].* `storageClassName: (\S+)`": Editor.share_claim,
    r"The claim `(\S+)` ties .* `(\w+)` storage, such as the `(\S+)`": Editor.share_claim,
    r"Add `subPath: (\S+)`": Editor.add_sub_path,
}
