// The problems in the cue sheet that was just opened. More may turn up while the server plays it.

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { waitFor } from "../../core/requests.ts";
import { pageData } from "../../core/lab.ts";
import { Button } from "../../ui/button.tsx";
import { t } from "../../words.js";
import type { Problem } from "../library/requests.ts";
import styles from "./console.module.css";

const {
  problems: known = [],
  url,
  editor,
} = pageData<{ problems?: Problem[]; url?: string; editor?: string }>("sheet-report");

export function SheetWarnings(): VNode | null {
  const [problems, setProblems] = useState(known);
  useEffect(() => {
    if (!url) return;
    const controller = new AbortController();
    waitFor<{ problems: Problem[] }>(url, undefined, controller.signal).then(
      (result) => {
        // A problem without a line means that the check didn't finish, which is no reason to interrupt a class.
        const played = result.problems.filter(({ line }) => line);
        if (played.length > known.length) setProblems(played);
      },
      () => {},
    );
    return () => controller.abort();
  }, []);
  if (!problems.length) return null;
  return (
    <section id="sheet-warnings" class={styles.warnings} data-announce>
      <h2>{t("This cue sheet has warnings")}</h2>
      <p>{t("You can teach it as it is, but these lines may not work as you expect.")}</p>
      <ul tabIndex={0}>
        {problems.map(({ line, text }) => (
          <li>
            {line > 0 && <b>{t("Line {n}", { n: line })}</b>} {text}
          </li>
        ))}
      </ul>
      <Button onClick={() => setProblems([])}>{t("Close")}</Button>{" "}
      {editor && (
        <a href={editor} target="_blank" rel="noopener">
          {t("Edit the cue sheet")}
        </a>
      )}
    </section>
  );
}
