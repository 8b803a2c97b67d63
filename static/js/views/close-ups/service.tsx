// A Service's close-up: one name and address, a selector, and the pods whose labels match it.

import type { ComponentChildren, VNode } from "preact";
import { useMemo } from "preact/hooks";
import { nameColor } from "../../cluster/color.ts";
import { namesOf as inventory } from "../../cluster/inventory.ts";
import { wrappable } from "../../cluster/labels.tsx";
import type { ServiceRow } from "../../core/rows.ts";
import { healthOf } from "../../state/demand.js";
import { many, t } from "../../words.js";
import { Thing } from "../figures/kit/parts.tsx";
import { colorOf, rateAt } from "../figures/kit/traffic.tsx";
import { type FigureProps, type Level, nameOf, optionOf, useView } from "../figures/kit/view.ts";
import { Caller, useCall } from "./caller.tsx";
import { Board, Building, Floor, Ground, Signpost } from "./kit/art.tsx";
import { Frame } from "./kit/frame.tsx";
import { Lever } from "./kit/lever.tsx";
import { Roads, Stop } from "./kit/roads.tsx";
import {
  claimFromOutside,
  claimOf,
  countEndpoints,
  floorsOf,
  followTurnover,
  type Group,
  isNamedAfter,
  labelsText,
  missesPort,
  otherSelector,
  podsBehind,
  type Turnover,
  verdictOf,
} from "./service-model.ts";
import { FormerPod, type Part, Pods, Tags, UnlistedPods } from "./service-pods.tsx";
import { roadsFromInside, roadsFromOutside } from "./service-roads.ts";
import styles from "./service.module.css";
import { subjectOf } from "./subjects.ts";
import { useVisit, Visitor } from "./visitor.tsx";

export const isCloseUp = true;

/** A longer name is written in ordinary letters. */
const LARGE_NAME_LENGTH_MAX = 12;

/** Another selector has other pods, so it starts over. */
function useTurnover(key: string): Turnover {
  const { store } = useView();
  const memory = useMemo<{ last?: Turnover }>(
    () => ({}),
    [key, labelsText(store.table("service")[key]?.selector ?? {})],
  );
  return (memory.last = followTurnover(store, key, memory.last));
}

export default function ServiceCloseUp({ words }: FigureProps): VNode {
  const { store, explains, hasLevers } = useView();
  const subject = subjectOf(words);
  const key = subject?.key ?? `default/${words[0]}`;
  const row: ServiceRow | undefined = store.table("service")[key];
  const visit = useVisit(
    words.find((word) => word.includes("://")),
    words,
  );
  const call = useCall(optionOf(words, "from"), key);
  const isOutside = Boolean(visit) || words.includes("outside");
  const details: Part[] = isOutside ? ["outside"] : store.hasDetails ? ["ports", "addresses", "labels", "nodes"] : [];
  const shows = new Set([...(words.slice(1) as Part[]), ...details]);
  // A wrong port is only seen with both numbers in the picture.
  if (subject && row && podsBehind(store, key).some((pod) => missesPort(row, pod))) shows.add("ports");
  // The lever keeps the selector that the close-up opened with, so there's always a way back.
  const selectors = useMemo(() => {
    if (!row || !labelsText(row.selector) || !(subject || hasLevers)) return [];
    return [row.selector, otherSelector(store, key, row.selector)].sort((a, b) =>
      labelsText(a).localeCompare(labelsText(b)),
    );
  }, [key, Boolean(row)]);
  const followed = useTurnover(key);
  const turnover = subject && explains ? followed : undefined;
  const former = turnover?.former;
  const all = podsBehind(store, key, selectors).filter((pod) => pod.key !== former?.key);
  // One pod of the other app is enough to show that its label differs.
  const [, ...extras] = all.filter((pod) => subject && !isNamedAfter(pod, key) && verdictOf(row, pod) === "other");
  const nodes = isOutside ? inventory(store).workers : [...all, ...(former ? [former] : [])].map(({ node }) => node);
  const floors = floorsOf(
    store,
    key,
    all.filter((pod) => !extras.includes(pod)),
    nodes,
  );
  const groups = floors.flatMap((floor) => floor.groups);
  const reached = groups.filter(({ verdict }) => verdict === "endpoint").flatMap(({ pods }) => pods);
  const unlisted = row?.listed === undefined ? 0 : countEndpoints(row) - reached.length;
  // In a lesson, learners create the Service, and the color that the lab gives it would repaint its pods.
  const color = subject ? colorOf(store, key) : nameColor(nameOf(key));
  const rate = rateAt(store, key);
  const roads = isOutside
    ? roadsFromOutside(store, row, visit, groups, color)
    : roadsFromInside(row, groups, unlisted, call ? undefined : rate, color);
  const namespace = key.startsWith("default/") ? "" : ` -n ${key.split("/")[0]}`;
  const choices = selectors
    .map(labelsText)
    .map((label) => ({
      label,
      line: `kubectl set selector service ${nameOf(key)} ${label}${namespace}`,
      isOn: Boolean(row) && label === labelsText(row.selector),
    }));
  // Its replacement has to come from somewhere, and the old pod needs room on its floor.
  const spare = floors
    .map((floor) => reached.filter(({ node }) => floor.names.includes(node)))
    .sort((a, b) => a.length - b.length)
    .flat()
    .find((pod) => subject && pod.workload);
  const deletion = spare ? [{ label: t("Delete one"), line: `kubectl delete pod ${spare.name}${namespace}` }] : [];
  const workload = shows.has("deployment") && store.table("workload")[key.replace("/", "/Deployment/")];
  const health = healthOf(rate);
  return (
    <Frame
      {...(row && isOutside ? claimFromOutside(row) : claimOf(store, key, explains, turnover))}
      spoken={groups.map(speak).join(" ")}
      part="service"
      lever={
        <>
          <Lever label={t("Selector")} choices={choices} />
          <Lever label={t("Pods")} choices={deletion} isMomentary />
        </>
      }
    >
      <Roads roads={roads} class={styles.service}>
        <Ground />
        <div class={styles.source}>
          {call ? <Caller call={call} /> : visit && <Visitor visit={visit} color={color} />}
        </div>
        <Sign service={key} color={color} shows={shows} />
        <Stop end="fork" class={styles.fork} />
        <div class={styles.outcome}>
          {!call && !isOutside && (explains || health.level) && (
            <Thing object={["Users", ""]} level={health.level as Level}>
              <b>{health.text}</b>
            </Thing>
          )}
          {row?.type === "LoadBalancer" && (isOutside || subject || store.hasDetails) && (
            <Board names={["balancer"]} isVacant={!row.external_ip}>
              <b>{t("Load balancer")}</b> <code>{row.external_ip || "<pending>"}</code>
            </Board>
          )}
          {workload && (
            <Board object={["Deployment", key]}>
              <b>Deployment</b> {many("{n} pod", "{n} pods", workload.wanted)}
            </Board>
          )}
        </div>
        <Building
          class={styles.building}
          style={{
            "--floors": floors.length || 1,
            "--others": (call || visit ? 3 : 0) + (shows.has("ports") ? 1.5 : 0),
          }}
          data-anchor="pods"
          data-offices={shows.has("nodes") || isOutside || undefined}
        >
          {floors.map(({ names, groups }) => (
            <Worker key={names[0]} names={names} port={isOutside ? (row?.node_ports[0] ?? 0) : undefined}>
              {former && names.includes(former.node) && <FormerPod pod={former} />}
              {groups.map((group, i) => (
                <Pods
                  key={group.pods[0].key}
                  group={group}
                  service={key}
                  shows={shows}
                  rate={rate}
                  isInLesson={!subject}
                  isNew={group.pods[0].key === turnover?.successor?.key}
                  isRepeated={looksLike(group, groups[i + 1])}
                />
              ))}
            </Worker>
          ))}
          {unlisted > 0 ? (
            <Floor>
              <UnlistedPods count={unlisted} color={color} selector={row.selector} />
            </Floor>
          ) : (
            !floors.length && <Floor>{t("No pods")}</Floor>
          )}
        </Building>
      </Roads>
    </Frame>
  );
}

