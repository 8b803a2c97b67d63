// A close-up's control. Each choice runs a real command, and the lever shows that line.

import { signal } from "@preact/signals";
import type { VNode } from "preact";
import { useId, useState } from "preact/hooks";
import { outcomeText } from "../../../cluster/action.ts";
import type { Lab } from "../../../core/lab.ts";
import { say } from "../../../ui/notice.ts";
import { because, t } from "../../../words.js";
import { useView } from "../../figures/kit/view.ts";
import styles from "./lever.module.css";

export interface Choice {
  label: string;
  /** What someone would type instead. It can be several commands, one on each line. */
  line: string;
  /** The YAML that the line changes. It's shown instead of a line that's too long to read. */
  yaml?: string;
  /** Whether the lab is in this state now. */
  isOn?: boolean;
  /** What follows from it, shown below its label. */
  note?: string;
  /** Runs once the lab has answered its line. */
  onPulled?(): void;
}

/** Return the lab, if this picture may change it. */
export function useLevers(): Lab | null {
  const { lab, store, hasLevers } = useView();
  return hasLevers && store.mayCommand && !store.isTerminalOnly ? lab : null;
}

export const placeOf = (label: string): string => `lever ${label}`;

/** Run lines as the terminal would, as one input that later ones wait for. `place` is where on the page its outcome appears. */
export const runLine = (lab: Lab, text: string, place: string): Promise<void> =>
  lab.inputs.add(async (turn) => {
    for (const line of text.split("\n").filter(Boolean)) {
      await turn.resume();
      const { orders, argv } = await lab.ask<{ orders?: { do: string }[]; argv?: string[] }>({ ask: "line", line });
      // A line that the terminal can't read goes to a shell, which says what's wrong with it.
      const command = { do: "kubectl", argv: argv ?? ["sh", "-c", line] };
      for (const order of orders ?? [command]) await lab.press(order, place, turn);
    }
  });

/** The place of the lever that was pulled last. */
export const lastPulled = signal("");

/** A frame has one line for all of its levers. */
export const Line = ({ place, text, title }: { place: string; text?: string; title?: string }): VNode => (
  <code class={styles.line} title={title} data-line>
    {lastPulled.value === place && text}
  </code>
);

interface Props {
  label: string;
  choices: Choice[];
  /** The choices are things to do, like buttons, and not states. */
  isMomentary?: boolean;
  /** The heading of the choices' notes. */
  noteLabel?: string;
}

/** A picture without levers, such as an exam's or a view-only link's, draws nothing here. */
export function Lever({ label, choices, isMomentary, noteLabel }: Props): VNode | null {
  const [{ store }, lab] = [useView(), useLevers()];
  const name = useId();
  const [pulled, setPulled] = useState<Choice & { isPending: boolean }>();
  if (!lab || !choices.length) return null;
  const place = placeOf(label);
  const asked = store.askedAt(place);
  const problem = asked && outcomeText(asked);
  const isHeld = asked?.state === "waiting" && !store.isPlaying;
  const pull = async (choice: Choice) => {
    setPulled({ ...choice, isPending: true });
    lastPulled.value = place;
    await runLine(lab, choice.line, place).catch(({ reason, message }) => say(reason ? because(reason) : message));
    choice.onPulled?.();
    setPulled((last) => (last?.line === choice.line ? { ...last, isPending: false } : last));
  };
  return (
    <div class={styles.lever} data-lever={label} data-noted={noteLabel && ""}>
      <div role={isMomentary ? "group" : "radiogroup"} aria-labelledby={name}>
        <b>
          <span id={name}>{label}</span>
          {noteLabel && <small aria-hidden="true">{noteLabel}</small>}
        </b>
        <div class={styles.choices}>
          {choices.map((choice) =>
            isMomentary ? (
              <button key={choice.label} type="button" onClick={() => pull(choice)}>
                {choice.label}
              </button>
            ) : (
              <label key={choice.label}>
                <input
                  type="radio"
                  name={name}
                  checked={pulled?.isPending ? pulled.label === choice.label : Boolean(choice.isOn)}
                  aria-description={choice.note && `${noteLabel}: ${choice.note}`}
                  onChange={() => pull(choice)}
                />
                {choice.label}
                {choice.note && <small aria-hidden="true">{choice.note}</small>}
              </label>
            ),
          )}
        </div>
      </div>
      {problem ? (
        <p data-announce data-level="bad">
          {problem}
        </p>
      ) : isHeld ? (
        <p class={styles.line} data-announce>
          {t("The command will finish when you unpause the lab.")}
        </p>
      ) : (
        <Line place={place} text={pulled?.yaml ?? pulled?.line.replaceAll("\n", "; ")} title={pulled?.line} />
      )}
    </div>
  );
}
