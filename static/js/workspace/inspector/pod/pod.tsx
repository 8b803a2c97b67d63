// The panel for a pod.

import type { VNode } from "preact";
import { appColor } from "../../../cluster/color.ts";
import { problemsOf } from "../../../cluster/problems.js";
import { commas } from "../../../cluster/sentence.tsx";
import { statusWord } from "../../../cluster/status.ts";
import { explained } from "../../../cluster/terms.tsx";
import type { PodRow } from "../../../core/rows.ts";
import { namespaceFlag, splitKey } from "../../../state/commands.js";
import { whyNotScheduled } from "../../../cluster/scheduling.js";
import { copyText } from "../../../ui/clipboard.ts";
import { say } from "../../../ui/notice.ts";
import { moment, quantity, t } from "../../../words.js";
import { ActionButton, PanelButton } from "../buttons.tsx";
import { FACTS, chosenLabels, labelsOf } from "../card-facts.tsx";
import { type Target, useDetail, useInspector } from "../context.ts";
import { Calls } from "../network/calls.tsx";
import { Fact, Facts, Fold, KindLink, type Level, Link, Note, Status } from "../parts.tsx";
import { POD_LEVELS, PodIcon } from "../pod-tiles.tsx";
import { ResourcePanel } from "../resource-panel.tsx";
import { GuessesFold } from "../workload/guesses.tsx";
import { explainPod } from "./causes.ts";
import { ContainerButtons, ContainerFold, Volumes, isContainerRunning } from "./container.tsx";
import { Placement, WhyPending } from "./placement.tsx";
import styles from "./pod.module.css";
import type { PodInside } from "./types.ts";

interface Detail {
  inside: PodInside;
  /** The NetworkPolicies that select it, by direction. */
  isolated: Partial<Record<"Ingress" | "Egress", string[]>>;
}

export function PodPanel({ kind, id }: Target): VNode {
  const { store, actions } = useInspector();
  const { inside } = useDetail<Detail>();
  const row = store.table("pod")[id] as PodRow | undefined;
  const [ns, name] = splitKey(id);
  const status = row ? row.state : "ok";
  const { node, status: reported } = row ?? inside ?? {};
  const containers = inside?.containers ?? [];
  const main =
    containers.find(({ name }) => name === inside?.progress.container) ?? containers.find(({ role }) => role === "app");
  const hasProcess = inside ? containers.some(isContainerRunning) : row?.runs;
  return (
    <ResourcePanel
      kind={kind}
      id={id}
      term="pod"
      icon={<PodIcon status={status} color={row && appColor(store, row)} />}
      status={
        reported && (
          <Status level={POD_LEVELS[status]}>
            {reported === "Running" || status === "ghost" || status === "orphan" ? statusWord(status) : reported}
          </Status>
        )
      }
      progress={
        inside?.progress.step && ["start", "unready", "bad"].includes(status) && <Startup progress={inside.progress} />
      }
      cause={!store.isProtected && <Cause id={id} row={row} level={POD_LEVELS[status]} />}
      facts={[
        { ...FACTS.labels(), value: row && chosenLabels(labelsOf(row.labels)) },
        { ...FACTS.port(), value: row?.ports.map(String) },
      ]}
      actions={
        <>
          <ActionButton
            danger
            term="delete-pod"
            label={t("Delete pod")}
            command={`kubectl delete pod ${name}${namespaceFlag(ns)}`}
            body={{ do: "delete-pod", pod: id }}
          />
          {inside && main && <ContainerButtons pod={inside} container={main} />}
        </>
      }
      more={
        <>
          <ActionButton
            danger
            term="kill-container"
            disabled={!hasProcess}
            label={t("Kill a container")}
            command={`kill-container ${name}`}
            body={{ do: "kill-container", pod: id, container: "" }}
          />
          {hasProcess && !store.isProtected && (
            <PanelButton onClick={() => actions.trace({ from: id })}>{t("Send a request from this pod")}</PanelButton>
          )}
          <PanelButton
            onClick={({ currentTarget }) => copyName(currentTarget.closest("section")!.querySelector("h2")!)}
          >
            {t("Copy name")}
          </PanelButton>
        </>
      }
      about={
        inside?.is_static &&
        t(
          "This is a static pod: the kubelet on {node} runs it from a file. Deleting it only removes its copy in the API, which the kubelet recreates.",
          { node: inside.node },
        )
      }
      details={<PodFacts ns={ns} row={row} />}
    >
      {inside?.containers.map((container) => (
        <ContainerFold key={container.name} pod={inside} container={container} />
      ))}
      {inside && <Volumes volumes={inside.volumes} />}
      <GuessesFold kind="Pod" id={id} />
      <Calls />
      {node && !store.isProtected && !store.isPast && (
        <Fold name="placement" title={t("Why on {node}?", { node })}>
          <Placement store={store} pod={id} />
        </Fold>
      )}
    </ResourcePanel>
  );
}

