// The `placement` figure: a taint is a gate on a worker, and a toleration is the key that a new pod brings to it.

import type { VNode } from "preact";
import { appColor } from "../../cluster/color.ts";
import { wrappable } from "../../cluster/labels.tsx";
import { t } from "../../words.js";
import { Cube } from "../stage/icons.tsx";
import { Attempt, type Outcome } from "./kit/attempt.tsx";
import { Glyph } from "./kit/glyph.tsx";
import { Card, Chip, Note, Row, Stack, Title } from "./kit/parts.tsx";
import { type FigureProps, podsOf, useView } from "./kit/view.ts";
import { type Focus, parseNames, Unplaced, Worker } from "./kit/worker.tsx";
import { type Applicant, applicantsOf, hasRules, type Reception, receptionAt } from "./placement-model.ts";
import styles from "./placement.module.css";

export const topics = ["placement"];

const RECEPTIONS: Record<Reception, [Outcome, () => string]> = {
  allowed: ["passes", () => t("allowed")],
  preferred: ["passes", () => t("preferred")],
  discouraged: ["slowed", () => t("discouraged by a taint")],
  taint: ["bounces", () => t("turned away by a taint")],
  label: ["idle", () => t("node lacks the label")],
  unavailable: ["idle", () => t("unavailable")],
};

export default function PlacementFigure({ words }: FigureProps): VNode {
  const { store } = useView();
  const { app, workers } = parseNames(store, words);
  const table = store.table("placement");
  const applicants = applicantsOf(store, app);
  const focus: Focus = { app, markOf: (pod) => `Pod/${pod}` in table && "tolerating" };
  const described = applicants.filter((each) => each.app === app || hasRules(each.rules));
  return (
    <div class={styles.placement}>
      <div class={styles.workers}>
        <div class={styles.heading}>
          <Note>{t("New pods")}</Note>
        </div>
        {workers.map((name) => (
          <div
            key={name}
            class={styles.worker}
            data-gated={table[name]?.taints.length > 0 || undefined}
            data-anchor={
              table[name]?.taints.length ? [name, ...table[name].taints, ...table[name].labels].join(" ") : undefined
            }
          >
            <Row class={styles.signs}>
              {table[name]?.taints.map((taint) => (
                <Chip key={taint} names={["taint"]} class={styles.sign}>
                  <Note term="taint">{t("Taint")}</Note> <code>{wrappable(taint)}</code>
                </Chip>
              ))}
            </Row>
            <Worker name={name} focus={focus}>
              {table[name]?.labels.map((label) => (
                <Chip key={label} names={["label"]} class={styles.label}>
                  <Glyph name="tag" /> <Note term="label">{t("Label")}</Note> <code>{wrappable(label)}</code>
                </Chip>
              ))}
            </Worker>
            <div class={styles.lanes}>
              {applicants.map((each) => (
                <Lane key={each.app} node={name} applicant={each} isAlone={applicants.length === 1} />
              ))}
            </div>
          </div>
        ))}
      </div>
      <Stack class={styles.rules} names={["control-plane"]}>
        {described.map((each) => (
          <Rules key={each.app} {...each} />
        ))}
        {app && !described.length && (
          <Card names={["rules"]} isVacant>
            <b>{app}</b> <Note>{t("not created yet")}</Note>
          </Card>
        )}
        <Unplaced focus={focus} />
      </Stack>
    </div>
  );
}

function Lane({ node, applicant, isAlone }: { node: string; applicant: Applicant; isAlone: boolean }): VNode | null {
  const { store, explains } = useView();
  const { app, rules } = applicant;
  const reception = receptionAt(node, rules);
  if (!reception) return null;
  // Why a pod is Pending is for the learner to find out.
  const isSecret = !explains && podsOf(store, app).some((pod) => pod.unfit && !pod.node && pod.app === app);
  const [outcome, describe] = isSecret ? (["idle", () => "?"] as const) : RECEPTIONS[reception];
  const name = app || (isAlone ? t("any app") : t("others"));
  const color = app ? appColor(store, { ns: "default", app }) : "var(--muted)";
  return (
    <>
      <Attempt
        outcome={outcome}
        toward="left"
        color={color}
        barrier={node in rules.tolerated && "gate"}
        isOpen={rules.tolerated[node]?.every(Boolean)}
        description={`${name} → ${node}: ${describe()}`}
      >
        {outcome === "idle" && <Note level={!isSecret && "bad"}>{describe()}</Note>}
      </Attempt>
      <span class={styles.applicant} style={{ "--app": color }} aria-hidden="true">
        <Cube />
        {name}
        {rules.tolerations.length > 0 && <Glyph name="key" />}
        {reception === "preferred" && "★"}
      </span>
    </>
  );
}

function Rules({ app, kind, rules }: Applicant): VNode {
  const groups = [
    [rules.tolerations, "toleration", t("Toleration")],
    [rules.selector, "node-selector", t("Node selector")],
    [rules.required, "node-affinity", t("Required affinity")],
    [rules.preferred, "node-affinity", t("Preferred affinity")],
  ] as const;
  return (
    <Card object={[kind, `default/${app}`]} names={["rules", `${kind.toLowerCase()}/${app}`]}>
      <Title kind={kind} name={app} />
      {groups.flatMap(([texts, term, title]) =>
        texts.map((text) => (
          <Chip key={title + text} class={term === "toleration" ? styles.toleration : styles.label}>
            <Glyph name={term === "toleration" ? "key" : "tag"} /> <Note term={term}>{title}</Note>{" "}
            <code>{wrappable(text)}</code>
          </Chip>
        )),
      )}
      {!hasRules(rules) && <Note>{t("No placement rules")}</Note>}
    </Card>
  );
}
