// A cluster's workers as rows, grouped by zone where zones matter.

import { appColor } from "../../../cluster/color.ts";
import { isProxy, namesOf, queuedPods, SPARE } from "../../../cluster/inventory.ts";
import { nodeStatus, STATUS_OF_LETTER, statusWord } from "../../../cluster/status.ts";
import type { PodRow, Tables } from "../../../core/rows.ts";
import { quorumOf } from "../../../core/quorum.ts";
import { isMany } from "../../../cluster/size.ts";
import { many, number, t } from "../../../words.js";
import { has, namesComponents, type View } from "../view.ts";
import { amount, freeOf, units } from "./amounts.ts";
import { byAge, findShortage, isLeftOut, podKey, shorten } from "./pods.ts";
import { type Block, type Countdown, present, type Resource, type Row, type Scene, type Span } from "./scene.ts";
import { departedBlocks } from "./stalls.ts";
import { diskTag, tagsOf, timeLeft } from "./tags.ts";
import { followedPod, progress, timersOf } from "./timers.ts";

/** A cluster needs three zones to survive the loss of any one. With fewer, they would only be clutter, unless a disk is tied to one. */
const ZONES_MIN = 3;

export const isMemberName = (name: string): boolean => name.startsWith("cp-");

/** Return the node whose timers a lesson follows, and the pod whose toleration counts. */
export function followedNode(view: View): { name?: string; pod?: ReturnType<typeof followedPod> } {
  const {
    store,
    setup: { subject, machines = [] },
  } = view;
  const pod = has(view, "follow")
    ? followedPod(
        store,
        Object.values(store.table("pod"))
          .filter(({ app }) => app === subject)
          .sort(byAge),
      )
    : undefined;
  return { name: pod?.node ?? machines.find((name) => store.table("node")[name] && !isMemberName(name)), pod };
}

export function buildWorkers(
  view: View,
  resource: Resource,
  toBlock: (pod: PodRow) => Block,
): Pick<Scene, "rows" | "zones" | "crowd"> {
  const {
    store,
    setup: { machines = [] },
  } = view;
  const { workers, members } = namesOf(store);
  const pods = Object.values(store.table("pod")).sort(byAge);
  const isLarge = isMany(store);
  const runsApps = (name: string) => pods.some((pod) => pod.node === name && !pod.system);
  const hosts = members.filter((name) => has(view, "hosts") || runsApps(name));
  // The awning stands for the entry nodes. One only gets a floor if it would otherwise hide a pod or a fault.
  const entries = Object.entries(store.table("machine")).flatMap(([name, { role, power }]) =>
    role === "entry" && (power !== "on" || runsApps(name)) ? name : [],
  );
  const names =
    isLarge || has(view, "only")
      ? workers.filter((name) => machines.includes(name))
      : [...hosts, ...entries, ...workers];
  // In the week, a pod with a low priority is meant to wait, so it's no sign of trouble.
  const isMeantToWait = (pod: PodRow) =>
    has(view, "widths") && "low-priority" in (store.table("protection")[podKey(pod)] ?? {});
  const urgent = queuedPods(store).filter((pod) => !isMeantToWait(pod));
  const shortage = view.explains ? findShortage(store, urgent) : undefined;
  const wanted = shortage?.resource === resource ? shortage.pod[resource] : 0;
  const rows = names.map((name) =>
    workerRow(
      view,
      name,
      pods.filter((pod) => pod.node === name),
      resource,
      toBlock,
      wanted,
    ),
  );
  const zones = isLarge ? [] : zonesOf(view, rows);
  for (const row of rows.filter(({ zone }) => zone && zones.length))
    row.label += `, ${t("Zone {zone}", { zone: row.zone })}`;
  if (zones.length) rows.sort((a, b) => Number(b.isMember) - Number(a.isMember) || a.zone.localeCompare(b.zone));
  const spares = machines.filter((name) => !isMemberName(name) && !store.table("machine")[name]);
  const capacity = Math.max(1, rows.at(-1)?.capacity ?? 0);
  return {
    rows: [...rows, ...spares.map((name) => spareRow(name, capacity))],
    zones,
    crowd: isLarge && !has(view, "only") ? crowdOf(view, workers) : undefined,
  };
}

