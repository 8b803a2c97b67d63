// The question that ends an alert. The learner points at an object, and then at the output that showed its fault.

import type { VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { phone } from "../../core/screen.ts";
import { Button } from "../../ui/button.tsx";
import { t } from "../../words.js";
import { sinceAlert } from "./clock.ts";
import type { Desk } from "./desk.ts";
import type { Diagnosis, Evidence } from "./diagnosis.ts";
import { listFacts, listLines, listObjects, listUnseen } from "./evidence.ts";
import shared from "./on-call.module.css";
import { dropSecondClick } from "./panels.tsx";
import styles from "./question.module.css";
import { objectName, selectionOf } from "./suspects.ts";
import type { Line } from "./types.ts";

export function Question({ desk }: { desk: Desk }): VNode {
  const { diagnosis } = desk;
  const { object, earlier, evidence } = diagnosis;
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => heading.current!.focus(), [object, earlier]);
  return (
    <div id="question" class={styles.question} onClickCapture={dropSecondClick}>
      <div class={`${shared.panel} ${styles.body}`}>
        <h2 ref={heading} tabIndex={-1} data-announce={Boolean(object) || undefined}>
          {object ? t("What was wrong with {object}?", { object: objectName(object) }) : t("Where was the fault?")}
        </h2>
        {object ? <Rows key={object} desk={desk} /> : <Objects desk={desk} />}
      </div>
      <footer class={shared.footer}>
        <small>{t("This ends the alert, so finish your repair first.")}</small>
        {evidence && diagnosis.hasRoom && <Button onClick={() => diagnosis.add()}>{t("Add another fault")}</Button>}
        {object && <Button onClick={() => diagnosis.clear()}>{t("Back")}</Button>}
        {!object && !earlier.length && <Button onClick={() => desk.submit()}>{t("I don’t know")}</Button>}
        {(object || earlier.length > 0) && !phone.matches && <Submit desk={desk} />}
      </footer>
    </div>
  );
}

/** On a phone, it takes the place of Explain it, so a double tap there mustn't submit. */
export function Submit({ desk }: { desk: Desk }): VNode {
  return (
    <Button look="filled" disabled={!desk.diagnosis.isComplete} onClick={({ detail }) => detail < 2 && desk.submit()}>
      {t("Submit")}
    </Button>
  );
}

function Objects({ desk: { diagnosis, lines } }: { desk: Desk }): VNode {
  const objects = listObjects(lines);
  return (
    <>
      {diagnosis.earlier.map((each, index) => (
        <Button
          key={index}
          class={styles.kept}
          aria-label={t("Remove {object}", { object: objectName(each.object) })}
          onClick={() => diagnosis.remove(each)}
        >
          {objectName(each.object)} ✕
        </Button>
      ))}
      {!objects.length && <p>{t("Look around first. Whatever you find appears here.")}</p>}
      {objects.length > 0 && !phone.matches && <p>{t("Select it in the diagram, or in this list.")}</p>}
      <div class={styles.objects}>
        {objects.map((id) => (
          <Button key={id} onClick={() => diagnosis.point(selectionOf(id))}>
            {objectName(id)}
          </Button>
        ))}
      </div>
    </>
  );
}

/** Return the attributes of a button that picks some evidence. */
const picks = (diagnosis: Diagnosis, { line, rows }: Evidence) => ({
  "aria-pressed": diagnosis.evidence?.line === line && diagnosis.evidence.rows.join() === rows.join(),
  onClick: () => (diagnosis.evidence = { line, rows }),
});

function Rows({ desk }: { desk: Desk }): VNode {
  const { diagnosis, lines } = desk;
  const { object } = diagnosis;
  const [wantsOutput, setWantsOutput] = useState(false);
  const [firstChange] = desk.changes;
  const facts = listFacts(lines, object, firstChange ? firstChange.at + firstChange.rewound : Infinity);
  const unseen = listUnseen(lines, object).filter(({ name }) => !facts.some((each) => each.name === name));
  const [about, others] = listLines(
    lines.filter(({ key }) => !desk.changes.some((each) => each.key === key)),
    object,
  );
  const time = (at: number) => <time>{sinceAlert(at, desk.investigation.state.opened_at)}</time>;
  return (
    <>
      <div class={styles.facts}>
        {facts.map((fact) => (
          <Button key={`${fact.name} ${fact.value}`} data-fact {...picks(diagnosis, fact)}>
            <span>{fact.name}</span>
            {Array.isArray(fact.value) ? <code>{fact.value.join("\n")}</code> : <b>{fact.value}</b>}
            {facts.some((each) => each !== fact && each.name === fact.name) && time(fact.at)}
          </Button>
        ))}
        {unseen.map(({ name, line }) => (
          <Button key={line} title={line} onClick={() => desk.look(line)}>
            {name ? `${name}: ${t("Find out")}` : t("Look at {object}", { object: objectName(object) })}
          </Button>
        ))}
      </div>
      {facts.length ? (
        <Button aria-expanded={wantsOutput} onClick={() => setWantsOutput(!wantsOutput)}>
          {t("Pick a row of output")}
        </Button>
      ) : (
        about.length + others.length > 0 && <p>{t("Pick a row of output")}</p>
      )}
      {(wantsOutput || !facts.length) &&
        [...about, ...others].map((line) => (
          <details key={line.key} class={styles.output} open={line === about[0]}>
            <summary>
              {time(line.at)} <code>{line.text}</code>
            </summary>
            <RowPicker diagnosis={diagnosis} line={line} />
          </details>
        ))}
    </>
  );
}

/** The rows are radio buttons, so the keyboard passes a long output with one Tab. */
function RowPicker({ diagnosis, line }: { diagnosis: Diagnosis; line: Line }): VNode {
  const rows = line.output.split("\n").filter((row) => row.trim());
  const [picked, setPicked] = useState(-1);
  return (
    <div role="radiogroup" aria-label={line.text} lang="en">
      {rows.map((row, index) => {
        const { "aria-pressed": isEvidence, onClick: pick } = picks(diagnosis, { line: line.key, rows: [row] });
        return (
          <label key={index}>
            <input
              type="radio"
              name={line.key}
              checked={isEvidence && (rows[picked] !== row || picked === index)}
              onChange={() => {
                setPicked(index);
                pick();
              }}
            />
            {row}
          </label>
        );
      })}
    </div>
  );
}
