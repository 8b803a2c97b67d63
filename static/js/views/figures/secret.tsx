// The `secret` figure: a Secret's value is a key that pods get copies of. A user's permissions are doors in a wall.

import type { VNode } from "preact";
import { useRef } from "preact/hooks";
import { classes } from "../../cluster/box.tsx";
import { kindLabel } from "../../cluster/labels.tsx";
import type { Tables } from "../../core/rows.ts";
import { t } from "../../words.js";
import { leakedValue, outputsOf, secretValue } from "./evidence.ts";
import { Diagram, type Wire } from "./kit/diagram.tsx";
import { Glyph } from "./kit/glyph.tsx";
import { Card, Columns, Note, Row, Thing, Title } from "./kit/parts.tsx";
import { Pod } from "./kit/pod.tsx";
import { type FigureProps, optionOf, podsOf, useView } from "./kit/view.ts";
import { type Copy, followVersions, type Versions } from "./secret-model.ts";
import styles from "./secret.module.css";

export const topics = ["secret"];

const PODS_SHOWN = 4;
const ANYONE = "anyone";
/** Secrets in different namespaces are different keys, and so is each new value. */
const KEY_COLORS = ["var(--raft)", "var(--app-1)", "var(--app-2)", "var(--app-3)"];

type Holder = ReturnType<typeof holderOf>;

interface Space {
  ns: string;
  /** The Secret's name. */
  name: string;
  color: string;
  colorOf(copy: Copy): string;
  holders: Holder[];
}

export default function SecretFigure({ words: [name, ...words] }: FigureProps): VNode | null {
  const { store, explains } = useView();
  const versions = useRef(new Map<string, Versions>()).current;
  // Before the table arrives, every Secret and permission would seem to be missing.
  if (!Object.keys(store.table("secret")).length) return null;
  const user = optionOf(words, "as") ?? "";
  const holders = words
    .filter((word) => word !== "later" && !word.includes("="))
    .map((word) => holderOf(store, word, name));
  const spaces = [...new Set(holders.length ? holders.map(({ ns }) => ns) : ["default"])].map((ns, i, all): Space => {
    const own = holders.filter((each) => each.ns === ns);
    const pods = own.flatMap((each) => each.pods).filter(({ copies }) => copies.length);
    const known = followVersions(pods.map(copyOf), versions.get(`${ns}/${name}`));
    versions.set(`${ns}/${name}`, known);
    const colorAt = (version: number) => KEY_COLORS[(i + version * all.length) % KEY_COLORS.length];
    return { ns, name, color: colorAt(known.secret), colorOf: ({ id }) => colorAt(known.copies[id]), holders: own };
  });
  if (user === ANYONE) return <Decoding spaces={spaces} />;
  return <Access spaces={spaces} user={user} isUndecided={words.includes("later") && !explains} />;
}

function holderOf(store: Tables, word: string, secret: string) {
  const [ns, app] = word.includes("/") ? word.split("/") : ["default", word];
  const pods = podsOf(store, app)
    .filter((pod) => pod.ns === ns && pod.deleting === null)
    .slice(0, PODS_SHOWN)
    .map((pod) => ({
      ...pod,
      copies: store.table("secret")[`Pod/${pod.key}`]?.copies.filter((each) => each.from === secret) ?? [],
    }));
  return { id: `app ${word}`, ns, app, pods };
}

/** A container takes a new copy each time it starts. */
const copyOf = ({ key, restarts, copies }: Holder["pods"][number]): Copy => ({
  id: `${key} ${restarts}`,
  isOld: copies.some((each) => each.is_old),
});

/** An old copy didn't come from what the Secret holds now, so it has no wire. */
const copyWires = ({ ns, holders, color }: Space): Wire[] =>
  holders
    .flatMap(({ pods }) => pods)
    .filter(({ copies }) => copies.some((each) => !each.is_old))
    .map(({ key }) => ({ from: `secret ${ns}`, to: key, color, hasArrow: true, isStraight: true }));

function Access({ spaces, user, isUndecided }: { spaces: Space[]; user: string; isUndecided: boolean }): VNode {
  const { store, explains } = useView();
  const table = store.table("secret");
  const isAlone = spaces.length === 1;
  const wires = spaces.flatMap(copyWires);
  const taken = new Map<string, string | undefined>();
  const pass = (from: string, door: string, to: string, look: Partial<Wire> = {}) =>
    wires.push(
      { ...look, from, to: door, isStraight: true },
      { ...look, from: door, to, isStraight: true, hasArrow: true },
    );
  const walls = spaces.map(({ ns, name, holders, color }) => {
    const [rights, secret] = [table[`Namespace/${ns}`], table[`Secret/${ns}/${name}`]];
    const [mayCreate, mayReadLogs, mayRead] = [rights?.create_pods, rights?.read_logs, secret?.readers].map((users) =>
      Boolean(users?.includes(user)),
    );
    const leak = { state: "flowing", color, share: 0.15 } as const;
    for (const { id, pods } of holders) {
      const logged = pods.find(({ copies }) => copies.some((each) => each.is_logged));
      const value = logged && leakedValue(store.printed, logged.name, user);
      // Someone who can start such a pod doesn't need its log.
      const leaks = logged && (value || !isUndecided) && ((mayReadLogs && explains) || mayCreate);
      if (leaks || value) taken.set(color, value);
      if (leaks) pass(id, `${mayReadLogs ? "logs" : "create"} ${ns}`, "user", leak);
      if (mayCreate && (mayReadLogs || !leaks) && pods.some(({ owner }) => !owner)) pass("user", `create ${ns}`, id);
    }
    const isTried = !isUndecided || outputsOf(store.printed, "get", "secret", user).length > 0;
    if (isAlone && isTried && mayRead) {
      pass(`secret ${ns}`, "read", "user", leak);
      taken.set(color, taken.get(color));
    } else if (isAlone) wires.push({ from: `secret ${ns}`, to: "read", state: "idle", isStraight: true });
    return (
      <div key={ns} class={styles.wall} role="group" aria-label={ns}>
        <Door end={`create ${ns}`} name={t("Create pods")} isOpen={mayCreate} />
        <Door end={`logs ${ns}`} name={t("Read logs")} isOpen={mayReadLogs} />
        {isAlone && <Door end="read" name={t("Read Secret")} isOpen={isTried ? mayRead : undefined} />}
      </div>
    );
  });
  return (
    <Diagram class={classes(styles.secret, user && isAlone && styles.direct)} wires={wires}>
      <Columns>
        {spaces.map((space, i) => (
          <Namespace key={space.ns} space={space} isAlone={isAlone} wall={user ? walls[i] : undefined} />
        ))}
      </Columns>
      {user && (
        <Card names={["user"]} end="user" class={styles.user}>
          <Glyph name="person" /> <b>{user}</b>{" "}
          {[...taken].map(([color, value]) => (
            <Key key={color} color={color} value={value} />
          ))}
        </Card>
      )}
    </Diagram>
  );
}

