// The panel for a workload of any kind.

import type { VNode } from "preact";
import { appColor } from "../../../cluster/color.ts";
import { stalePods } from "../../../cluster/inventory.ts";
import { SCALABLE_KINDS, Scaler } from "../../../cluster/scaler.tsx";
import { isMany } from "../../../cluster/size.ts";
import { Cube } from "../../../views/stage/icons.tsx";
import { clock, number, t } from "../../../words.js";
import { ActionButton, PausedHint } from "../buttons.tsx";
import { FACTS } from "../card-facts.tsx";
import { type Target, useInspector } from "../context.ts";
import { Calls } from "../network/calls.tsx";
import { Emblem } from "../panel.tsx";
import { Fact, Facts, Fold, Hint, KindLink, type Level, Link, Row, Status } from "../parts.tsx";
import { PodTiles } from "../pod-tiles.tsx";
import { ResourcePanel } from "../resource-panel.tsx";
import { BreakRollout, ImageForm, WorkloadButtons, kubectlFor, shortImage } from "./actions.tsx";
import { Autoscaler } from "./autoscaler.tsx";
import { GuessesFold } from "./guesses.tsx";
import { type Workload, settingsOf, useWorkload } from "./model.ts";

const PURPOSES: Record<string, () => string> = {
  Deployment: () =>
    t(
      "A Deployment keeps a set number of identical pods running, and replaces them with a rollout when you change it.",
    ),
  StatefulSet: () =>
    t("A StatefulSet gives each pod a stable name and its own volumes, which the pod keeps when it’s replaced."),
  DaemonSet: () => t("A DaemonSet runs one pod on every eligible node, including nodes that join later."),
  ReplicaSet: () =>
    t("A ReplicaSet keeps a set number of identical pods running. It doesn’t update pods that already exist."),
  ReplicationController: () =>
    t("A ReplicationController keeps a set number of identical pods running. Deployments have replaced it."),
  Job: () => t("A Job runs pods until enough of them succeed, and retries the ones that fail."),
  CronJob: () => t("A CronJob creates a Job on a repeating schedule."),
};

interface Props {
  workload: Workload;
}

export function WorkloadPanel(target: Target): VNode {
  const { store, actions } = useInspector();
  const workload = useWorkload(target);
  const { kind, ns, name, rowKey, row, spec, owner, history } = workload;
  const { ports = [] } = workload.containers[0] ?? {};
  const owners = kind === "CronJob" ? history.map((job) => `Job/${job.name}`) : [`${kind}/${name}`];
  const pods = Object.entries(store.table("pod")).filter(
    ([, pod]) => pod.workload === rowKey || (pod.ns === ns && owners.includes(pod.owner)),
  );
  // A Job's pod template is immutable, and a Deployment would replace a ReplicaSet that was changed.
  const isChangeable = spec && !store.isTerminalOnly && kind !== "Job" && owner?.kind !== "Deployment";
  return (
    <ResourcePanel
      {...target}
      icon={
        <Emblem color={appColor(store, pods[0]?.[1] ?? { ns, app: name })}>
          <Cube />
        </Emblem>
      }
      status={(row || spec) && <WorkloadStatus workload={workload} />}
      cause={
        owner?.kind === "Deployment" && (
          <Hint>
            {t("The {name} Deployment controls this count, so scale the Deployment instead.", { name: owner.name })}
          </Hint>
        )
      }
      facts={[
        { ...FACTS.image(), value: workload.images },
        { ...FACTS.port(), value: spec && ports.map(({ containerPort }) => String(containerPort)) },
        { ...FACTS.settings(), value: spec && settingsOf(workload.containers[0]) },
      ]}
      actions={
        <>
          {(row || spec) && SCALABLE_KINDS.includes(kind) && (
            <Row>
              <span data-term="replicas">{t("Replicas")}</span>
              <Scaler store={store} actions={actions} row={workload} where="panel" />
            </Row>
          )}
          {isChangeable && <WorkloadButtons workload={workload} />}
        </>
      }
      more={isChangeable && kind === "Deployment" && <BreakRollout workload={workload} />}
      about={PURPOSES[kind]()}
      details={<WorkloadFacts workload={workload} />}
    >
      <PausedHint />
      {/* A large lab sends only some of its pods, and they would be mistaken for all of them. */}
      {!isMany(store) && <PodTiles keys={pods.map(([key]) => key)} />}
      <GuessesFold {...target} />
      <Autoscaler workload={rowKey} />
      {isChangeable && !store.isLocked && (
        <Fold name="image" title={t("Change image")} aside={shortImage(workload.images[0])}>
          <ImageForm workload={workload} />
        </Fold>
      )}
      {history.length > 0 && (kind === "CronJob" ? <Jobs workload={workload} /> : <Revisions workload={workload} />)}
      <Calls />
    </ResourcePanel>
  );
}

