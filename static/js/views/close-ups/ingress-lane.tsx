// The road from an Ingress rule to its Service, and on to each of the Service's pods.

import type { VNode } from "preact";
import { appColor } from "../../cluster/color.ts";
import type { Tables } from "../../core/rows.ts";
import { RATE_MIN, t } from "../../words.js";
import { Thing } from "../figures/kit/parts.tsx";
import { colorOf } from "../figures/kit/traffic.tsx";
import { isServing, nameOf, useView } from "../figures/kit/view.ts";
import { sum } from "../stage/model/scene.ts";
import styles from "./ingress-lane.module.css";
import { describeDeadEnd, type Door, type Rule } from "./ingress-model.ts";
import { Cube, Signpost } from "./kit/art.tsx";
import { type Road, Stop, STREET } from "./kit/roads.tsx";
import { countEndpoints, podsBehind } from "./service-model.ts";

/** With more pods than this, one cube stands for all of them. */
const CUBES_MAX = 6;

const placesOf = (count: number): number[] => [...Array(count > CUBES_MAX ? 1 : count || 1).keys()];

/** The winning rule's road is lit all the way from the customer. The others only have a crowd if it's failing. */
export function roadsOf(store: Tables, rule: Rule, index: number, { isDown, winner }: Door, hasLane: boolean): Road[] {
  const color = colorOf(store, rule.serviceKey);
  const isBroken = hasLane && Boolean(describeDeadEnd(store, rule));
  const look = winner ? (rule === winner ? "lit" : "faint") : undefined;
  const road = { color, look, isClosed: isDown || rule.isIgnored } as const;
  const stops = [`exit ${index}`, `front ${index}`];
  const served = look === "faint" ? 0 : rule.rps - rule.errors;
  return [
    {
      ...road,
      stops: [...(rule === winner ? ["customer"] : []), "door", `${hasLane && !isBroken ? "lane" : "rule"} ${index}`],
    },
    ...(isBroken ? [{ stops: [`rule ${index}`, `lane ${index}`], color: "var(--bad)", isClosed: true }] : []),
    ...(served >= RATE_MIN ? [{ ...road, stops, rate: served }] : []),
    ...(rule.errors >= RATE_MIN && !isDown ? [{ ...road, stops, rate: rule.errors, fails: true }] : []),
  ];
}

/** Each ready pod has its own branch, and only the one that responded is lit. */
export function branchesOf(store: Tables, rule: Rule, index: number, { winner }: Door, responder?: string): Road[] {
  const row = store.table("service")[rule.serviceKey];
  if (!row || !countEndpoints(row)) return [];
  const places = placesOf(countEndpoints(row));
  const lit = rule === winner ? Math.min(places.length - 1, row.endpoints?.indexOf(responder ?? "") ?? -1) : -1;
  return places
    .toSorted((a, b) => Number(a === lit) - Number(b === lit))
    .map((place) => ({
      stops: [`lane ${index}`, `below ${index} ${place}`, `pod ${index} ${place}`],
      color: colorOf(store, rule.serviceKey),
      look: place === lit ? "lit" : winner && (rule !== winner || lit >= 0) ? "faint" : undefined,
    }));
}

export const arrivalsAt = (stop: string, rules: Rule[], { isDown }: Door): Road => ({
  stops: [STREET, stop],
  color: "var(--line2)",
  rate: sum(rules.map(({ rps }) => rps)),
  fails: isDown,
});

interface DestinationProps {
  service: string;
  index?: number;
  hasPorts: boolean;
  /** Whether the customer goes here. It's undefined while no rule wins. */
  isChosen?: boolean;
}

/** A Service's signpost and its pods, beside the road from a rule. */
export function Destination({ service, index, hasPorts, isChosen }: DestinationProps): VNode {
  const { store } = useView();
  const row = store.table("service")[service];
  const pods = podsBehind(store, service);
  const count = row ? countEndpoints(row) : pods.filter(isServing).length;
  const name = store.hasDetails && !service.startsWith("default/") ? service : nameOf(service);
  return (
    <div
      class={styles.lane}
      style={{ "--app": colorOf(store, service), "--count": placesOf(count).length }}
      data-chosen={isChosen}
    >
      <Stop end={`exit ${index}`} class={styles.exit} />
      <Signpost
        {...(row ? { object: ["Service", service] } : { names: [`service/${nameOf(service)}`] })}
        kind={isChosen && !hasPorts ? t("Service") : undefined}
        name={hasPorts && row ? `${name}:${row.ports.join(",")}` : name}
        class={styles.sign}
        isFaint={row && isChosen === false}
        data-missing={!row || undefined}
      />
      <Stop end={`front ${index}`} class={styles.front} />
      <Stop end={`lane ${index}`} class={styles.end} />
      {(count > 0 || pods.length > 0) && (
        <Thing
          names={[`pod/${nameOf(service)}`]}
          class={styles.pods}
          label={t("Ready pods: {n}", { n: count })}
          data-count={count > 1 ? `×${count}` : undefined}
        >
          {placesOf(count).map((place) => (
            <span key={place}>
              <Cube
                end={`pod ${index} ${place}`}
                status={count ? "ok" : "unready"}
                color={pods.length ? appColor(store, pods[0]) : colorOf(store, service)}
                count={count > CUBES_MAX ? count : 1}
              />
              <Stop end={`below ${index} ${place}`} />
            </span>
          ))}
        </Thing>
      )}
    </div>
  );
}
