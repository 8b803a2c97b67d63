// The `manifest` figure: what a file asks for, beside what the cluster has.

import { type ComponentChildren, type VNode, Fragment } from "preact";
import type { Tables } from "../../core/rows.ts";
import type { ManifestObject } from "../../core/subject-rows.ts";
import { t } from "../../words.js";
import { Cube } from "../stage/icons.tsx";
import { Diagram } from "./kit/diagram.tsx";
import { Glyph } from "./kit/glyph.tsx";
import { Card, Note, Row, Thing, Title } from "./kit/parts.tsx";
import { Pod } from "./kit/pod.tsx";
import { Service } from "./kit/traffic.tsx";
import { type FigureProps, nameOf, percent, podsOf, useView } from "./kit/view.ts";
import { coveredFields, differences, type Field, FIELDS } from "./manifest-model.ts";
import styles from "./manifest.module.css";

export const topics = ["manifest"];

const PODS_SHOWN = 8;

export default function ManifestFigure({ words: [path, ...words] }: FigureProps): VNode {
  const { explains } = useView();
  const overlays = words.filter((word) => word !== "later");
  return overlays.length ? (
    <Overlays folder={path} overlays={overlays} />
  ) : (
    <Comparison path={path} isCovered={words.includes("later") && !explains} />
  );
}

/** Return a row's objects: null if its file has an error, and none before the table arrives. */
const objectsOf = (store: Tables, key: string): ManifestObject[] | null =>
  (store.table("manifest")[key] ?? { objects: [] }).objects;

/** Return the live object that a manifest's object refers to, with the same fields. */
function liveOf(store: Tables, { kind, ns, name }: ManifestObject): ManifestObject | undefined {
  if (kind === "Service") return store.table("service")[`${ns}/${name}`] && { kind, ns, name };
  const row = store.table("workload")[`${ns}/${kind}/${name}`];
  const template = objectsOf(store, "Live")?.find((each) => each.ns === ns && each.name === name);
  return row && { ...template, kind, ns, name, replicas: String(row.wanted), image: row.images[0] };
}

function Fields({
  object,
  only = FIELDS,
  marked = [],
}: {
  object: ManifestObject;
  only?: readonly Field[];
  marked?: Field[];
}): VNode {
  return (
    <>
      {only.map(
        (field) =>
          object[field] && (
            <code key={field} class={styles.field} data-differs={marked.includes(field) || undefined}>
              {field}: <b>{nameOf(object[field])}</b>
            </code>
          ),
      )}
    </>
  );
}

function Comparison({ path, isCovered }: { path: string; isCovered: boolean }): VNode {
  const { store } = useView();
  const inFile = objectsOf(store, `File/${path}`);
  const leftOver = (objectsOf(store, "Applied") ?? []).filter(
    ({ kind, ns, name }) => ns === "default" && !inFile?.some((each) => each.kind === kind && each.name === name),
  );
  return (
    <div class={styles.comparison}>
      <Thing names={["file"]} class={styles.paper} />
      <div class={styles.cluster} />
      <div class={styles.pair}>
        <Title icon={<Glyph name="file" />} name={path} names={["file"]} isLit={false}>
          {!inFile && <Note level="bad">{t("The file has an error")}</Note>}
        </Title>
        <code class={styles.apply}>apply</code>
        <Title icon={<Glyph name="cluster" />} name={t("Cluster")} />
      </div>
      {inFile?.map((object, i) => (
        <Pair key={i} object={object} wanted={object} isCovered={isCovered} />
      ))}
      {leftOver.map((object) => (
        <Pair key={`${object.kind} ${object.name}`} object={object} absence={inFile ? t("Not in the file") : ""} />
      ))}
    </div>
  );
}

const Sign = ({ isEqual }: { isEqual?: boolean }): VNode => (
  <b class={styles.sign} data-level={isEqual === false ? "warn" : undefined}>
    {isEqual === undefined ? "?" : isEqual ? "=" : "≠"}
  </b>
);

interface PairProps {
  object: ManifestObject;
  wanted?: ManifestObject;
  absence?: string;
  isCovered?: boolean;
}

