// The start of a day: the owner's line, what they changed, and the learner's guess at what will break.

import type { VNode } from "preact";
import { t } from "../../words.js";
import { EVERYTHING } from "./bars.tsx";
import { Excerpt } from "./excerpt.tsx";
import styles from "./level.module.css";
import { Owner } from "../../ui/owner.tsx";
import type { Day } from "./types.ts";

/** A whole new app doesn't fit in the card, and these lines say how much room it takes. */
const NEW_APP_LINES = [/ name:/, / replicas:/, / cpu:|\{cpu:/];

export function Morning({ day, file, onGuess }: { day: Day; file: string; onGuess(app: string): void }): VNode {
  const written = day.changes.filter(([, text]) => text !== "---");
  const gist = NEW_APP_LINES.map((pattern) => written.find(([, text]) => pattern.test(text)));
  const changes = gist.every((line) => line !== undefined) ? gist : written;
  return (
    <section id="morning" class={`${styles.card} ${styles.morning}`} aria-label={day.title}>
      <Owner line={day.owner} />
      {day.changes.length > 0 && (
        <Excerpt
          file={file}
          lines={changes}
          focus={changes.findLast(([, text]) => /image:|replicas:/.test(text))?.[0]}
          status={t("The owner’s change")}
        />
      )}
      <div role="group" aria-labelledby="guess" hidden={day.is_release}>
        <h2 id="guess" data-announce>
          {t("What will break?")}
        </h2>
        {Object.entries(day.apps).map(([app, purpose]) => (
          <button key={app} type="button" onClick={() => onGuess(app)}>
            {app} <small>{purpose}</small>
          </button>
        ))}
        <button type="button" data-wide onClick={() => onGuess(EVERYTHING)}>
          {t("All three")}
        </button>
        <button type="button" data-wide onClick={() => onGuess("")}>
          {t("Nothing")}
        </button>
      </div>
    </section>
  );
}