function workerRow(
  view: View,
  name: string,
  pods: PodRow[],
  resource: Resource,
  toBlock: (pod: PodRow) => Block,
  wanted: number,
): Row {
  const {
    store,
    setup: { apps = [], isLesson },
  } = view;
  // A first look at Kubernetes introduces the word Ready.
  const isFirstLook = has(view, "basics") && apps.length > 0;
  const [machine, node] = [store.table("machine")[name], store.table("node")[name]];
  const { look, real, recorded } = nodeStatus(store, name);
  const isOff = machine.power === "off";
  // Some lessons ask the learner to find a stopped process.
  const isWithheld = !view.explains && (has(view, "symptoms") || (isLesson && machine.stopped.length > 0));
  const isHidden = machine.power === "on" && (isWithheld || (has(view, "kubelets") && machine.stopped.length > 0));
  const isUnnoticed = isHidden && isWithheld && recorded?.level !== "bad";
  const culprits =
    view.explains || (isLesson && isOff) ? Object.values(store.table("harm")).flatMap((harm) => harm.pods) : [];
  const usual = pods.filter(
    (pod) => (!pod.system || store.showSystem || isProxy(store, pod.workload)) && !isLeftOut(view, pod),
  );
  // A system pod that causes errors comes last, so that the others stay in place.
  const shown = [...new Set([...usual, ...pods.filter((pod) => pod.system && culprits.includes(podKey(pod)))])].map(
    toBlock,
  );
  for (const block of departedBlocks(view, name, resource))
    shown.splice(usual.filter((pod) => byAge(pod, { ...block, name: block.key.split("/")[1] }) < 0).length, 0, block);
  if (view.explains) shown.push(...strayBlocks(store, name));
  const blocks = store.table("tile")[name] && !has(view, "only") ? lettersAsBlocks(store, name) : shown;
  const capacity = machine[resource];
  const free = node ? node[`allocatable_${resource}`] - node[`requested_${resource}`] : capacity;
  const isUsable = node?.ready === "True" && look === "ok";
  const lost = store.table("lost")[name];
  const isSilent = !node || Boolean(lost);
  const foretells = view.explains && !view.isQuestionOpen && !view.hidesForecasts && has(view, "recovery");
  const recovery = foretells && node && lost ? recoveryOf(view, name, blocks) : undefined;
  const lacksRoom = isUsable && machine.role === "worker" && wanted > free;
  const unreserved: Span = {
    text: t("{amount} unreserved", { amount: amount(resource, Math.max(0, free), Math.floor) }),
    term: "requested",
    level: lacksRoom ? "warn" : "",
  };
  const isRecordNews = recorded && !isUnnoticed && (recorded.level !== "ok" || isFirstLook);
  return {
    key: name,
    names: [name],
    target: { kind: "Node", key: name },
    capacity,
    // The line below evicted pods replaces their badges.
    blocks:
      recovery?.countdown && lost.phase === "evicted"
        ? blocks.map((block) => ({ ...block, badge: undefined }))
        : blocks,
    ...recovery,
    label: present(
      name,
      isUnnoticed ? "Ready" : recorded?.text,
      !isHidden && real?.text,
      many("{n} pod", "{n} pods", blocks.length),
      (isUsable || isUnnoticed) && freeOf(resource, free),
    ).join(", "),
    look: machine.power === "booting" ? "booting" : isUnnoticed ? "ok" : look,
    zone: machine.role === "worker" ? machine.zone : "",
    isMember: machine.role !== "worker",
    system: {
      size: blocks.reduce((rest, block) => rest - (block.marks.includes("departed") ? 0 : block.size), capacity - free),
      text: pods.some((pod) => isLeftOut(view, pod)) ? t("other") : blocks === shown ? t("system") : t("requested"),
    },
    notes: present<Span>(isOff ? { text: t("Off"), level: "bad" } : !isHidden && real, isRecordNews && recorded),
    hasGauge: Boolean(node) && !isOff && (has(view, "usage", "widths", "requests") || wanted > 0),
    figures:
      !isUsable && !isUnnoticed
        ? []
        : present(
            ((wanted > 0 && !has(view, "widths")) || has(view, "requests")) && unreserved,
            ...(has(view, "details") ? usageOf(store, name) : []),
          ),
    tags: tagsOf(view, name, pods).filter(({ pulse }) => !pulse || [undefined, name].includes(followedNode(view).name)),
    wanted: lacksRoom ? wanted : undefined,
    heartbeat:
      !has(view, "heartbeats") || machine.role !== "worker"
        ? undefined
        : !quorumOf(store).has && machine.power === "on"
          ? "unheard"
          : isSilent && !isUnnoticed
            ? "silent"
            : "alive",
  };
}

function usageOf(store: Tables, name: string): Span[] {
  const [machine, node] = [store.table("machine")[name], store.table("node")[name]];
  return (["cpu", "memory"] as const).map((resource) => {
    const [all, used] = [machine[resource], machine[`used_${resource}`]];
    const params = {
      requested: units(resource, all - node[`allocatable_${resource}`] + node[`requested_${resource}`], Math.ceil),
      all: amount(resource, all, Math.round),
    };
    const text =
      resource === "memory"
        ? t("{requested} of {all}", params)
        : t("{requested} of {all} reserved, {used} used", { ...params, used: units(resource, used ?? 0, Math.round) });
    return { text, look: "detail", term: resource === "cpu" ? "used" : "requested" };
  });
}

