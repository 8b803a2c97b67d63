// A workload that keeps calling a Service, and what it gets.

import type { VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { nameColor } from "../../cluster/color.ts";
import { CONNECTION_ERRORS } from "../../cluster/request-errors.ts";
import type { Result } from "../figures/browser-tab.ts";
import { nameOf, podsOf, useView } from "../figures/kit/view.ts";
import styles from "./caller.module.css";
import { Building, Cube, Floor } from "./kit/art.tsx";
import { type Outcome, Speaker } from "./visitor.tsx";

/** The shortest time between two requests. */
const CALL_MS = 500;

/** Send a request whenever the lab has changed, and return the latest result. */
function useResult(from: string | undefined, url: string): Result | undefined {
  const { lab, store } = useView();
  const [answer, setAnswer] = useState<{ url: string; result?: Result }>();
  const [isBusy, setBusy] = useState(false);
  const asked = useRef<unknown[]>([]);
  const question = [store.live, from, url];
  useLayoutEffect(() => {
    if (
      !lab ||
      !from ||
      store.connection !== "open" ||
      isBusy ||
      question.every((each, i) => each === asked.current[i])
    )
      return;
    asked.current = question;
    setBusy(true);
    lab
      .ask({ ask: "request", url, from })
      .catch(() => null)
      .then((reply) => {
        setAnswer({ url, result: (reply as { result?: Result } | null)?.result });
        setTimeout(() => setBusy(false), CALL_MS);
      });
  });
  return lab && from && !store.isPast && answer?.url === url ? answer.result : undefined;
}

export interface Call {
  app: string;
  service: string;
  url: string;
  /** Undefined while none of the app's pods is ready. */
  node?: string;
  hasFailed: boolean;
  outcome: Outcome;
}

/** Keep calling a Service from one of an app's pods. Without an app, there's no call. */
export function useCall(app: string | undefined, service: string): Call | undefined {
  const { store } = useView();
  const pod = app ? podsOf(store, app).find(({ ready }) => ready) : undefined;
  const url = `http://${nameOf(service)}/`;
  const result = useResult(pod?.key, url);
  if (!app) return undefined;
  const hasFailed = Boolean(result && (!result.code || result.code >= 400));
  const text = !result ? "" : result.code ? `${result.code} ${result.phrase}` : CONNECTION_ERRORS[result.trouble]();
  return { app, service, url, node: pod?.node, hasFailed, outcome: { text, level: hasFailed ? "bad" : "ok" } };
}

export const Caller = ({ call: { app, url, node, outcome } }: { call: Call }): VNode => (
  <Speaker
    names={[`pod/${app}`]}
    end="caller"
    outcome={outcome}
    figure={
      <Building class={styles.node}>
        <Floor office={node}>
          <Cube end="calling pod" status={node ? "ok" : "gone"} color={nameColor(app)} />
        </Floor>
      </Building>
    }
  >
    <span>
      <b>{app}</b> → <code>{url}</code>
    </span>
  </Speaker>
);
