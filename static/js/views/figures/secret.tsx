// The `secret` figure: a Secret, the pods that hold its value, and the ways that the value can reach a user.

import type { VNode } from "preact";
import { kindLabel, wrappable } from "../../cluster/labels.tsx";
import { classes } from "../../cluster/box.tsx";
import type { Tables } from "../../core/rows.ts";
import { t } from "../../words.js";
import { Diagram, type Wire } from "./kit/diagram.tsx";
import { Glyph } from "./kit/glyph.tsx";
import { Card, Chip, Columns, Note, Row, Title } from "./kit/parts.tsx";
import { Pod } from "./kit/pod.tsx";
import { type FigureProps, optionOf, podsOf, useView } from "./kit/view.ts";
import styles from "./secret.module.css";

export const topics = ["secret"];

const PODS_SHOWN = 4;
const ANYONE = "anyone";

/** The user is drawn in each namespace, with the permissions that they have there. */
const userIn = (namespace: string): string => (namespace === "default" ? "user" : `user ${namespace}`);

export default function SecretFigure({ words: [name, ...words] }: FigureProps): VNode | null {
  const { store, explains } = useView();
  const table = store.table("secret");
  // Before the table arrives, every Secret and permission would seem to be missing.
  if (!Object.keys(table).length) return null;
  const user = optionOf(words, "as") ?? "";
  const holders = words
    .filter((word) => word !== "later" && !word.includes("="))
    .map((word) => holderOf(store, word, name));
  const namespaces = [...new Set(holders.map(({ ns }) => ns))];
  const isAlone = namespaces.length === 1;
  const readers = table[`Secret/${namespaces[0]}/${name}`]?.readers;
  const isUndecided = words.includes("later") && !explains;
  const mayRead = user === ANYONE || readers?.includes(user);
  const wires = holders.flatMap(({ id, ns, copies }): (Wire | false)[] => {
    const rights = table[`Namespace/${ns}`];
    const isRead = rights?.read_logs.includes(user);
    // Someone who can start such a pod doesn't need its log.
    const leaks =
      copies.some((each) => each.is_logged) &&
      !isUndecided &&
      ((isRead && explains) || rights?.create_pods.includes(user));
    return [
      copies.length > 0 && { from: `secret ${ns}`, to: id, color: "var(--raft)" },
      leaks && {
        from: id,
        to: userIn(ns),
        state: "flowing",
        color: "var(--bad)",
        label: isRead && <Note level="bad">{t("Printed in the log")}</Note>,
      },
    ];
  });
  wires.push(
    { from: `secret ${namespaces[0]}`, to: "direct", state: "idle" },
    { from: "direct", to: userIn(namespaces[0]), state: mayRead ? "flowing" : "broken" },
  );
  const direct =
    user === ANYONE ? (
      <>
        <b>{t("A copy of the YAML")}</b> <Masked />{" "}
        {explains && <Note level="warn">{t("Encoded, not encrypted")}</Note>}
      </>
    ) : (
      <>
        <code>kubectl get secret</code>{" "}
        {mayRead ? <Note level="ok">{t("Allowed")}</Note> : <Note level="bad">Forbidden</Note>}
      </>
    );
  return (
    <Diagram class={styles.secret} wires={wires.map((wire) => wire && { ...wire, isStraight: true })}>
      <Columns>
        {namespaces.map((ns) => {
          const [secret, own] = [table[`Secret/${ns}/${name}`], holders.filter((each) => each.ns === ns)];
          return (
            <div key={ns} class={classes(styles.namespace, !isAlone && styles.fenced)}>
              {!isAlone && <Title kind="Namespace" name={ns} />}
              {secret && (
                <Card object={["Secret", `${ns}/${name}`]} end={`secret ${ns}`}>
                  <Title icon={<Glyph name="locked" />} kind="Secret" name={name}>
                    {isAlone && (
                      <>
                        <code>{secret.keys[0]}</code> <Masked />
                      </>
                    )}
                  </Title>
                </Card>
              )}
              {/* Until a pod looks for the Secret, an empty place for it would give away where the pod looks. */}
              {!secret && (isAlone || own.some(({ pods }) => pods.length)) && (
                <Card names={[`secret/${name}`]} isVacant>
                  {t("No Secret named {name}", { name })}
                </Card>
              )}
              <Columns class={styles.holders}>
                {own.map((holder) => (
                  <Holder key={holder.id} {...holder} />
                ))}
                {user && isAlone && secret && !isUndecided && (
                  <Card end="direct" class={styles.holder}>
                    {direct}
                  </Card>
                )}
              </Columns>
              {user && <User name={user} namespace={ns} />}
            </div>
          );
        })}
      </Columns>
    </Diagram>
  );
}

function holderOf(store: Tables, word: string, secret: string) {
  const [ns, app] = word.includes("/") ? word.split("/") : ["default", word];
  const pods = podsOf(store, app).filter((pod) => pod.ns === ns && pod.deleting === null);
  return {
    id: `app ${word}`,
    ns,
    app,
    pods,
    copies: pods.flatMap(
      ({ key }) => store.table("secret")[`Pod/${key}`]?.copies.filter((each) => each.from === secret) ?? [],
    ),
  };
}

const Masked = ({ isOld }: { isOld?: boolean }): VNode => (
  <Chip class={styles.masked} level={isOld && "warn"} label={t("Hidden value")}>
    ••••••
  </Chip>
);

function Holder({ id, app, pods, copies }: ReturnType<typeof holderOf>): VNode {
  const isOld = copies.some((each) => each.is_old);
  const stuck = pods.find((pod) => pod.state === "bad");
  return (
    <Card names={[`pod/${app}`]} end={id} class={styles.holder} isVacant={!pods.length} level={isOld && "warn"}>
      <Row class={styles.pods}>
        {pods.slice(0, PODS_SHOWN).map((pod) => (
          <Pod key={pod.key} pod={pod} names={[]} form="cube" />
        ))}
        <b>{app}</b>
      </Row>
      {stuck && <Note level="bad">{kindLabel("", stuck.status)}</Note>}
      {copies.length > 0 && (
        <>
          <code>{wrappable(copies[0].at)}</code>
          {copies.some((each) => !each.is_old) && <Masked />}
        </>
      )}
      {isOld && (
        <Row class={styles.pods}>
          <Masked isOld /> <Note level="warn">{t("Old value")}</Note>
        </Row>
      )}
    </Card>
  );
}

function User({ name, namespace }: { name: string; namespace: string }): VNode {
  const rights = useView().store.table("secret")[`Namespace/${namespace}`];
  const right = (users: string[] | undefined, text: string) =>
    users?.includes(name) ? <Note level="ok">✓ {text}</Note> : <Note>✕ {text}</Note>;
  return (
    <Card names={["user"]} end={userIn(namespace)} class={styles.user}>
      <Row>
        <Glyph name="person" />
        <b>{name === ANYONE ? t("A stranger with no cluster access") : name}</b>
      </Row>
      {name !== ANYONE && (
        <Row role="group" aria-label={namespace}>
          {right(rights?.create_pods, t("Create pods"))} {right(rights?.read_logs, t("Read logs"))}
        </Row>
      )}
    </Card>
  );
}
