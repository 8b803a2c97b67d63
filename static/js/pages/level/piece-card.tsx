// The open piece: the apps that it can go on, its dial, and its lines in the learner's file.

import type { VNode } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { Store } from "../../core/store.ts";
import { IconButton } from "../../ui/button.tsx";
import { textAt } from "../../views/stage/model/scene.ts";
import { describeDeployment } from "../../views/stage/model/workloads.ts";
import { Slots } from "../../views/stage/plane.tsx";
import { t } from "../../words.js";
import { Excerpt } from "./excerpt.tsx";
import cards from "./level.module.css";
import { describeStop, wordsFor } from "./piece-words.ts";
import styles from "./pieces.module.css";
import type { Dial, Pieces } from "./pieces.ts";
import { PieceIcon } from "./tray.tsx";
import type { DialValue, Line, PieceName } from "./types.ts";

/** These cost nothing, and every app should have them. With the others, choosing the app is the point. */
const FOR_EVERY_APP: PieceName[] = ["spread", "budget"];

interface Props {
  pieces: Pieces;
  store: Store;
  onEdit(): void;
}

export function PieceCard({ pieces, store, onEdit }: Props): VNode {
  const { name, about } = pieces.open!;
  const dials = pieces.chosen.flatMap((app) => pieces.dial(app) ?? []);
  const card = useRef<HTMLElement>(null);
  // The card comes before its button in the tab order.
  useEffect(() => card.current!.querySelector<HTMLElement>("#dial [aria-pressed=true], [data-first]")?.focus(), [name]);
  return (
    <section ref={card} id="piece" class={`${cards.card} ${styles.piece}`} aria-labelledby="piece-name">
      <header>
        <PieceIcon name={name} />
        <h2 id="piece-name">{wordsFor(name).name}</h2>
        <IconButton icon="close" label={t("Close")} onClick={() => pieces.show(null)} />
      </header>
      <p class={styles.about} data-announce data-dial={dials.length > 0 || undefined}>
        {about} {!dials.length && <b>{name === "priority" ? t("Which app can wait?") : t("Which app needs it?")}</b>}
      </p>
      <Apps pieces={pieces} store={store} />
      {dials.length > 0 && <Stops pieces={pieces} store={store} dials={dials} />}
      {dials[0]?.lines && (
        <Excerpt
          file={pieces.file}
          lines={listLines(pieces.reading.text, dials[0])}
          focus={dials[0].dial_line}
          status={describeStatus(pieces, dials)}
          onEdit={onEdit}
        />
      )}
      {pieces.error && (
        <p class={styles.error} data-announce>
          {pieces.error}
        </p>
      )}
    </section>
  );
}

/** The card stands in the control plane's place, so each app has its Deployment's pods at the moment on screen. */
function Apps({ pieces, store }: Pick<Props, "pieces" | "store">): VNode {
  const { apps, chosen } = pieces;
  const { name } = pieces.open!;
  const isAll = chosen.length > 1 && chosen.length === apps.length;
  return (
    <div class={styles.apps} role="group" aria-label={t("Apps")}>
      {apps.map((app, index) => {
        const value = pieces.dial(app)!.applied;
        const deployment = describeDeployment(store, app);
        return (
          <button
            key={app}
            data-first={(!index && !chosen.length) || undefined}
            type="button"
            style={{ "--app": deployment?.color }}
            aria-description={deployment?.label}
            aria-pressed={!isAll && chosen.includes(app)}
            onClick={() => pieces.choose([app])}
          >
            <span>
              <b>{app}</b>{" "}
              {value !== null && (name !== "replicas" || !deployment) && <small>{describeStop(name, value)}</small>}
            </span>
            {deployment && <Slots slots={deployment.slots} />}
          </button>
        );
      })}
      {apps.length > 1 && FOR_EVERY_APP.includes(name) && (
        <button type="button" aria-pressed={isAll} onClick={() => pieces.choose(apps)}>
          <b>{t("All")}</b>
        </button>
      )}
    </div>
  );
}

function Stops({ pieces, store, dials }: Pick<Props, "pieces" | "store"> & { dials: Dial[] }): VNode {
  const { name } = pieces.open!;
  const isTurning = pieces.pending > 0 && pieces.stops.includes(pieces.turnedTo);
  const value = isTurning ? pieces.turnedTo : dials[0].value;
  const isShared = isTurning || dials.every((each) => each.value === value);
  // The file may have a value between the stops.
  const values: DialValue[] = [...new Set([...pieces.stops, value ?? pieces.stops[0]])];
  values.sort((a, b) => (typeof a === "number" && typeof b === "number" ? a - b : 0));
  const [, count] = (dials.length === 1 && describeDeployment(store, pieces.chosen[0])?.lines[0]) || [];
  return (
    <div
      id="dial"
      class={styles.dial}
      role="group"
      aria-labelledby="dial-name"
      data-blamed={pieces.isBlamed || undefined}
    >
      <p>
        <span id="dial-name">{wordsFor(name).dial}</span>{" "}
        {count && <span data-level={count.level || undefined}>{textAt(count.text, store.readAt)}</span>}
      </p>
      <div>
        {values.map((stop) => (
          <button
            key={stop}
            type="button"
            aria-pressed={isShared && stop === value}
            onClick={() => (!isShared || stop !== value) && stop !== "custom" && pieces.turn(stop)}
          >
            {describeStop(name, stop)}
          </button>
        ))}
      </div>
    </div>
  );
}

function describeStatus(pieces: Pieces, dials: Dial[]): string {
  const differing = dials.find(({ value, applied }) => value !== applied);
  if (pieces.pending) return t("Applying…");
  return differing
    ? t("The cluster has: {value}", { value: describeStop(pieces.open!.name, differing.applied) })
    : t("Applied");
}

/** Return the line that names a piece, and the one that its dial sets. */
function listLines(text: string, { lines, dial_line }: Dial): Line[] {
  const all = text.split(/\r?\n/).map((line, index): Line => [index + 1, line]);
  const own = all.slice(lines![0] - 1, lines![1]);
  const name = own.find(([, line]) => line.startsWith("kind:")) ?? own[0];
  return own.flatMap(([number, line]): Line[] =>
    number === name[0] || number === dial_line ? [[number, line.trim()]] : [],
  );
}
