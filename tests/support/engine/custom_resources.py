"""A CustomResourceDefinition and its objects."""

import json

from simulation.lab.lab import Lab
from tests.support.engine.terminals import Typed, typed

CRD = r"""apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: crontabs.stable.example.com}
spec:
  group: stable.example.com
  scope: Namespaced
  names: {plural: crontabs, singular: crontab, kind: CronTab, shortNames: [ct]}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            required: [cronSpec]
            properties:
              cronSpec: {type: string, pattern: '^(\S+ ){4}\S+$', description: When it runs.}
              image: {type: string, default: busybox}
              replicas: {type: integer, minimum: 1, maximum: 10}
              colour: {type: string, enum: [red, blue]}
    additionalPrinterColumns:
    - {name: Spec, type: string, jsonPath: .spec.cronSpec}
    - {name: Image, type: string, jsonPath: .spec.image, priority: 1}
"""


def cron_tab(name: str = "nightly", **spec: object) -> str:
    body = {"cronSpec": "0 1 * * *", **spec}
    head = {"apiVersion": "stable.example.com/v1", "kind": "CronTab", "metadata": {"name": name}}
    return json.dumps({**head, "spec": body})


def applied(lab: Lab, manifest: str, *flags: str) -> Typed:
    return typed(lab, f"kubectl apply {' '.join(flags)} -f a.yaml", {"a.yaml": manifest})
