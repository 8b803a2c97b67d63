"""Messages about the scripts that containers run, and about what the lab assumes for a container."""

LINES = {
    "script-assumed-success": "ClusterLab note: `{command}` isn't simulated here. The lab assumes that it succeeds.",
    "script-assumed-running": "ClusterLab note: `{command}` isn't simulated here. The lab assumes that it keeps running.",
    "pod-kubectl-not-applied": "ClusterLab note: RBAC allows `{command}` for {user}, but the lab doesn't apply changes that kubectl makes from inside a pod.",
    "script-responses-unknown": "ClusterLab note: `{command}` listens on port {port}, but the lab doesn't simulate its responses.",
    "script-unknown-file": "ClusterLab note: the lab doesn't know whether this image has {path}, and assumes that it doesn't.",
    "zone-files-missing": "ClusterLab note: TZ={zone} needs the tzdata package. The lab assumes that this image lacks it, so the time stays in UTC. Install tzdata, or use an offset such as TZ=KST-9.",
    "script-rounds-skipped": "ClusterLab note: part of this loop's output is left out. The last {count} iterations follow.",
    "image-assumed-success": "ClusterLab note: the lab doesn't know what {image} does, and assumes that it succeeds after a few seconds.",
    "image-assumed-running": "ClusterLab note: the lab doesn't know what {image} does, and assumes that it keeps running. Confirm or correct its guesses in the workload's inspector.",
    "ingress-logs-failures": "ClusterLab note: this log shows only failed requests, with one sample for each failure in steady traffic.",
    "image-log-not-simulated": "ClusterLab note: the lab doesn't simulate the log of {image}.",
    "input-not-passed": "ClusterLab note: the lab doesn't pass this input to the container's command. Start the pod first, then send the input with `kubectl exec -i`.",
    "traffic-not-logged": "ClusterLab note: this pod also gets steady traffic, which isn't logged request by request.",
    "probe-assumed-success": "ClusterLab note: the lab can't tell what the {probe} would find, and assumes that it passes.",
    "memory-assumed-enough": "ClusterLab note: the lab doesn't know how much memory {image} needs, and assumes that it fits within its limit.",
    "script-assumed-working": "ClusterLab note: the lab can't run all of the script in container {container}, and assumes that the script works.",
    "file-assumed-prepared": "ClusterLab note: an init container that the lab can't fully simulate may have written this file. The lab assumes that it did, and starts the app with default settings.",
    "port-assumed-open": "ClusterLab note: the lab doesn't know which ports the program in {image} listens on, and assumes that port {port} is one of them.",
}

PARTS: dict[str, str] = {}
