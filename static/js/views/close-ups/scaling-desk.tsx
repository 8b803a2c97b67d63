// The autoscaler in the control plane: its formula, and the number that it sets.

import type { VNode } from "preact";
import { describeAssumption } from "../../cluster/autoscaling.ts";
import { t } from "../../words.js";
import { Thing } from "../figures/kit/parts.tsx";
import { nameOf, useView } from "../figures/kit/view.ts";
import { Board } from "./kit/art.tsx";
import { Office } from "./kit/office.tsx";
import styles from "./scaling-desk.module.css";
import { decimal, type Metric, resultOf, type Scaling, statusOf } from "./scaling-model.ts";

/** The autoscaler, and the Deployment whose number it sets. */
export function Desk(props: { scaling: Scaling; metric: Metric; showsSpec: boolean }): VNode {
  const [{ key, autoscaler, wanted, needed, ready }, { sum }] = [props.scaling, props.metric];
  const { min = 0, max = wanted } = autoscaler ?? {};
  return (
    <Office class={styles.office}>
      <Thing class={styles.reading} data-term="autoscaler" data-off={!autoscaler || undefined}>
        <b>{t("Autoscaler")}</b>
        {!autoscaler && <span>{t("Off")}</span>}
        {autoscaler && (
          <Wait heldUntil={autoscaler.held_until} isHeld={(sum?.replicas ?? wanted) < wanted && wanted > min} />
        )}
      </Thing>
      <Board names={[`deployment/${nameOf(key)}`]} class={styles.workload}>
        <b>{nameOf(key)}</b>
        {props.showsSpec && (
          <code data-term="replicas" data-wanted>
            replicas: {wanted}
          </code>
        )}
        {autoscaler && (
          <span class={styles.count}>
            <span>{t("Needs")}</span> <b>{needed}</b>
          </span>
        )}
        <span class={styles.count}>
          <span>{t("Ready")}</span> <b data-level={ready < needed ? "warn" : undefined}>{ready}</b>
        </span>
        {autoscaler && (
          <span class={styles.range}>
            <span>{t("min {n}", { n: min })}</span> <span>{t("max {n}", { n: max })}</span>
          </span>
        )}
      </Board>
    </Office>
  );
}

function Wait({ heldUntil, isHeld }: { heldUntil: number | null; isHeld: boolean }): VNode | null {
  const view = useView();
  const seconds = isHeld && heldUntil ? Math.ceil((heldUntil - view.now) / 1000) : 0;
  const time = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
  return seconds > 0 ? <small>{t("scales down in {time}", { time })}</small> : null;
}

export function Formula(props: { scaling: Scaling; metric: Metric; isBrief: boolean }): VNode {
  const { scaling, metric, isBrief } = props;
  const { sum, label, format, formatSum = format, fromSum } = metric;
  const result = sum && !sum.trouble && resultOf(sum, scaling.autoscaler!.min);
  const hasAssumption = result && sum.used !== sum.measured;
  // A brief formula has no room to explain why its average differs from the headline's.
  const showsTerms = result && !(isBrief && hasAssumption);
  const term = (value: string | number, caption: string, color?: string) => (
    <span>
      <b style={{ color }}>{value}</b> <small>{caption}</small>
    </span>
  );
  return (
    <Thing names={["formula"]} class={styles.formula} data-brief={isBrief || undefined}>
      {showsTerms && (
        <div>
          {term(sum.pods, t("pods"))}×{term(formatSum(fromSum(sum.used)), isBrief ? t("average") : label)}÷
          {term(formatSum(fromSum(sum.target)), t("target"), "var(--raft)")}=
          {result.adjustment && <>{term(decimal(sum.exact), result.adjustment)}→</>}
          <span>
            <b data-needed>{result.replicas}</b> <small>{isBrief ? t("pods") : t("needed")}</small>
          </span>
        </div>
      )}
      {hasAssumption ? (
        <p>{describeAssumption(sum)}</p>
      ) : (
        !(isBrief && result) && (
          <p>
            <Status scaling={scaling} metric={metric} />
          </p>
        )
      )}
    </Thing>
  );
}

function Status({ scaling, metric }: { scaling: Scaling; metric: Metric }): VNode {
  const { now, explains } = useView();
  return <>{statusOf(scaling, metric.sum, now, explains)}</>;
}
