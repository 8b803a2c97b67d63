// The `pod` figure: the inside of some workloads' pods, with their addresses, containers, ports and volumes.

import type { ComponentChildren, VNode } from "preact";
import type { PodRow, Tables } from "../../core/rows.ts";
import { between, span, t } from "../../words.js";
import type { SentRequest } from "./browser-tab.ts";
import { Diagram, type Wire } from "./kit/diagram.tsx";
import { Glyph } from "./kit/glyph.tsx";
import { Card, Chip, Note, Restarts, Row, Title } from "./kit/parts.tsx";
import { Pod, Tile } from "./kit/pod.tsx";
import { type FigureProps, useView } from "./kit/view.ts";
import { callWires, type Capsule, capsulesOf, type Spec } from "./pod-model.ts";
import styles from "./pod.module.css";

export const topics = ["counters", "volumes"];

const OPTIONS = ["calls", "outside", "raffle-tickets", "requests", "small", "uptime", "volumes"];
const LOCAL_HOST = /^(localhost|127\..*|\[?::1\]?)$/;
const WINNING_TICKET = 3;

export default function PodFigure({ words }: FigureProps): VNode {
  const { store } = useView();
  const capsules = words.filter((word) => !OPTIONS.includes(word)).flatMap((app) => capsulesOf(store, app));
  const sent = store.sentRequest as SentRequest | null;
  const isShown = sent?.sender
    ? words.includes("calls") && store.table("pod")[sent.sender]?.app === words[0]
    : words.includes("outside");
  const call = isShown && sent && (!sent.receiver || store.table("pod")[sent.receiver]) ? sent : null;
  const isLocal = call?.sender && (LOCAL_HOST.test(call.host) || call.receiver === call.sender);
  const mounts = words.includes("volumes") ? capsules.flatMap((capsule) => mountWires(store, capsule)) : [];
  return (
    <Diagram wires={[...(call ? callWires(call, capsules) : []), ...mounts]}>
      <div class={styles.pods} data-small={words.includes("small") || undefined}>
        {capsules.map((capsule) => (
          <OpenPod key={capsule.key} capsule={capsule} words={words}>
            {isLocal && call.sender === capsule.key && <Call call={call} />}
          </OpenPod>
        ))}
      </div>
      {call && !isLocal && <Call call={call} />}
      {words.includes("outside") && (
        <Card end="computer">
          <Title icon={<Glyph name="laptop" />} name={t("Your computer")}>
            <Note>{t("outside the cluster")}</Note>
          </Title>
        </Card>
      )}
    </Diagram>
  );
}

const volumeNames = (specs: Spec[]): string[] => [...new Set(specs.flatMap((spec) => spec.volumes))];
const folderOf = (store: Tables, pod: string, name: string) =>
  store.table("volumes")[`Pod/${pod}`]?.empty_dirs?.find((each) => each.name === name);

/** A pod's own mounts come first, because its workload's template may have changed since. */
function mountWires(store: Tables, { key, specs }: Capsule): Wire[] {
  return volumeNames(specs).flatMap((volume) => {
    const paths = folderOf(store, key, volume)?.mounts;
    return specs
      .filter((spec) => (paths ? paths[spec.name] : spec.volumes.includes(volume)))
      .map(({ name }) => ({
        from: `${key} ${name}`,
        to: `${key} volume ${volume}`,
        isStraight: true,
        label: paths && <code>{paths[name]}</code>,
      }));
  });
}

function Call({ call: { host, port, code, trouble } }: { call: SentRequest }): VNode {
  const failure =
    code >= 400
      ? `HTTP ${code}`
      : !code && ({ refused: t("Connection refused"), "no-name": t("Unknown host") }[trouble] ?? t("No response"));
  return (
    <Card end="call" class={styles.call} level={failure ? "bad" : "ok"}>
      <Row>
        <code>
          {host}:{port}
        </code>{" "}
        <Note level={failure ? "bad" : "ok"}>{failure || t("Got a response")}</Note>
      </Row>
    </Card>
  );
}

