// The projector's screen. Everything has one place: text in a band on top, the picture below it, a file or page at the
// picture's right, and the terminal in a strip underneath. Each takes only the room it needs, and the picture gets the rest.
//
// Sizes are in the board's own pixels. It's scaled to fit the projector or the console, so text keeps its share of the height.

import type { ComponentChildren, RefObject, VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { fontLoads } from "../../core/fonts.ts";
import { useSize } from "../../ui/use-size.ts";
import type { Size } from "../../views/stage/arrangement.ts";
import { clock, many, t } from "../../words.js";
import { isRevealed } from "../model/questions.ts";
import { showsChartAlone, showsProgress } from "../model/screen.ts";
import { formatCode, localize, withoutScheme } from "../model/text.ts";
import type { Viewer } from "../viewer.ts";
import { BoardText } from "./board-text.tsx";
import styles from "./board.module.css";
import { PanelView } from "./panel.tsx";
import { Picture, TimeTag } from "./picture.tsx";
import { Poster } from "./poster.tsx";
import { VoteCount } from "./text.tsx";
import { useExplanation } from "./why.tsx";

/** A 4:3 screen. A wider or taller one gets more room. */
const SIZE_MIN = { width: 1_440, height: 1_080 };
/** The height that a terminal leaves for the picture and the footer. */
const RESERVED_HEIGHT = 440;
/** Above this speed, the footer says that time is sped up. */
const FAST_SPEED = 1.5;
/** Text shrinks through these font sizes until it fits. */
const TEXT_SIZES_PX = [36, 34, 32, 30, 28];

interface Props {
  viewer: Viewer;
  join: string;
}

export function Board(props: Props): VNode {
  const frame = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(frame);
  const scale = Math.min(width / SIZE_MIN.width, height / SIZE_MIN.height);
  return (
    <div ref={frame} class={styles.frame}>
      {scale > 0 && <ScaledBoard {...props} width={width / scale} height={height / scale} scale={scale} />}
    </div>
  );
}

function ScaledBoard({ viewer, join, width, height, scale }: Props & Size & { scale: number }): VNode {
  const { state, mirror } = viewer.room;
  const band = useRef<HTMLElement>(null);
  const bandHeight = useSize(band).height;
  const explanation = useExplanation(viewer);
  const { topic, hasHeadline } = viewer.screen;
  const [hasProgress, isChartAlone] = [showsProgress(state, mirror), showsChartAlone(state, mirror)];
  const isTextOnly = hasProgress || isChartAlone || state.ended;
  const { terminal, document } = isChartAlone || state.poster ? { terminal: null, document: null } : viewer.screen;
  return (
    <div
      id="board"
      class={`${styles.board} ${isTextOnly ? styles.textOnly : ""}`}
      style={{ width: `${width}px`, height: `${height}px`, transform: `scale(${scale})` }}
      data-hides-claim={hasHeadline || Boolean(explanation) || undefined}
    >
      <FittedText section={band} room={[width, height, isTextOnly, document?.kind].join()}>
        {!state.poster && (explanation ?? <BoardText state={state} topic={topic} hasProgress={hasProgress} />)}
      </FittedText>
      {state.poster ? <Poster state={state} join={join} /> : <Picture class={styles.picture} viewer={viewer} />}
      {document && <PanelView viewer={viewer} panel={document} />}
      {terminal && (
        <PanelView
          viewer={viewer}
          panel={terminal}
          maxHeight={height - RESERVED_HEIGHT - (isTextOnly ? 0 : bandHeight)}
        />
      )}
      <Footer viewer={viewer} join={join} />
    </div>
  );
}

/** Uses the largest font size that fits. `room` changes whenever the space for it does. */
function FittedText({
  section,
  room,
  children,
}: {
  section: RefObject<HTMLElement | null>;
  room: string;
  children: ComponentChildren;
}): VNode {
  const fitted = useRef("");
  const fonts = fontLoads.value;
  useLayoutEffect(() => {
    const text = section.current!;
    const situation = [text.textContent, room, fonts].join();
    if (situation === fitted.current) return;
    fitted.current = situation;
    text.style.maxHeight = "";
    for (const size of TEXT_SIZES_PX) {
      text.style.fontSize = `${size}px`;
      if (text.scrollHeight <= text.clientHeight) break;
    }
    // Text that's still too long takes room from the picture, so it's never cut.
    text.style.maxHeight = "none";
  });
  return (
    <section ref={section} id="board-text" class={styles.text} data-announce aria-label={t("What the class sees")}>
      {children}
    </section>
  );
}

/** The join code for latecomers, the scene, and what the lab is doing. */
function Footer({
  viewer: {
    store,
    room: { state },
  },
  join,
}: Props): VNode {
  const alert = store?.isPast
    ? "past"
    : state.frozen
      ? "paused"
      : (store?.pace?.running_at ?? 0) > FAST_SPEED
        ? "fast"
        : undefined;

  function status(): ComponentChildren {
    const students = !state.rehearsal && many("{n} student", "{n} students", state.people);
    const time = store && <b class="num">{clock(store.now())}</b>;
    if (state.ended) return null;
    if (alert === "past") return <TimeTag store={store!} />;
    if (alert === "paused") return t("All labs are paused");
    if (alert === "fast")
      return (
        <>
          {t("Fast-forwarding")} {time}
        </>
      );
    const { question } = state;
    if (question && !isRevealed(question))
      return (
        <span data-vote-count>
          {question.stage === "asking" && !question.answered ? (
            t("Answer on your own screen")
          ) : (
            <VoteCount question={question} />
          )}
        </span>
      );
    if (state.lead) return t("{name} is controlling the shared lab", state.lead);
    // Students' labs keep running, whatever the shared lab's clock does.
    if (state.mode === "own" && students) return students;
    return (
      store && (
        <>
          {students && `${students} · `}
          {store.isPlaying ? t("lab") : <TimeTag store={store} />} {time}
        </>
      )
    );
  }

  return (
    <footer id="board-footer" class={styles.footer} data-alert={alert}>
      {state.rehearsal ? (
        <p>{t("Rehearsal")}</p>
      ) : (
        state.code &&
        !state.locked &&
        !state.poster && (
          <p>
            {join && (
              <>
                {t("Join at")} <b>{withoutScheme(join)}</b>{" "}
              </>
            )}
            <span class={styles.code}>{formatCode(state.code)}</span>
          </p>
        )
      )}
      <p class={styles.scene}>{!state.poster && !state.ended && localize(state.cue.scene)}</p>
      <p class={styles.status}>{status()}</p>
    </footer>
  );
}
