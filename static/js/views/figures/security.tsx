// The `security` figure: a container's walls, the attacks that get through them, and the gate that its pod had to pass.

import type { VNode } from "preact";
import { appColor } from "../../cluster/color.ts";
import type { Rows } from "../../core/rows.ts";
import { t } from "../../words.js";
import { Attempt } from "./kit/attempt.tsx";
import { Glyph } from "./kit/glyph.tsx";
import { Card, Chip, Note, Row, Stack, Title } from "./kit/parts.tsx";
import { Pod } from "./kit/pod.tsx";
import { type FigureProps, type KeyedPod, nameOf, podsOf, useView } from "./kit/view.ts";
import styles from "./security.module.css";

export const topics = ["security"];

const ENFORCE_LABEL = "pod-security.kubernetes.io/enforce";

interface Attack {
  title: string;
  glyph: "folder" | "envelope" | "bug" | "crown";
  /** What makes it possible, or "" if it's blocked. */
  cause: string;
  /** What blocks it otherwise. */
  defense: string;
  /** The only places where it still works. */
  folders?: string;
}

function attacksOn({
  user,
  privileged,
  host_path,
  escalates,
  net_raw,
  read_only,
  writable,
}: Rows["security"]): Attack[] {
  const asRoot = user === 0 ? t("runs as root") : escalates ? t("can escalate") : "";
  return [
    {
      title: t("Reach the node’s files"),
      glyph: "folder",
      cause: privileged ? "privileged" : host_path ? "hostPath" : "",
      defense: t("unprivileged"),
    },
    {
      title: t("Forge network packets"),
      glyph: "envelope",
      cause: asRoot && net_raw ? (privileged ? "privileged" : "NET_RAW") : "",
      defense: net_raw ? t("not root") : t("no capability"),
    },
    // A privileged container can mount its filesystem again.
    {
      title: t("Plant malware"),
      glyph: "bug",
      cause: read_only ? (privileged ? "privileged" : "") : t("writable"),
      defense: t("read-only"),
      folders: writable?.join(", "),
    },
    { title: t("Act as root"), glyph: "crown", cause: asRoot, defense: t("not root") },
  ];
}

export default function SecurityFigure({ words: [app, ...options] }: FigureProps): VNode {
  const { store } = useView();
  const pod = podsOf(store, app).at(-1);
  const row = pod?.runs || pod?.state === "start" ? store.table("security")[`Pod/${pod.key}`] : undefined;
  const namespace = Object.values(store.table("workload")).find((each) => each.name === app)?.ns ?? "default";
  return (
    <Stack class={styles.security}>
      {options.includes("admission") && <Admission deployment={`${namespace}/${app}`} />}
      {pod && row ? (
        <Attacks pod={pod} row={row} />
      ) : (
        <Row
          class={styles.empty}
          data-short={options.includes("admission") || undefined}
          isVacant
          names={[`deployment/${app}`, ...(pod ? [] : [`pod/${app}`])]}
        >
          {pod ? <Pod pod={pod} form="line" /> : <Note>{t("No pods")}</Note>}
        </Row>
      )}
    </Stack>
  );
}

function Attacks({ pod, row }: { pod: KeyedPod; row: Rows["security"] }): VNode {
  const { store, actions } = useView();
  // The pod's name is its button, and the rest of the room only takes clicks.
  const select = (event: MouseEvent) => {
    event.stopPropagation();
    actions?.select("Pod", pod.key, false);
  };
  return (
    <div class={styles.scene} style={{ "--app": appColor(store, pod) }}>
      <Row class={styles.roof} onClick={select} names={[`deployment/${pod.app}`]}>
        <Pod pod={pod} form="line" detail={t("container")} />
      </Row>
      <div class={styles.intruder} onClick={select}>
        <Intruder />
        <Note>{t("Intruder")}</Note> <code>uid={row.user}</code>
      </div>
      {attacksOn(row).map(({ title, glyph, cause, defense, folders }, i) => {
        const side = i % 2 ? "right" : "left";
        const level = cause ? "bad" : folders ? "warn" : "ok";
        const reason = cause || (folders ? t("only in {folders}", { folders }) : defense);
        return (
          <div
            key={title}
            class={styles.attack}
            style={{ "--row": 2 + Math.floor(i / 2) }}
            data-side={side}
            data-attack={cause ? "possible" : "blocked"}
          >
            <Attempt
              outcome={cause ? "passes" : folders ? "slowed" : "bounces"}
              toward={side}
              barrier="wall"
              color={{ bad: "var(--bad)", warn: "var(--warn-text)", ok: "var(--text2)" }[level]}
              description={`${title}: ${level === "ok" ? t("blocked") : t("gets through")}`}
            />
            <div class={styles.target}>
              <Glyph name={glyph} />
              <b>{title}</b> <Chip level={level}>{reason}</Chip>
            </div>
          </div>
        );
      })}
    </div>
  );
}

/** A customer's shape, with a mask. */
const Intruder = (): VNode => (
  <svg viewBox="0 0 24 30" aria-hidden="true" fill="var(--bad)">
    <circle cx="12" cy="10" r="9.5" />
    <path d="M3.5 30v-1a8.5 8 0 0 1 17 0v1z" opacity=".55" />
    <path d="M2.5 5.5h19L24 4l-1 4 1 4-2.5-1q-5 3-9.5 0-5 3-10 0z" fill="var(--off)" />
    <path d="m5.5 7.5 4.5 1.5q-4 2.5-4.5-1.5M18.5 7.5 14 9q4 2.5 4.5-1.5" fill="var(--off-text)" />
    <path d="M9 15.5q4 1.5 6.5-1" fill="none" stroke="var(--card)" stroke-width="1.3" stroke-linecap="round" />
  </svg>
);

function Admission({ deployment }: { deployment: string }): VNode {
  const { store, explains } = useView();
  const { level, violations = [] } = store.table("security")[`Deployment/${deployment}`] ?? {};
  if (!level) return <Card isVacant>{t("The {name} Deployment doesn’t exist yet", { name: nameOf(deployment) })}</Card>;
  const isRejected = violations.length > 0;
  return (
    <div class={styles.admission}>
      <Card object={["Deployment", deployment]}>
        <Note>{t("New pods")}</Note> <Title name={nameOf(deployment)} />
      </Card>
      <Attempt
        outcome={isRejected ? "bounces" : "passes"}
        toward="right"
        barrier="gate"
        color="var(--text2)"
        description={`${t("New pods")}: ${isRejected ? t("refused") : t("granted")}`}
      />
      <Card names={["admission"]}>
        <Title name="Pod Security">{isRejected && <Note level="bad">{t("rejects its new pods")}</Note>}</Title>
        <code>
          {/* A namespace without the label is privileged too. */}
          {level !== "privileged" &&
            `${ENFORCE_LABEL}=`.split(/(?<=\/)/).map((part) => (
              <>
                {part}
                <wbr />
              </>
            ))}
          <b>{level}</b>
        </code>
      </Card>
      {explains && isRejected && (
        <Row class={styles.violations}>
          {violations.map((each) => (
            <Chip key={each} level="bad">
              {each}
            </Chip>
          ))}
        </Row>
      )}
    </div>
  );
}
