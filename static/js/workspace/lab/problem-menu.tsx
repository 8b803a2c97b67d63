// The count of problems above the picture, and the list that it opens.

import type { VNode } from "preact";
import { explanation, nameOf } from "../../cluster/problems.js";
import type { Reason, Store } from "../../core/lab.ts";
import { Live } from "../../core/signals.ts";
import { quorumOf } from "../../core/quorum.ts";
import { isMany } from "../../cluster/size.ts";
import { captionOf } from "../../views/stage/caption/caption.ts";
import { failingRate, failingRequests } from "../../views/stage/caption/customers.ts";
import { because, many, number, RATE_MIN, t } from "../../words.js";
import styles from "./lab.module.css";
import type { LabSession, Problem } from "./session.ts";

type Row = Problem & { level: string; symptom: Reason };

export function ProblemMenu({ session, explains }: { session: LabSession; explains: boolean }): VNode | null {
  const {
    lab: { store },
    actions,
  } = session;
  const hasCaption = session.hasSidePanel && session.view === "nodes" && !session.overlay && !isMany(store);
  const problems = Object.entries<Row>(explains ? store.table("problem") : {})
    // The picture already shows a node that's down.
    .filter(([, { object }]) => !hasCaption || object.kind !== "Node")
    .sort(([a, one], [b, other]) => one.level.localeCompare(other.level) || a.localeCompare(b));
  const outage = hasCaption ? "" : outageLabel(store, problems.length);
  // During a node's outage, the caption tells the whole story, unless something else is wrong too.
  const isRecovering = Object.values(store.table("lost")).some(({ recovered }) => !recovered);
  if (
    (!problems.length && !outage) ||
    (hasCaption && isRecovering && Object.values(store.table("harm")).every(({ nodes }) => nodes.length))
  )
    return null;
  return (
    <details id="problem-list" class={styles.problems} data-menu>
      <summary data-level={outage ? "bad" : hasCaption ? "" : problems[0][1].level}>
        {outage || many("{n} problem", "{n} problems", problems.length)}
      </summary>
      <ul onClick={({ currentTarget }) => currentTarget.parentElement!.removeAttribute("open")}>
        {outage && (
          <li>
            <button type="button" onClick={() => actions.view("nodes")}>
              <b>{outage}</b>
              <span>
                {explains ? captionOf(store).happened : failingRate(store) >= RATE_MIN && failingRequests(store).text}
              </span>
            </button>
          </li>
        )}
        {problems.map(([id, problem]) => (
          <li key={id}>
            <button type="button" onClick={(event) => actions.showProblem(problem, event.detail === 0)}>
              {heading(problem)}
              <Live draw={() => explanation(problem, store.now())} />
            </button>
          </li>
        ))}
      </ul>
    </details>
  );
}

/** The cluster can't report a lost quorum, and needs a minute to notice a dead node. The page shows both right away. */
function outageLabel(store: Store, problemCount: number): string {
  if (quorumOf(store).all && !quorumOf(store).has) return t("No quorum");
  const errors = failingRate(store);
  return !problemCount && errors >= RATE_MIN ? t("{n}/s failing", { n: number(errors) }) : "";
}

/** Lead with the app, because that's what the learner knows. Then name the object at fault and its symptom. */
function heading({ app, object, symptom }: Row): VNode {
  const [namespace, , name] = app.split("/");
  const isOwn = !app || object.kind === "Pod" || app === object.key.replace("/", `/${object.kind}/`);
  return (
    <span>
      <b>{app ? `${namespace === "default" ? "" : `${namespace}/`}${name}` : nameOf(object)}</b>
      <small>
        {" "}
        · {!isOwn && `${object.kind} ${object.key.split("/").at(-1)}: `}
        {because(symptom)}
      </small>
    </span>
  );
}
