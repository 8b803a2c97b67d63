// The facts and actions of each kind of object. They're the same whatever is wrong, so they give nothing away.

import type { Selection } from "../../core/lab.ts";
import type { PodRow } from "../../core/rows.ts";
import { describeCommand, namespaceFlag, quote, splitKey } from "../../state/commands.js";
import { t } from "../../words.js";
import {
  FACTS,
  type FactName,
  chosenLabels,
  selectorChoices,
  targetPortChoices,
  describeAdmission,
} from "../../workspace/inspector/card-facts.tsx";
import { COMMANDS } from "./night/parts.ts";
import * as read from "./readings.ts";
import { kindName } from "./suspects.ts";

export const LOG_ROWS = 2;
/** These are only understood beside their pods. */
const WITH_PODS = ["Deployment", "Service", "StatefulSet"];
const REVISION_ANNOTATION = String.raw`.metadata.annotations.deployment\.kubernetes\.io/revision`;

export interface Step {
  label: string;
  line: string;
  changesLab?: boolean;
  /** Return the changes that its output offers. */
  choices?(output: string): Step[];
}

export interface CardFact extends FactName {
  /** The command that shows it, if that isn't the card's own. It runs when the learner asks. */
  line?: string;
  /** The rows that it's read from start with these names. Without any, it's read from the last rows. */
  fields?: string[];
  /** Return a sentence, or the values as they were printed. */
  read(output: string): string | string[];
  /** Return the values that it can be changed to. */
  choices?(output: string): Step[];
}

export interface Card {
  title: string;
  subtitle?: string;
  term?: string;
  /** What opening the card runs. Its facts come from the first one. */
  lines: string[];
  facts: CardFact[];
  actions: Step[];
}

interface Subject {
  name: string;
  namespace: string;
  /** The object as kubectl takes it, with its namespace. */
  target: string;
  /** Return the pods that have been seen in its namespace. */
  pods(): PodRow[];
}

type Content = Omit<Card, "title" | "lines">;

const change = (label: string, line: string): Step => ({ label, line, changesLab: true });
const edit = (target: string): Step => ({ label: t("Edit YAML"), line: `kubectl edit ${target}` });
const labels = (output: string) => chosenLabels(read.field(output, "Labels"));

const portFact = (): CardFact => ({
  ...FACTS.port(),
  fields: ["Port", "Ports"],
  read: (output) =>
    read.withoutProtocol([...read.containerField(output, "Port"), ...read.containerField(output, "Ports")]),
});

const settingsFact = (): CardFact => ({
  ...FACTS.settings(),
  fields: ["Environment"],
  // A reference to a ConfigMap or a Secret has no value to show.
  read: (output) =>
    read
      .containerField(output, "Environment")
      .filter((row) => !row.includes(": <"))
      .map((row) => row.replace(": ", "=")),
});

const logFact = (target: string): CardFact => ({
  name: t("Logs"),
  line: `kubectl logs ${target} --tail=20`,
  read: (output) => read.logRows(output, LOG_ROWS),
});

const service = ({ target, pods }: Subject): Content => ({
  term: "service",
  facts: [
    {
      ...FACTS.selector(),
      fields: ["Selector"],
      read: (output) => read.field(output, "Selector"),
      choices: (output) =>
        selectorChoices(pods(), read.field(output, "Selector")).map((label) =>
          change(label, `kubectl set selector ${target} ${quote(label)}`),
        ),
    },
    {
      name: t("Ready pods found"),
      term: "endpoint",
      fields: ["Endpoints"],
      read: (output) => String(read.endpointCount(output)),
    },
    {
      ...FACTS.targetPort(),
      fields: ["TargetPort"],
      read: (output) => read.withoutProtocol(read.field(output, "TargetPort")),
      choices: (output) =>
        targetPortChoices(pods(), read.servicePort(output)).map(([label, patch]) =>
          change(label, `kubectl patch ${target} -p ${quote(patch)}`),
        ),
    },
  ],
  actions: [edit(target)],
});

const pod = ({ target }: Subject): Content => ({
  term: "pod",
  facts: [
    { name: t("Status"), fields: ["Status", "State", "Ready"], read: read.podStatus },
    { ...FACTS.labels(), fields: ["Labels"], read: labels },
    portFact(),
    settingsFact(),
    logFact(target),
  ],
  actions: [
    { label: t("Logs before the restart"), line: `kubectl logs ${target} --previous --tail=20` },
    change(t("Delete pod"), `kubectl delete ${target} --wait=false`),
  ],
});

