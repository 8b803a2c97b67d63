// A Deployment as the control plane keeps it: a place for each pod that it wants, the pods that it has in them, and its template.

import type { VNode } from "preact";
import { wrappable } from "../../cluster/labels.tsx";
import type { AppRow } from "../../core/app-rows.ts";
import type { Selection } from "../../core/lab.ts";
import { many, number, t } from "../../words.js";
import { Thing } from "../figures/kit/parts.tsx";
import { nameOf, useView } from "../figures/kit/view.ts";
import { activeGroups, latestDecision, rolloutActions } from "../stage/model/deployment-history.ts";
import { imageTag, shorten } from "../stage/model/pods.ts";
import type { Census, Gap } from "./deployment-model.ts";
import styles from "./deployment-board.module.css";
import { Board, Cube } from "./kit/art.tsx";
import { Stop } from "./kit/roads.tsx";

/** Beyond this, each place stands for several pods. */
const CUBES_MAX = 12;
const ROLLOUT_STEPS_MAX = 8;
const REPLICA_SETS_MAX = 3;

type Look = "ready" | "waiting" | "failing";

interface Props {
  census: Census;
  gap?: Gap;
  color: string;
  shows: Record<"replicaSets" | "rollout" | "details", boolean>;
  /** Leads on to another close-up. A projector has no cards, so that's its only way there. */
  open?(target: Selection): void;
}

export function DeploymentBoard({ census, gap, color, shows, open }: Props): VNode {
  const { store, explains } = useView();
  const { key, name, row, members, want, have, ready } = census;
  const app = store.table("app")[key] as AppRow | undefined;
  if (!row)
    return (
      <Thing names={[`deployment/${name}`, "template"]} class={styles.vacant} isVacant>
        {t("Deployment")} <b>{name}</b>
      </Thing>
    );
  const looks = members
    .filter(({ isCounted }) => isCounted)
    .map(({ state, ready: isReady }): Look => {
      if (state === "bad" || (explains && state === "ghost")) return "failing";
      return isReady ? "ready" : "waiting";
    });
  const all = Math.max(want, have);
  const scaled = (count: number) => Math.ceil(count * Math.min(1, CUBES_MAX / all)) || 0;
  const had =
    all <= CUBES_MAX && looks.length === have
      ? looks
      : Array.from({ length: scaled(have) }, (_, i): Look => (i < scaled(ready) ? "ready" : "waiting"));
  const made = gap?.made.length ?? 0;
  const autoscaler = Object.values(store.table("autoscaler")).find(({ workload }) => workload === key);
  const starting = Math.min(made, have - ready);
  return (
    <Board names={[`deployment/${name}`]} class={styles.board} style={{ "--app": color, "--cubes": scaled(all) || 1 }}>
      <div class={styles.heading}>
        <Thing object={["Deployment", `${row.ns}/${name}`]} names={[]} class={styles.title}>
          <span>{t("Deployment")}</span> <b>{name}</b>
        </Thing>
        {open && explains && (
          <Thing
            class={styles.link}
            onSelect={() => open({ kind: "HorizontalPodAutoscaler", key: `${row.ns}/${autoscaler?.name ?? name}` })}
          >
            {t("Autoscaling")}
          </Thing>
        )}
      </div>
      <div class={styles.counts}>
        <p data-side="want" style={{ "--span": scaled(want) }}>
          <span data-term="replicas">{t("Wants")}</span> <b data-want>{number(want)}</b>
        </p>
        <span class={styles.places} aria-hidden="true">
          {Array.from({ length: scaled(all) }, (_, i) => (
            <i key={i} data-look={had[i]} data-made={(made > 0 && i >= scaled(have) - scaled(made)) || undefined} />
          ))}
        </span>
        <p data-side="have" style={{ "--span": scaled(have - starting) }}>
          <span>{t("Has")}</span>{" "}
          <b data-have data-level={have < want ? "warn" : undefined}>
            {number(have - starting)}
          </b>
          {starting > 0 && (
            <>
              <b data-made> +{number(starting)}</b>
              <span data-made>{t("starting")}</span>
            </>
          )}
          {((ready !== have && !gap) || shows.details) && !shows.replicaSets && (
            <em>{t("{ready} of {wanted} ready", { ready: number(ready), wanted: number(have) })}</em>
          )}
        </p>
      </div>
      <div class={styles.desk}>
        <Stop end="alley" class={styles.alley} />
        <Stamp
          images={row.images}
          isDetailed={shows.details}
          pressedFor={gap?.made[0]}
          open={explains ? open : undefined}
        />
        <div>
          {app && shows.replicaSets && <ReplicaSets census={census} app={app} showsNames={shows.details} />}
          {app && shows.rollout && <Rollout app={app} />}
        </div>
      </div>
    </Board>
  );
}

