// The calculation behind a HorizontalPodAutoscaler's latest decision.

import { Fragment, type VNode } from "preact";
import { describeAssumption } from "../../../cluster/autoscaling.ts";
import type { AutoscalerRow, MetricSum } from "../../../core/rows.ts";
import { clock, t } from "../../../words.js";
import { Buttons, PanelButton } from "../buttons.tsx";
import { useInspector } from "../context.ts";
import { Hint, Section } from "../parts.tsx";

export function Autoscaler({ workload }: { workload: string }): VNode | null {
  const { store } = useInspector();
  const row = Object.values(store.table("autoscaler")).find((each) => each.workload === workload);
  const [ns, kind, app] = workload.split("/");
  const key = `${ns}/${row?.name ?? app}`;
  const opener = kind === "Deployment" && store.selection?.kind === kind && (
    <Buttons>
      <PanelButton onClick={() => store.openCloseUp({ kind: "HorizontalPodAutoscaler", key })}>
        {t("Autoscaling")}
      </PanelButton>
    </Buttons>
  );
  if (!row) return opener || null;
  const { name, min, max, sums, next_at: nextAt } = row;
  return (
    <Section title={t("Autoscaler {name}: {min} to {max} pods", { name, min, max })} term="autoscaler" data-autoscaler>
      {sums
        .filter((sum) => !sum.trouble)
        .map((sum) => (
          <Fragment key={sum.metric}>
            <b>{formula(sum)}</b>
            {sum.used !== sum.measured && <Hint>{describeAssumption(sum)}</Hint>}
          </Fragment>
        ))}
      <Hint>
        {decision(row)}{" "}
        {nextAt !== null &&
          t("It checks every 15 s. The next check is in {n} s.", {
            n: Math.max(0, Math.ceil((nextAt - store.now()) / 1000)),
          })}
      </Hint>
      {opener}
    </Section>
  );
}

function formula({ pods, used, metric, target, exact, replicas, kept, percent }: MetricSum): string {
  const decimal = (milli: number) => Math.round(milli / 10) / 100;
  const amount = (value: number) => (percent ? `${value}%` : decimal(value));
  return t("{pods} pods × {used} {metric} ÷ {target} = {exact} → {replicas}", {
    pods,
    metric,
    used: amount(used),
    target: amount(target),
    exact: decimal(exact),
    replicas: kept ? `${replicas} (${t("no change")})` : replicas,
  });
}

function decision(row: AutoscalerRow): string {
  if (row.looked_at === null) return t("The autoscaler hasn’t checked the metrics yet.");
  if (row.trouble) return row.trouble;
  if (row.held_until)
    return t(
      "The autoscaler uses its highest recommendation from the last 5 minutes, so it won’t scale down until {time}.",
      { time: clock(row.held_until) },
    );
  if (row.limited_by === "ScaleUpLimit") return t("The autoscaler limits how many pods it adds in one step.");
  if (row.limited_by === "TooManyReplicas")
    return t("The autoscaler can’t go above its maximum of {n}.", { n: row.max });
  if (row.limited_by === "TooFewReplicas")
    return t("The autoscaler can’t go below its minimum of {n}.", { n: row.min });
  if (row.sums.some((each) => each.kept === "tolerated"))
    return t("Usage is within 10% of the target, so the autoscaler changes nothing.");
  return t("The autoscaler recommends a replica count of {n}.", { n: row.wanted });
}
