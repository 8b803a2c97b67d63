// What workers, control plane nodes and servers have in common.

import type { VNode } from "preact";
import { SPARE } from "../../cluster/inventory.ts";
import { NodeCard, PowerButton } from "../../cluster/node-card.tsx";
import { powerAction } from "../../inspect/power.js";
import { press, whyNot } from "../../panels/act.js";
import { shortTaint, wordsFor } from "../../panels/verdicts.js";
import { because, t } from "../../words.js";
import { objectProps, type ViewOptions } from "./scene.ts";

/** Return the props of a machine's NodeCard. */
export function machineProps(view: ViewOptions, name: string, kind = "Node") {
  const { isLit, isSelected, onSelect } = objectProps(view, kind, name);
  return { name, isLit, isSelected, onSelect, "data-name": name, titleProps: { "data-kind": kind }, power: view.powerButton?.(name) ?? powerButton(view, name) };
}

function powerButton({ store, controls }: ViewOptions, name: string): VNode | null {
  const machine = store.table("machine")[name];
  if (!controls || !store.mayEver || !machine) return null;
  const action = powerAction(name, machine);
  const { asked, waiting, onclick } = press(store, controls, action);
  const note = asked?.state === "refused" ? because(asked.reason) : whyNot(store);
  return <PowerButton name={name} power={machine.power} isWaiting={waiting} isDisabled={action.disabled || !store.mayCommand} note={note} onPress={onclick} />;
}

export function SpareCard({ light = [] }: Pick<ViewOptions, "light">): VNode {
  return <NodeCard name={SPARE} look="spare" data-name={SPARE} isLit={light.includes(SPARE)} recorded={{ level: "", text: t("not added yet") }} />;
}

/** A cluster needs three zones to survive the loss of any one. With fewer, the labels would only be clutter, unless a disk is tied to one. */
const ZONES_MIN = 3;
/** The picture already shows these taints as a role, a cordon, NotReady or the autoscaler's note. */
const OBVIOUS_TAINT = /^(\w+ClusterAutoscaler|node-role\.kubernetes\.io\/control-plane|node\.kubernetes\.io\/(unschedulable|unreachable|not-ready)):/;
/** A control plane node has room for only one. The inspector lists the rest. */
const REASONS_MAX = 2;

/** Draw what decides which pods a node gets: its zone, and its taints or why it rejects the selected Pending pod. */
export function Placement({ view: { store, shows }, name }: { view: ViewOptions; name: string }): VNode {
  const machines = store.table("machine");
  const zones = new Set(Object.values(machines).map((machine) => machine.zone).filter(Boolean));
  const zone = shows.includes("zones") && (zones.size >= ZONES_MIN || Object.keys(store.table("disk")).length > 0) && machines[name].zone;
  return (
    <>
      {shows.includes("restrictions") && restrictions(store, name)}
      {zone && <small data-term="zone">{t("zone {zone}", { zone })}</small>}
    </>
  );
}

function restrictions(store: ViewOptions["store"], name: string): VNode | false {
  const { selection, verdicts } = store;
  const verdict = !store.isPast && selection?.kind === "Pod" && verdicts?.key === selection.key ? verdicts.told : undefined;
  const rejection = verdict?.state === "pending" && verdict.rejections.find(({ nodes }) => nodes.includes(name));
  if (rejection) {
    const reasons = rejection.reasons.map((reason) => wordsFor(reason)[1]).filter(Boolean).slice(0, name in store.table("member") ? 1 : REASONS_MAX);
    return <small data-level="bad" data-term="scheduler">{reasons.map((reason) => `✕ ${reason}`).join(" ")}</small>;
  }
  const taints = store.table("node")[name]?.taints.filter((taint) => !OBVIOUS_TAINT.test(taint)) ?? [];
  const key = taints.length === 1 ? taints[0].replace(/^.*\//, "") : taints.map(shortTaint).join(", ");
  return taints.length > 0 && <small data-level="warn" data-term="taint">{t("Taint: {key}", { key })}</small>;
}
