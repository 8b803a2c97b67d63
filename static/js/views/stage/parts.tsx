// The small pieces that the stage is made of: text, tags and pods, each at the place that the layout gave it.

import type { VNode } from "preact";
import { Box, classes } from "../../cluster/box.tsx";
import { PowerButton } from "../../cluster/node-card.tsx";
import { Pod } from "../../cluster/pod.tsx";
import { powerAction } from "../../inspect/power.js";
import { press, whyNot } from "../../panels/act.js";
import { because } from "../../words.js";
import type { PlacedBlock } from "./layout/blocks.ts";
import { clamp, type Rect } from "./layout/geometry.ts";
import type { PlacedTag } from "./layout/rows.ts";
import type { Span, Stop, Tag, Text, Thing } from "./model/scene.ts";
import styles from "./parts.module.css";
import type { View } from "./view.ts";

const em = (length: number): string => `${+length.toFixed(2)}em`;

/** Return the style that puts an element at a rectangle, inside a parent that's at another one. */
export const at = ({ x, y, w, h }: Rect, parent: Pick<Rect, "x" | "y"> = { x: 0, y: 0 }) => ({ left: em(x - parent.x), top: em(y - parent.y), width: em(w), height: em(h) });

export const isSelected = ({ store: { selection } }: View, { target }: Thing): boolean => Boolean(target) && selection?.kind === target!.kind && selection.key === target!.key;

export function highlightProps({ light = [] }: View, names?: string[]) {
  return { "data-name": names?.join(" "), isLit: Boolean(names?.some((name) => light.includes(name))) };
}

/** Return the props that let a thing be found and selected. */
export function selectProps(view: View, { target, label, term }: Thing) {
  const { select } = view;
  return { "data-kind": target?.kind, "data-key": target?.key, "data-term": term, label, onSelect: select && target && ((byKey: boolean) => select(target.kind, target.key, byKey)) };
}

/** Only these components read the lab's time, so nothing else redraws when it ticks. */
function Clock({ view, text }: { view: View; text: (now: number) => string }): VNode {
  return <>{text(view.store.now())}</>;
}

export const say = (view: View, text: Text): VNode | string => (typeof text === "string" ? text : <Clock view={view} text={text} />);

export function Gauge({ view, share }: { view: View; share: (now: number) => number }): VNode {
  return <i class={styles.gauge}><i style={{ scale: `${clamp(share(view.store.now()), 0, 1).toFixed(3)} 1` }} /></i>;
}

export function Words({ view, span: { text, look, level, term, names } }: { view: View; span: Span }): VNode {
  const { isLit, ...name } = highlightProps(view, names);
  return <span {...name} class={classes(styles.words, isLit && "lit")} data-look={look} data-level={level || undefined} data-term={term}>{say(view, text)} </span>;
}

export function TagView({ view, placed, parent }: { view: View; placed: PlacedTag; parent?: Rect }): VNode {
  const { tag } = placed;
  return (
    <Box
      {...selectProps(view, tag)} {...highlightProps(view, tag.names)} label={undefined} title={tag.label} class={styles.tag}
      style={{ ...at(placed, parent), "--app": tag.color }} data-tag={tag.key} data-look={tag.track ? "track" : tag.look} data-level={tag.level || undefined}
    >
      {tag.color && <i class={styles.swatch} />}
      {tag.look === "disk" && <svg class={styles.disk} viewBox="0 0 16 16" aria-hidden="true"><ellipse cx="8" cy="4" rx="6" ry="2.5" /><path d="M2 4v8a6 2.5 0 0 0 12 0V4" /></svg>}
      {tag.pulse && <Pulse view={view} pulse={tag.pulse} />}
      {tag.gauge && <Gauge view={view} share={tag.gauge} />}
      {tag.track ? tag.track.map((stop, i) => <TrackStop key={i} view={view} stop={stop} isFirst={!i} />) : <small>{say(view, tag.text)}</small>}
    </Box>
  );
}

function TrackStop({ view, stop: { text, state, term, share }, isFirst }: { view: View; stop: Stop; isFirst: boolean }): VNode {
  return <>{!isFirst && share && <Gauge view={view} share={share} />}<small data-stop={state} data-term={term}>{say(view, text)} </small></>;
}

function Pulse({ view, pulse }: { view: View; pulse: NonNullable<Tag["pulse"]> }): VNode {
  const { beats, end } = pulse(view.store.now());
  const spikes = beats.map((share) => `H${(100 * share - 6).toFixed(1)}l2 -11l2.5 16l1.5 -5`).join("");
  return (
    <svg class={styles.pulse} viewBox="0 0 100 20" aria-hidden="true">
      <path d={`M0 13${spikes}H${100 * end}`} />
      {end < 1 && <path d={`M${100 * end} 13H100`} />}
    </svg>
  );
}

export function BlockView({ view, placed, parent }: { view: View; placed: PlacedBlock; parent: Rect }): VNode {
  const { block, name, form, hasIcon, hasLoad, badge, detail } = placed;
  return (
    <Pod
      {...selectProps(view, block)} {...highlightProps(view, block.names)} {...!name && { "aria-label": block.label }} isSelected={Boolean(view.select) && isSelected(view, block)}
      size="block" class={styles.block} status={block.status} name={name} badge={badge} detail={detail && say(view, detail)} color={block.color} load={hasLoad ? block.load : 0} title={block.label}
      style={{ ...at(placed, parent), paddingRight: block.guest && em(placed.w * (1 - block.guest)), "--guest": block.guest && `${Math.round(100 * block.guest)}%` }}
      data-form={form} data-icon={hasIcon || undefined} data-marks={[...block.marks, block.guest ? "virtual" : ""].join(" ").trim() || undefined}
    />
  );
}

/** Draw a machine's power button: the lesson's, or the lab's own. */
export function powerButton(view: View, name: string): VNode | undefined {
  const { store, controls } = view;
  const machine = store.table("machine")[name];
  const own = view.powerButton?.(name);
  if (own || !controls || !store.mayEver || !machine) return own as VNode | undefined;
  const action = powerAction(name, machine);
  const { asked, waiting, onclick } = press(store, controls, action);
  const note = asked?.state === "refused" ? because(asked.reason) : whyNot(store);
  return <PowerButton name={name} power={machine.power} isWaiting={waiting} isDisabled={action.disabled || !store.mayCommand} note={note} onPress={onclick} />;
}

/** Stands in for the power button where nobody may press it. */
export function PowerLight(): VNode {
  return <svg class={styles.light} viewBox="-11 -11 22 22" aria-hidden="true"><path d="M0-5.6v5.2M-3-3.8a5 5 0 1 0 6 0" /></svg>;
}
