// The question that ends an alert.

import type { VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { phone } from "../../core/screen.ts";
import { Button } from "../../ui/button.tsx";
import { t } from "../../words.js";
import type { Desk } from "./desk.ts";
import shared from "./on-call.module.css";
import { dropSecondClick } from "./panels.tsx";
import styles from "./question.module.css";
import { objectName } from "./suspects.ts";
import type { Alert } from "./types.ts";

export const faultsOf = ({ faults }: Alert, object: string): Alert["faults"][string] =>
  faults[object.split("/")[0]] ?? [];

export function Question({ desk, alert }: { desk: Desk; alert: Alert }): VNode {
  const { object, fault } = desk.diagnosis;
  const setChoice = (choice: { object: string; fault: string }) => Object.assign(desk.diagnosis, choice);
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => heading.current!.focus(), [object]);
  return (
    <div id="question" class={styles.question} onClickCapture={dropSecondClick}>
      <div class={shared.panel}>
        <h2 ref={heading} tabIndex={-1} data-announce={Boolean(object) || undefined}>
          {object ? t("What was wrong with {object}?", { object: objectName(object) }) : t("Where was the fault?")}
        </h2>
        <div class={styles.choices} data-long={Boolean(object) || undefined}>
          {object
            ? faultsOf(alert, object).map(({ key, text }) => (
                <Button key={key} aria-pressed={key === fault} onClick={() => setChoice({ object, fault: key })}>
                  {text.replaceAll("`", "")}
                </Button>
              ))
            : alert.suspects.map((each) => (
                <Button key={each} onClick={() => setChoice({ object: each, fault: "" })}>
                  {objectName(each)}
                </Button>
              ))}
        </div>
      </div>
      <footer class={shared.footer}>
        <small>
          {alert.assignment_url
            ? t("This hands in your cluster too, so finish your repair first.")
            : t("You get one try.")}
        </small>
        {object && <Button onClick={() => setChoice({ object: "", fault: "" })}>{t("Back")}</Button>}
        {!object && <Button onClick={() => desk.submit()}>{t("I don’t know")}</Button>}
        {object && !phone.matches && <Submit desk={desk} />}
      </footer>
    </div>
  );
}

/** On a phone, it takes the place of Explain it, so a double tap there mustn't submit. */
export function Submit({ desk }: { desk: Desk }): VNode {
  return (
    <Button look="filled" disabled={!desk.diagnosis.fault} onClick={({ detail }) => detail < 2 && desk.submit()}>
      {t("Submit")}
    </Button>
  );
}
