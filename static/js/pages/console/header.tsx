// The console's one row of controls. Whatever a class rarely needs is under More.

import type { VNode } from "preact";
import { isVoting } from "../../classroom/model/questions.ts";
import { NOTHING_SHOWN, isShowingLab } from "../../classroom/model/screen.ts";
import { formatCode } from "../../classroom/model/text.ts";
import { HandIcon } from "../../classroom/parts/hand.tsx";
import { Button } from "../../ui/button.tsx";
import { many, number, t } from "../../words.js";
import styles from "./console.module.css";
import type { DeskProps } from "./desk.ts";
import { MoreMenu } from "./more-menu.tsx";
import type { SharedLab } from "./shared-lab.ts";

const exit = document.querySelector<HTMLAnchorElement>("#exit")!;

export function Header({ desk }: DeskProps): VNode {
  const {
    room,
    shared,
    room: { state },
  } = desk;
  return (
    <header id="class-head" class={styles.header}>
      <a href={exit.href} aria-label={exit.text} title={exit.text}>
        ←
      </a>
      <h1>{desk.title}</h1>
      {state.rehearsal ? <b class={styles.tag}>{t("Rehearsal")}</b> : <JoinCode desk={desk} />}
      {!shared && <b class={styles.tag}>{t("Teaching assistant")}</b>}
      <div class={styles.tools}>
        {shared && state.started && (
          <>
            <ScreenButtons desk={desk} shared={shared} />
            <Button
              id="ask"
              disabled={isVoting(state.question)}
              aria-haspopup="dialog"
              onClick={() => desk.open("ask")}
            >
              {t("New question")}
            </Button>
            {state.mode === "own" ? (
              <Button id="pacing" data-attention onClick={() => room.act("mode", { mode: "together" })}>
                {t("Bring everyone back")}
              </Button>
            ) : (
              <Button id="pacing" aria-haspopup="dialog" onClick={() => desk.open("handOut")}>
                {t("Hand out")}
              </Button>
            )}
          </>
        )}
        {!state.rehearsal && <StudentsButton desk={desk} />}
        <MoreMenu desk={desk} />
      </div>
    </header>
  );
}

function JoinCode({ desk }: DeskProps): VNode {
  const {
    room,
    room: {
      state: { code, poster, started },
    },
  } = desk;
  if (!started || !desk.shared) return <b class={styles.code}>{formatCode(code)}</b>;
  const label = poster ? t("Hide code") : t("Enlarge code");
  return (
    <button
      type="button"
      class={styles.code}
      title={label}
      aria-label={`${label}: ${formatCode(code)}`}
      onClick={() => room.act("poster", { on: !poster })}
    >
      {formatCode(code)}
    </button>
  );
}

/** The ways out of whatever the class is in the middle of. */
function ScreenButtons({
  desk: {
    room,
    room: { state, mirror },
  },
  shared,
}: DeskProps & { shared: SharedLab }): VNode {
  const isCovered = mirror.highlight || mirror.overlay || (mirror.panel && !shared.presentation.tool);
  const isInLab = state.mode === "own" && isShowingLab(mirror);

  function uncover(): void {
    shared.session.tools.show("");
    shared.report({ ...NOTHING_SHOWN, past_by: "", ...(!isInLab && { close_up: mirror.close_up }) });
  }

  return (
    <>
      {state.frozen && (
        <Button data-attention onClick={() => room.act("freeze", { on: false })}>
          {t("Resume")}
        </Button>
      )}
      {state.lead && (
        <Button
          data-attention
          title={t("{name} has control", state.lead)}
          onClick={() => room.act("lead", { member: null })}
        >
          {t("Take back the shared lab")}
        </Button>
      )}
      {state.recalled && (
        <Button data-attention onClick={() => room.act("recall", { question: null })}>
          {t("Hide answers")}
        </Button>
      )}
      {(isCovered || isInLab) && (
        <Button look="plain" onClick={uncover}>
          {isInLab ? t("Show progress") : t("Show only the diagram")}
        </Button>
      )}
    </>
  );
}

function StudentsButton({ desk }: DeskProps): VNode {
  const {
    students,
    state: { people, returns },
  } = desk.room;
  const hands = [...students.values()].filter(({ need }) => need === "hand").length;
  return (
    <Button
      id="show-students"
      aria-pressed={desk.showsStudents}
      data-attention={hands + returns.length > 0 || undefined}
      onClick={() => (desk.showsStudents = !desk.showsStudents)}
    >
      {returns.length
        ? many("{n} student wants to rejoin", "{n} students want to rejoin", returns.length)
        : many("{n} student", "{n} students", people)}
      {hands > 0 && (
        <>
          <HandIcon />
          <span role="img" aria-label={many("{n} raised hand", "{n} raised hands", hands)}>
            {number(hands)}
          </span>
        </>
      )}
    </Button>
  );
}
