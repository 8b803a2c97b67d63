// The `drain` figure: evictions come from the user's computer, and have to get past a budget to reach a worker.

import type { VNode } from "preact";
import { appColor } from "../../cluster/color.ts";
import { number, t } from "../../words.js";
import { Cube } from "../stage/icons.tsx";
import {
  type Budget,
  budgetsOf,
  budgetToShow,
  type Drain,
  evictionOutcome,
  latestDrain,
  protectedNodes,
} from "./drain-model.ts";
import styles from "./drain.module.css";
import { Attempt } from "./kit/attempt.tsx";
import { Diagram, type Wire } from "./kit/diagram.tsx";
import { Glyph } from "./kit/glyph.tsx";
import { Note, Stack, Thing } from "./kit/parts.tsx";
import { type FigureProps, useView } from "./kit/view.ts";
import { type Focus, parseNames, Unplaced, Worker } from "./kit/worker.tsx";

export const topics = ["drain"];

const CUBES_MAX = 6;

export default function DrainFigure({ words }: FigureProps): VNode {
  const { store } = useView();
  const { app, workers } = parseNames(store, words);
  const drain = latestDrain(store);
  const budget = budgetToShow(store, app, drain);
  const outcome = evictionOutcome(store, drain, budget);
  const shielded = budgetsOf(store).flatMap(({ pods }) => pods);
  const focus: Focus = { app, markOf: (pod) => shielded.includes(pod) && "shielded" };
  const hasShield = Boolean(app || budget);
  const evictions = (outcome === "passes" ? drain!.nodes : []).map((node): Wire => ({
    from: hasShield ? "budget" : "client",
    to: node,
    state: drain!.state === "running" ? "flowing" : "connected",
    color: "var(--ok)",
    hasArrow: true,
    label: t("evict"),
    description: t("Evictions reach {node}", { node }),
  }));
  const guards = (budget && !evictions.length ? protectedNodes(store, budget) : []).map((node): Wire => ({
    from: "budget",
    to: node,
    state: "idle",
    color: "var(--raft)",
    description: t("The budget protects pods on {node}", { node }),
  }));
  return (
    <Diagram turns class={styles.drain} wires={[...evictions, ...guards]}>
      <div class={styles.request}>
        {hasShield && <Shield app={app} budget={budget} />}
        {hasShield && <Eviction outcome={outcome} refusals={drain?.refusals} />}
        <Client drain={drain} />
      </div>
      <Stack class={styles.cluster}>
        <div class={styles.workers}>
          {workers.map((name) => (
            <Worker key={name} name={name} focus={focus} />
          ))}
        </div>
        <Unplaced focus={focus} />
      </Stack>
    </Diagram>
  );
}

function Client({ drain }: { drain?: Drain }): VNode {
  const states = {
    running: <Note level="warn">{t("draining…")}</Note>,
    drained: <Note level="ok">✓ {t("drained")}</Note>,
    interrupted: <Note>{t("stopped")}</Note>,
    failed: <Note level="bad">{t("gave up")}</Note>,
  };
  return (
    <Thing names={["drain"]} end="client" class={styles.client}>
      <Note>{t("Your computer")}</Note>
      <code class={styles.screen}>{drain ? ["kubectl drain", ...drain.nodes].join("\n") : "$ _"}</code>
      <i />
      {drain && states[drain.state]}
    </Thing>
  );
}

function Eviction({ outcome, refusals }: { outcome: ReturnType<typeof evictionOutcome>; refusals?: number }): VNode {
  const refused = refusals ? t("refused {n}×", { n: number(refusals) }) : t("refused");
  const answer = { passes: t("granted"), bounces: refused, idle: "" }[outcome];
  const level = ({ passes: "ok", bounces: "bad", idle: "" } as const)[outcome];
  return (
    <div class={styles.eviction}>
      <Note term="evicted">{t("evict")}</Note>
      {/* Each refusal plays the bounce again. */}
      <Attempt
        key={refusals}
        outcome={outcome}
        toward="left"
        color={`var(--${level || "muted"})`}
        description={`${t("evict")}: ${answer || t("Not running")}`}
      />
      <Note level={level}>{answer}</Note>
    </div>
  );
}

function Shield({ app = "", budget }: { app?: string; budget?: Budget }): VNode {
  const { explains } = useView();
  return (
    <Thing
      object={budget && ["PodDisruptionBudget", budget.key]}
      names={["budget", "control-plane"]}
      end="budget"
      class={styles.shield}
      data-missing={!budget?.pods.length || undefined}
    >
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
        <path d="M50 1Q75 10 99 9V58Q99 90 50 99Q1 90 1 58V9Q25 10 50 1Z" />
      </svg>
      {budget ? (
        <>
          <Note term="budget">PodDisruptionBudget</Note> <b>{budget.name}</b> <code>{budget.limit}</code>
          {budget.pods.length ? <Reserve budget={budget} /> : <Note level="bad">{t("matches no pods")}</Note>}
          {explains && budget.pods.length > 0 && (
            <Note level={budget.allowed ? "ok" : "bad"}>{t("{n} can go", { n: budget.allowed })}</Note>
          )}
        </>
      ) : (
        <Note>{t("No budget for {name}", { name: app })}</Note>
      )}
    </Thing>
  );
}

/** A cube for each healthy pod. Those that must stay are locked in, and a missing one leaves a faint cube. */
function Reserve({ budget: { healthy, required, pods } }: { budget: Budget }): VNode {
  const { store } = useView();
  const text = `${t("{n} healthy", { n: healthy })}, ${t("{n} must stay", { n: required })}`;
  const [count, pod] = [Math.max(healthy, required), store.table("pod")[pods[0]]];
  if (count > CUBES_MAX) return <Note>{text}</Note>;
  const cubes = Array.from({ length: count }, (_, i) => (
    <i key={i} data-missing={i >= healthy || undefined}>
      <Cube />
    </i>
  ));
  return (
    <Thing class={styles.reserve} label={text} title={text} style={{ "--app": pod && appColor(store, pod) }}>
      {required > 0 && (
        <span>
          <Glyph name="locked" />
          {cubes.slice(0, required)}
        </span>
      )}
      {cubes.slice(required)}
    </Thing>
  );
}
