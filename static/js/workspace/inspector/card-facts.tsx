// The few facts that lead an object's card. The lab fills them from its state, and On call from a command's output.

import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import type { PodRow } from "../../core/rows.ts";
import { t } from "../../words.js";
import { Buttons, PanelButton } from "./buttons.tsx";
import { Fact, Facts, Omitted } from "./parts.tsx";
import { useInspector } from "./context.ts";
import styles from "./parts.module.css";

/** These are offered along with the ports that the pods declare, so the right one doesn't stand out. */
const COMMON_PORTS = [80, 3000, 8080, 9000];
/** A longer list would push the actions out of view. */
const VALUES_MAX = 5;

export interface FactName {
  name: string;
  /** The glossary's entry. A lesson folds the fact away until it has been taught. */
  term?: string;
}

export interface ShownFact extends FactName {
  /** A list holds values as Kubernetes spells them. A fact without a value is left out. */
  value?: string | string[] | VNode;
  /** The buttons that change it. */
  choices?: ComponentChildren;
}

export const FACTS = {
  selector: () => ({ name: t("Selects pods labeled"), term: "selector" }),
  targetPort: () => ({ name: t("Sends to port"), term: "target-port" }),
  labels: () => ({ name: t("Labels"), term: "label" }),
  port: () => ({ name: t("App’s port"), term: "target-port" }),
  image: () => ({ name: t("Image"), term: "image" }),
  settings: () => ({ name: t("App’s settings"), term: "environment-variable" }),
  newPods: () => ({ name: t("New pods"), term: "scheduler" }),
  kubelet: () => ({ name: "kubelet", term: "kubelet" }),
} satisfies Record<string, () => FactName>;

export const labelsOf = (labels: Record<string, string>): string[] =>
  Object.entries(labels).map((pair) => pair.join("="));

/** Leave out the labels that controllers add. */
export const chosenLabels = (labels: string[]): string[] =>
  labels.filter((label) => !/^[^=]*(-hash|kubernetes\.io\/pod-\w+|-generation|controller-uid)=/.test(label));

export const selectorChoices = (pods: PodRow[], current: string[]): string[] =>
  [...new Set([...chosenLabels(pods.flatMap(({ labels }) => labelsOf(labels))), ...current])].sort();

/** Return the target ports that a Service's port can be given, each with its patch. */
export const targetPortChoices = (pods: PodRow[], port: number): [label: string, patch: string][] =>
  [...new Set([...COMMON_PORTS, ...pods.flatMap(({ ports }) => ports)])]
    .sort((a, b) => a - b)
    .map((targetPort) => [String(targetPort), JSON.stringify({ spec: { ports: [{ port, targetPort }] } })]);

export function CardFacts({ facts }: { facts: ShownFact[] }): VNode | null {
  const shown = facts.filter(({ value }) => value !== undefined);
  return shown.length ? (
    <Facts>
      {shown.map((fact) => (
        // The choices close when the value changes.
        <CardFact key={`${fact.name} ${fact.value}`} {...fact} />
      ))}
    </Facts>
  ) : null;
}

function CardFact({ name, term, value, choices }: ShownFact): VNode {
  const [isChanging, setIsChanging] = useState(false);
  return (
    <>
      <Fact name={name} term={term}>
        <div class={styles.value}>
          <div>
            {!Array.isArray(value) ? value : term === "image" ? <Images names={value} /> : <Values values={value} />}
          </div>
          {choices && (
            <PanelButton
              changesLab
              aria-label={`${name}: ${t("Change it")}`}
              aria-expanded={isChanging}
              onClick={() => setIsChanging(!isChanging)}
            >
              {t("Change it")}
            </PanelButton>
          )}
        </div>
      </Fact>
      {choices && isChanging && (
        <dd class={styles.choices}>
          <Buttons>{choices}</Buttons>
        </dd>
      )}
    </>
  );
}

const Values = ({ values }: { values: string[] }): VNode => (
  <>
    {values.length ? <code>{values.slice(0, VALUES_MAX).join("\n")}</code> : t("none")}
    <Omitted count={values.length - VALUES_MAX} />
  </>
);

/** Each name opens its image's close-up, where the picture can show one. */
function Images({ names }: { names: string[] }): VNode {
  const { store, hidesCloseUps } = useInspector();
  if (hidesCloseUps) return <Values values={names} />;
  return (
    <>
      {names.slice(0, VALUES_MAX).map((key) => (
        <button key={key} type="button" class="link" onClick={() => store.openCloseUp({ kind: "Image", key })}>
          <code>{key}</code>
        </button>
      ))}
    </>
  );
}

/** Say whether a node takes new pods. A cordon adds a taint too, so it comes first. */
export function describeAdmission(isCordoned: boolean, taints: string[]): string {
  if (isCordoned) return t("Cordoned");
  return taints.some((each) => /:No(Schedule|Execute)/.test(each)) ? t("Kept off by a taint") : t("Allowed");
}
