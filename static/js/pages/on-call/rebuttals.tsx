// What the review says to a wrong answer: the output that rules it out.

import type { VNode } from "preact";
import { t } from "../../words.js";
import styles from "./review.module.css";
import { objectName } from "./suspects.ts";
import type { Answer, Rebuttal } from "./types.ts";

function introduce({ reason, object: id }: Rebuttal): string {
  const object = objectName(id);
  if (reason === "fault") return t("This shows the fault in {object}:", { object });
  if (id.startsWith("Node/")) return t("{object} was Ready when the alert began:", { object });
  if (id.startsWith("Service/")) return t("{object} had ready pods when the alert began:", { object });
  return t("All pods of {object} were ready when the alert began:", { object });
}

export function Rebuttals({ answer }: { answer: Answer }): VNode {
  const { object, others = [], unproven = [], rebuttals = [] } = answer;
  const rest = [object, ...others].filter((each) => !unproven.includes(each));
  return (
    <>
      {rest.length > 0 && t("You pointed at {objects}.", { objects: rest.map(objectName).join(", ") })}{" "}
      {unproven
        .map((id) =>
          t("{object} was at fault, but the row that you picked doesn’t show it.", { object: objectName(id) }),
        )
        .join(" ")}
      {rebuttals.map((each) => (
        <div key={each.object} class={styles.rebuttal} data-rebuttal={each.reason}>
          {introduce(each)}
          <pre tabIndex={0}>
            <span>$ {each.text}</span>
            {"\n"}
            {each.reason === "fault" ? <mark>{each.rows.join("\n").replace(/: +/g, ": ")}</mark> : each.rows.join("\n")}
          </pre>
        </div>
      ))}
    </>
  );
}
