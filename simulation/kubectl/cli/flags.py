"""Flag preprocessing, and the handling of flags that no verb reads.

Every flag in `verbs.VERBS` is read by its verb, safely ignored (`IGNORED_FLAGS`, with the reason) or rejected
(`UNSUPPORTED_FLAGS`, with the closest alternative). Tests check for every verb that no flag is silently
dropped.

A key names a flag for all verbs ("chunk-size") or for one verb ("replace wait").
"""

from simulation.kernel.messages import Text, phrase
from simulation.kubectl.cli.verbs import APPLY
from simulation.shell.integers import is_unsigned_int

ONLY_WITH_RM = "the container has already exited when --rm deletes its pod"
ONLY_WITH_FORCE = "it only applies with --force, which isn't supported"
NO_MANAGED_FIELDS = "the output has no managed fields"

IGNORED_FLAGS: dict[str, str] = {
    "allow-missing-template-keys": "missing keys are always allowed",
    "as-uid": "RBAC doesn't match on UIDs",
    "as-user-extra": "RBAC doesn't match on extra fields",
    "cache-dir": "there is no cache",
    "chunk-size": "pagination doesn't affect the output",
    "disable-compression": "the response's encoding doesn't affect the output",
    "help": "it's handled before the verb runs",
    "insecure-skip-tls-verify": "certificates aren't verified",
    "insecure-skip-tls-verify-backend": "certificates aren't verified",
    "kuberc": "there are no preferences to read",
    "log-flush-frequency": "kubectl's own log isn't simulated",
    "match-server-version": "client and server have the same version",
    "pod-running-timeout": "kubectl reports a container that isn't running immediately",
    "template": "the parser merges it into -o",
    "use-protocol-buffers": "the response's encoding doesn't affect the output",
    "v": "levels below 6 log nothing important, and higher ones are rejected",
    "vmodule": "kubectl's own log isn't simulated",
    "windows-line-endings": "the page's editor has one line ending",
    "api-resources cached": "cached discovery is never stale",
    "apply all": "it only applies with --prune, which isn't supported",
    "apply cascade": ONLY_WITH_FORCE,
    "apply grace-period": ONLY_WITH_FORCE,
    "apply timeout": ONLY_WITH_FORCE,
    "apply wait": ONLY_WITH_FORCE,
    "auth whoami show-managed-fields": NO_MANAGED_FIELDS,
    "auth can-i subresource": "it becomes part of the access review",
    "cluster-info dump show-managed-fields": NO_MANAGED_FIELDS,
    "config view flatten": "the certificates are not in files",
    "config view merge": "there is one file",
    "config view show-managed-fields": NO_MANAGED_FIELDS,
    "create token show-managed-fields": NO_MANAGED_FIELDS,
    "diff prune-allowlist": "it only applies with --prune, which isn't supported",
    "diff show-secrets": "Secret values are always masked",
    "diff concurrency": "objects are compared one after the other",
    "diff field-manager": "the diff doesn't show field managers",
    "diff force-conflicts": "nothing is written",
    "diff server-side": "the server would merge the same way",
    "edit field-manager": "it's read when the page's editor saves",
    "edit show-managed-fields": "the editor always hides managed fields",
    "events show-managed-fields": NO_MANAGED_FIELDS,
    "exec stdin": "simulated programs don't read interactive input",
    "exec tty": "simulated programs don't draw on a terminal",
    "plugin list name-only": "there are no plugins",
    "replace wait": "replace always waits, because it can't recreate an object that still exists",
    "rollout history show-managed-fields": NO_MANAGED_FIELDS,
    "scale timeout": "the pods are created almost immediately",
    "run detach-keys": "simulated programs don't read interactive input",
    "run cascade": ONLY_WITH_RM,
    "run force": ONLY_WITH_RM,
    "run grace-period": ONLY_WITH_RM,
    "run leave-stdin-open": "simulated programs don't read interactive input",
    "run timeout": ONLY_WITH_RM,
    "run wait": ONLY_WITH_RM,
    "wait show-managed-fields": "it only applies with -o, which isn't supported",
    **{
        f"{verb} validate": "a generated manifest has no unknown fields"
        for verb in (
            "create clusterrole",
            "create clusterrolebinding",
            "create configmap",
            "create cronjob",
            "create deployment",
            "create ingress",
            "create job",
            "create namespace",
            "create poddisruptionbudget",
            "create priorityclass",
            "create quota",
            "create role",
            "create rolebinding",
            "create secret",
            "create service",
            "create serviceaccount",
            "taint",
        )
    },
}
"""Flags that may be ignored, and why."""