function WorkloadStatus({ workload: { kind, spec, status, row, ready, wanted } }: Props): VNode | undefined {
  const { store, explains } = useInspector();
  if (kind === "Job")
    return (
      spec && (
        <JobStatus
          conditions={(status.conditions ?? []).filter((each) => each.status === "True").map(({ type }) => type)}
        />
      )
    );
  if (kind === "CronJob")
    return (
      spec && (
        <Status level={spec.suspend ? "warn" : "ok"}>
          {spec.suspend ? t("Suspended, so it creates no Jobs") : t("Runs on schedule")}
        </Status>
      )
    );
  const total = number(wanted);
  if (row && row.updated < Math.min(wanted, row.replicas))
    return (
      <Status level={row.stuck ? "bad" : "warn"} term="rollout">
        {t("{n} of {total} updated", { n: number(row.updated), total })}
      </Status>
    );
  if (row && explains && stalePods(store, `${row.ns}/${row.kind}/${row.name}`))
    return (
      <Status level="warn" term="phase-ghost">
        {t("thinks {ready} ready", { ready: number(ready) })}
      </Status>
    );
  return (
    <Status level={!wanted ? "" : ready >= wanted ? "ok" : ready ? "warn" : "bad"}>
      {t("{n} of {total} ready", { n: number(ready), total })}
    </Status>
  );
}

function JobStatus({ conditions }: { conditions: string[] }): VNode {
  const levels: Record<string, Level> = { Complete: "ok", Failed: "bad", Suspended: "warn" };
  const word = Object.keys(levels).find((each) => conditions.includes(each)) ?? "Running";
  return <Status level={levels[word] ?? ""}>{word}</Status>;
}

function WorkloadFacts({ workload: { kind, ns, spec, status, row, owner } }: Props): VNode {
  return (
    <Facts>
      <Fact name={t("Managed by")}>
        {owner && owner.kind in PURPOSES && <KindLink to={{ kind: owner.kind, key: `${ns}/${owner.name}` }} />}
      </Fact>
      <Fact name={t("Up to date")}>{row?.updated}</Fact>
      <Fact name={t("Available")}>{row?.available}</Fact>
      <Fact name={t("Schedule")}>
        {spec?.schedule && (
          <code>
            {spec.schedule} {spec.timeZone}
          </code>
        )}
      </Fact>
      {kind === "Job" && spec && (
        <>
          <Fact name={t("Completions")}>
            {status.succeeded ?? 0} / {spec.completions ?? 1}
          </Fact>
          <Fact name={t("Failed pods")}>
            {t("{n} (backoffLimit is {limit})", { n: number(status.failed ?? 0), limit: number(spec.backoffLimit) })}
          </Fact>
        </>
      )}
    </Facts>
  );
}

function Revisions({ workload }: Props): VNode {
  return (
    <Fold name="history" title={t("Rollout history")}>
      {workload.history.map(({ revision, images, cause }, i) => (
        <Row key={revision}>
          <div>
            <b>#{revision}</b> {images.join(", ")}
            {cause && <Hint>{cause}</Hint>}
          </div>
          {i === 0 ? (
            <Hint>{t("Latest")}</Hint>
          ) : (
            <ActionButton
              label={t("Restore")}
              aria={t("Restore revision {n}", { n: revision })}
              {...kubectlFor(workload, "rollout", "undo", workload.resource, `--to-revision=${revision}`)}
            />
          )}
        </Row>
      ))}
    </Fold>
  );
}

function Jobs({ workload: { ns, history } }: Props): VNode {
  return (
    <Fold name="history" title={t("Recent Jobs")}>
      {history.map(({ name, created, conditions }) => (
        <Row key={name}>
          <div>
            <Link kind="Job" id={`${ns}/${name}`} />
            <Hint>{clock(created)}</Hint>
          </div>
          <JobStatus conditions={conditions} />
        </Row>
      ))}
    </Fold>
  );
}
