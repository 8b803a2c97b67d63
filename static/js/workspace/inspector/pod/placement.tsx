// Why a pod is on its node, or on none. The lab is queried for as long as one of these is drawn.

import type { VNode } from "preact";
import { withCode } from "../../../cluster/problems.js";
import { describeRejection } from "../../../cluster/rejection-wording.ts";
import type { Store } from "../../../core/lab.ts";
import { because, many, moment, number, t } from "../../../words.js";
import { Fold, Hint, Omitted } from "../parts.tsx";
import styles from "./pod.module.css";

/** A group with more nodes than this shows a count instead of their names. */
const NAMES_MAX = 4;

/** simulation/lab/inspect/placement.py builds this. Each state has only the fields that it needs. */
interface Answer
  extends
    Record<"state" | "node" | "nominated" | "scheduler" | "client" | "decisive", string>,
    Record<"at" | "nodes" | "visited" | "fitting" | "tied", number> {
  rejections: { nodes: string[]; count: number; reasons: { key: string; params: { taint?: string } }[] }[];
  /** By node, best first, and then by plugin. */
  scores: Record<string, Record<string, number>>;
}

interface Props {
  store: Store;
  pod: string;
}

function withAnswer({ store, pod }: Props, draw: (answer: Answer) => VNode): VNode | null {
  if (store.isPast) return null;
  const { answer, refusal } = store.verdictsFor(pod);
  return (
    <div class={styles.placement} data-placement>
      {answer && !refusal ? draw(answer as Answer) : <Hint>{refusal ? because(refusal) : t("Loading…")}</Hint>}
    </div>
  );
}

export const WhyPending = (props: Props): VNode | null =>
  withAnswer(props, (answer) => (
    <>
      <p>{withCode(pendingSummary(answer))}</p>
      {answer.state === "pending" && !answer.fitting && <Rejections {...answer} />}
    </>
  ));

export const Placement = (props: Props): VNode | null =>
  withAnswer(props, (answer) =>
    answer.state === "decided" ? <Decision {...answer} /> : <p>{withCode(withoutDecision(answer))}</p>,
  );

function pendingSummary({ state, node, nodes, fitting, nominated, scheduler }: Answer): string {
  if (state === "gated") return t("The scheduler ignores this pod until its `schedulingGates` are removed.");
  if (state === "other-scheduler")
    return t("This pod is waiting for a scheduler named `{scheduler}`, so the default scheduler ignores it.", {
      scheduler,
    });
  if (state !== "pending") return t("The scheduler has since chosen {node} for this pod.", { node });
  if (fitting)
    return many(
      "{n} node can take this pod now. It’s waiting for the scheduler’s next attempt.",
      "{n} nodes can take this pod now. It’s waiting for the scheduler’s next attempt.",
      fitting,
    );
  if (nominated)
    return t("The scheduler is evicting lower-priority pods from {node} to make room for this pod.", {
      node: nominated,
    });
  return many("The only node rejects this pod:", "All {n} nodes reject this pod:", nodes);
}

/** Control plane and entry nodes come last, because they're rarely the thing to fix. */
function Rejections({ rejections, visited, fitting }: Answer): VNode {
  const rank = ({ reasons }: Answer["rejections"][number]) =>
    Number(reasons.some(({ params }) => params.taint?.startsWith("node-role.kubernetes.io/")));
  return (
    <>
      <ul class={styles.rejections}>
        {rejections
          .toSorted((a, b) => rank(a) - rank(b))
          .map(({ nodes, count, reasons }) => (
            <li key={nodes[0]}>
              <b>
                {count > NAMES_MAX
                  ? t("{n} nodes, such as {node}", { n: number(count), node: nodes[0] })
                  : nodes.join(", ")}
              </b>
              {reasons.map((reason) => (
                <Hint>{withCode(describeRejection(reason)[0])}</Hint>
              ))}
            </li>
          ))}
      </ul>
      <Omitted count={visited - fitting - rejections.reduce((sum, { count }) => sum + count, 0)} />
    </>
  );
}

