// The roads of a Service's close-up. Each runs along a floor's walkway, and turns up to its pod.

import { namesOf as inventory } from "../../cluster/inventory.ts";
import type { ServiceRow, Tables } from "../../core/rows.ts";
import { RATE_MIN } from "../../words.js";
import type { Rate } from "../figures/kit/traffic.tsx";
import { sum } from "../stage/model/scene.ts";
import { type Road, STREET } from "./kit/roads.tsx";
import { cubesOf, type Group, missesPort } from "./service-model.ts";
import type { Visit } from "./visitor.tsx";

/** Stands for the endpoints of a lab that's too large to list them. */
export const UNLISTED = "unlisted";

const ENTRY = [STREET, "fork"];
const wayTo = (key: string): string[] => [`below ${key}`, key];

/** Requests fail at the pods that can't serve them, or else at all of them alike. Without a `rate`, they come from the calling pod. */
export function roadsFromInside(
  row: ServiceRow | undefined,
  groups: Group[],
  unlisted: number,
  rate: Rate | undefined,
  color: string,
): Road[] {
  const ends = [
    ...groups
      .filter(({ verdict }) => verdict === "endpoint")
      .flatMap(cubesOf)
      .map(({ pod, count }) => ({ key: pod.key, count, isBroken: !pod.runs || missesPort(row!, pod) })),
    ...(unlisted > 0 ? [{ key: UNLISTED, count: unlisted, isBroken: false }] : []),
  ];
  const { rps = 0, errors = 0 } = rate ?? {};
  const spread = (among: typeof ends, total: number, fails: boolean): Road[] => {
    const each = total / sum(among.map(({ count }) => count));
    return total < RATE_MIN
      ? []
      : among.map(({ key, count }) => ({ stops: [...ENTRY, ...wayTo(key)], color, rate: each * count, fails }));
  };
  const [broken, working] = [true, false].map((kind) => ends.filter(({ isBroken }) => isBroken === kind));
  return [
    {
      stops: rate ? ENTRY : ["calling pod", "fork"],
      color,
      isClosed: !row,
      rate: ends.length ? 0 : errors,
      fails: true,
    },
    ...groups
      .filter(({ verdict }) => verdict === "unready")
      .map(({ pods: [pod] }) => ({ stops: ["fork", `below ${pod.key}`], color, isClosed: true })),
    ...ends.map(({ key }) => ({ stops: ["fork", ...wayTo(key)], color })),
    ...spread(working, rps - errors, false),
    ...spread(broken.length ? broken : ends, errors, true),
  ];
}

/** A request comes in at a node's port, and goes on to a pod on any floor. */
export function roadsFromOutside(
  store: Tables,
  row: ServiceRow | undefined,
  visit: Visit | null,
  groups: Group[],
  color: string,
): Road[] {
  const workers = inventory(store).workers.map((name) => ({ name, ...store.table("machine")[name] }));
  const host = visit?.url?.hostname;
  const isBalanced = Boolean(host) && host === row?.external_ip;
  const isResponder = ({ key }: { key: string }) => key === visit?.page?.responder?.key;
  const group = groups.find(({ pods }) => pods.some(isResponder));
  const cubes = group ? cubesOf(group).map(({ pod }) => pod) : [];
  const responder = cubes.find(isResponder) ?? cubes[0];
  return [
    { stops: ENTRY, color, isClosed: !responder },
    ...workers.flatMap(({ name, address, power }): Road[] => {
      const isUsed = address === host || (isBalanced && power === "on");
      const door = ["fork", `door ${name}`];
      if (isUsed && responder) return [{ stops: [...door, ...wayTo(responder.key)], color }];
      return isUsed || (row?.node_ports.length && power === "on") ? [{ stops: door, color, isClosed: true }] : [];
    }),
  ];
}
