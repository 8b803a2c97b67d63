"""Status responses: API errors as JSON, for clients other than kubectl."""

import json

from simulation.kube.rules.rbac import RequestAttributes
from simulation.kube.store.writes import Refused


def render_status(refused: Refused, asked: RequestAttributes) -> str:
    """Return an error as an indented metav1.Status."""
    details = {
        "name": asked.name,
        "group": asked.group,
        "kind": asked.resource.partition("/")[0],
        "causes": [{"message": text, "field": path} for path, text in refused.causes],
    }
    content = {
        "kind": "Status",
        "apiVersion": "v1",
        "metadata": {},
        "status": "Failure",
        "message": refused.message,
        "reason": refused.reason,
        "details": {name: value for name, value in details.items() if value},
        "code": refused.code,
    }
    return json.dumps(content, indent=2, ensure_ascii=False)
