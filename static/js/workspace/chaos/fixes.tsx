// What to change, with one entry for each app that failed.

import type { VNode } from "preact";
import { withCode } from "../../cluster/problems.js";
import type { Store } from "../../core/store.ts";
import { t } from "../../words.js";
import { AppName } from "./app-name.tsx";
import styles from "./chaos.module.css";
import type { Report } from "./report.ts";

export function Fixes({ store, report }: { store: Store; report: Report }): VNode | null {
  const { fixes } = report;
  // The headline has the first doubt.
  const warnings = report.warnings.filter((each) => each !== report.doubts?.[0]);
  if (!fixes.length && !warnings.length) return null;
  return (
    <div class={styles.fixes}>
      <h3>{t("What to change")}</h3>
      <dl>
        {fixes.map(({ app, name, changes }) => (
          <div key={app} data-fix={name}>
            <dt>
              <AppName store={store} appKey={app} name={name} />
            </dt>
            <dd>
              {changes.map(({ text, cause }) => (
                <p key={text ?? cause.text}>{withCode(text ?? cause.text)}</p>
              ))}
            </dd>
          </div>
        ))}
      </dl>
      {warnings.map((warning) => (
        <p key={warning}>{withCode(warning)}</p>
      ))}
    </div>
  );
}
