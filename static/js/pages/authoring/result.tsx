// The result of Check: a task's problems, or its preview and what to do next.

import type { ComponentChildren, VNode } from "preact";
import { csrfToken } from "../../core/lab.ts";
import { describePlace } from "../../core/queue-place.ts";
import { type OnPlace, waitFor } from "../../core/requests.ts";
import { Button } from "../../ui/button.tsx";
import { t } from "../../words.js";
import styles from "./authoring.module.css";

type Text = string[][];

export interface Problem {
  file: string;
  line: number;
  text: string;
  severity: "error" | "warning";
}

interface Preview {
  title: string;
  paragraphs: Text[];
  requirements: Text[];
  checks: { id: string; points: number; expected: Text }[];
  solution: string[];
}

export interface Result {
  problems: Problem[];
  /** The number of the revision that students get. */
  published?: number | null;
  /** Only a task that has passed has one. */
  preview?: Preview | null;
  courses?: { title: string; url: string }[];
}

/** Wait for a task's Check, after the request that starts it. A failed request becomes a problem too. */
export async function fetchResult(url: string, onPlace: OnPlace, started?: Promise<unknown>): Promise<Result> {
  onPlace(0);
  try {
    await started;
    return await waitFor<Result>(`${url}/result`, onPlace);
  } catch (error) {
    return { problems: [{ file: "", line: 0, text: (error as Error).message, severity: "error" }] };
  }
}

/** `result` is null while Check runs, and `place` is its place in the queue. */
export function Verdict({
  url,
  result,
  place,
  onJump,
}: {
  url: string;
  result: Result | null;
  place: number;
  onJump?(problem: Problem): void;
}): VNode {
  const { problems = [], preview, published, courses = [] } = result ?? {};
  return (
    <div class={styles.stack} data-announce data-verdict={result ? (preview ? "passed" : "failed") : "running"}>
      {!result && (
        <p class={styles.message}>
          {describePlace(place) || t("Checking that the solution passes and an untouched lab doesn’t…")}
        </p>
      )}
      {preview && (
        <div class={styles.message} data-severity="passed">
          <b>{t("Ready to assign")}</b>
          <p>
            {t("The solution earns full points, and an untouched lab earns none.")}{" "}
            {t("Try a wrong answer too, before you grade with it.")}
          </p>
          <form class={styles.row} method="post" action={`${url}/try`} target="_blank">
            <input type="hidden" name="csrfmiddlewaretoken" value={csrfToken()} />
            <Button type="submit">{t("Try it as a student")}</Button>
            {courses.map((course) => (
              <a key={course.url} href={course.url}>
                {t("Assign in {course}", { course: course.title })}
              </a>
            ))}
            {!courses.length && <a href="/teach/courses">{t("Create a course to assign it")}</a>}
          </form>
        </div>
      )}
      {problems.map((problem, index) => (
        <div key={index} class={styles.message} data-severity={problem.severity}>
          {onJump && problem.file && (
            <button type="button" class={styles.place} onClick={() => onJump(problem)}>
              {problem.file}:{problem.line}
            </button>
          )}
          <p>{problem.text}</p>
        </div>
      ))}
      {!preview && published && (
        <p class={styles.help}>{t("Students still get revision {n}, the last one that passed.", { n: published })}</p>
      )}
    </div>
  );
}

const inline = (text: Text): ComponentChildren =>
  text.map(([kind, piece]) => (kind === "code" ? <code>{piece}</code> : kind === "strong" ? <b>{piece}</b> : piece));

export function TaskPreview({ title, paragraphs, requirements, checks, solution }: Preview): VNode {
  return (
    <div class={styles.preview}>
      <h2>{title}</h2>
      {paragraphs.map((each) => (
        <p>{inline(each)}</p>
      ))}
      <ul>
        {requirements.map((each) => (
          <li>{inline(each)}</li>
        ))}
      </ul>
      <h2>{t("Checks")}</h2>
      <ul>
        {checks.map(({ id, points, expected }) => (
          <li key={id}>
            {inline(expected)} <b>{points ? `+${points}` : t("Required")}</b>
          </li>
        ))}
      </ul>
      <h2>{t("Solution")}</h2>
      <pre>{solution.join("\n")}</pre>
    </div>
  );
}