function withoutDecision({ state, node, client }: Answer): string {
  const answer = { node, client };
  return (
    {
      bound: t(
        "`{client}` chose {node} and posted a Binding from outside the lab. The default scheduler wasn’t involved, so there are no scores.",
        answer,
      ),
      direct: t("The pod’s manifest sets `nodeName: {node}`, so it skipped the scheduler.", answer),
      forgotten: t("The lab keeps only a limited number of scheduling decisions, and it doesn’t have this one."),
      preset: t(
        "This pod was put on {node} when the lab was set up. Create or replace a pod to see how the scheduler chooses.",
        answer,
      ),
      static: t(
        "This is a static pod. The kubelet on {node} runs it from a file, so the scheduler isn’t involved.",
        answer,
      ),
    }[state] ?? t("Loading…")
  );
}

/** Return each scoring plugin's label, and what it means to win on it. */
const plugins = (): Record<string, [string, string]> => ({
  NodeResourcesFit: [t("Free resources"), t("it had more unrequested CPU and memory")],
  PodTopologySpread: [t("Spreading"), t("it spread the app’s pods more evenly")],
  NodeResourcesBalancedAllocation: [t("Resource balance"), t("its CPU and memory requests stayed better balanced")],
  ImageLocality: [t("Cached image"), t("it already had the image")],
  NodeAffinity: [t("Node affinity"), t("it better matched the pod’s preferred node affinity")],
  InterPodAffinity: [t("Pod affinity"), t("it better matched the affinity preferences between pods")],
  TaintToleration: [t("Taints"), t("it had fewer PreferNoSchedule taints")],
});

function Decision(answer: Answer): VNode {
  const { at, nodes, visited, fitting } = answer;
  return (
    <>
      <p>{decisionSummary(answer)}</p>
      {fitting > 1 && <Scores {...answer} />}
      <Hint>
        {t("This is what the scheduler saw {moment}.", { moment: moment(at) })}{" "}
        {visited < nodes &&
          t("In a large cluster, it stops looking once enough nodes fit, so it checked {visited} of {nodes}.", {
            visited: number(visited),
            nodes: number(nodes),
          })}
      </Hint>
      {visited > fitting && (
        <Fold
          name="rejections"
          title={many("{n} node was rejected", "{n} nodes were rejected", visited - fitting)}
          isUrgent={fitting === 1}
        >
          <Rejections {...answer} />
        </Fold>
      )}
    </>
  );
}

function decisionSummary({ node, visited, fitting, tied, decisive, scores: all }: Answer): string {
  const params = {
    node,
    visited: number(visited),
    fitting: number(fitting),
    tied: number(tied),
    rival: Object.keys(all)[1],
  };
  if (fitting === 1) return t("{node} was the only node that could take this pod.", params);
  const choice =
    tied > 1
      ? t("{tied} of them tied for the best score, and the scheduler picked {node} at random.", params)
      : t("{node} beat {rival}, mainly because {reason}.", { ...params, reason: plugins()[decisive][1] });
  return `${t("{fitting} of {visited} nodes could take this pod.", params)} ${choice}`;
}

/** Plugins that gave every node the same score share one row. */
function Scores({ scores }: Answer): VNode {
  const columns = Object.values(scores);
  const names = Object.keys(plugins()).filter((name) => name in columns[0]);
  const differing = names.filter((name) => columns.some((points) => points[name] !== columns[0][name]));
  const row = (label: string, summed: string[]) => (
    <tr>
      <th scope="row" title={summed.join(", ")}>
        {label}
      </th>
      {columns.map((points) => (
        <td>{summed.reduce((sum, name) => sum + points[name], 0)}</td>
      ))}
    </tr>
  );
  return (
    <table class={styles.scores}>
      <thead>
        <tr>
          {[t("Score"), ...Object.keys(scores)].map((heading) => (
            <th scope="col">{heading}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {differing.map((name) => row(plugins()[name][0], [name]))}
        {differing.length > 0 &&
          row(
            t("Same for all"),
            names.filter((name) => !differing.includes(name)),
          )}
        {row(t("Total"), names)}
      </tbody>
    </table>
  );
}
