// The panel for a node and its machine.

import type { VNode } from "preact";
import { isMany } from "../../cluster/size.ts";
import { nodeStatus } from "../../cluster/status.ts";
import { roleWord, silence } from "../../cluster/wording.ts";
import type { MachineRow, NodeRow } from "../../core/rows.ts";
import { because, quantity, t } from "../../words.js";
import { ActionButton, Buttons, NetworkButton, Power, RunButton, cli } from "./buttons.tsx";
import { Cables } from "./cable.tsx";
import { FACTS, describeAdmission } from "./card-facts.tsx";
import { type ApiObject, type Target, useDetail, useInspector } from "./context.ts";
import { Member } from "./etcd.tsx";
import { Fact, Facts, Fold, Hint, Meter, Note, Section, Status } from "./parts.tsx";
import { PodTiles } from "./pod-tiles.tsx";
import { ResourcePanel } from "./resource-panel.tsx";

const NODE_PROCESSES = ["kubelet", "container-runtime", "kube-proxy"];
/** These are static pods, so the kubelet restarts them. */
const CONTROL_PLANE_PROCESSES = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"];

const TAINT_EFFECTS: Record<string, () => string> = {
  NoExecute: () => t("Pods that don’t tolerate it are evicted, and can’t be scheduled here."),
  NoSchedule: () => t("New pods must tolerate it to be scheduled here. Running pods stay."),
  PreferNoSchedule: () => t("The scheduler avoids this node for pods that don’t tolerate it."),
};

export function NodePanel({ kind, id: name }: Target): VNode {
  const { store, taught } = useInspector();
  const [machine, node, member] = [
    store.table("machine")[name],
    store.table("node")[name],
    store.table("member")[name],
  ];
  const { real, recorded, look } = nodeStatus(store, name);
  const isControlPlane = machine?.role === "control-plane";
  const isEntry = machine?.role === "entry";
  const hasKubelet = machine?.power === "on" && !machine.stopped?.includes("kubelet");
  const pods = Object.entries(store.table("pod"))
    .filter(([, pod]) => pod.node === name && !pod.system)
    .map(([key]) => key);
  const maintenance = node && !store.isTerminalOnly && <Maintenance name={name} isCordoned={node.unschedulable} />;
  const knowsMaintenance = !taught || ["cordon", "drain", "uncordon"].some((term) => taught.includes(term));
  return (
    <ResourcePanel
      kind={kind}
      id={name}
      subtitle={isControlPlane ? t("Control plane node") : isEntry ? t("Entry node") : t("Worker node")}
      term={isControlPlane ? "control-plane" : isEntry ? "ingress" : "worker"}
      icon={machine && <Power name={name} machine={machine} />}
      status={[real, recorded].map(
        (badge) =>
          badge && (
            <Status level={badge.level} term={badge.term}>
              {badge.text}
            </Status>
          ),
      )}
      cause={
        <>
          {typeof node?.heartbeat === "number" && <Silence node={node} />}
          <ScalingDecision name={name} />
        </>
      }
      facts={[
        { ...FACTS.newPods(), value: node && describeAdmission(node.unschedulable, node.taints) },
        { ...FACTS.kubelet(), value: machine && (hasKubelet ? t("It’s running") : t("It’s stopped")) },
      ]}
      actions={
        <>
          {knowsMaintenance && maintenance}
          {machine && <NetworkButton name={name} machine={machine} />}
        </>
      }
      more={!knowsMaintenance && maintenance}
      details={<NodeFacts machine={machine} node={node} />}
    >
      <PodTiles keys={pods} />
      {!pods.length && !isControlPlane && !isEntry && look === "ok" && !isMany(store) && (
        <Hint>
          {t("This node is empty. Kubernetes never moves running pods, so only new pods can be scheduled here.")}
        </Hint>
      )}
      {machine && member && (
        <Fold name="etcd" title="etcd" aside={roleWord(member.role)}>
          <Member name={name} member={member} />
        </Fold>
      )}
      {machine && (
        <Fold name="cables" title={t("Cables to other machines")}>
          <Cables name={name} />
        </Fold>
      )}
      {machine && <Processes name={name} machine={machine} />}
    </ResourcePanel>
  );
}

function Silence({ node }: { node: NodeRow }): VNode {
  return (
    <Hint>
      {t("Cluster’s view")}: {silence(node, useInspector().store.now())}
    </Hint>
  );
}

