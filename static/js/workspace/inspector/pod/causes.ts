// The sentences that explain a pod's state. The lab works out the cause, and this module words it.

import { type PodStatus } from "../../../cluster/status.ts";
import type { PodRow } from "../../../core/rows.ts";
import { quantity, t } from "../../../words.js";
import type { PodContainer, PodInside } from "./types.ts";

type Explanation = [text?: string, kubeletMessage?: string];

export function explainPod(row?: PodRow, inside?: PodInside): Explanation {
  const mismatch = row && fromRow(row);
  if (mismatch) return [mismatch];
  return inside ? fromCause(inside) : [];
}

/** Explain the states in which the API and the pod's machine disagree. */
function fromRow(row: PodRow): string | undefined {
  const texts: Partial<Record<PodStatus, string>> = {
    ghost: t("This pod is a ghost. The API still lists it as running, but it’s no longer running on its node."),
    orphan:
      row.deleting === null
        ? t("This pod is running, but its node can’t report its status.")
        : t("This pod is listed as Terminating, but it’s still running. The kubelet on {node} never got the message.", {
            node: row.node,
          }),
    gone:
      row.node &&
      (!row.runs
        ? t("This pod stays Terminating until the kubelet on {node} confirms that it has stopped.", { node: row.node })
        : t("This pod was told to stop. It has a grace period of {n} s to shut down.", { n: row.grace ?? 30 })),
  };
  return texts[row.state];
}

function fromCause(inside: PodInside): Explanation {
  const { progress, containers, node } = inside;
  const container = containers.find(({ name }) => name === progress.container);
  if (container) return fromContainer(progress.cause, container);
  const text = {
    "no-machine": t("This pod is assigned to {node}, but no machine has that name, so nothing can run it.", { node }),
    "machine-off": t(
      "This pod is assigned to {node}, which isn’t running. Its containers can’t start until the machine is back.",
      { node },
    ),
    "kubelet-down": t(
      "The kubelet or the container runtime on {node} is down. Running containers keep going, but nothing probes, starts or restarts them.",
      { node },
    ),
    unseen: t("This pod is assigned to {node}, but the kubelet there hasn’t picked it up yet.", { node }),
    sandbox: t("The kubelet is setting up the pod’s volumes and network."),
    "sandbox-failed": t("This pod’s memory limit is too small to start any container."),
    "multi-attach": t("This pod’s disk is still attached to another node. The pod starts after that node releases it."),
    "mount-failed": t(
      "The kubelet can’t mount a volume, and no container starts until every volume is mounted. It keeps trying.",
    ),
    "ended-by-kubelet": t("The kubelet stopped or rejected this pod, and won’t start it again."),
    terminating: t("This pod is shutting down."),
    finishing: t("The pod’s work is over, so the kubelet is stopping its sidecars."),
    failed: t("This pod has failed, and its containers won’t be restarted."),
    succeeded: t(
      "This pod finished successfully. It no longer uses CPU or memory, but you can read its logs until it’s deleted.",
    ),
    "readiness-gate": t("All containers are ready, but the pod is still waiting for a readiness gate."),
    ready: whenReady(inside),
  }[progress.cause];
  return [text, progress.message];
}

/** A ready pod needs an explanation only if a container has restarted, or is about to. */
function whenReady({ containers }: PodInside): string | undefined {
  const running = containers.filter(({ state }) => state === "running");
  const failing = running
    .flatMap(({ name, probes }) => probes.map((probe) => ({ name, ...probe })))
    .find(({ kind, results }) => kind === "Liveness" && results?.at(-1)?.[1] === "failed");
  if (failing)
    return t(
      "The liveness probe of {name} is failing. The kubelet restarts the container when failures in a row reach {n}.",
      { name: failing.name, n: failing.failure_threshold },
    );
  const restarted = running.find(({ exits }) => exits.length);
  return restarted && `${whyExited(restarted)} ${t("It has restarted, and the pod is ready again.")}`;
}

function fromContainer(cause: string, container: PodContainer): Explanation {
  const { name, image, message, probes } = container;
  const failure = (kind: string) => probes.find((probe) => probe.kind === kind)?.failure;
  switch (cause) {
    case "pulling":
      return [t("The node is downloading the image {image}.", { image })];
    case "pull-failed":
      return [
        t(
          "The node can’t pull the image {image}. The kubelet keeps trying, doubling the delay each time, up to five minutes.",
          { image },
        ),
        message,
      ];
    case "never-pull":
      return [t("The image {image} isn’t on this node, and imagePullPolicy: Never forbids downloading it.", { image })];
    case "invalid-image":
      return [t("{image} isn’t a valid image name, so the kubelet can’t pull it.", { image })];
    case "config-error":
      return [
        t("The kubelet can’t create the container {name} with this configuration. It keeps trying.", { name }),
        message,
      ];
    case "starting":
      return [t("The kubelet is starting the container {name}.", { name })];
    case "stopping":
      return [t("The container {name} is stopping.", { name })];
    case "init-running":
      return [
        t("The init container {name} is running. The containers after it wait until it exits successfully.", { name }),
      ];
    case "awaits-startup":
      return [
        t("The container {name} hasn’t passed its startup probe yet. Its other probes wait until it does.", { name }),
        failure("Startup"),
      ];
    case "awaits-readiness":
      return [
        t("The container {name} is running, but the pod isn’t ready until its readiness probe passes.", { name }),
      ];
    case "unready":
      return [
        t(
          "The readiness probe of {name} is failing, so Services don’t send requests to this pod. A readiness probe never restarts a container.",
          { name },
        ),
        failure("Readiness"),
      ];
    case "restarting":
      return [
        `${whyExited(container)} ${
          container.exits.at(-1)!.code || container.exits.at(-1)!.probe
            ? t("The kubelet restarts it, doubling the delay each time, up to five minutes.")
            : t("With restartPolicy: Always, the kubelet restarts even a container that succeeded.")
        }`,
      ];
    default:
      return [`${whyExited(container)} ${t("The pod’s restart policy doesn’t restart it.")}`];
  }
}

function whyExited({ name, exits, memory: { limit, samples } }: PodContainer): string {
  const { reason, code, probe, started, finished } = exits.at(-1)!;
  if (reason === "OOMKilled") {
    return limit && samples.some(([at, amount]) => amount >= limit && at >= started && at <= finished)
      ? t("The kernel killed {name} when it reached its memory limit of {limit}.", { name, limit: quantity(limit) })
      : t("The kernel killed {name} because there wasn’t enough memory for it.", { name });
  }
  if (probe === "Liveness") return t("The kubelet killed {name} because its liveness probe kept failing.", { name });
  if (probe === "Startup")
    return t("The kubelet killed {name} because it didn’t pass its startup probe in time.", { name });
  if (reason === "StartError") return t("The container runtime couldn’t start the process in {name}.", { name });
  if (reason === "Unknown") return t("The container {name} stopped when its machine went down.", { name });
  if (code === 137) return t("The container {name} was killed with SIGKILL (exit code 137).", { name });
  return code
    ? t("The container {name} exited with code {code}.", { name, code })
    : t("The container {name} finished its command and exited with code 0.", { name });
}