const looksLike = (a: Group, b?: Group): boolean =>
  a.verdict === b?.verdict && labelsText(a.pods[0].labels) === labelsText(b.pods[0].labels);

function speak({ pods, pods: [pod], verdict }: Group): string {
  const facts = { name: pods.map(({ name }) => name).join(", "), labels: labelsText(pod.labels) };
  if (verdict === "endpoint") return t("{name}, labeled {labels}: gets requests.", facts);
  if (verdict === "unready") return t("{name}, labeled {labels}: not ready.", facts);
  return t("{name}, labeled {labels}: gets no requests.", facts);
}

const describePorts = ({ ports, node_ports: outer, target_ports: inner }: ServiceRow): string =>
  ports.map((port, i) => [outer[i], port, inner[i]].filter(Boolean).join(" → ")).join(", ");

function Sign({ service, color, shows }: { service: string; color: string; shows: Set<Part> }): VNode {
  const { store } = useView();
  const row: ServiceRow | undefined = store.table("service")[service];
  const [namespace, name] = service.split("/");
  const namesType = shows.has("outside") || store.hasDetails || !/\d/.test(row?.cluster_ip ?? "");
  return (
    <Signpost
      {...(row ? { object: ["Service", service] } : { names: [`service/${name}`] })}
      kind={t("Service")}
      name={name}
      class={styles.sign}
      style={{ "--app": color, "--sign": name.length > LARGE_NAME_LENGTH_MAX ? "1em" : undefined }}
      data-missing={!row || undefined}
    >
      {row && (
        <Board class={styles.facts}>
          <span>
            <small>{namesType ? row.type : t("Fixed address")}</small> <code>{row.cluster_ip}</code>
          </span>
          {store.hasDetails && <code>{wrappable(`${name}.${namespace}.svc`)}</code>}
          {shows.has("ports") && (
            <span>
              <small>{t("Port")}</small> <code>{describePorts(row)}</code>
            </span>
          )}
          {!shows.has("outside") && labelsText(row.selector) && (
            <span data-selector>
              <small>{t("Selector")}</small> <Tags labels={row.selector} selector={row.selector} />
            </span>
          )}
        </Board>
      )}
    </Signpost>
  );
}

/** `port` is its node port, or 0 if it has none. Without it, the floor has no door to the street. */
function Worker({ names, port, children }: { names: string[]; port?: number; children: ComponentChildren }): VNode {
  const { store } = useView();
  const [name] = names;
  const machine = names.length === 1 ? store.table("machine")[name] : undefined;
  const isOff = Boolean(machine) && machine!.power !== "on";
  const title = names.length > 1 ? many("{n} worker", "{n} workers", names.length) : name || t("Pending");
  return (
    <Floor
      names={names}
      isOff={isOff}
      office={
        <>
          {title} {port !== undefined && <code>{machine?.address}</code>}
        </>
      }
    >
      {port !== undefined && (
        <span class={styles.door} data-open={(port > 0 && !isOff) || undefined}>
          <code>{port > 0 && `:${port}`}</code>
          <Stop end={`door ${name}`} />
        </span>
      )}
      {children}
    </Floor>
  );
}
