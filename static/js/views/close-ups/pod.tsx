// A pod's close-up: its cube, opened to show the containers inside and what they share. It's also the `pod` figure.

import type { VNode } from "preact";
import { useRef } from "preact/hooks";
import { appColor } from "../../cluster/color.ts";
import type { Tables } from "../../core/rows.ts";
import { healthOf } from "../../state/demand.js";
import { many, t } from "../../words.js";
import type { SentRequest } from "../figures/browser-tab.ts";
import { Glyph } from "../figures/kit/glyph.tsx";
import { Thing } from "../figures/kit/parts.tsx";
import { colorOf, rateAt } from "../figures/kit/traffic.tsx";
import { type FigureProps, type KeyedPod, nameOf, useView } from "../figures/kit/view.ts";
import { Building, Ground, Signpost } from "./kit/art.tsx";
import { Frame } from "./kit/frame.tsx";
import { Lever } from "./kit/lever.tsx";
import { type Road, Roads, Stop, STREET } from "./kit/roads.tsx";
import { CallNote, OpenCube, type Parts } from "./open-cube.tsx";
import * as model from "./pod-model.ts";
import styles from "./pod.module.css";
import { subjectOf } from "./subjects.ts";

export const topics = ["counters", "inside", "volumes"];
export const isCloseUp = true;

const OPTIONS = ["calls", "images", "lever", "outside", "raffle-tickets", "requests", "small", "uptime", "volumes"];

/** Return the pod that was opened, or whichever has taken its place since, and the one before that. */
function useFollowed(store: Tables, key?: string): { pod?: KeyedPod; former?: KeyedPod; workload?: string } {
  const memory = useRef<{ opened: string; last: KeyedPod; known: string[]; former?: KeyedPod } | null>(null);
  const pods = store.table("pod");
  if (!key) return {};
  const known = Object.keys(pods);
  if (memory.current?.opened !== key) {
    // A script can't know a pod's generated name, so it names the app.
    const first = pods[key] ? key : known.find((each) => `${pods[each].ns}/${pods[each].app}` === key);
    memory.current = first ? { opened: key, last: { ...pods[first], key: first }, known } : null;
  }
  if (!memory.current) return {};
  const next = model.successorOf(store, memory.current.last, memory.current.known);
  if (next) memory.current = { opened: key, last: next, known, former: memory.current.last };
  const { last, former } = memory.current;
  const pod = pods[last.key] && (memory.current.last = { ...pods[last.key], key: last.key });
  return { pod, former, workload: last.workload };
}

