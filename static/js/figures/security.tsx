// The `security` figure: the ways out of a container, and the admission check that its pod had to pass.

import type { VNode } from "preact";
import type { SecurityRow } from "../core/rows.ts";
import { Wire } from "../cluster/wire.tsx";
import { podTile } from "./objects.tsx";
import { type FigureView, icon, named, podsOf, state, thing, wire } from "./parts.tsx";
import { t } from "../words.js";
import styles from "./security.module.css";

export const topics = ["security"];

const LOCKS = { closed: "M3.5 7.5h9v6h-9zM5.5 7.5V5a2.5 2.5 0 0 1 5 0v2.5", open: "M3.5 7.5h9v6h-9zM5.5 7.5V4a2.5 2.5 0 0 1 4.9-.7" };

/** Return each attack with what makes it possible, or with "" if it's blocked. */
function attacks({ user, privileged, host_path, escalates, net_raw, read_only }: SecurityRow): [string, string][] {
  const asRoot = user === 0 ? t("runs as root") : escalates ? t("can escalate") : "";
  return [
    [t("Reach the node’s files"), privileged ? "privileged" : host_path ? "hostPath" : ""],
    [t("Forge network packets"), asRoot && net_raw ? (privileged ? "privileged" : "NET_RAW") : ""],
    // A privileged container can mount its filesystem again.
    [t("Plant malware"), read_only ? (privileged ? "privileged" : "") : t("writable")],
    [t("Act as root"), asRoot],
  ];
}

function admission(view: FigureView, key: string): VNode {
  const { level, violations = [] } = view.store.table("security")[`Deployment/${key}`] ?? {};
  if (!level) return <div class="card vacant">{t("The {name} Deployment doesn’t exist yet", { name: key.split("/")[1] })}</div>;
  return (
    <div class={styles.admission}>
      {thing(view, "Deployment", key, { class: "card" }, <small>Deployment</small>, <b>{key.split("/")[1]}</b>, <small>↳ ReplicaSet</small>)}
      {wire(violations.length ? "broken" : "connected")}
      {named(view, ["admission"], { class: `card ${violations.length ? "bad" : ""}` },
        <span class="spread"><b>Pod Security</b><code>{level}</code></span>,
        violations.length ? state("bad", t("rejects its new pods")) : state("ok", t("admits its new pods")),
        view.explains && violations.length > 0 && <small>{violations.join(" · ")}</small>)}
    </div>
  );
}

export function draw(view: FigureView, app: string, ...options: string[]): VNode {
  const { store } = view;
  const key = podsOf(view, [app]).at(-1);
  const pod = key ? store.table("pod")[key] : null;
  const row = pod?.reality === "running" ? store.table("security")[`Pod/${key}`] : null;
  const namespace = Object.values(store.table("workload")).find((each) => each.name === app)?.ns ?? "default";
  return (
    <div class={`narrow roomy ${styles.security}`}>
      {options.includes("admission") && admission(view, `${namespace}/${app}`)}
      <div class={styles.attacks}>
        {named(view, [`deployment/${app}`, ...(key ? [] : [`pod/${app}`])], { class: `card ${styles.container} ${key ? "" : "dashed"}` },
          key ? podTile(view, key) : state("bad", t("No pods")),
          row ? <code>uid={row.user}</code> : pod && <small>{pod.status.split(/(?=[A-Z])/).map((word, index) => [word, <wbr key={index} />])}</small>,
          row && <small>{t("An intruder here could…")}</small>)}
        {attacks(row ?? {}).map(([title, cause], index) => {
          const folders = index === 2 && row?.writable?.join(", ");
          const blocked = folders ? state("warn", t("only in {folders}", { folders })) : state("ok", t("blocked"));
          return [
            <Wire key={index} {...(row && cause ? { color: "var(--bad)" } : { state: "lookup" })} />,
            <div key={title} class={`tag title ${row ? (cause ? "bad" : "ok") : "neutral dashed"}`} data-attack={row && (cause ? "possible" : "blocked")}>
              {row && icon(cause ? LOCKS.open : LOCKS.closed)}{title}
              {row && <small class="trailing">{cause ? state("bad", cause) : blocked}</small>}
            </div>,
          ];
        })}
      </div>
    </div>
  );
}
