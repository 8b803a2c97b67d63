// A class on a student's own screen: what the projector shows, in their language, with answers to choose.

import { useSignal } from "@preact/signals";
import type { VNode } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { isChart } from "../../classroom/model/questions.ts";
import { localize } from "../../classroom/model/text.ts";
import { Hand } from "../../classroom/parts/hand.tsx";
import { Notices } from "../../classroom/parts/notices.tsx";
import { PanelView } from "../../classroom/parts/panel.tsx";
import { Picture, TimeTag } from "../../classroom/parts/picture.tsx";
import { ProblemBanner } from "../../classroom/parts/text.tsx";
import { useExplanation } from "../../classroom/parts/why.tsx";
import { Room, SENT_TO_LAB_KEY } from "../../classroom/room.ts";
import type { ClassData } from "../../classroom/types.ts";
import { Viewer } from "../../classroom/viewer.ts";
import { pageData } from "../../core/lab.ts";
import { startTooltips } from "../../ui/tooltip.ts";
import { storage } from "../../storage.js";
import { t } from "../../words.js";
import { startPage } from "../../workspace/page.tsx";
import styles from "./student.module.css";
import { TopicText } from "./topic-text.tsx";

const data = pageData<ClassData>("class");
const room = new Room(data);
const viewer = new Viewer(room, false);

function openOwnLab(): void {
  storage.setItem(SENT_TO_LAB_KEY, "yes");
  document.querySelector<HTMLFormElement>("#own")!.submit();
}

function StudentPage(): VNode {
  const {
    state,
    state: { question },
  } = room;
  const {
    store,
    screen: { terminal, document: shown, topic, hasHeadline },
  } = viewer;
  const explanation = useExplanation(viewer);
  const isLive = state.started && !state.ended;
  const hasText = topic !== "lab" || !isLive || Boolean(explanation);

  // A question to the whole class is answered here first.
  const isLeaving = isLive && state.mode === "own" && question?.stage !== "asking" && room.connection === "open";
  useEffect(() => {
    const timer = isLeaving ? setTimeout(openOwnLab, room.staggerMs()) : 0;
    return () => clearTimeout(timer);
  }, [isLeaving]);

  const subject = [
    topic,
    isLive,
    state.cue.n,
    !explanation,
    question?.id,
    question?.round,
    question?.stage === "talking",
    question?.stage === "decided",
  ].join();
  const isWatching =
    topic === "question" && !explanation && ["closed", "shown"].includes(question!.stage) && Boolean(store?.isPlaying);
  return (
    <div
      class={styles.page}
      data-layout={!isLive ? "text" : hasText ? "both" : "lab"}
      data-hides-claim={hasHeadline || Boolean(explanation) || undefined}
    >
      <ProblemBanner text={room.connection === "gone" ? t("You’re no longer in this class.") : viewer.problem} />
      <header class={styles.header}>
        <h1>{(isLive && localize(state.cue.scene)) || data.title}</h1>
        <p>{data.name}</p>
      </header>
      <TextColumn subject={subject} isWatching={isWatching}>
        {explanation ?? <TopicText room={room} topic={topic} />}
      </TextColumn>
      {isLive && <Picture class={styles.picture} viewer={viewer} />}
      {(shown || terminal) && (
        <div class={styles.extras}>
          {shown && <PanelView viewer={viewer} panel={shown} />}
          {terminal && <PanelView viewer={viewer} panel={terminal} />}
        </div>
      )}
      <footer id="foot" class={styles.footer}>
        {!state.ended && <Hand room={room} />}
        {isLive && store && <TimeTag store={store} />}
        {question?.stage === "decided" && isChart(question) && room.you?.investigation && (
          <a class="quiet" href={`/on-call/runs/${room.you.investigation}`}>
            {t("Your investigation")}
          </a>
        )}
        {isLive && state.lab && !store?.isPast && (
          <a class="quiet" href={state.lab.page}>
            {t("Explore the lab")}
          </a>
        )}
      </footer>
      <div class={styles.notices}>
        <Notices room={room} />
      </div>
    </div>
  );
}

/** On a phone, the text folds away while the lab answers a question. A new subject unfolds it, and is read aloud. */
function TextColumn({
  subject,
  isWatching,
  children,
}: {
  subject: string;
  isWatching: boolean;
  children: VNode;
}): VNode {
  const column = useRef<HTMLElement>(null);
  const isFolded = useSignal(false);
  useLayoutEffect(() => {
    isFolded.value = false;
    column.current!.scrollTop = 0;
  }, [subject]);
  useLayoutEffect(() => void (isFolded.value ||= isWatching), [subject, isWatching]);
  return (
    <section ref={column} id="column" class={styles.column} aria-label={t("Current topic")}>
      <button
        type="button"
        class={styles.grip}
        aria-expanded={!isFolded.value}
        aria-label={isFolded.value ? t("Show text") : t("Show diagram")}
        onClick={() => (isFolded.value = !isFolded.value)}
      />
      <div class="phase" key={subject} data-announce>
        {children}
      </div>
    </section>
  );
}

startPage(
  () => viewer.lab ?? undefined,
  () => <StudentPage />,
);
startTooltips();