/** A restart makes a revision too, so the one before the latest may be just as broken. */
function rollBack({ name, namespace, target }: Subject, kind: string, revision: string, template: string): Step {
  const columns = `OWNER:.metadata.ownerReferences[0].name,REVISION:${revision},IMAGE:${template}.spec.containers[0].image`;
  return {
    label: t("Roll back…"),
    line: `kubectl get ${kind}${namespaceFlag(namespace)} -o ${quote(`custom-columns=${columns}`)}`,
    choices(output) {
      const [current, ...earlier] = read.revisions(output, name);
      return earlier.map(({ revision: n, image }) => {
        const params = { n, image: image.split("/").at(-1)! };
        const label =
          image === current.image
            ? t("Revision {n}: {image}, the same image as now", params)
            : t("Revision {n}: {image}", params);
        return change(label, `kubectl rollout undo ${target} --to-revision=${n}`);
      });
    },
  };
}

const workload = ({ target }: Subject, rollback: Step): Content => ({
  facts: [
    { name: t("Pods"), term: "replicas", fields: ["Replicas", "Pods Status"], read: read.readyPods },
    { ...FACTS.image(), fields: ["Image"], read: (output) => read.containerField(output, "Image") },
    portFact(),
    settingsFact(),
    logFact(target),
  ],
  actions: [change(t("Restart"), `kubectl rollout restart ${target}`), rollback, edit(target)],
});

const node = ({ name }: Subject): Content => ({
  term: "node",
  facts: [
    { name: t("Status"), fields: ["Ready"], read: read.nodeStatus },
    { name: t("Disk and memory"), fields: ["DiskPressure", "MemoryPressure"], read: read.nodePressure },
    {
      ...FACTS.newPods(),
      fields: ["Unschedulable", "Taints"],
      read: (output) =>
        describeAdmission(read.field(output, "Unschedulable")[0] === "true", read.field(output, "Taints")),
    },
    { ...FACTS.kubelet(), line: `ssh ${name} systemctl status kubelet`, fields: ["Active"], read: read.unitStatus },
  ],
  actions: [
    { label: t("Kubelet log"), line: `ssh ${name} journalctl -u kubelet -n 10` },
    change(t("Restart the kubelet"), `ssh ${name} systemctl restart kubelet`),
    change(t("Power on"), `power-on ${name}`),
  ],
});

const ingress = ({ target }: Subject): Content => ({
  term: "ingress",
  facts: [
    { name: t("Path → Service"), fields: ["Rules"], read: read.ingressRules },
    { name: t("Ingress class"), fields: ["Ingress Class"], read: (output) => read.field(output, "Ingress Class") },
    { name: t("IP address"), fields: ["Address"], read: (output) => read.field(output, "Address") },
  ],
  actions: [edit(target)],
});

const KINDS: Record<string, (subject: Subject) => Content> = {
  Deployment: (subject) => ({
    ...workload(subject, rollBack(subject, "replicasets", REVISION_ANNOTATION, ".spec.template")),
    term: "deployment",
  }),
  Ingress: ingress,
  Node: node,
  Pod: pod,
  Service: service,
  StatefulSet: (subject) => ({
    ...workload(subject, rollBack(subject, "controllerrevisions", ".revision", ".data.spec.template")),
    term: "statefulset",
  }),
};

/** A kind without facts shows its raw output. */
export function cardOf({ kind, key }: Selection, seenPods: () => PodRow[], routes: string[]): Card {
  if (kind === "Users") {
    const facts = routes.map((name) => ({ name, line: `curl -m 5 -i ${name}`, read: read.responseStatus }));
    return { title: t("Customers"), lines: facts.map(({ line }) => line), facts, actions: [] };
  }
  const [namespace, name] = splitKey(key);
  const target = `${kind.toLowerCase()}/${name}${namespaceFlag(namespace)}`;
  const pods = () => seenPods().filter(({ ns }) => ns === namespace);
  const content = KINDS[kind]?.({ name, namespace, target, pods });
  return {
    title: name,
    subtitle: kindName(kind),
    lines: [
      describeCommand(kind, key),
      ...(WITH_PODS.includes(kind) ? [COMMANDS.pods + namespaceFlag(namespace)] : []),
    ],
    ...(content ?? { facts: [], actions: [edit(target)] }),
  };
}
