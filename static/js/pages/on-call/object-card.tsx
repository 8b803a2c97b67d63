// The selected object's card. It's the inspector's panel, filled from the output of real commands instead of the lab.

import type { VNode } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { phone } from "../../core/screen.ts";
import { splitKey } from "../../state/commands.js";
import { IconButton } from "../../ui/button.tsx";
import { t } from "../../words.js";
import { Buttons, PanelButton } from "../../workspace/inspector/buttons.tsx";
import { CardFacts, type ShownFact } from "../../workspace/inspector/card-facts.tsx";
import { InspectorContext } from "../../workspace/inspector/context.ts";
import { Panel } from "../../workspace/inspector/panel.tsx";
import { Note } from "../../workspace/inspector/parts.tsx";
import type { CardFact, Step } from "./cards.ts";
import type { Desk } from "./desk.ts";
import styles from "./object-card.module.css";
import type { OpenCard } from "./open-card.ts";
import { dropSecondClick } from "./panels.tsx";
import { linesAbout } from "./pieces.ts";
import { lastRows, workloadOf } from "./readings.ts";
import { kindName } from "./suspects.ts";

/** A log's newest rows say why something stopped. */
const RESULT_ROWS = 3;
/** Pods often become ready one just after another. */
const SETTLE_MS = 1_500;

/** A change takes a while to work, so the card reads its facts again when the customers' fortunes have moved. */
function useUpdates({ lab: { store } }: Desk, card: OpenCard): void {
  const failing = Object.values(store.table("route")).filter(({ failed }) => Object.keys(failed).length).length;
  const hasChanged = useRef(false);
  hasChanged.current ||= Boolean(card.step?.changesLab);
  const previous = useRef(failing);
  useEffect(() => {
    const hasMoved = previous.current !== failing;
    previous.current = failing;
    if (!hasChanged.current || !hasMoved) return undefined;
    const timer = setTimeout(() => card.update(), SETTLE_MS);
    return () => clearTimeout(timer);
  }, [failing]);
}

export function ObjectCard({ desk, card }: { desk: Desk; card: OpenCard }): VNode {
  const { content, readings, object, step } = card;
  useLayoutEffect(() => {
    if (phone.matches) document.querySelector("#picture [aria-current]")?.scrollIntoView({ block: "nearest" });
  }, [readings]);
  useUpdates(desk, card);
  const select = (kind: string | null, key = "") => desk.select(kind ? { kind, key } : null);
  const options = {
    hidesCloseUps: true,
    store: desk.lab.store,
    actions: { ...desk.session.actions, select },
    explains: false,
  };
  const main = readings[content.lines[0]];
  const failure = object.kind !== "Users" && main?.hasFailed && main.output;
  const owner = object.kind === "Pod" && main && workloadOf(main.output);
  const result = step && readings[step.line];
  const choices = result && !result.hasFailed && step.choices?.(result.output);
  const button = (each: Step) => (
    <PanelButton
      key={each.line}
      title={each.line}
      aria-busy={readings[each.line] === null}
      onClick={() => readings[each.line] !== null && card.act(each)}
    >
      {each.label}
    </PanelButton>
  );
  function show({ line = content.lines[0], ...fact }: CardFact): ShownFact {
    const reading = readings[line];
    if (reading)
      return { ...fact, value: fact.read(reading.output), choices: fact.choices?.(reading.output).map(button) };
    const ask = (
      <PanelButton title={line} aria-label={`${fact.name}: ${t("Find out")}`} onClick={() => card.look(line)}>
        {t("Find out")}
      </PanelButton>
    );
    return { name: fact.name, term: fact.term, value: reading === null ? "…" : ask };
  }
  const facts = (
    <div data-announce>
      <CardFacts facts={content.facts.map(show)} />
    </div>
  );
  const actions = (
    <>
      {owner && (
        <PanelButton onClick={() => select(owner[0], `${splitKey(object.key)[0]}/${owner[1]}`)}>
          {t("Open its {kind}", { kind: kindName(owner[0]) })}
        </PanelButton>
      )}
      {content.actions.map(button)}
      {linesAbout(desk.alert.commands, content.title).length > 0 && (
        <PanelButton onClick={() => desk.build(content.title)}>{t("Other commands…")}</PanelButton>
      )}
    </>
  );
  return (
    <div id="card" class={styles.card} onClickCapture={dropSecondClick} data-scrolls>
      <InspectorContext.Provider value={options}>
        <Panel
          title={content.title}
          subtitle={content.subtitle}
          term={content.term}
          icon={
            <IconButton class={styles.refresh} icon="refresh" label={t("Refresh")} onClick={() => card.refresh()} />
          }
          cause={failure && <Note level="bad">{failure}</Note>}
          facts={!failure && content.facts.length > 0 && facts}
          actions={actions}
        >
          {choices && (
            <div key={result} ref={reveal} data-announce>
              {choices.length ? <Buttons>{choices.map(button)}</Buttons> : t("There’s no earlier revision.")}
            </div>
          )}
          {result && !choices && (
            <samp
              key={result}
              ref={reveal}
              class={styles.result}
              data-failed={result.hasFailed || undefined}
              data-announce
            >
              {lastRows(result.output, RESULT_ROWS) || t("done")}
            </samp>
          )}
        </Panel>
      </InspectorContext.Provider>
    </div>
  );
}

const reveal = (element: HTMLElement | null) => element?.scrollIntoView({ block: "nearest" });
