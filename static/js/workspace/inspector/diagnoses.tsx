// The problems that the engine found with an object, each with a way to fix it.

import type { VNode } from "preact";
import { isOverloaded } from "../../cluster/failures.ts";
import { nameOf, problemsOf, withCode } from "../../cluster/problems.js";
import type { Source } from "../../core/app-rows.ts";
import type { Selection, Store } from "../../core/lab.ts";
import type { Rows } from "../../core/rows.ts";
import { because, between, span, t } from "../../words.js";
import { Buttons, PanelButton } from "./buttons.tsx";
import { type Target, useInspector } from "./context.ts";
import { Note } from "./parts.tsx";

type Problem = Rows["problem"] & { fix?: Selection; retry_at: number | null };

export function Diagnoses({ kind, id }: Target): VNode {
  const { store } = useInspector();
  const workload = kind === "Pod" ? store.table("pod")[id]?.workload : id.replace("/", `/${kind}/`);
  return (
    <>
      {isOverloaded(store, workload) && (
        <Note level="bad">
          {t("{name} gets more requests than its pods can handle.", { name: workload.split("/")[2] })}
        </Note>
      )}
      <Problems kind={kind} id={id} />
    </>
  );
}

function Problems({ kind, id }: Target): VNode[] {
  const { store, actions } = useInspector();
  return (problemsOf(store, { kind, key: id }) as Problem[]).map((problem) => {
    const { fix, retry_at: retryAt } = problem;
    const text = because(problem.reason);
    const source = !store.isPast && affectedSource(store, problem);
    return (
      <Note level={problem.level === "bad" ? "bad" : "warn"} data-diagnosis>
        <p>
          {withCode(text)}
          {retryAt !== null &&
            retryAt > store.now() &&
            ` ${t("Next try in {span}.", { span: span(between(store.now(), retryAt)) })}`}
        </p>
        <Buttons>
          {fix && store.mayCommand && (
            <PanelButton onClick={() => actions.edit(fix.kind, fix.key, { ...fix, message: text.replaceAll("`", "") })}>
              {t("Edit {object}", { object: nameOf(fix) })}
            </PanelButton>
          )}
          {source && (
            <PanelButton onClick={(event) => actions.trace({ url: source.url, from: source.from }, event.detail === 0)}>
              {t("Follow the request")}
            </PanelButton>
          )}
        </Buttons>
      </Note>
    );
  });
}

/** Find a sender whose requests run into a problem. */
function affectedSource(store: Store, problem: Problem): Source | undefined {
  const apps = Object.values(store.table("app"));
  const sources = apps
    .flatMap((app) => app.fronts)
    .filter((front) => problem.service && front.service.key === problem.service)
    .flatMap((front) => front.sources)
    .filter((each) => each.url && affectedKinds(problem).includes(each.kind));
  const caller = problem.reason.params.caller ?? problem.app.split("/").pop();
  return (
    sources.find(({ object }) => object.key === problem.object.key && object.kind === problem.object.kind) ??
    sources.find(({ label }) => label === caller) ??
    sources[0]
  );
}

/** A policy may block only some kinds of senders. */
function affectedKinds({ at, reason }: Problem): string[] {
  if (at === "source" || reason.key.includes("controller")) return ["Ingress", "HTTPRoute"];
  if (at !== "policy") return ["Ingress", "HTTPRoute", "NodePort", "LoadBalancer", "Caller"];
  if (reason.key.includes("outside")) return ["NodePort", "LoadBalancer"];
  return reason.key.endsWith("port") ? ["Ingress", "HTTPRoute", "Caller"] : ["Caller"];
}
