// The column beside the picture: the question or task, the notes, and the blue button. A demo only has it while there's something to do.

import type { VNode } from "preact";
import { cueTitle } from "../../classroom/model/next-step.ts";
import { firstParagraph, localize, withoutScheme } from "../../classroom/model/text.ts";
import { ClassProgress } from "../../classroom/parts/progress.tsx";
import { useExplanation } from "../../classroom/parts/why.tsx";
import { Button } from "../../ui/button.tsx";
import { t } from "../../words.js";
import { pressed } from "../../workspace/text/prose.tsx";
import type { DeskProps } from "./desk.ts";
import { ClassClock, Notes } from "./notes.tsx";
import styles from "./prompter.module.css";
import { QuestionCard } from "./question-card.tsx";

/** The server writes it into the page of a survival challenge. */
const survivalTask = document.getElementById("class-goal")?.innerHTML;

export function Prompter({ desk }: DeskProps): VNode | null {
  const {
    room,
    shared,
    room: {
      state,
      mirror: { overlay },
    },
    nextStep: { act },
  } = desk;
  const explanation = useExplanation(desk.viewer);
  const hasExplanation = !desk.hasBoard && explanation;
  if (act === "none" && !survivalTask && !hasExplanation) return null;
  return (
    <section id="prompter" class={styles.prompter} aria-label={t("Class controls")}>
      {state.started && !state.demo && (
        <header class={styles.place}>
          {state.cue.scene && <h2>{localize(state.cue.scene)}</h2>}
          <ClassClock room={room} />
          {shared && (
            <Button id="go-to" aria-haspopup="dialog" onClick={() => desk.open("goTo")}>
              {state.scenes.length ? t("Scenes") : t("Go to…")}
            </Button>
          )}
        </header>
      )}
      <div key={state.cue.n} class={styles.cards} data-scrolls tabIndex={0} role="group" aria-label={t("Current cue")}>
        {hasExplanation && <section>{explanation}</section>}
        {shared && overlay?.name === "test" && (
          <Button onClick={() => shared.report({ overlay: { ...overlay, n: overlay.n + 1 } })}>
            {t("Play the test again")}
          </Button>
        )}
        {shared && state.poster && !state.question && <Setup desk={desk} />}
        {shared && state.left && !state.demo && (
          <section id="left-off" data-tone="warning">
            <h2>{t("Where you left off")}</h2>
            <p>{pressed(cueTitle(state.left))}</p>
            <Button disabled={room.isPending("return")} onClick={() => room.act("return", { n: state.n })}>
              {t("Resume here")}
            </Button>
          </section>
        )}
        {shared && state.question && !state.recalled && <QuestionCard desk={desk} question={state.question} />}
        {state.mode === "own" && (
          <section>
            <h2>{t("Self-paced work")}</h2>
            {state.demo && localize(state.task)?.map((text) => <p>{pressed(text)}</p>)}
            <ClassProgress progress={state.progress} />
            {state.cause && (
              <p id="cause">
                <b>{t("The cause (only you see this):")}</b> {pressed(firstParagraph(state.cause))}
              </p>
            )}
            {shared && state.until && (
              <Button onClick={() => room.act("until", { place: "" })}>{t("Unlock the next steps")}</Button>
            )}
          </section>
        )}
        {!state.demo && <Notes desk={desk} />}
        {shared && survivalTask && !state.poster && (
          <>
            <Button onClick={() => shared.session.showOverlay({ name: "chaos" })}>{t("Chaos test")}</Button>
            <section class={styles.task} dangerouslySetInnerHTML={{ __html: survivalTask }} />
          </>
        )}
      </div>
      {shared && act !== "none" && <NextButton desk={desk} />}
    </section>
  );
}

function Setup({ desk: { data, room } }: DeskProps): VNode {
  return (
    <>
      <section>
        <h2>{t("Projector setup")}</h2>
        <p>{t("Open the projector window and drag it to the classroom screen. It follows what you do here.")}</p>
        <a class={styles.projector} href={room.state.projector} target="_blank" rel="noopener">
          {t("Open projector")}
        </a>
      </section>
      {data.join ? (
        <section>
          <h2>{t("Join link")}</h2>
          <b>{withoutScheme(data.join)}</b>
        </section>
      ) : (
        <section data-tone="warning">
          <h2>{t("Other devices can’t connect")}</h2>
          <p>
            {t(
              "This server only accepts connections from this computer, so students can’t join from their own devices. Stop it and restart it with this command:",
            )}{" "}
            <code>{data.how}</code>
          </p>
        </section>
      )}
    </>
  );
}

/** While a cue runs, the button fast-forwards. It moves up for that, so that a late click can't start the next cue. */
function NextButton({ desk }: DeskProps): VNode {
  const {
    room,
    room: {
      state: { cue, skipping, next, question, rehearsal },
    },
    nextStep: { when, about, label, act },
  } = desk;
  const isSending = room.isPending(act);
  return (
    <footer class={styles.next}>
      <small>{when}</small>
      <p>{typeof about === "string" ? about : pressed(about)}</p>
      {act === "skip" && (
        <Button
          look="plain"
          disabled={!skipping || cue.n + 1 >= cue.of}
          onClick={() => room.goTo(cue.n + 1)}
          data-below
        >
          {t("Go to next cue")}
        </Button>
      )}
      {act === "wait" && next.do === "end" && !question && (
        <Button aria-haspopup="dialog" onClick={() => desk.open("end")}>
          {rehearsal ? t("End rehearsal") : t("End class")}
        </Button>
      )}
      {act === "skip" ? (
        <Button aria-disabled={isSending || skipping || undefined} onClick={() => desk.advance()}>
          {t("Fast-forward")}
        </Button>
      ) : (
        <Button
          id="next"
          look="filled"
          aria-disabled={isSending || act === "wait" || undefined}
          onClick={() => desk.advance()}
        >
          {isSending ? t("Sending…") : label}
        </Button>
      )}
    </footer>
  );
}