function Decoding({ spaces }: { spaces: Space[] }): VNode {
  const { store, explains } = useView();
  const [{ ns, name, color }] = spaces;
  const key = store.table("secret")[`Secret/${ns}/${name}`]?.keys[0] ?? "";
  const { encoded = "••••••", decoded } = secretValue(store.printed, key);
  const isDecoded = explains || decoded !== undefined;
  const label = isDecoded ? <code>base64 -d</code> : "?";
  return (
    <Diagram
      class={styles.decoding}
      wires={[
        ...spaces.flatMap(copyWires),
        { from: `secret ${ns}`, to: "copy", color, hasArrow: true, isStraight: true },
        {
          from: "copy",
          to: "user",
          label,
          hasArrow: true,
          ...(isDecoded ? { color, share: 0.15 } : { state: "idle" }),
        },
      ]}
    >
      <div class={styles.cluster}>
        {spaces.map((space) => (
          <Namespace key={space.ns} space={space} isAlone={spaces.length === 1} />
        ))}
      </div>
      <Card end="copy">
        <Title icon={<Glyph name="file" />} name={t("A copy of the YAML")} />
        <pre>
          {key}: <b>{encoded}</b>
        </pre>
        {isDecoded && <Note level="warn">{t("Encoded, not encrypted")}</Note>}
      </Card>
      <Card names={["user"]} end="user" class={styles.user}>
        <Glyph name="person" /> <Note>{t("A stranger with no cluster access")}</Note>{" "}
        {isDecoded && <Key color={color} value={decoded} />}
      </Card>
    </Diagram>
  );
}

function Namespace({
  space: { ns, name, color, colorOf, holders },
  isAlone,
  wall,
}: {
  space: Space;
  isAlone: boolean;
  wall?: VNode;
}): VNode {
  const secret = useView().store.table("secret")[`Secret/${ns}/${name}`];
  return (
    <div class={styles.namespace}>
      {!isAlone && <Title kind="Namespace" name={ns} />}
      {secret && (
        <Card object={["Secret", `${ns}/${name}`]} end={`secret ${ns}`} class={styles.source}>
          <Title kind="Secret" name={name} /> {isAlone && <code>{secret.keys[0]}</code>} <Key color={color} />
        </Card>
      )}
      {/* Until a pod looks for the Secret, an empty place for it would give away where the pod looks. */}
      {!secret && (isAlone || holders.some(({ pods }) => pods.length)) && (
        <Card names={[`secret/${name}`]} class={styles.source} isVacant>
          {t("No Secret named {name}", { name })}
        </Card>
      )}
      <div class={styles.holders}>
        {holders.map(({ id, app, pods }) => (
          <Row key={id} names={[`pod/${app}`]} end={id} isVacant={!pods.length}>
            {!pods.length && <Note>{app}</Note>}
            {pods.map((pod) => (
              <Pod key={pod.key} pod={pod} names={[]} form="open" badge={false}>
                {pod.state === "bad" && <Note level="bad">{kindLabel("", pod.status)}</Note>}
                {pod.copies.length > 0 && <Key color={colorOf(copyOf(pod))} isOld={copyOf(pod).isOld} />}
              </Pod>
            ))}
          </Row>
        ))}
      </div>
      {wall}
    </div>
  );
}

const Key = ({ color, value, isOld }: { color: string; value?: string; isOld?: boolean }): VNode => (
  <span class={styles.key} style={{ "--key": color }}>
    <Glyph name="key" label={value || isOld ? undefined : t("Hidden value")} />
    {value && <code>{value}</code>}
    {isOld && t("Old value")}
  </span>
);

/** Without `isOpen`, nobody has tried the door yet. */
const Door = ({ end, name, isOpen }: { end: string; name: string; isOpen?: boolean }): VNode => (
  <Thing end={end} class={styles.door} data-open={isOpen}>
    {isOpen === undefined ? (
      <b>?</b>
    ) : (
      <Glyph name={isOpen ? "unlocked" : "locked"} label={isOpen ? t("Allowed") : "Forbidden"} />
    )}{" "}
    {name}
  </Thing>
);
