import type { VNode } from "preact";
import type { Topic } from "../../classroom/model/screen.ts";
import { localize } from "../../classroom/model/text.ts";
import { CueLine, CueText } from "../../classroom/parts/text.tsx";
import type { Room } from "../../classroom/room.ts";
import { language, many, number, t } from "../../words.js";
import { sentence } from "../../workspace/text/prose.tsx";
import { Ballot } from "./ballot.tsx";
import styles from "./student.module.css";

/** As many as a phone has room for. */
const SQUARES_MAX = 60;

export function TopicText({ room, topic }: { room: Room; topic: Topic }): VNode | null {
  const { state } = room;
  if (state.ended) return <Ending room={room} />;
  if (topic === "lobby") return <Lobby room={room} />;
  if (topic === "question") return state.question && <Ballot room={room} question={state.question} />;
  if (topic === "task")
    return (
      <>
        {sentence(t("Continue at your own pace."))}
        <p class="more">{t("Opening your lab…")}</p>
      </>
    );
  if (topic === "stop") return <CueText state={state} text={state.stop} />;
  return topic === "text" ? <CueLine state={state} /> : null;
}

function Lobby({
  room: {
    you,
    state: { people, code },
  },
}: {
  room: Room;
}): VNode {
  return (
    <>
      {sentence(you ? t("You’re in, {name}.", { name: you.name }) : t("You’re in."))}
      <p class="more">{t("Watch the projector. This page will update when the class starts.")}</p>
      <p class={styles.joined}>
        <b class="num">{number(people)}</b>
        {language !== "ko" && " "}
        {many("student has joined", "students have joined", people)}
      </p>
      <p id="classmates" class={styles.squares} aria-hidden="true">
        {Array.from({ length: Math.min(people, SQUARES_MAX) }, () => (
          <i />
        ))}
      </p>
      <p class="more">{t("You’ll stay in the class even if you lock your phone.")}</p>
      <p class="more">
        <a class="quiet" href={`/join/${code}?returning`}>
          {t("I already joined on another device or browser")}
        </a>
      </p>
    </>
  );
}

function Ending({ room }: { room: Room }): VNode {
  const { correct = 0, of = 0 } = room.you?.score ?? {};
  const { homework } = room.state;
  return (
    <>
      {sentence(t("The class has ended"))}
      {of > 0 && (
        <p class="more">
          <b>{t("Correct answers: {n} of {of}", { n: number(correct), of: number(of) })}</b>
        </p>
      )}
      <p class="more">{t("Your lab and progress are saved.")}</p>
      {homework.length > 0 && (
        <nav class={styles.homework} aria-labelledby="homework">
          <h3 id="homework">{t("Homework")}</h3>
          {homework.map(({ title, url }) => (
            <a href={url}>{localize(title)}</a>
          ))}
        </nav>
      )}
      <a class="main" href="/">
        {t("Go to the course")}
      </a>
    </>
  );
}