interface StampProps extends Pick<Props, "open"> {
  images: string[];
  isDetailed: boolean;
  pressedFor?: string;
}

/** The template is a rubber stamp, which comes down once for each decision. */
const Stamp = ({ images, isDetailed, pressedFor, open }: StampProps): VNode => (
  <Thing key={pressedFor} names={["template"]} class={styles.stamp} data-pressed={pressedFor && ""}>
    <svg viewBox="0 0 60 30" aria-hidden="true">
      <path d="M8 30q16-1 17-14a9 8 0 1 1 10 0q1 13 17 14z" />
      <path d="M25 7q1.5-3 5-3" data-shine />
    </svg>
    <span>
      <Stop end="template" class={styles.exit} />
      <Cube />
      <b data-term="pod-template">{t("Pod template")}</b>
      <span>
        {images.map((image) => (
          <Thing key={image} onSelect={open && (() => open({ kind: "Image", key: image }))}>
            <code>{wrappable(isDetailed ? image : nameOf(image))}</code>
          </Thing>
        ))}
      </span>
    </span>
  </Thing>
);

/** The controller reads the Deployment from outside. It explains the outcome, so its steps stay hidden while a question is open. */
export function Controller({ census: { key, want, have, isWatched } }: { census: Census }): VNode | null {
  const { store, explains } = useView();
  const app = store.table("app")[key] as AppRow | undefined;
  if (!app) return null;
  const decision = latestDecision(store, app, store.readAt);
  const what = decision && many("{n} pod", "{n} pods", decision.pods.length);
  // During a rollout, each decision is about one version.
  const group = activeGroups(app).length > 1 && app.groups.find(({ name }) => name === decision?.replicaset);
  const outcome = !decision
    ? have === want
      ? t("nothing to do")
      : t("waiting")
    : decision.verb === "created"
      ? t("created {what}", { what })
      : t("deleted {what}", { what });
  return (
    <Thing
      names={["controller"]}
      class={styles.controller}
      level={!isWatched ? "bad" : explains && decision ? "ok" : ""}
    >
      <Cube status={isWatched ? "ok" : "gone"} color="var(--raft)" />
      <b data-term="controller">{t("Controller")}</b>{" "}
      <em>
        {!isWatched ? (
          t("stopped")
        ) : !explains ? (
          "?"
        ) : (
          <>
            {group && `${shorten(imageTag(group.image))}: `}
            {decision && !group && `${t("counted {n}", { n: decision.counted })} → `}
            {outcome}
          </>
        )}
      </em>
    </Thing>
  );
}

function ReplicaSets({ census, app, showsNames }: { census: Census; app: AppRow; showsNames: boolean }): VNode {
  const groups = app.groups.slice(0, REPLICA_SETS_MAX).toReversed();
  return (
    <Thing names={["replicasets"]} class={styles.sets}>
      <b data-term="replicaset">ReplicaSet</b>
      {groups.map(({ name, image, wanted }) => {
        const pods = census.members.filter(({ owner, isCounted }) => isCounted && owner === `ReplicaSet/${name}`);
        const failure = pods.find(({ state }) => state === "bad")?.status;
        const count = pods.filter(({ ready }) => ready).length;
        return (
          <Thing key={name} object={["ReplicaSet", `${app.ns}/${name}`]} level={failure ? "bad" : ""}>
            <code data-current={name === app.groups[0].name || undefined}>{shorten(imageTag(image))}</code>{" "}
            {showsNames && <code>{name.slice(app.name.length + 1)} </code>}
            <span>
              {census.members.length
                ? t("{ready} of {wanted} ready", { ready: count, wanted })
                : t("wants {n}", { n: number(wanted) })}
            </span>{" "}
            {failure && <em>{failure}</em>}
          </Thing>
        );
      })}
    </Thing>
  );
}

function Rollout({ app }: { app: AppRow }): VNode {
  const steps = rolloutActions(useView().store, app).slice(0, ROLLOUT_STEPS_MAX);
  return (
    <Thing names={["rollout"]} class={styles.note}>
      <b data-term="rollout">{t("Rollout")}</b> {!steps.length && <em>{t("Not started")}</em>}
      {steps.length > 0 && (
        <ol class={styles.steps}>
          {steps.map(({ verb, isNew, pod }) => (
            <li key={verb + pod} data-current={isNew || undefined}>
              {verb === "created" ? "+" : "−"} {isNew ? t("new pod") : t("old pod")}
            </li>
          ))}
        </ol>
      )}
    </Thing>
  );
}