function OpenPod({
  capsule: { key, app, pod, specs },
  words,
  children,
}: {
  capsule: Capsule;
  words: string[];
  children: ComponentChildren;
}): VNode {
  const { store, actions } = useView();
  const look = {
    form: "open",
    name: `${t("Pod")} ${app}`,
    class: styles.pod,
    style: { "--containers": specs.length },
  } as const;
  const content = (
    <>
      {pod?.ip && (
        <Row names={["address"]} class={styles.address}>
          <Note>IP</Note>{" "}
          <Note>
            <b>{pod.ip}</b>
          </Note>
        </Row>
      )}
      <div class={styles.containers}>
        {specs.map((spec) => (
          <ContainerCard key={spec.name} end={`${key} ${spec.name}`} pod={pod} app={app} spec={spec} words={words} />
        ))}
      </div>
      {children}
      {words.includes("volumes") && volumeNames(specs).map((name) => <Volume key={name} pod={key} name={name} />)}
      {words.includes("raffle-tickets") && (
        <Tickets count={Math.max(0, ...Object.values(store.table("counters")[key] ?? {}))} />
      )}
    </>
  );
  if (!pod)
    return (
      <Tile {...look} names={[`pod/${app}`]} name={app} status="gone" detail={t("Pod template")}>
        {content}
      </Tile>
    );
  // A pod whose container has its own button can't be a button too.
  const hasButtons = specs.some(({ name }) => actions?.movable?.(name, app));
  return (
    <Pod
      pod={pod}
      {...look}
      detail={!words.includes("small") && pod.node}
      data-place={app}
      {...(hasButtons && { onSelect: undefined, role: "group" })}
    >
      {content}
    </Pod>
  );
}

function ContainerCard({
  end,
  pod,
  app,
  spec,
  words,
}: {
  end: string;
  pod?: PodRow;
  app: string;
  spec: Spec;
  words: string[];
}): VNode {
  const view = useView();
  // The table lists containers only for a pod that has several.
  const state = pod?.containers?.find(({ name }) => name === spec.name) ?? pod;
  const status = pod && pod.state;
  const isDown = status === "bad" && !state?.ready && !state?.started;
  const movable = status === "gone" ? undefined : view.actions?.movable?.(spec.name, app);
  return (
    <Card
      names={[`container/${spec.name}`]}
      end={end}
      class={styles.container}
      level={isDown && "bad"}
      isVacant={!state?.ready && !isDown}
      {...movable?.props}
    >
      {!words.includes("small") && !words.includes("requests") && <Note term="container">{t("Container")}</Note>}
      <b>{spec.name}</b>
      {isDown && <Note level="bad">{t("Not running")}</Note>}
      {words.includes("uptime") && (
        <>
          {state?.started ? <Note>{t("Up for {span}", { span: span(between(state.started, view.now)) })}</Note> : null}
          <Restarts count={state?.restarts} />
        </>
      )}
      {words.includes("requests") && <Note>{t("Requests {n} CPU", { n: spec.cpu / 1000 })}</Note>}
      {!["requests", "uptime", "raffle-tickets"].some((option) => words.includes(option)) &&
        spec.ports.map((port) => <Chip key={port}>{t("Port {port}", { port: String(port) })}</Chip>)}
      {movable?.buttons}
    </Card>
  );
}

function Volume({ pod, name }: { pod: string; name: string }): VNode {
  const folder = folderOf(useView().store, pod, name);
  return (
    <Card names={["volumes"]} end={`${pod} volume ${name}`} class={styles.volume}>
      <Row>
        <Glyph name="folder" />
        <Note term="volume">{t("Volume")}</Note> <b>{name}</b>{" "}
        {folder &&
          (folder.files ? (
            <Chip>
              <code>{folder.first_file}</code>
              {folder.files > 1 && ` +${folder.files - 1}`}
            </Chip>
          ) : (
            <Note>{t("Empty")}</Note>
          ))}
      </Row>
    </Card>
  );
}

/** There's a place for each ticket up to the winning one, and for the latest if it came after that. */
function Tickets({ count }: { count: number }): VNode {
  const numbers = [
    ...Array.from({ length: WINNING_TICKET }, (_, i) => i + 1),
    ...(count > WINNING_TICKET ? [count] : []),
  ];
  return (
    <Row class={styles.tickets} data-tickets>
      {numbers.map((n) => (
        <Chip key={n} isVacant={n > count} level={n === WINNING_TICKET && "warn"}>
          {n <= count && <b>{n}</b>}
        </Chip>
      ))}
      {count >= WINNING_TICKET && <Glyph name="bicycle" label={t("Bicycle")} />}
    </Row>
  );
}
