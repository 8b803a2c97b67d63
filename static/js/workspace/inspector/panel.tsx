// The order that every panel follows: status, cause, facts, actions, and then collapsed sections that end with the raw fields.

import type { ComponentChildren, VNode } from "preact";
import { explained } from "../../cluster/terms.tsx";
import { Button, IconButton } from "../../ui/button.tsx";
import { closeUpOf } from "../../views/close-ups/subjects.ts";
import { t } from "../../words.js";
import { Buttons } from "./buttons.tsx";
import { useInspector } from "./context.ts";
import styles from "./panel.module.css";
import { Fold, Hint } from "./parts.tsx";

export interface PanelProps {
  title: string;
  subtitle?: string;
  /** The glossary entry that explains the subtitle. */
  term?: string;
  icon?: ComponentChildren;
  status?: ComponentChildren;
  progress?: ComponentChildren;
  cause?: ComponentChildren;
  facts?: ComponentChildren;
  actions?: ComponentChildren;
  children?: ComponentChildren;
  /** One sentence about this kind of thing, at the top of Details. */
  about?: string | false;
  details?: ComponentChildren;
}

export function Panel({
  title,
  subtitle,
  term,
  icon,
  status,
  progress,
  cause,
  facts,
  actions,
  children,
  about,
  details,
}: PanelProps): VNode {
  const {
    store,
    actions: { select },
    extra,
    hidesCloseUps,
  } = useInspector();
  return (
    <section class={styles.panel} aria-label={t("Inspector: {name}", { name: [subtitle, title].join(" ").trim() })}>
      <IconButton class={styles.close} icon="close" label={t("Close")} data-close onClick={() => select(null)} />
      <header>
        {icon}
        <div>
          <h2>{title}</h2>
          {subtitle && <p data-term={term}>{subtitle}</p>}
        </div>
      </header>
      <div class={styles.status} data-part="status">
        {status}
      </div>
      <div class={styles.cause} data-part="cause">
        {progress}
        {cause}
      </div>
      {!hidesCloseUps && closeUpOf(store, store.selection) && (
        <Button look="filled" isLarge data-zoom onClick={() => store.openCloseUp(store.selection)}>
          {t("Look inside")}
        </Button>
      )}
      {facts}
      <Buttons>{actions}</Buttons>
      {extra}
      {children}
      {(about || details) && (
        <Fold name="details" title={t("Details")}>
          {about && <Hint>{explained(about)}</Hint>}
          {details}
        </Fold>
      )}
    </section>
  );
}

/** The round mark beside a title. */
export const Emblem = ({ color, children }: { color?: string; children: ComponentChildren }): VNode => (
  <span class={styles.emblem} style={{ color }} aria-hidden="true">
    {children}
  </span>
);
