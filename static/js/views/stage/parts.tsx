// The small pieces that the stage is made of: text, gauges, tags and power buttons.

import type { VNode } from "preact";
import { Box, classes } from "../../cluster/box.tsx";
import { unbrokenFlags } from "../../cluster/flags.ts";
import { PowerButton } from "../../cluster/power-button.tsx";
import type { Store } from "../../core/store.ts";
import { powerAction, press, whyNot } from "../../cluster/action.ts";
import { because } from "../../words.js";
import { Icon } from "./icons.tsx";
import type { Span, Tag, Text, Thing } from "./model/scene.ts";
import styles from "./parts.module.css";
import type { View } from "./view.ts";

export const isSelected = ({ store: { selection }, select }: View, { target, isMarked }: Thing): boolean =>
  isMarked ?? (Boolean(select && target) && selection?.kind === target!.kind && selection.key === target!.key);

export function highlightProps({ light = [] }: View, names?: string[]) {
  return { "data-name": names?.join(" "), isLit: Boolean(names?.some((name) => light.includes(name))) };
}

/** Return the props that let a thing be found and selected. */
export function selectProps(view: View, { target, label, term }: Thing) {
  const { select } = view;
  return {
    "data-kind": target?.kind,
    "data-key": target?.key,
    "data-term": term,
    label,
    onSelect: select && target && ((byKey: boolean) => select(target.kind, target.key, byKey)),
  };
}

/** Return the props of a thing that's a single element. */
export const thingProps = (view: View, thing: Thing) => ({
  ...selectProps(view, thing),
  ...highlightProps(view, thing.names),
  isSelected: isSelected(view, thing),
  "data-light": thing.light,
});

/** A click that reaches the background clears the selection. */
export const keepSelection = (event: Event): void => event.stopPropagation();

/** Only these components read the lab's time, so nothing else redraws when it ticks. */
function Clock({ view, text }: { view: View; text: (now: number) => string }): VNode {
  return <>{text(view.store.now())}</>;
}

export const say = (view: View, text: Text): VNode | string =>
  typeof text === "string" ? text : <Clock view={view} text={text} />;

export function Gauge({ view, share }: { view: View; share: (now: number) => number }): VNode {
  return (
    <i class={styles.gauge}>
      <i style={{ scale: `${Math.min(1, Math.max(0, share(view.store.now()))).toFixed(3)} 1` }} />
    </i>
  );
}

export function Words({ view, span: { text, look, level, term, names } }: { view: View; span: Span }): VNode {
  const { isLit, ...name } = highlightProps(view, names);
  return (
    <span
      {...name}
      class={classes(styles.words, isLit && "lit")}
      data-look={look}
      data-level={level || undefined}
      data-term={term}
    >
      {say(view, text)}{" "}
    </span>
  );
}

export function Lines({ view, lines }: { view: View; lines: Span[][] }): VNode {
  return (
    <>
      {lines.map(
        (line, i) =>
          line.length > 0 && (
            <span key={i} class={styles.line}>
              {line.map((span, j) => (
                <Words key={j} view={view} span={span} />
              ))}
            </span>
          ),
      )}
    </>
  );
}

export function Tags({ view, tags }: { view: View; tags: Tag[] }): VNode | null {
  return tags.length ? (
    <div class={styles.tags}>
      {tags.map((tag) => (
        <TagView key={tag.key} view={view} tag={tag} />
      ))}
    </div>
  ) : null;
}

function TagView({ view, tag }: { view: View; tag: Tag }): VNode {
  return (
    <Box
      {...thingProps(view, tag)}
      label={undefined}
      title={tag.label}
      class={styles.tag}
      data-tag={tag.key}
      data-look={tag.look}
      data-level={tag.level || undefined}
    >
      {tag.look === "disk" && <Icon name="disk" />}
      {tag.pulse && <Pulse view={view} pulse={tag.pulse} />}
      {tag.gauge && <Gauge view={view} share={tag.gauge} />}
      <span>{typeof tag.text === "string" ? unbrokenFlags(tag.text) : say(view, tag.text)}</span>
    </Box>
  );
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

/** Draw a machine's power button: the lesson's, or the lab's own. Where nobody may press it, only its symbol is drawn. */
export function Power({ view, name, isShownOnly }: { view: View; name: string; isShownOnly?: boolean }): VNode {
  const { store, controls } = view;
  const machine = store.table("machine")[name];
  const own = !isShownOnly && view.powerButton?.(name);
  if (own) return own as VNode;
  if (isShownOnly || view.hidesFaults || !controls || !store.mayEver || !machine)
    return (
      <span class={styles.light} data-state={machine?.power}>
        <Icon name="power" />
      </span>
    );
  const action = powerAction(name, machine);
  // Only a live lab has controls.
  const { asked, waiting, onclick } = press(store as Store, controls, action);
  const note = asked?.state === "refused" ? because(asked.reason!) : whyNot(store as Store);
  return (
    <PowerButton
      name={name}
      power={machine.power}
      isWaiting={waiting}
      isDisabled={action.disabled || !store.mayCommand}
      note={note}
      onPress={onclick}
    />
  );
}
