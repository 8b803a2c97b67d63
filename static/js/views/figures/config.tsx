// The `config` figure: one key of a ConfigMap, the value that each pod holds, and how the pod got it.

import type { VNode } from "preact";
import { wrappable } from "../../cluster/labels.tsx";
import { nameSuffix } from "../../cluster/status.ts";
import type { Rows } from "../../core/rows.ts";
import { between, lasting, span, t } from "../../words.js";
import styles from "./config.module.css";
import { Glyph } from "./kit/glyph.tsx";
import { Card, Chip, Columns, Note, Restarts, Row, Title } from "./kit/parts.tsx";
import { Pod } from "./kit/pod.tsx";
import { type FigureProps, percent, podsOf, useView } from "./kit/view.ts";

export const topics = ["config"];

const PODS_SHOWN = 4;
const MINUTE_MS = 60_000;
/** The longest that a kubelet waits between two syncs. */
const SYNC_MS = 90_000;

type Copy = Omit<Rows["config"]["copies"][number], "from" | "key">;

export default function ConfigFigure({ words: [name, key, ...apps] }: FigureProps): VNode | null {
  const { store, explains } = useView();
  // Before the table arrives, the ConfigMap would seem to be missing.
  if (!Object.keys(store.table("config")).length) return null;
  const source = store.table("config")[`ConfigMap/default/${name}`];
  const value: string | undefined = source?.data[key];
  const holders = apps
    .flatMap((app) => podsOf(store, app))
    .filter((pod) => pod.deleting === null)
    .slice(-PODS_SHOWN)
    .map((pod) => {
      const row: Rows["config"] | undefined = store.table("config")[`Pod/${pod.key}`];
      const literal = row?.literals?.[key];
      // A variable whose key is gone has no source.
      const copy: Copy | undefined = literal
        ? { how: "literal", at: key, value: literal }
        : row?.copies.find((each) => (each.from === name || !each.from) && each.key === key);
      return { pod, row, copy, isStale: Boolean(copy) && copy?.value !== value && !(literal && value === undefined) };
    });
  // Which copies are cut off may be the question, until a change has answered it.
  const isUndecided =
    !explains && !holders.some(({ isStale }) => isStale) && holders.some(({ copy }) => copy && copy.how !== "folder");
  return (
    <div class={styles.config}>
      <Card
        {...(source ? { object: ["ConfigMap", `default/${name}`] } : { names: [`configmap/${name}`] })}
        isVacant={!source}
      >
        <Title icon={<Glyph name="file" />} kind="ConfigMap" name={name}>
          {source ? (
            <Row>
              <code>{key}</code> <Value value={value} />
            </Row>
          ) : (
            <Note>{t("Not created yet")}</Note>
          )}
        </Title>
      </Card>
      <Columns>
        {holders.map(({ pod, row, copy, isStale }) => (
          <div key={pod.key} class={styles.holder}>
            <Link copy={copy} coming={isStale ? value : undefined} isUndecided={isUndecided} />
            <Pod
              pod={pod}
              form="open"
              name={pod.owner ? pod.app : pod.name}
              detail={pod.owner && nameSuffix(pod.name, pod.app)}
            >
              <div class={styles.copy} data-how={copy?.how}>
                {copy && <Place copy={copy} name={key} />}
                <Value value={copy?.value} isStale={isStale} />
              </div>
              {pod.restarts ? <Restarts count={pod.restarts} /> : row && <Uptime started={row.started} />}
            </Pod>
          </div>
        ))}
      </Columns>
    </div>
  );
}

/** A mounted folder has a pipe, down which a new value moves. Any other copy was cut off when its container started. */
function Link({ copy, coming, isUndecided }: { copy?: Copy; coming?: string; isUndecided: boolean }): VNode {
  const view = useView();
  if (!copy || copy.how === "literal") return <div />;
  if (isUndecided) return <div class={styles.unknown} />;
  if (copy.how !== "folder")
    return (
      <div class={styles.cord} data-link="cut">
        <span>
          <Glyph name="scissors" /> <Note>{t("copied at start")}</Note>
        </span>
      </div>
    );
  const left = coming !== undefined && copy.refreshes_at ? between(view.now, copy.refreshes_at) : undefined;
  return (
    <div class={styles.pipe} data-link="connected" style={{ "--filled": percent(1 - (left ?? 0) / SYNC_MS) }}>
      {left === undefined ? (
        <Note>{view.explains ? t("kept in sync") : t("mounted")}</Note>
      ) : (
        <Chip class={styles.value}>
          <b>{wrappable(coming!)}</b> <span>{t("in {span}", { span: span(left) })}</span>
        </Chip>
      )}
    </div>
  );
}

function Place({ copy: { how, at }, name }: { copy: Copy; name: string }): VNode {
  const kind = {
    literal: t("Set in the manifest"),
    variable: t("Variable"),
    folder: t("Mounted folder"),
    "sub-path": t("subPath file"),
  }[how];
  return (
    <>
      <Note>
        <b>{kind}</b>
      </Note>{" "}
      {at !== name && <Note>{wrappable(at)}</Note>}
    </>
  );
}

function Value({ value, isStale }: { value?: string; isStale?: boolean }): VNode {
  if (value === undefined) return <Chip isVacant>{t("not set")}</Chip>;
  return (
    <Chip class={styles.value} level={isStale && "warn"}>
      <b>{wrappable(value)}</b> {isStale && <span>{t("Old value")}</span>}
    </Chip>
  );
}

function Uptime({ started }: { started: number }): VNode {
  const ms = between(started, useView().now);
  return <Note>{t("Up for {span}", { span: lasting(ms < MINUTE_MS ? ms : ms - (ms % MINUTE_MS)) })}</Note>;
}
