// The tabs beside the terminal: "Choose words" and the hints.

import type { VNode } from "preact";
import { sentence } from "../../cluster/sentence.tsx";
import { Button } from "../../ui/button.tsx";
import { t } from "../../words.js";
import builderStyles from "../lesson/builder/builder.module.css";
import { CommandBuilder } from "../lesson/builder/command-builder.tsx";
import type { Desk } from "./desk.ts";
import { COMMANDS } from "./night/parts.ts";
import styles from "./on-call.module.css";
import { keepValid, linesAbout, nextPieces, wordsOf } from "./pieces.ts";
import { kindName } from "./suspects.ts";
import type { Advice, Alert } from "./types.ts";

/** These panels put a new button where the last one was, so a double tap's second half is dropped. */
export const dropSecondClick = (event: MouseEvent): void => void (event.detail > 1 && event.stopPropagation());

export function Builder({ desk, alert }: { desk: Desk; alert: Alert }): VNode {
  const { picked, subject } = desk;
  const lines = subject ? linesAbout(alert.commands, subject) : alert.commands;
  const line = lines.find((each) => wordsOf(each).join(" ") === picked.join(" "));
  function run(): void {
    desk.picked = [];
    desk.run(line!);
  }
  return (
    <div class={`${builderStyles.builder} ${styles.builder}`}>
      <CommandBuilder
        part={{ kind: "command", pieces: nextPieces(lines, picked) }}
        words={picked}
        prompt={
          subject
            ? t("Tap the words of a command for {name}.", { name: subject })
            : t("Tap the words of a command, one after another.")
        }
        onPick={(next) => (desk.picked = keepValid(lines, next))}
      />
      {line && (
        <Button look="filled" isLarge onClick={run}>
          {t("Run")}
        </Button>
      )}
    </div>
  );
}

export function Hints({ desk }: { desk: Desk }): VNode {
  const { investigation } = desk;
  const { taken, allowed, start, evidence, repair } = investigation.state.hints;
  const offers = [t("Light the whole shop"), t("Point at the evidence"), t("Show the repair")];
  const offer = offers.slice(0, allowed)[taken];
  const { can_undo: hasChanged } = investigation.state;
  const repairLabel = hasChanged ? t("Undo my changes and run the repair") : t("Run the repair");
  function run(lines: string[], startsOver: boolean): void {
    if (startsOver) desk.undo(true);
    desk.run(...lines);
  }
  function take(): void {
    investigation.act("hint", { number: taken + 1 });
    if (!taken) for (const line of Object.values(COMMANDS)) desk.look(line);
  }
  const advice = ({ text, lines }: Advice, label: string, startsOver = false) => (
    <>
      <p>{sentence(text)}</p>
      <pre>{lines.join("\n")}</pre>
      {["firing", "unchecked"].includes(desk.status) && (
        <Button look="filled" onClick={() => run(lines, startsOver)}>
          {label}
        </Button>
      )}
    </>
  );
  return (
    <div id="hints" class={styles.panel} onClickCapture={dropSecondClick} data-announce>
      {taken === 0 && allowed !== 1 && <p>{t("There are three hints. Each one gives away more.")}</p>}
      {allowed === 1 && <p>{t("This assignment allows one hint.")}</p>}
      {taken === 1 &&
        start &&
        advice({ ...start, text: t("Start with the {kind} objects.", { kind: kindName(start.kind) }) }, t("Run"))}
      {repair ? advice(repair, repairLabel, hasChanged) : evidence && advice(evidence, t("Run"))}
      {offer && (
        <Button key={taken} onClick={take}>
          {offer}
        </Button>
      )}
      <Button look="plain" onClick={() => desk.session.tools.show("question")}>
        {allowed === undefined ? t("Stop and see the review") : t("Explain it")}
      </Button>
    </div>
  );
}
