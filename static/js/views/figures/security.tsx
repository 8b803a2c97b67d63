// The `security` figure: the ways out of a container, and the admission check that its pod had to pass.

import type { VNode } from "preact";
import type { Rows } from "../../core/rows.ts";
import { t } from "../../words.js";
import { Diagram } from "./kit/diagram.tsx";
import { Glyph } from "./kit/glyph.tsx";
import { Card, Note, Row, Stack, Title } from "./kit/parts.tsx";
import { Pod } from "./kit/pod.tsx";
import { type FigureProps, type KeyedPod, nameOf, podsOf, useView } from "./kit/view.ts";
import styles from "./security.module.css";

export const topics = ["security"];

/** Return each attack with what makes it possible, or with "" if it's blocked. */
function attacksOn({ user, privileged, host_path, escalates, net_raw, read_only, writable }: Rows["security"]) {
  const asRoot = user === 0 ? t("runs as root") : escalates ? t("can escalate") : "";
  return [
    { title: t("Reach the node’s files"), cause: privileged ? "privileged" : host_path ? "hostPath" : "" },
    { title: t("Forge network packets"), cause: asRoot && net_raw ? (privileged ? "privileged" : "NET_RAW") : "" },
    // A privileged container can mount its filesystem again.
    {
      title: t("Plant malware"),
      cause: read_only ? (privileged ? "privileged" : "") : t("writable"),
      folders: writable?.join(", "),
    },
    { title: t("Act as root"), cause: asRoot },
  ];
}

export default function SecurityFigure({ words: [app, ...options] }: FigureProps): VNode {
  const { store } = useView();
  const pod = podsOf(store, app).at(-1);
  const row = pod?.runs ? store.table("security")[`Pod/${pod.key}`] : undefined;
  const namespace = Object.values(store.table("workload")).find((each) => each.name === app)?.ns ?? "default";
  return (
    <Stack class={styles.security}>
      {options.includes("admission") && <Admission deployment={`${namespace}/${app}`} />}
      {pod && row ? (
        <Attacks pod={pod} row={row} />
      ) : (
        <Row names={[`deployment/${app}`, ...(pod ? [] : [`pod/${app}`])]}>
          {pod ? <Pod pod={pod} form="line" /> : <Card isVacant>{t("No pods")}</Card>}
        </Row>
      )}
    </Stack>
  );
}

function Attacks({ pod, row }: { pod: KeyedPod; row: Rows["security"] }): VNode {
  const attacks = attacksOn(row);
  return (
    <Diagram
      class={styles.pair}
      wires={attacks.map(({ title, cause }) => ({
        from: pod.key,
        to: title,
        ...(cause ? { state: "flowing", color: "var(--bad)" } : { state: "idle" }),
      }))}
    >
      <Stack names={[`deployment/${pod.app}`]}>
        <Pod pod={pod}>
          <code>uid={row.user}</code>
        </Pod>
      </Stack>
      <Stack class={styles.attacks}>
        <Note>{t("An intruder here could…")}</Note>
        {attacks.map(({ title, cause, folders }) => (
          <Card key={title} end={title} level={cause ? "bad" : "ok"} data-attack={cause ? "possible" : "blocked"}>
            <Title icon={<Glyph name={cause ? "unlocked" : "locked"} />} name={title}>
              {cause ? (
                <Note level="bad">{cause}</Note>
              ) : folders ? (
                <Note level="warn">{t("only in {folders}", { folders })}</Note>
              ) : (
                <Note level="ok">{t("blocked")}</Note>
              )}
            </Title>
          </Card>
        ))}
      </Stack>
    </Diagram>
  );
}

function Admission({ deployment }: { deployment: string }): VNode {
  const { store, explains } = useView();
  const { level, violations = [] } = store.table("security")[`Deployment/${deployment}`] ?? {};
  if (!level) return <Card isVacant>{t("The {name} Deployment doesn’t exist yet", { name: nameOf(deployment) })}</Card>;
  const isRejected = violations.length > 0;
  return (
    <Diagram
      class={styles.pair}
      wires={[{ from: "deployment", to: "admission", state: isRejected ? "broken" : "connected", hasArrow: true }]}
    >
      <Card object={["Deployment", deployment]} end="deployment">
        <Title kind="Deployment" name={nameOf(deployment)} />
      </Card>
      <Card names={["admission"]} end="admission" level={isRejected && "bad"}>
        <Title icon={<Glyph name="shield" />} name="Pod Security">
          <code>{level}</code>
        </Title>
        {isRejected && <Note level="bad">{t("rejects its new pods")}</Note>}
        {explains && isRejected && <Note>{violations.join(" · ")}</Note>}
      </Card>
    </Diagram>
  );
}
