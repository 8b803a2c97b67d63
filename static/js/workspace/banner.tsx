// Reports a problem with the connection or the lab, and offers the way out of it.

import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Lab } from "../core/lab.ts";
import { say } from "../ui/notice.ts";
import { Button } from "../ui/button.tsx";
import { because, many, t } from "../words.js";
import { report } from "./tools.tsx";

function labProblem(lab: Lab): string {
  const { store } = lab;
  if (store.connection === "gone") return because(store.closedFor ?? { key: "lab-gone" });
  if (store.trouble) return because(store.trouble);
  if (store.connection === "lost" || (store.isUnheard && !navigator.onLine)) {
    const held =
      lab.inputs.pending &&
      many(
        "{n} command will be sent when you reconnect.",
        "{n} commands will be sent when you reconnect.",
        lab.inputs.pending,
      );
    return [t("Connection lost. Reconnecting…"), held].filter(Boolean).join(" ");
  }
  if (store.isUnheard) return t("ClusterLab’s server isn’t responding. Your accepted changes are saved.");
  return store.commands.heldFor ? because(store.commands.heldFor) : "";
}

interface Props {
  lab: Lab;
  /** The page's own problem, which shows if the lab has none. */
  message?: string;
  /** What to offer once the lab no longer exists. */
  whenGone?: ComponentChildren;
}

export function Banner({ lab, message, whenGone }: Props): VNode {
  const { store } = lab;
  const problem = labProblem(lab);
  const hadProblem = useRef(false);
  useLayoutEffect(() => {
    if (hadProblem.current && !problem && store.connection === "open") say(t("Reconnected."));
    hadProblem.current = Boolean(problem);
  }, [problem]);
  useLayoutEffect(() => {
    if (lab.refusal) report(lab.refusal);
  }, [lab.refusal]);
  const mayResume = store.trouble?.key === "lab-stopped" && store.role === "owner";
  return (
    <p id="banner" data-announce hidden={!problem && !message}>
      {problem || message}
      {store.connection === "gone"
        ? !store.closedFor && whenGone
        : mayResume && (
            <Button onClick={() => lab.order({ restart: true }).catch(report)}>
              {t("Resume from the last checkpoint")}
            </Button>
          )}
    </p>
  );
}
