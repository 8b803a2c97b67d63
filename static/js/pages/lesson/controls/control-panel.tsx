// A step's controls, directly below its instruction. Those that the picture draws on their objects are left out.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { shortName } from "../../../cluster/status.ts";
import { Button } from "../../../ui/button.tsx";
import { t } from "../../../words.js";
import type { Player } from "../player.ts";
import type { Control } from "../types.ts";
import styles from "./controls.module.css";
import type { Controls } from "./controls.ts";
import { DragControl } from "./drag-control.tsx";

interface Props {
  controls: Controls;
  control: Control;
  item: string;
  label: string;
}

/** A wider slider wouldn't fit beside its label on a phone. */
const STOPS_IN_A_ROW_MAX = 8;
const SETS_STATE = /^(kubectl (apply|patch|scale|set)|helm (install|upgrade)|load) /;

export function ControlPanel({ player }: { player: Player }): VNode | null {
  const { controls } = player;
  // A replay's picture has no controls, and they shouldn't move here for that long.
  const shown = controls.all.filter(({ kind }) => !(player.playback.replay && ["power", "tap", "drag"].includes(kind)));
  if (!shown.length || (player.isExperimenting && isSpent(shown))) return null;
  return (
    <fieldset id="step-controls" class={styles.panel} disabled={!controls.areEnabled} aria-label={t("Controls")}>
      {shown.map((control) => (
        <Group key={control.name} controls={controls} control={control} isSolved={player.isExperimenting} />
      ))}
    </fieldset>
  );
}

/** A button that sets a state can't change anything a second time, unless another control undoes its work. */
const isSpent = ([{ kind, has_items: hasItems, run }, ...others]: Control[]) =>
  !others.length && kind === "button" && !hasItems && run.every((line) => SETS_STATE.test(line));

function Group({
  controls,
  control,
  isSolved,
}: Pick<Props, "controls" | "control"> & { isSolved: boolean }): VNode | null {
  const { kind, name, label, has_items: hasItems } = control;
  const Input = kind !== "drag" && INPUTS[kind];
  const all = controls.items(control);
  const missing = all.filter((item) => !isInPicture(controls, kind, item));
  // A new pod reaches the picture a moment after the lab lists it.
  const items = kind === "tap" && missing.length < all.length && controls.isPictureBehind ? [] : missing;
  // Power buttons on the nodes explain themselves, and the instruction to tap something ends with its task.
  if (!items.length && (kind === "power" || (kind === "tap" && isSolved))) return null;
  if (kind === "drag" && controls.isInPicture("[data-chip]")) return null;
  const namesItem = label.includes("{item}");
  const isOnlyButton = hasItems && kind === "button" && items.length === 1;
  const hasOwnLabel =
    namesItem ||
    isOnlyButton ||
    (kind === "power" && items.length === 1) ||
    (!hasItems && (kind === "button" || kind === "switch"));
  const labelOf = (name: string) =>
    namesItem ? label.replace("{item}", name) : isOnlyButton ? `${label}: ${name}` : name || label;
  return (
    <div
      class={styles.group}
      role="group"
      aria-label={namesItem ? undefined : label}
      data-control={name}
      data-kind-of-control={kind}
    >
      {!hasOwnLabel && <span class={styles.label}>{label}</span>}
      {Input ? (
        items.map((item) => (
          <Input key={item} controls={controls} control={control} item={item} label={labelOf(shortName(item))} />
        ))
      ) : (
        <DragControl controls={controls} control={control} />
      )}
    </div>
  );
}

/** A node or a pod that the picture draws is its own control. */
function isInPicture(controls: Controls, kind: Control["kind"], item: string): boolean {
  const name = CSS.escape(item);
  const selector =
    kind === "power" ? `[data-power="${name}"]` : kind === "tap" && `[data-key="${name}"], [data-key$="/${name}"]`;
  return Boolean(selector && controls.isInPicture(selector));
}

function Push({ controls, control, item, label }: Props): VNode {
  return (
    <Button
      class={styles.push}
      aria-busy={controls.requested(control, item) !== undefined}
      onClick={() => controls.choose(control, item)}
    >
      {label}
    </Button>
  );
}