UNSUPPORTED_FLAGS: dict[str, Text] = {
    "certificate-authority": "",
    "client-certificate": "",
    "client-key": "",
    "password": "",
    "profile": "",
    "profile-output": "",
    "tls-server-name": "",
    "token": "",
    "username": "",
    "warnings-as-errors": "",
    "resource-version": "",
    "diff show-managed-fields": "kubectl get -o yaml --show-managed-fields",
    "apply applyset": "kubectl delete -f FILE",
    "apply force": "kubectl replace --force -f FILE",
    "apply openapi-patch": "",
    "apply overwrite": "",
    "apply prune": "kubectl delete -f FILE",
    "apply prune-allowlist": "kubectl delete -f FILE",
    "autoscale filename": "kubectl autoscale TYPE NAME --max=3",
    "autoscale kustomize": "kubectl autoscale TYPE NAME --max=3",
    "autoscale recursive": "kubectl autoscale TYPE NAME --max=3",
    "delete raw": "kubectl delete TYPE NAME",
    "create edit": phrase("either", first=phrase("page-editor"), second="kubectl create -f FILE"),
    "delete interactive": "kubectl delete --dry-run=client",
    "diff prune": "",
    "edit filename": "kubectl edit TYPE NAME",
    "edit kustomize": "kubectl edit TYPE NAME",
    "edit output": "kubectl edit TYPE NAME",
    "edit output-patch": "kubectl patch",
    "edit recursive": "kubectl edit TYPE NAME",
    "edit save-config": APPLY,
    "edit validate": "kubectl edit TYPE NAME",
    "exec filename": "kubectl exec POD -- COMMAND",
    "explain output": "kubectl explain TYPE",
    "get output-watch-events": "kubectl get -w",
    "get server-print": "kubectl get",
    "rollout history filename": "kubectl rollout history TYPE NAME",
    "rollout history kustomize": "kubectl rollout history TYPE NAME",
    "rollout history recursive": "kubectl rollout history TYPE NAME",
    "run filename": "kubectl run NAME --image=IMAGE",
    "run kustomize": "kubectl run NAME --image=IMAGE",
    "run recursive": "kubectl run NAME --image=IMAGE",
    "set env overwrite": "kubectl set env --list",
    "top node show-capacity": "kubectl describe node",
    "top node show-swap": "",
    "top pod show-swap": "",
    "wait local": "",
    "wait output": phrase("without", command="kubectl wait", option="-o"),
}
"""Real flags that aren't simulated, each with its closest alternative."""

FLAG_CHECK_EXEMPT_VERBS = (
    "attach",
    "completion",
    "config set",
    "config set-cluster",
    "config set-context",
    "config set-credentials",
    "cp",
    "debug",
    "kustomize",
    "options",
    "port-forward",
    "proxy",
)
"""Verbs that aren't simulated, have no flags, or store their flags unchanged."""

INTEGER_FLAGS = (
    "chunk-size",
    "cpu-percent",
    "current-replicas",
    "grace-period",
    "limit-bytes",
    "max",
    "max-log-requests",
    "min",
    "node-port",
    "replicas",
    "revision",
    "skip-wait-for-delete-timeout",
    "tail",
    "to-revision",
    "value",
)
DURATION_FLAGS = ("duration", "pod-running-timeout", "since", "timeout")
"""Flags whose values are checked before anything else happens."""

NO_OPT_DEFAULTS = {"cascade": "background", "dry-run": "unchanged", "validate": "strict"}
"""Flags that take a value only after "=", and their value without one (pflag's NoOptDefVal)."""

DEPRECATED_FLAGS = {
    "cpu-percent": "Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource "
    "quantity format (e.g., '70%' for utilization or '500m' for milliCPU).",
    "record": "Flag --record has been deprecated, --record will be removed in the future",
}
"""The warning that kubectl prints first for each deprecated flag."""

KUBECTL_PID = 4711
"""The process ID in kubectl's own log lines."""

REQUEST_LOG_VERBOSITY = 6
"""The verbosity at which kubectl logs requests. Those logs aren't simulated, so the flag is rejected."""


def find_unsupported_flag(verb: str, flags: dict[str, tuple[str, ...]]) -> tuple[str, Text] | None:
    """Return the first flag that isn't simulated and its closest alternative, or None."""
    if verb in FLAG_CHECK_EXEMPT_VERBS:
        return None
    for name, values in flags.items():
        if name == "v" and is_unsigned_int(values[-1]) and int(values[-1]) >= REQUEST_LOG_VERBOSITY:
            return f"-v={values[-1]}", "kubectl get --raw PATH"
        for key in (f"{verb} {name}", name):
            if key in IGNORED_FLAGS:
                break
            if key in UNSUPPORTED_FLAGS:
                return f"--{name}", UNSUPPORTED_FLAGS[key]
    return None
