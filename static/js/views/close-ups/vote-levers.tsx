// What can be done at the vote: propose a change, cut the cable, and choose the number of nodes.

import { signal } from "@preact/signals";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { namesOf } from "../../cluster/inventory.ts";
import type { Lab } from "../../core/lab.ts";
import { quorumOf } from "../../core/quorum.ts";
import { t } from "../../words.js";
import { Glyph } from "../figures/kit/glyph.tsx";
import { useView } from "../figures/kit/view.ts";
import { lastPulled, Lever, Line, placeOf, runLine, useLevers } from "./kit/lever.tsx";
import { cableLine, proposalOf, quorumFor, resizeLine, type Vote } from "./vote-model.ts";
import styles from "./vote-levers.module.css";

/** The most members that etcd recommends, and that a lab allows. */
const SIZE_MAX = 7;

const sizesUpTo = (max: number): number[] => Array.from({ length: max }, (_, index) => index + 1);
const sizeLabel = (): string => t("Nodes");

export function Propose({ isAgain }: { isAgain: boolean }): VNode | null {
  const [{ store }, lab] = [useView(), useLevers()];
  const line = proposalOf(store);
  return (
    lab && (
      <button
        type="button"
        class={styles.push}
        data-command={line}
        data-first={!isAgain || undefined}
        onClick={() => runLine(lab, line, "proposal")}
      >
        {isAgain && <Glyph name="reload" />}
        <span class={isAgain ? "unseen" : undefined}>{t("Propose a change")}</span>
      </button>
    )
  );
}

const cableCommand = signal("");

export function Cable({ vote }: { vote: Vote }): VNode {
  const [{ store, actions }, lab] = [useView(), useLevers()];
  const line = cableLine(store, vote);
  const pull = (lab: Lab) => runLine(lab, (cableCommand.value = line), (lastPulled.value = "cable"));
  const toggle = actions?.toggleCable ?? (lab && (() => pull(lab)));
  return (
    <div class={styles.cable} style={{ "--left": vote.sides[0].length }} data-cut={vote.isCut || undefined}>
      {vote.isCut && (
        <svg viewBox="0 0 34 20" aria-hidden="true">
          <path d="M1.5 10q5 0 6.5 6M32.5 10q-5 0-6.5 6" />
          <path d="M20 0l-9 11h5l-2 9 9-12h-5z" />
        </svg>
      )}
      {toggle ? (
        <button type="button" class={styles.push} data-card="cable" data-command={line.split("\n")[0]} onClick={toggle}>
          {vote.isCut ? t("Repair the cable") : t("Cut the cable")}
        </button>
      ) : (
        <span data-card="cable" data-term="cable">
          {vote.isCut ? t("Cable cut") : t("Cable")}
        </span>
      )}
    </div>
  );
}

/** etcd changes one member at a time, so the lever sends its next command once the last one has finished. */
export function SizeLever(): VNode {
  const [{ store }, lab] = [useView(), useLevers()];
  const { members } = namesOf(store);
  const [goal, setGoal] = useState<{ size: number; sentAt: number }>();
  const place = placeOf(sizeLabel());
  const isSettled = members.every(
    (name) => store.table("member")[name]?.votes && !store.table("machine")[name].joining,
  );
  const wasRefused = store.askedAt(place)?.state === "refused";
  useEffect(() => {
    if (!goal || !lab) return;
    if (wasRefused || goal.size === members.length) return setGoal(undefined);
    if (!isSettled || goal.sentAt === members.length) return;
    setGoal({ ...goal, sentAt: members.length });
    void runLine(lab, resizeLine(store, goal.size), place);
  }, [goal, lab, store, place, wasRefused, isSettled, members.length]);
  const choices = sizesUpTo(SIZE_MAX).map((size) => ({
    label: String(size),
    note: String(size - quorumFor(size)),
    line: size === members.length ? "" : resizeLine(store, size),
    isOn: size === (goal?.size ?? members.length),
    onPulled: () => setGoal({ size, sentAt: members.length }),
  }));
  return (
    <>
      <Lever label={sizeLabel()} noteLabel={t("May be down")} choices={choices} />
      {lab && <Line place="cable" text={cableCommand.value.replaceAll("\n", "; ")} />}
    </>
  );
}

/** It stops at the current size, so that it doesn't answer a lesson's question. */
export function SizesTable(): VNode {
  const sizes = sizesUpTo(quorumOf(useView().store).all);
  const rows = [
    [t("Control plane nodes"), sizes],
    [t("Votes needed"), sizes.map(quorumFor)],
    [t("Nodes it can lose"), sizes.map((size) => size - quorumFor(size))],
  ] as const;
  return (
    <table class={styles.sizes} data-card="sizes">
      <tbody>
        {rows.map(([heading, cells]) => (
          <tr key={heading}>
            <th scope="row">{heading}</th>
            {cells.map((cell, i) => (
              <td key={i}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