export default function PodCloseUp({ words }: FigureProps): VNode {
  const { store, explains } = useView();
  const { hasDetails } = store;
  const subject = subjectOf(words);
  const has = (...options: string[]) => options.some((option) => words.includes(option));
  const apps = words.filter((word) => !OPTIONS.includes(word));
  const { pod, former, workload } = useFollowed(store, subject?.key);
  const pods = subject ? (pod ? [model.openPod(store, pod)] : []) : model.openPodsOf(store, apps, has("volumes"));
  const isAlone = pods.length === 1 && !has("small");
  const parts: Parts = {
    isLarge: isAlone,
    details: hasDetails,
    images: hasDetails || has("images") || (isAlone && !subject && !has("volumes", "uptime", "requests", "calls")),
    ports: hasDetails || has("calls", "outside"),
    volumes: Boolean(subject) || has("volumes"),
    paths: hasDetails || has("volumes"),
    uptime: hasDetails || has("uptime"),
    requests: hasDetails || has("requests"),
    tickets: has("raffle-tickets"),
  };

  const sent = store.sentRequest as SentRequest | null;
  const isShown = sent?.sender ? has("calls") && store.table("pod")[sent.sender]?.app === apps[0] : has("outside");
  const call =
    isShown && sent && (!sent.receiver || store.table("pod")[sent.receiver]) ? model.callOf(sent, pods) : undefined;
  const service = isAlone ? (pods[0].pod?.services[0] ?? former?.services[0]) : undefined;
  const rate = service ? (rateAt(store, service).pods?.[pods[0].key] ?? 0) : 0;
  const claim = model.claimOf(pods, { explains, showsVolumes: parts.volumes });
  const nodeOf = (each: model.OpenPod) => (each.nodes.length > 1 ? each.key : (each.nodes[0] ?? ""));
  const rooms = new Map(pods.map((each) => [nodeOf(each), pods.filter((other) => nodeOf(other) === nodeOf(each))]));
  const choices = model.helperChoices(store, workload ?? pods[0]?.pod?.workload ?? "");

  const roads = pods.flatMap((each) => wiresOf(each, rate ? model.servingContainer(store, each)?.name : "", store));
  if (parts.volumes) roads.push(...pods.flatMap(pipesOf));
  if (service) {
    const road = { color: colorOf(store, service), isClosed: !rate && !pods[0].pod?.ready };
    const lane = `${pods[0].key} lane`;
    roads.push(
      { ...road, stops: [STREET, lane, `${pods[0].key} front`], rate },
      { ...road, stops: [STREET, lane, `${pods[0].key} ip`] },
    );
  }
  return (
    <Frame
      claim={model.sentenceOf(claim)}
      level={["lost", "down"].includes(claim.key) ? "bad" : ""}
      part="floor"
      lever={<Lever label={t("Containers")} choices={choices} />}
    >
      <Roads class={styles.scene} roads={[...roads, ...(call ? callRoads(call) : [])]}>
        <Ground />
        {service && (
          <div class={styles.street}>
            <Signpost
              object={["Service", service]}
              class={styles.sign}
              kind={t("Service")}
              name={nameOf(service)}
              style={{ "--app": colorOf(store, service) }}
            />
            {rate > 0 && <Served service={service} rate={rate} />}
          </div>
        )}
        {has("outside") && (
          <div class={styles.computer}>
            {call && !call.from[0] && <CallNote call={call} />}
            <Glyph name="laptop" />
            <b>{t("Your computer")}</b> {t("outside the cluster")}
            <Stop end="computer" class={styles.lane} />
          </div>
        )}
        {[...rooms].map(([node, guests]) => (
          <Building
            key={node}
            class={styles.room}
            style={{ "--weight": guests.reduce((sum, { containers }) => sum + containers.length + 0.5, 0) }}
            data-alone={isAlone || undefined}
            data-full={hasDetails || guests[0].containers.length > 2 || undefined}
            data-outdoors={!node || undefined}
            data-off={store.table("machine")[node]?.power === "off" || undefined}
          >
            {node && (
              <Thing names={guests[0].nodes} class={styles.node}>
                {guests[0].nodes.length > 1 ? many("{n} worker", "{n} workers", guests[0].nodes.length) : node}
              </Thing>
            )}
            {guests.map((each) => (
              <OpenCube
                key={each.key}
                open={each}
                parts={parts}
                call={call}
                isCrowded={pods.length > 2}
                isNew={Boolean(former)}
              />
            ))}
          </Building>
        ))}
      </Roads>
    </Frame>
  );
}

/** Every container is wired to the pod's one address. The wire that customers use has the app's color. */
function wiresOf({ key, pod, containers }: model.OpenPod, serving: string | undefined, store: Tables): Road[] {
  return containers
    .toSorted((a, b) => Number(a.name === serving) - Number(b.name === serving))
    .map(({ name }) => ({
      stops: [`${key} container ${name}`, `${key} fork`, `${key} ip`],
      color: name === serving ? appColor(store, pod!) : "var(--line2)",
      isClosed: !pod?.ip,
    }));
}

/** A pipe leads from each container that mounts the volume. */
const pipesOf = ({ key, containers }: model.OpenPod): Road[] =>
  containers.map(({ name }) => ({ stops: [`${key} mount ${name}`, `${key} volume`], color: "var(--sweat)" }));

function callRoads({ from: [sender, container], to, isLocal, failure }: model.Call): Road[] {
  const color = failure ? "var(--bad)" : "var(--happy)";
  const inside = (pod: string, name?: string) => [`${pod} container ${name}`, `${pod} fork`];
  const out = (pod: string) => [`${pod} fork`, `${pod} lane`];
  const legs = [
    sender && inside(sender, container),
    sender && !isLocal && out(sender),
    to && !isLocal && [sender ? `${sender} lane` : "computer", `${to[0]} lane`],
    to && !isLocal && out(to[0]),
    to && inside(...to),
  ];
  return legs.flatMap((stops) => (stops ? { stops, color } : []));
}

/** The pod's own rate is only known to be served while none of its Service's requests fail. */
function Served({ service, rate }: { service: string; rate: number }): VNode {
  const all = rateAt(useView().store, service);
  const { level, text, brief } = healthOf(healthOf(all).level === "ok" ? { rps: rate, errors: 0, slow: 0 } : all);
  return <b data-level={level}>{brief ?? text}</b>;
}
