// The control plane: its nodes, what it believes about each workload, and the scheduler with the pods that wait for a node.

import type { ComponentProps, VNode } from "preact";
import { Box, classes } from "../../cluster/box.tsx";
import { Scaler } from "../../cluster/scaler.tsx";
import type { Store } from "../../core/store.ts";
import { short, t } from "../../words.js";
import { CardView } from "./card.tsx";
import { Protections } from "./clerk.tsx";
import { Members } from "./members.tsx";
import { type Queue, type Scene, sum, type Workload } from "./model/scene.ts";
import { highlightProps, isSelected, keepSelection, Lines, selectProps, Tags } from "./parts.tsx";
import styles from "./plane.module.css";
import { Pods } from "./pods.tsx";
import { has, type View } from "./view.ts";

/** More pods than this share a bar instead of having a slot each. */
const SLOTS_MAX = 30;
/** How many pods fit in the scheduler's tray at each size. */
const QUEUED_MAX = { full: 3, small: 4 };

/** A line may otherwise break after the hyphen in worker-3. */
const keepNamesWhole = (text: string): string => text.replace(/-(?=\d)/g, "-\u2060");

export function PlaneView({
  view,
  scene: { plane, heading, workloads, cards, speech, cables, queue, rows },
}: {
  view: View;
  scene: Scene;
}): VNode {
  return (
    <div
      class={classes(styles.part, plane && styles.plane)}
      role="group"
      aria-label={t("Control plane")}
      data-part="plane"
      data-end="plane"
      data-blocked={plane?.isBlocked || undefined}
      data-short={(rows.length > 0 && !queue && !has(view, "heartbeats")) || undefined}
      data-electing={plane?.isElecting || undefined}
    >
      {plane && <CardView view={view} card={plane.title} class={styles.title} />}
      {plane && <Members view={view} plane={plane} />}
      <Tags view={view} tags={cables} />
      {plane?.api && <CardView view={view} card={plane.api} class={styles.api} />}
      {workloads.length > 0 && (
        <div class={styles.workloads}>
          {heading.length > 0 && (
            <div class={styles.heading}>
              <Lines view={view} lines={[heading]} />
            </div>
          )}
          {workloads.map((workload) => (
            <WorkloadView key={workload.key} view={view} workload={workload} />
          ))}
        </div>
      )}
      {cards.length > 0 && (
        <div class={styles.cards} data-cards>
          {cards.map((card) => (
            <CardView key={card.key} view={view} card={card} />
          ))}
        </div>
      )}
      {speech && (
        <p class={styles.speech} data-speech={speech.key}>
          <small data-term={speech.term}>{speech.speaker}</small> {keepNamesWhole(speech.text)}
        </p>
      )}
      {plane && queue && <QueueView view={view} queue={queue} />}
    </div>
  );
}

export function Slots({ id, slots }: { id?: string; slots: Workload["slots"] }): VNode {
  const isBar = sum(slots.map(([, count]) => count)) > SLOTS_MAX;
  const marks = slots.flatMap(([slot, count]) =>
    isBar ? [{ slot, count }] : Array.from({ length: count }, () => ({ slot, count: 0 })),
  );
  return (
    <span class={styles.slots} data-slots={id}>
      {marks.map(({ slot, count }, i) => (
        <i key={i} data-slot={slot} style={{ flex: count ? `${count} 1 0` : undefined }} />
      ))}
    </span>
  );
}

function WorkloadView({ view, workload }: { view: View; workload: Workload }): VNode {
  const { controls } = view;
  const {
    key,
    row,
    slots,
    lines: [title, ...more],
    autoscalers,
    color,
  } = workload;
  const body = selectProps(view, workload);
  return (
    <Box
      {...highlightProps(view, workload.names)}
      isSelected={isSelected(view, workload)}
      class={styles.workload}
      style={{ "--app": color }}
      data-card={key}
      data-workload={row.name}
      data-light={workload.light}
    >
      <Box {...body} label={body.onSelect && body.label} class={styles.body}>
        <Lines view={view} lines={[title]} />
        <span class={styles.counts}>
          <Slots id={key} slots={slots} />
          <Protections protections={workload.protections} />
        </span>
      </Box>
      {(controls || title.length === 1) && <Stepper view={view} row={row} />}
      {more.length > 0 && (
        <div class={styles.more}>
          <Lines view={view} lines={more} />
        </div>
      )}
      {autoscalers.map((card) => (
        <CardView key={card.key} view={view} card={card} class={styles.more} />
      ))}
    </Box>
  );
}

export function Stepper({
  view: { store, controls },
  row,
}: {
  view: View;
  row: ComponentProps<typeof Scaler>["row"];
}): VNode {
  return (
    <div class={styles.stepper} onClick={keepSelection}>
      <b data-term="replicas">{short(row.wanted)}</b>
      {controls && <Scaler store={store as Store} actions={controls} row={row} where="picture" hasCount={false} />}
    </div>
  );
}

export function QueueView({ view, queue: { card, blocks } }: { view: View; queue: Queue }): VNode {
  const fit =
    blocks.length <= QUEUED_MAX.full
      ? undefined
      : blocks.length > QUEUED_MAX.small || blocks.some(({ badge }) => badge)
        ? "small stacks"
        : "small";
  return (
    <div class={styles.queue} data-queue data-active={blocks.length > 0 || undefined} data-fit={fit}>
      <CardView view={view} card={card} />
      {blocks.length > 0 && <Pods view={view} blocks={blocks} />}
    </div>
  );
}