/** For a machine that the picture doesn't draw. */
function Power({ controls, control, item }: Props): VNode {
  const isOn = controls.value(control, item) === "on";
  return (
    <Button
      class={styles.push}
      aria-busy={controls.requested(control, item) !== undefined}
      onClick={() => controls.choose(control, item, isOn ? "off" : "on")}
    >
      {isOn ? t("Power off {name}", { name: item }) : t("Power on {name}", { name: item })}
    </Button>
  );
}

function Switch({ controls, control, item, label }: Props): VNode {
  const isOn = controls.chosen(control, item) === "on";
  return (
    <button
      type="button"
      role="switch"
      class={styles.switch}
      disabled={!controls.isKnown(control)}
      aria-checked={isOn}
      aria-busy={controls.requested(control, item) !== undefined}
      onClick={() => controls.choose(control, item, isOn ? "off" : "on")}
    >
      <i />
      {label}
    </button>
  );
}

function Choice({ controls, control, item, label }: Props): VNode {
  const current = controls.chosen(control, item);
  return (
    <span class={styles.choice} role="group" aria-label={label}>
      {item && <span>{label}</span>}
      {control.options.map(({ value, label: text }) => (
        <Button
          key={value}
          aria-pressed={value === current}
          aria-busy={value === controls.requested(control, item)}
          onClick={() => (value !== current || controls.isStale) && controls.choose(control, item, value)}
        >
          {text}
        </Button>
      ))}
    </span>
  );
}

function Slider({ controls, control, item, label }: Props): VNode {
  const [dragged, setDragged] = useState<string>();
  const { options } = control;
  const requested = controls.requested(control, item);
  const shown = dragged ?? controls.chosen(control, item);
  const exact = options.findIndex(({ value }) => value === shown);
  // A typed command can set a value between two stops.
  const position = exact >= 0 ? exact : options.filter(({ value }) => parseFloat(value) < parseFloat(shown)).length;
  const text = options[exact]?.label ?? (shown || "–");
  const widest = Math.max(...options.map((option) => option.label.length));

  function release(index: number): void {
    controls.choose(control, item, options[index].value);
    setDragged(undefined);
  }

  return (
    <span class={styles.slider} aria-busy={requested !== undefined}>
      {item && <span>{label}</span>}
      <input
        type="range"
        style={{ "--stops": Math.min(options.length, STOPS_IN_A_ROW_MAX) }}
        max={options.length - 1}
        value={position}
        disabled={!controls.isKnown(control)}
        aria-label={label}
        aria-valuetext={text}
        onInput={(event) => setDragged(options[event.currentTarget.valueAsNumber].value)}
        onChange={(event) => release(event.currentTarget.valueAsNumber)}
      />
      <b style={{ minWidth: `${widest + 1}ch` }}>{text}</b>
    </span>
  );
}

/** Its options are suggestions. */
function TextField({ controls, control, item, label }: Props): VNode {
  const [text, setText] = useState(controls.entered.get(control.name) ?? control.options[0]?.value ?? "");
  // Korean words have no loose letters, so these come from typing English with the keyboard set to Korean.
  const isSlip = /[ㄱ-ㅣ]/.test(text);
  const list = `suggestions-${control.name}`;

  function submit(event: Event): void {
    event.preventDefault();
    if (text.trim() && !isSlip) controls.choose(control, item, text.trim());
  }

  return (
    <>
      {isSlip && (
        <b data-announce data-level="warn">
          {t("Switch your keyboard to English.")}
        </b>
      )}
      <form class={styles.text} onSubmit={submit}>
        <input
          value={text}
          list={list}
          aria-label={label}
          autocapitalize="off"
          autocomplete="off"
          spellcheck={false}
          onInput={(event) => setText(event.currentTarget.value)}
        />
        <datalist id={list}>
          {control.options.map(({ value }) => (
            <option key={value} value={value} />
          ))}
        </datalist>
        <Button type="submit" class={styles.push} aria-busy={controls.requested(control, item) !== undefined}>
          {t("Apply")}
        </Button>
      </form>
    </>
  );
}

const INPUTS = {
  button: Push,
  tap: Push,
  power: Power,
  switch: Switch,
  choice: Choice,
  slider: Slider,
  text: TextField,
};
