// The lever that sends customers to a route, in an autoscaler's close-up and in the customers' panel.

import type { VNode } from "preact";
import { outcomeText } from "../../cluster/action.ts";
import type { Store } from "../../core/lab.ts";
import { Slider, useDraggedValue } from "../../ui/slider.tsx";
import { number, t } from "../../words.js";
import { Customer } from "../stage/icons.tsx";
import styles from "./traffic-lever.module.css";

const RANGE = { max: 1_000, step: 10 };

interface Props {
  store: Store;
  /** A host and a path. Nobody has to have visited it yet. */
  route: string;
  label?: string;
  range?: typeof RANGE;
  /** Draws the command's line. */
  line?(text: string, place: string): VNode;
  send(command: { do: "load" }, place: string): unknown;
}

const plainLine = (text: string): VNode => <code data-line>{text}</code>;

export function TrafficLever({ store, route, label, range = RANGE, line = plainLine, send }: Props): VNode {
  const { rps: milliRps = 0, keeps = false } = store.table("route")[route] ?? {};
  const [rps, place] = [milliRps / 1000, `load ${route}`];
  const command = (value: number) => ({ do: "load" as const, route, rps: value, ...(keeps && { keeps }) });
  const [shown, move] = useDraggedValue(rps, (value) => send(command(value), place));
  const asked = store.askedAt(place);
  const problem = asked && outcomeText(asked);
  return (
    <div class={styles.lever} style={{ "--share": shown / Math.max(range.max, rps) }} data-lever="traffic">
      {label && <b>{label}</b>}
      <Customer mood="happy" />
      <Slider
        value={shown}
        onMove={move}
        min={0}
        max={Math.max(range.max, rps)}
        step={range.step}
        disabled={!store.mayCommand}
        aria-label={label ?? t("Requests to {name}", { name: route })}
        aria-valuetext={t("{n} requests per second", { n: number(shown) })}
      />
      <b data-rate>{t("{n}/s", { n: number(shown) })}</b>
      {problem ? (
        <p data-announce data-level="bad">
          {problem}
        </p>
      ) : (
        line(asked ? `load ${shown}/s http://${route}${keeps ? " --keep" : ""}` : "", place)
      )}
    </div>
  );
}
