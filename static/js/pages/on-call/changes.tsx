// The changes that the graph marks, newest first: the learner's own, and the ones from before the alert.

import type { VNode } from "preact";
import { lasting, t } from "../../words.js";
import { buttonWords } from "./button-words.ts";
import { sinceAlert } from "./clock.ts";
import type { Desk } from "./desk.ts";
import graphStyles from "./graph.module.css";
import styles from "./on-call.module.css";
import { objectName, selectionOf } from "./suspects.ts";

export function Changes({ desk }: { desk: Desk }): VNode {
  const { changes, own_changes: own, opened_at: openedAt } = desk.investigation.state;
  return (
    <div id="changes" class={styles.panel}>
      <p>{t("Not every change is to blame, and hand edits aren’t always logged.")}</p>
      <ul class={graphStyles.changes}>
        {own.toReversed().map(({ key, text, at, rewound }) => (
          <li key={key}>
            <div data-marker="own">
              <b data-label=" " />
              {buttonWords(text) ?? <code>{text}</code>}
              <small>
                {t("You")} · {sinceAlert(at + rewound, openedAt)}
              </small>
            </div>
          </li>
        ))}
        {changes
          .toSorted((a, b) => a.at - b.at)
          .map(({ object, at, by }, index) => (
            <li key={`${object} ${at}`}>
              <button type="button" data-marker="change" onClick={() => desk.select(selectionOf(object))}>
                <b data-label={index + 1} />
                <strong>{objectName(object)}</strong>
                <small>
                  {by && `${by} · `}
                  {t("{time} earlier", { time: lasting(openedAt - at) })}
                </small>
              </button>
            </li>
          ))
          .toReversed()}
      </ul>
    </div>
  );
}