async function copyName(title: HTMLElement): Promise<void> {
  if (await copyText(title)) say(t("Copied: {text}", { text: title.textContent! }));
}

function Cause({ id, row, level }: { id: string; row?: PodRow; level: Level }): VNode | null {
  const { store, explains } = useInspector();
  const { inside } = useDetail<Detail>();
  if (row && !row.node && row.deleting === null) {
    const blocker = !row.scheduler && whyNotScheduled(store);
    return blocker ? <Note level="bad">{blocker.sentence}</Note> : <WhyPending store={store} pod={id} />;
  }
  // The diagnosis above already names the cause.
  if (explains && problemsOf(store, { kind: "Pod", key: id }).length) return null;
  const [text, message] = explainPod(row, inside);
  return text ? (
    <Note level={level}>
      <p>{explained(text)}</p>
      {message && <code>{message}</code>}
    </Note>
  ) : null;
}

function Startup({ progress: { steps, step, cause, is_stuck: isStuck } }: Pick<PodInside, "progress">): VNode {
  const labels: Record<string, string> = {
    scheduled: t("Scheduled"),
    volumes: t("Volumes"),
    init: t("Init"),
    image: t("Image"),
    started: t("Started"),
    ready: ["finishing", "failed"].includes(cause) ? t("Completed") : t("Ready"),
  };
  const words = { done: t("done"), now: t("in progress"), stuck: t("stuck"), ahead: t("not reached") };
  const current = steps.indexOf(step);
  return (
    <ol class={styles.steps} aria-label={t("Startup progress")}>
      {steps.map((name, i) => {
        const state = i < current ? "done" : i > current ? "ahead" : isStuck ? "stuck" : "now";
        return (
          <li data-state={state}>
            {labels[name]}
            <span class="unseen">: {words[state]}</span>
          </li>
        );
      })}
    </ol>
  );
}

function PodFacts({ ns, row }: { ns: string; row?: PodRow }): VNode {
  const { inside, isolated } = useDetail<Detail>();
  const { node, ip } = row ?? inside ?? {};
  const [ownerKind, owner] = splitKey(row?.owner ?? "");
  const owners =
    inside?.owners ?? (owner ? [{ kind: ownerKind, key: ownerKind === "Node" ? owner : `${ns}/${owner}` }] : []);
  const allowed = (policies?: string[]) =>
    policies && t("only traffic allowed by NetworkPolicy {names}", { names: policies.join(", ") });
  return (
    <Facts>
      <Fact name={t("Owner")} term="owner">
        {owners.length
          ? owners.map((each) => (
              <p>
                <KindLink to={each} />
              </p>
            ))
          : t("none, so nothing will replace this pod")}
      </Fact>
      <Fact name={t("Node")} term="node">
        {node ? <Link kind="Node" id={node} /> : t("none yet")}
      </Fact>
      <Fact name={t("IP address")}>
        {ip}
        {inside?.host_network && ` · ${t("the node’s own address")}`}
      </Fact>
      <Fact name={t("Endpoint of")} term="endpoint">
        {row &&
          (row.services.length ? commas(row.services.map((key) => <Link kind="Service" id={key} />)) : t("no Service"))}
      </Fact>
      <Fact name="ServiceAccount">
        {inside?.service_account && <Link kind="ServiceAccount" id={`${ns}/${inside.service_account}`} />}
      </Fact>
      <Fact name={t("Inbound")}>{allowed(isolated?.Ingress)}</Fact>
      <Fact name={t("Outbound")}>{allowed(isolated?.Egress)}</Fact>
      <Fact name={t("Requests")} term="requested">
        {row && `${row.cpu}m CPU · ${quantity(row.memory)}`}
      </Fact>
      <Fact name={t("Restarts")} term="restarts">
        {row?.restarts}
      </Fact>
      <Fact name={t("Created")}>{row && moment(row.created)}</Fact>
    </Facts>
  );
}