/** Say what a silent worker is waiting for: to be marked NotReady, and then for its pods to be evicted. */
function recoveryOf(view: View, name: string, blocks: Block[]): { countdown?: Countdown; isOver?: boolean } {
  const { store } = view;
  const { fault, phase, due, tolerations } = store.table("lost")[name];
  const hasPods = blocks.length > 0;
  // Pods that still run don't fade with their worker.
  const isOver = fault === "off" || fault === "booting" || !hasPods;
  if (phase === "empty" || (phase !== "unnoticed" && !hasPods)) return { isOver };
  if (phase === "evicted") {
    return {
      isOver,
      countdown: {
        text: !isOver
          ? t("Still running, listed as Terminating")
          : namesComponents(view)
            ? t("These pods stay Terminating")
            : t("Kubernetes gave up on these pods"),
        term: "evicted",
      },
    };
  }
  if (due === null) return {};
  const timer = timersOf(store, name)[phase === "unnoticed" ? 0 : 1];
  const share = (now: number) => progress(timer, now);
  const countdown: Countdown =
    phase === "unnoticed"
      ? {
          text: (now) =>
            namesComponents(view)
              ? t("NotReady in {left}", { left: timeLeft(due, now) })
              : t("Kubernetes notices in {left}", { left: timeLeft(due, now) }),
          term: "notready",
        }
      : {
          text: (now) =>
            !namesComponents(view)
              ? t("Kubernetes gives up in {left}", { left: timeLeft(due, now) })
              : new Set(Object.values(tolerations ?? {})).size > 1
                ? t("First eviction in {left}", { left: timeLeft(due, now) })
                : t("Pods evicted in {left}", { left: timeLeft(due, now) }),
          term: "evicted",
        };
  return { countdown: { ...countdown, due, share } };
}

/** The API has forgotten these pods, but their kubelet was never told to stop them. */
const strayBlocks = (store: Tables, name: string): Block[] =>
  Object.entries(store.table("lost")[name]?.strays ?? {}).map(([key, app]) => ({
    key,
    name: shorten(app),
    label: `${app}, ${statusWord("orphan")}`,
    badge: t("deleted"),
    status: "orphan",
    size: 0,
    marks: ["alive"],
    color: appColor(store, { ns: key.split("/")[0], app }),
  }));

/** A large lab only reports one letter for each pod, so its pods have neither names nor sizes. */
function lettersAsBlocks(store: Tables, name: string): Block[] {
  return [...store.table("tile")[name].pods]
    .filter((letter) => letter !== ".")
    .map((letter, i) => {
      const status = STATUS_OF_LETTER[letter];
      return {
        key: `${name} ${i}`,
        name: t("pod"),
        label: statusWord(status),
        status,
        size: 0,
        marks: [],
        color: "var(--app-system)",
      };
    });
}

const spareRow = (name: string, capacity: number): Row => ({
  key: name,
  names: [name, SPARE],
  target: { kind: "Node", key: SPARE },
  look: "spare",
  zone: "",
  capacity,
  system: { size: 0, text: "" },
  blocks: [],
  tags: [],
  figures: [],
  notes: [{ text: t("not added yet") }],
});

function zonesOf(view: View, rows: Row[]): Scene["zones"] {
  const { store } = view;
  const names = [...new Set(rows.map(({ zone }) => zone).filter(Boolean))].sort();
  const disks = Object.values(store.table("disk"));
  if (
    !has(view, "zones") ||
    (names.length < ZONES_MIN && !disks.length && !view.setup.isLesson && !view.setup.namesZones)
  )
    return [];
  const volumes = store.table("volumes");
  const loose = Object.entries(volumes)
    .filter(([key]) => key.startsWith("PersistentVolumeClaim/"))
    .map(([key, { volume }]) => ({
      claim: key.replace(/^\w+\//, ""),
      zone: volumes[`PersistentVolume/${volume}`]?.zone,
    }))
    .filter(({ claim }) => !disks.some((disk) => disk.claim === claim));
  return names.map((name) => ({
    name,
    isDown: rows.every((row) => row.zone !== name || row.look === "off"),
    tags: loose.filter(({ zone }) => zone === name).map(({ claim }) => diskTag(store, claim, () => t("not attached"))),
  }));
}

function crowdOf({ store, setup: { machines = [] } }: View, workers: string[]): Scene["crowd"] {
  const hosts = Object.values(store.table("story"))
    .filter(({ reason, at }) => reason.key === "pod-scheduled" && at > store.table("settings").lab.opened)
    .map(({ reason }) => reason.params.node);
  const squares = workers.map((name) => {
    const { real, recorded } = nodeStatus(store, name);
    return {
      name,
      level: (real ?? recorded)?.level ?? "",
      isNamed: machines.includes(name),
      hasGained: hosts.includes(name),
    };
  });
  const healthy = t("{n} of {all} healthy", {
    n: number(squares.filter(({ level }) => level === "ok").length),
    all: number(workers.length),
  });
  const gained = hosts.length > 0 && {
    text: `+ ${many("{n} replacement pod", "{n} replacement pods", hosts.length)}`,
    level: "ok" as const,
  };
  return {
    squares,
    card: {
      key: "crowd",
      look: "bare",
      lines: [present<Span>({ text: t("Workers"), look: "title" }, { text: healthy }, gained)],
    },
  };
}