/** The node autoscaler's decision about a node, or its own status for "cluster". */
export function ScalingDecision({ name }: { name: string }): VNode | null {
  const reason = useInspector().store.table("scaling")[name]?.reason;
  return reason ? <Note data-verdict={name}>{because(reason)}</Note> : null;
}

function Maintenance({ name, isCordoned }: { name: string; isCordoned: boolean }): VNode {
  return (
    <>
      <ActionButton
        place={`cordon ${name}`}
        term="cordon"
        label={isCordoned ? t("Uncordon") : t("Cordon")}
        {...cli("kubectl", isCordoned ? "uncordon" : "cordon", name)}
      />
      {/* A drain can wait forever on a disruption budget. The terminal shows its progress and has Ctrl-C. */}
      <RunButton changesLab label={t("Drain")} line={`kubectl drain ${name} --ignore-daemonsets`} />
    </>
  );
}

function Processes({ name, machine }: { name: string; machine: MachineRow }): VNode | null {
  const { store } = useInspector();
  const isControlPlane = machine.role === "control-plane";
  const removal = isControlPlane ? "remove-control-plane" : "remove-worker";
  const stopped = machine.stopped ?? [];
  if (store.isLocked) return null;
  return (
    <Fold name="processes" title={t("Kill a process")} isUrgent={machine.power === "on" && stopped.length > 0}>
      <Buttons>
        {[...(isControlPlane ? CONTROL_PLANE_PROCESSES : []), ...NODE_PROCESSES].map((process) => {
          const isDown = stopped.includes(process);
          const isRestarting = isDown && CONTROL_PLANE_PROCESSES.includes(process);
          const [verb, label] = isDown
            ? ["start-process", t("Start {process}", { process })]
            : ["kill-process", t("Kill {process}", { process })];
          return (
            <ActionButton
              key={process}
              place={`process ${name} ${process}`}
              term="process"
              danger={!isDown}
              disabled={isRestarting || machine.power !== "on"}
              label={isRestarting ? t("{process} is restarting", { process }) : label}
              command={`${verb} ${name} ${process}`}
              body={{ do: verb, node: name, process }}
            />
          );
        })}
        {machine.role !== "entry" && (
          <ActionButton
            danger
            term={removal}
            label={t("Remove {name} from the cluster", { name })}
            command={`${removal} ${name}`}
            body={{ do: removal, node: name }}
          />
        )}
      </Buttons>
    </Fold>
  );
}

function NodeFacts({ machine, node }: { machine?: MachineRow; node?: NodeRow }): VNode {
  const { object } = useDetail<{ object: ApiObject<{ taints?: { key: string; value?: string; effect: string }[] }> }>();
  // Frames carry only a taint's key and effect.
  const taints =
    object?.spec?.taints?.map(({ key, value, effect }) => `${key}${value ? `=${value}` : ""}:${effect}`) ??
    node?.taints ??
    [];
  const labels = Object.entries(object?.metadata.labels ?? {})
    .map((pair) => pair.join("="))
    .sort();
  return (
    <>
      {node && (
        <Meter
          label={t("Requested")}
          term="requested"
          share={node.requested_cpu / node.allocatable_cpu}
          amount={`${node.requested_cpu}m / ${node.allocatable_cpu}m CPU · ${quantity(node.requested_memory)}`}
        />
      )}
      {machine?.used_cpu !== undefined && (
        <Meter
          label={t("Used")}
          term="used"
          share={machine.used_cpu / machine.cpu}
          amount={`${machine.used_cpu}m / ${machine.cpu}m CPU · ${quantity(machine.used_memory)}`}
        />
      )}
      <Facts>
        <Fact name={t("Zone")} term="zone">
          {machine?.zone}
        </Fact>
        <Fact name={t("Version")}>{node?.version}</Fact>
      </Facts>
      {taints.length > 0 && (
        <Section title={t("Taints")} term="taint">
          {taints.map((taint) => (
            <div>
              <code>{taint}</code>
              <Hint>{TAINT_EFFECTS[taint.split(":").at(-1)!]?.()}</Hint>
            </div>
          ))}
        </Section>
      )}
      {labels.length > 0 && (
        <Section title={t("Labels")} term="label">
          {labels.map((label) => (
            <code>{label}</code>
          ))}
        </Section>
      )}
    </>
  );
}
