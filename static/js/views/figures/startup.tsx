// The `startup` figure: a pod on its way to Ready, and the events and logs that say why it has stopped.

import type { VNode } from "preact";
import type { Rows } from "../../core/rows.ts";
import { t } from "../../words.js";
import { outputsOf, wasPrinted } from "./evidence.ts";
import { Diagram, type Wire } from "./kit/diagram.tsx";
import { Glyph } from "./kit/glyph.tsx";
import { Columns, Note, Restarts, Row, Thing, Title } from "./kit/parts.tsx";
import { Pod } from "./kit/pod.tsx";
import { type FigureProps, percent, podsOf, useView } from "./kit/view.ts";
import styles from "./startup.module.css";

export const topics = ["startup"];

const NO_POD: Rows["startup"] = {
  stages: ["node", "image", "start", "ready"].map((stage) => ({ stage })),
  log: null,
  previous_log: null,
};

const GLYPHS: Record<string, "server" | "layers" | "check" | undefined> = {
  node: "server",
  image: "layers",
  ready: "check",
};

const stageName = (stage: string) =>
  ({
    node: t("Node"),
    init: t("Init"),
    sidecar: t("Sidecar"),
    image: t("Image"),
    start: t("Start"),
    ready: t("Ready"),
  })[stage];

export default function StartupFigure({ words: [app, ...sources] }: FigureProps): VNode {
  const { store, explains } = useView();
  const pod = podsOf(store, app).at(-1);
  const row = (pod && store.table("startup")[pod.key]) ?? NO_POD;
  const unfinished = row.stages.findIndex((each) => !each.is_done);
  const at = unfinished < 0 ? row.stages.length - 1 : unfinished;
  const isFound: Record<string, boolean> = {
    log: row.log?.length
      ? wasPrinted(store.printed, row.log.at(-1))
      : sources.includes("log") && outputsOf(store.printed, "logs", app)[0] === "",
    events: wasPrinted(store.printed, row.event),
    previous: wasPrinted(store.printed, row.previous_log?.at(-1)),
  };
  // What the learner finds out about a pod in trouble is drawn even if the step didn't ask for it.
  const shown =
    sources.length || unfinished < 0 ? sources : ["log", "events"].filter((each) => isFound[each]).slice(0, 1);
  const isCovered = (source: string) => source === sources[0] && !explains && !isFound[source];
  const wires = row.stages
    .slice(1)
    .map((_, i): Wire => ({
      from: `stage ${i}`,
      to: `stage ${i + 1}`,
      ...(i < at ? { color: "var(--ok)", share: 0.6 } : { state: "idle" }),
    }));
  return (
    <Diagram class={styles.startup} wires={wires}>
      <Row>
        {pod ? (
          <b class={styles.status} data-level={row.is_stuck ? "bad" : unfinished < 0 ? "ok" : "warn"}>
            {pod.status}
          </b>
        ) : (
          <Note>
            {app}: {t("No pods")}
          </Note>
        )}
        <Restarts count={row.restarts} />
        {typeof row.exit_code === "number" && <Note>{t("exit code {code}", { code: row.exit_code })}</Note>}
      </Row>
      <Columns names={["stages"]} role="list" class={styles.stages}>
        {row.stages.map(({ stage, detail }, i) => (
          <div key={i} role="listitem" aria-current={i === at ? "step" : undefined}>
            <span>
              {i === at && row.is_stuck ? <b class={styles.failed}>✕ {stageName(stage)}</b> : <b>{stageName(stage)}</b>}{" "}
              {detail && (i === at || stage === "init" || stage === "sidecar") && <Note>{detail}</Note>}
            </span>
            {pod && i === at ? (
              <Pod pod={pod} end={`stage ${i}`} badge={false} />
            ) : (
              <Thing end={`stage ${i}`} class={styles.stop} isVacant={i >= at}>
                <Glyph name={GLYPHS[stage] ?? "play"} />
              </Thing>
            )}
            {i === at && row.is_stuck && <i class={styles.barrier} />}
          </div>
        ))}
      </Columns>
      {shown.length > 0 && (
        <Columns class={styles.findings} style={{ "--at": percent((at + 0.5) / row.stages.length) }}>
          {shown.map((source) => (
            <Finding key={source} source={source} row={row} isCovered={isCovered(source)} />
          ))}
        </Columns>
      )}
    </Diagram>
  );
}

function Finding({ source, row, isCovered }: { source: string; row: Rows["startup"]; isCovered: boolean }): VNode {
  const { title, text, absence } = {
    events: { title: t("Events"), text: row.event || undefined, absence: t("No recent events.") },
    log: { title: t("Logs"), text: row.log?.join("\n"), absence: t("No container has started yet.") },
    previous: {
      title: t("Previous logs"),
      text: row.previous_log?.join("\n"),
      absence: t("The container hasn’t restarted."),
    },
  }[source]!;
  return (
    <Thing names={[source]} class={styles.finding}>
      <Title icon={<Glyph name={source === "events" ? "cluster" : "play"} />} name={title}>
        {source === "log" && !isCovered && row.init_container && <code>-c {row.init_container}</code>}
      </Title>
      {isCovered ? (
        <span class={styles.cover}>?</span>
      ) : text ? (
        <pre>{text}</pre>
      ) : (
        <Note>{text === undefined ? absence : t("The logs are empty.")}</Note>
      )}
    </Thing>
  );
}
