"""Why an app that the lab doesn't know may be failing. The headline and the chaos test use these texts too."""

LINES = {
    "may-fail": "ClusterLab note: a real request may fail. {doubt}",
}

PARTS = {
    "undeclared-port": "Requests go to port {port}, which `{app}` doesn’t declare. Check the Service’s `targetPort`.",
    "call-missing": "`{app}` names the host `{service}`, but there’s no such Service.",
    "call-local": "`{app}` names `localhost`, which is its own pod, and nothing else runs there.",
    "call-port": "`{app}` names port {port} of `{service}`, but that Service has no such port.",
    "call-dns": "A NetworkPolicy blocks DNS for `{app}`, so it can’t look up the Services that it names.",
    "call-blocked": "`{app}` names `{service}`, but a NetworkPolicy blocks its calls.",
    "call-down": "`{app}` names `{service}`, which is down.",
    "call-partly-down": "`{app}` names `{service}`, which has a pod that isn’t responding.",
    "bad-description": "The annotation `{name}` of `{app}` is invalid. Use a value such as `{example}`.",
    "unset-variable": "The annotation `clusterlab/needs` of `{app}` names the variable `{variable}`, which isn’t set.",
}
