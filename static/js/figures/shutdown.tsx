// The `shutdown` figure: the race between stopping a pod and removing its endpoint.

import type { ComponentChildren, VNode } from "preact";
import type { Rows } from "../core/rows.ts";
import { nameSuffix } from "../cluster/status.ts";
import { podBlock } from "./objects.tsx";
import { type FigureView, link, named, podsOf, state } from "./parts.tsx";
import { t } from "../words.js";
import { failedSoFar, serviceHealth } from "./service-health.tsx";
import styles from "./shutdown.module.css";

export const topics = ["shutdown"];

type Shutdown = Rows["shutdown"];

const KILLED = 137;
/** The axis grows in steps of this length, so that similar shutdowns share a scale. */
const AXIS_STEP_MS = 10_000;
const TICKS = [0, 0.2, 0.4, 0.6, 0.8];

const seconds = (ms: number): string => t("{n} s", { n: Math.round(ms / 100) / 10 });

export function draw(view: FigureView, app: string, ...options: string[]): VNode {
  const rows = Object.values(view.store.table("shutdown")).filter((row) => row.app === app);
  const latest = rows.sort((a, b) => a.began_at - b.began_at).at(-1);
  const hasGrace = options.includes("grace") && (!options.includes("later") || view.explains || latest?.exit_code === KILLED);
  return (
    <div class={`roomy ${styles.shutdown}`}>
      <div class={styles.top}>
        <div>
          {serviceHealth(view, app)}
          <div class={styles.pods}>{podsOf(view, [app]).map((key) => endpoint(view, key))}</div>
        </div>
        {failedSoFar(view)}
      </div>
      {latest
        ? named(view, ["timeline"], { class: `card ${styles.timeline}` }, timeline(latest, view.now, hasGrace))
        : named(view, ["timeline"], { class: `card vacant ${styles.timeline}` }, t("When a pod shuts down, its timeline appears here."))}
    </div>
  );
}

function endpoint(view: FigureView, key: string): VNode {
  const [pod, row] = [view.store.table("pod")[key], view.store.table("shutdown")[key]];
  const getsRequests = row ? view.now < row.removed_at : pod.ready;
  const isRefusing = row && view.now >= row.closes_at;
  return (
    <div key={key}>
      {link(getsRequests ? (isRefusing ? "broken" : "flowing") : "")}
      {podBlock(view, key, { size: "compact", name: nameSuffix(pod.name, pod.app) || pod.name })}
    </div>
  );
}

const Lane = ({ name, children }: { name: string; children: ComponentChildren }): VNode =>
  <div class={styles.lane}><b>{name}</b><div class={styles.track}>{children}</div></div>;

function timeline(row: Shutdown, now: number, hasGrace: boolean): VNode {
  const { began_at: began, term_at: term, closes_at: closes, exits_at: exits, kill_at: kill, removed_at: removed } = row;
  const length = Math.ceil((Math.max(exits, removed) + 1 - began) / AXIS_STEP_MS) * AXIS_STEP_MS;
  const share = (at: number) => Math.min(1, (at - began) / length);
  const isKilled = row.exit_code === KILLED;

  function bar(from: number, to: number, tone: string, label: string, drawnUntil = now): ComponentChildren {
    const width = share(Math.min(to, drawnUntil)) - share(from);
    const style = { left: `${share(from) * 100}%`, width: `${width * 100}%` };
    return width > 0 && <span class={styles.bar} style={style} data-tone={tone} title={label}><span>{label}</span></span>;
  }

  function flag(at: number, label: string): VNode {
    const side = share(at) > 0.5 ? "right" : "left";
    const offset = side === "left" ? share(at) : 1 - share(at);
    const isBeyond = at > began + length;
    return (
      <span class={styles.flag} style={{ [side]: `${offset * 100}%` }} data-side={isBeyond ? undefined : side}>
        {label} · {seconds(at - began)}{isBeyond && " →"}
      </span>
    );
  }

  return (
    <>
      <div class="spread">
        <small>{t("Old pod {name}", { name: nameSuffix(row.pod) })}</small>
        {now >= removed && (closes < removed ? state("bad", `✕ ${t("lost requests")}`) : state("ok", `✓ ${t("nothing lost")}`))}
        {hasGrace && now >= exits && (isKilled ? state("bad", `✕ ${t("killed early")}`) : state("ok", `✓ ${t("clean exit")}`))}
      </div>
      <Lane name={t("Ingress controller")}>
        {bar(began, Math.min(closes, removed), "ok", t("served"))}
        {bar(closes, removed, "bad", t("refused"))}
        {now >= removed && flag(removed, t("endpoint removed"))}
      </Lane>
      <Lane name={t("App")}>
        {bar(began, term, "ok", "preStop")}
        {bar(term, exits, isKilled && now >= exits ? "bad" : "warn", t("cleanup"))}
        {now >= term && flag(term, "SIGTERM")}
      </Lane>
      {hasGrace && <Lane name="kubelet">{bar(began, kill, "", t("grace period"), kill)}{flag(kill, isKilled && now >= exits ? "SIGKILL" : t("time limit"))}</Lane>}
      <div class={styles.axis} aria-hidden="true">{TICKS.map((tick) => <small key={tick}>{tick ? seconds(tick * length) : t("deleted")}</small>)}</div>
    </>
  );
}
