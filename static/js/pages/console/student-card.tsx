import type { VNode } from "preact";
import { firstParagraph, hasText } from "../../classroom/model/text.ts";
import { describeGoal } from "../../classroom/parts/goal-status.tsx";
import { PostForm } from "../../classroom/parts/post-form.tsx";
import type { Student } from "../../classroom/types.ts";
import { Button } from "../../ui/button.tsx";
import { lasting, many, span, t } from "../../words.js";
import { pressed, written } from "../../workspace/text/prose.tsx";
import type { DeskProps } from "./desk.ts";
import styles from "./students.module.css";

type Props = DeskProps & { student: Student };

/** A student who needs help can be listed twice, and only their first card opens. */
export function StudentCard({
  desk,
  student,
  hasDetails,
  isRepeated,
}: Props & { hasDetails: boolean; isRepeated: boolean }): VNode {
  const { id, name, seat, need, here } = student;
  const isOpen = desk.openStudent === id && !isRepeated;
  return (
    <li
      class={styles.card}
      data-need={(!isRepeated && need) || undefined}
      data-away={!here || undefined}
      data-wide={hasDetails || isOpen || undefined}
    >
      <button type="button" aria-expanded={isOpen} onClick={() => (desk.openStudent = isOpen ? 0 : id)}>
        <b>{name}</b> {!here && <small>{t("away")}</small>}{" "}
        {seat && <small title={t("seat {n}", { n: seat })}>{seat}</small>}
      </button>
      {isOpen && <Actions desk={desk} student={student} />}
      {(hasDetails || isOpen) && <Details desk={desk} student={student} />}
    </li>
  );
}

function Details({ desk: { room }, student }: Props): VNode {
  const { need, hand, asks, since, step, left, phase } = student;
  const elapsed = (from: number) => {
    const ms = Math.max(0, room.now() - from) * 1000;
    return ms < 60_000 ? span(ms) : lasting(ms - (ms % 60_000));
  };
  return (
    <>
      {hand !== null && (
        <>
          <em>{t("hand raised for {span}", { span: elapsed(hand) })}</em>
          {asks && <q>{asks}</q>}
        </>
      )}
      {need === "failed" && <em>{t("needs to retry")}</em>}
      {need === "stuck" && (
        <em>
          {phase === "challenge"
            ? t("stuck on the challenge")
            : t("{span} on step {n}", { span: elapsed(since!), n: step })}
        </em>
      )}
      {room.state.mode === "own" && <Work {...student} />}
      {left !== null && <p>{t("offline for {span}", { span: elapsed(left) })}</p>}
    </>
  );
}

/** Says that a student is done, or else what went wrong, or else what they did last. */
function Work(student: Student): VNode {
  const { near, error, challenge, finished, solved, goal } = student;
  if (student.alert?.is_restored || student.alert?.diagnosis) return <Finding {...student.alert} />;
  if (challenge?.result) return <strong>{describePass(challenge.result)}</strong>;
  if (finished)
    return challenge ? (
      <p>{t("Skipped the challenge")}</p>
    ) : (
      <strong>{solved ? t("Solved the task") : t("Reached the end")}</strong>
    );
  return (
    <>
      {challenge && challenge.of > 0 && <p>{t("Test {tests}: {passed} of {of} checks passed", challenge)}</p>}
      <p>
        {near && hasText(near.text) && !error
          ? written(firstParagraph(near.text), near.values, near.step)
          : describeActivity(student)}
      </p>
      {goal && <p data-goal>{describeGoal(goal)}</p>}
      {error && <samp title={error}>{error}</samp>}
    </>
  );
}

function Finding({ is_restored: isRestored, is_right: isRight, diagnosis }: NonNullable<Student["alert"]>): VNode {
  const picked = diagnosis && firstParagraph(diagnosis);
  return (
    <>
      {isRestored ? <strong>{t("Restored")}</strong> : <p>{t("Not restored")}</p>}
      {isRight && <strong>{t("Explained")}</strong>}
      {!isRight && picked && <p>{picked.length ? pressed(picked) : t("I don’t know")}</p>}
    </>
  );
}

function describePass(result: string): string {
  if (result === "solution") return t("Passed the challenge after seeing its solution");
  return result === "helped" ? t("Passed the challenge with an instructor’s help") : t("Passed the challenge");
}

function describeActivity({ last, failing, challenge }: Student): string {
  if (last?.line)
    return last.n > 1
      ? t("ran {line} {n} times", { line: last.line, n: last.n })
      : t("ran {line}", { line: last.line });
  if (last?.client) return t("made changes with {client} from their own computer", { client: last.client });
  if (last?.act) return Object.values(last.act).join(" ");
  if (failing) return many("{n} request failing per second", "{n} requests failing per second", failing);
  return challenge?.tests ? "" : t("no activity yet");
}

function Actions({ desk, student: { id: member, lab, help, hand, has_test, challenge, alert } }: Props): VNode {
  const { room } = desk;
  const action = (name: string, label: string) => <Button onClick={() => room.act(name, { member })}>{label}</Button>;
  return (
    <PostForm class={styles.buttons} action={`/class/${desk.data.id}/look/${member}`} target="_blank">
      {lab && <Button type="submit">{t("View lab")}</Button>}
      {lab && (
        <Button type="submit" name="take" value="1">
          {t("Take control")}
        </Button>
      )}
      <Button onClick={() => desk.open("hint", member)}>{t("Hint")}</Button>
      {desk.shared && (
        <>
          {room.state.started &&
            (has_test
              ? action("show-test", t("Play their test on the projector"))
              : lab && !challenge && !alert && action("test-design", t("Chaos test on the projector")))}
          {room.state.lead?.id === member ? (
            <Button onClick={() => room.act("lead", { member: null })}>{t("Take back the shared lab")}</Button>
          ) : (
            action("lead", t("Hand off the shared lab"))
          )}
          <Button onClick={() => desk.open("remove", member)}>{t("Remove student")}</Button>
        </>
      )}
      {/* These come and go, so they're last and move nothing. */}
      {help && action("give-back", help === "taken" ? t("Return control") : t("Stop watching"))}
      {hand !== null && action("lower", t("Mark answered"))}
    </PostForm>
  );
}