/** An object in the file and in the cluster, field by field. */
function Pair({ object, object: { kind, ns, name }, wanted, absence, isCovered }: PairProps): VNode {
  const { store } = useView();
  const live = liveOf(store, object);
  const differing = differences(wanted, live);
  const covered = isCovered ? coveredFields(store.printed, wanted, live) : [];
  const most = Math.max(wanted?.memory_bytes ?? 0, live?.memory_bytes ?? 0);
  const side = (each: ManifestObject | undefined, field: Field) => (
    <div class={styles.value}>
      {each && <Fields object={each} only={[field]} />}
      {each &&
        field === "replicas" &&
        (each === live ? <Pods object={each} /> : <Outlines count={Number(each.replicas)} />)}
      {each?.memory && field === "memory" && differing.includes(field) && !covered.length && (
        <i style={{ width: percent(each.memory_bytes! / most) }} />
      )}
    </div>
  );
  return (
    <Thing names={kind === "Deployment" ? [`deployment/${name}`] : []} class={styles.entry}>
      <div class={styles.pair}>
        {wanted ? <Title kind={kind} name={name} /> : <Card isVacant>{absence}</Card>}
        {wanted && live && kind !== "Service" ? <i /> : <Sign isEqual={Boolean(wanted && live)} />}
        {live && kind !== "Service" ? (
          <Title object={[kind, `${ns}/${name}`]} names={[]} kind={kind} name={name} />
        ) : (
          <LiveObject object={object} live={live} />
        )}
      </div>
      {FIELDS.filter((field) => wanted?.[field] || (field === "replicas" && live?.replicas)).map((field) => {
        const isEqual = covered.includes(field) ? undefined : !differing.includes(field);
        return (
          <div key={field} class={styles.pair} data-differs={isEqual === false || undefined}>
            {side(wanted, field)}
            {live && wanted?.[field] ? <Sign isEqual={isEqual} /> : <i />}
            {isEqual === undefined ? (
              <i class={styles.cover} role="img" aria-label={t("Hidden value")} />
            ) : (
              side(live, field)
            )}
          </div>
        );
      })}
    </Thing>
  );
}

/** The pods that a file asks for. */
const Outlines = ({ count }: { count: number }): VNode => (
  <span class={styles.outlines}>
    {Array.from({ length: Math.min(count, PODS_SHOWN) }, (_, i) => (
      <Cube key={i} />
    ))}
  </span>
);

function Pods({ object: { ns, name } }: { object: ManifestObject }): VNode {
  const pods = podsOf(useView().store, name).filter((pod) => pod.ns === ns && pod.deleting === null);
  return (
    <Row class={styles.pods}>
      {pods.slice(0, PODS_SHOWN).map((pod) => (
        <Pod key={pod.key} pod={pod} form="cube" />
      ))}
    </Row>
  );
}

function LiveObject({
  object: { kind, ns, name },
  wanted,
  live,
  end,
}: {
  object: ManifestObject;
  wanted?: ManifestObject;
  live?: ManifestObject;
  end?: string;
}): VNode {
  const { store } = useView();
  if (!live)
    return (
      <Card names={[`${kind}/${name}`.toLowerCase()]} end={end} isVacant>
        {t("Not in the cluster")}
      </Card>
    );
  if (kind === "Service")
    return (
      <Service
        service={`${ns}/${name}`}
        hasKind
        badge={store.table("service")[`${ns}/${name}`].endpoints?.length === 0 && t("no endpoints")}
      />
    );
  return (
    <Card names={ns === "default" ? [`deployment/${name}`] : []} end={end} class={styles.object}>
      <Title object={[kind, `${ns}/${name}`]} names={[]} kind={kind} name={name} />
      <Fields object={live} marked={differences(wanted, live)} />
      <Pods object={live} />
    </Card>
  );
}

function Overlays({ folder, overlays }: { folder: string; overlays: string[] }): VNode {
  const { store } = useView();
  const deploymentIn = (name: string) => objectsOf(store, `Folder/${name}`)?.find(({ kind }) => kind === "Deployment");
  const base = deploymentIn(folder);
  const card = (name: string, content: ComponentChildren) => (
    <Card names={[name]} end={name} class={styles.object}>
      <Title icon={<Glyph name="folder" />} name={name} />
      {objectsOf(store, `Folder/${name}`) ? content : <Note level="bad">{t("The file has an error")}</Note>}
    </Card>
  );
  return (
    <Diagram
      turns
      class={styles.tree}
      wires={overlays.flatMap((name) => [
        { from: folder, to: name },
        { from: name, to: `live ${name}`, hasArrow: true },
      ])}
    >
      {card(
        folder,
        base && (
          <Row class={styles.base}>
            <Fields object={base} />
          </Row>
        ),
      )}
      <div class={styles.overlays}>
        {overlays.map((name) => {
          const built = deploymentIn(name);
          return (
            <Fragment key={name}>
              {card(
                name,
                built && (
                  <>
                    {built.ns !== base?.ns && (
                      <code>
                        namespace: <b>{built.ns}</b>
                      </code>
                    )}
                    <Fields object={built} only={differences(built, base)} />
                  </>
                ),
              )}
              {built ? (
                <LiveObject object={built} wanted={built} live={liveOf(store, built)} end={`live ${name}`} />
              ) : (
                <div />
              )}
            </Fragment>
          );
        })}
      </div>
    </Diagram>
  );
}
