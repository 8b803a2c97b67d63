// The History tab: what happened, newest first. Every "Why?" in a free lab is answered here.

import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { isMany } from "../../cluster/size.ts";
import { explained } from "../../cluster/terms.tsx";
import { type Store, hasServers } from "../../core/lab.ts";
import type { StoryRow } from "../../core/rows.ts";
import { WhyPending } from "../inspector/pod/placement.tsx";
import { IconButton } from "../../ui/button.tsx";
import { number, t } from "../../words.js";
import type { LabSession } from "../lab/session.ts";
import { shortClock } from "../time/short-clock.ts";
import { NeedsAttention } from "./attention.tsx";
import { EventCauses, ObjectCauses, StepCauses } from "./causes.tsx";
import { type Group, grouped, isTruncated, storyEntries } from "./lines.ts";
import { commonQuestions } from "./questions.ts";
import { eventSentence, groupSentence } from "./sentences.ts";
import styles from "./story.module.css";

const LINES_MAX = 60;

interface Props {
  session: LabSession;
}

interface LineProps extends Props {
  /** The event whose causes are shown. */
  openEntry: number | null;
}

export function Story({ session, children }: Props & { children: ComponentChildren }): VNode {
  const { store } = session.lab;
  const { why } = session;
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    // Evidence follows the steps of Why?, whose buttons keep the focus.
    if (why && "chain" in why) return ref.current!.scrollTo(0, 0);
    const opened = ref.current!.querySelector<HTMLElement>("section, [aria-expanded=true]");
    opened?.closest("details")?.setAttribute("open", "");
    opened?.focus();
  }, [why]);
  return (
    <div id="story" ref={ref} class={styles.story} data-scrolls tabIndex={0}>
      {why && "chain" in why ? (
        <Card session={session} title={t("Evidence")}>
          <StepCauses evidence={why} />
        </Card>
      ) : why && "kind" in why && !store.isPast ? (
        <Card session={session} title={why.key.split("/").at(-1)!}>
          <ObjectCauses store={store} actions={session.actions} object={why} />
        </Card>
      ) : (
        <>
          {children}
          <Questions store={store} />
        </>
      )}
      {isMany(store) && session.panel !== "inspector" && <NeedsAttention store={store} actions={session.actions} />}
      {!(why && "chain" in why) && <Events session={session} openEntry={why && "entry" in why ? why.entry : null} />}
    </div>
  );
}

function Card({ session, title, children }: Props & { title: string; children: VNode }): VNode {
  return (
    <section class={styles.card} tabIndex={-1} aria-label={t("Why?")}>
      <h2>{title}</h2>
      <IconButton icon="close" label={t("Close")} onClick={() => (session.why = null)} />
      {children}
    </section>
  );
}

function Questions({ store }: { store: Store }): VNode[] {
  return commonQuestions(store).map(([question, answer]) => (
    <details key={question} class={styles.question} data-question>
      <summary>{question}</summary>
      <p>{explained(answer)}</p>
    </details>
  ));
}

function Events({ session, openEntry }: LineProps): VNode {
  const { store } = session.lab;
  const lines = grouped(storyEntries(store)).slice(0, LINES_MAX);
  if (!lines.length) {
    return (
      <p class={styles.empty}>
        {store.mayEver
          ? t("Nothing has happened yet. Break something, then select an event here to see its causes.")
          : t("Nothing has happened yet. Your instructor’s actions and their effects will appear here.")}
      </p>
    );
  }
  return (
    <ol>
      {lines.map((line) =>
        "rows" in line ? (
          <GroupLine key={line.id} session={session} openEntry={openEntry} group={line} />
        ) : (
          <EventLine key={line.id} session={session} openEntry={openEntry} {...line} />
        ),
      )}
    </ol>
  );
}

function GroupLine({ session, openEntry, group }: LineProps & { group: Group }): VNode {
  const { key, params, rows } = group;
  const n = isTruncated(group, Object.values(session.lab.store.table("story"))) ? `${params.n}+` : params.n;
  return (
    <li data-group>
      <details>
        <summary class={styles.line}>
          <Headline row={rows[0][1]} sentence={groupSentence(key, { ...params, n })} />
        </summary>
        <ol>
          {rows.map(([id, row]) => (
            <EventLine key={id} session={session} openEntry={openEntry} id={id} row={row} />
          ))}
        </ol>
      </details>
    </li>
  );
}

function EventLine({ session, openEntry, id, row }: LineProps & { id: string; row: StoryRow }): VNode {
  const { store } = session.lab;
  const entry = Number(id);
  const isOpen = entry === openEntry;
  return (
    <li class={isOpen ? styles.opened : undefined}>
      <button
        type="button"
        class={styles.line}
        aria-expanded={isOpen}
        onClick={() => (session.why = isOpen ? null : { entry })}
      >
        <Headline row={row} sentence={eventSentence(row)} />
      </button>
      {isOpen && (
        <div class={styles.causes}>
          {row.reason.key === "pod-unschedulable" && <WhyPending store={store} pod={row.reason.params.pod} />}
          <EventCauses actions={session.actions} entry={entry} />
          {Boolean(row.action) && !hasServers(store) && (
            <button type="button" class={styles.link} onClick={() => session.showTrace(id)}>
              {t("Trace")}
            </button>
          )}
        </div>
      )}
    </li>
  );
}

function Headline({
  row: { at, level, notable, reason, burst },
  sentence,
}: {
  row: StoryRow;
  sentence?: string;
}): VNode {
  const repeats = burst && burst.requests > burst.objects && ` · ${t("{n} requests", { n: number(burst.requests) })}`;
  return (
    <>
      <time>{shortClock(at)}</time>
      <span data-level={notable ? level : undefined}>
        {explained(sentence)}
        {/* A real client chooses its own name, so its events are marked. */}
        {reason.key.startsWith("client-") && (
          <small>
            {" "}
            {t("external")}
            {repeats}
          </small>
        )}
      </span>
    </>
  );
}
