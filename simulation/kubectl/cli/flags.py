"""Flag preprocessing, and the handling of flags that no verb reads.

Every flag in `verbs.VERBS` is read by its verb, safely ignored (`IGNORED_FLAGS`, with the reason) or rejected
(`UNSUPPORTED_FLAGS`, with the closest alternative). Tests check for every verb that no flag is silently
dropped.

A key names a flag for all verbs ("chunk-size") or for one verb ("replace wait").
"""

from simulation.kernel.messages import Text, phrase
from simulation.kubectl.cli.verbs import APPLY
from simulation.shell.integers import is_unsigned_int

ONLY_WITH_RM = "the program has ended when --rm deletes its pod, so that takes no time"
ONLY_WITH_FORCE = "it is about the deletion that apply --force asks for, which is refused"
UNMANAGED = "nobody manages fields of what it prints"

IGNORED_FLAGS: dict[str, str] = {
    "allow-missing-template-keys": "what is missing is printed as such",
    "as-uid": "no binding names somebody by uid",
    "as-user-extra": "no binding looks at it",
    "cache-dir": "nothing is kept on a disk",
    "chunk-size": "how a list is cut into requests does not show",
    "disable-compression": "how an answer is packed does not show",
    "help": "read before anything else",
    "insecure-skip-tls-verify": "no certificate is looked at",
    "insecure-skip-tls-verify-backend": "no certificate is looked at",
    "kuberc": "there are no preferences to read",
    "log-flush-frequency": "kubectl's own log is not written",
    "match-server-version": "client and server have the same version",
    "pod-running-timeout": "kubectl reports a container that isn't running immediately",
    "template": "it becomes a part of -o",
    "use-protocol-buffers": "how an answer is packed does not show",
    "v": "below 6 nothing that matters is logged, from there on it is refused",
    "vmodule": "kubectl's own log is not written",
    "windows-line-endings": "the page's editor knows one kind of line",
    "api-resources cached": "what was asked before is what is there now",
    "apply all": "it only applies with --prune, which isn't supported",
    "apply cascade": ONLY_WITH_FORCE,
    "apply grace-period": ONLY_WITH_FORCE,
    "apply timeout": ONLY_WITH_FORCE,
    "apply wait": ONLY_WITH_FORCE,
    "auth whoami show-managed-fields": UNMANAGED,
    "auth can-i subresource": "rights to a part of an object are asked for by it",
    "config view flatten": "the certificates are not in files",
    "config view merge": "there is one file",
    "config view show-managed-fields": UNMANAGED,
    "create token show-managed-fields": UNMANAGED,
    "diff prune-allowlist": "it only applies with --prune, which isn't supported",
    "diff show-secrets": "what is in a Secret is never hidden here",
    "diff concurrency": "objects are compared one after the other",
    "diff field-manager": "whose fields they would be does not show",
    "diff force-conflicts": "nothing is written",
    "diff server-side": "the server would merge the same way",
    "edit field-manager": "read when the text comes back from the page's editor",
    "edit show-managed-fields": "the editor leaves them out, since nobody writes them by hand",
    "events show-managed-fields": UNMANAGED,
    "exec stdin": "the programs that are known here read nothing",
    "exec tty": "the programs that are known here draw nothing",
    "plugin list name-only": "there are no plugins",
    "replace wait": "replace always waits, because it can't recreate an object that still exists",
    "rollout history show-managed-fields": UNMANAGED,
    "scale timeout": "the pods that it waits for are made within a moment",
    "run detach-keys": "the programs that are known here read nothing",
    "run cascade": ONLY_WITH_RM,
    "run force": ONLY_WITH_RM,
    "run grace-period": ONLY_WITH_RM,
    "run leave-stdin-open": "the programs that are known here read nothing",
    "run timeout": ONLY_WITH_RM,
    "run wait": ONLY_WITH_RM,
    "wait show-managed-fields": "it only applies with -o, which isn't supported",
    **{
        f"{verb} validate": "a manifest that a command makes has no unknown field"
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
"""Flags that are real and not simulated, and what comes near."""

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
"""Verbs that are not simulated themselves, know no flags, or write theirs down as they are."""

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

LOGGED_FROM = 6
"""From this level on kubectl logs its requests, which a learner would wait for in vain."""


def find_unsupported_flag(verb: str, flags: dict[str, tuple[str, ...]]) -> tuple[str, Text] | None:
    """Return the first flag that isn't simulated and its closest alternative, or None."""
    if verb in FLAG_CHECK_EXEMPT_VERBS:
        return None
    for name, values in flags.items():
        if name == "v" and is_unsigned_int(values[-1]) and int(values[-1]) >= LOGGED_FROM:
            return f"-v={values[-1]}", "kubectl get --raw PATH"
        for key in (f"{verb} {name}", name):
            if key in IGNORED_FLAGS:
                break
            if key in UNSUPPORTED_FLAGS:
                return f"--{name}", UNSUPPORTED_FLAGS[key]
    return None
