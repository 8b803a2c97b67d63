import type { ComponentChildren, VNode } from "preact";
import { isVoting } from "../../classroom/model/questions.ts";
import { PostForm } from "../../classroom/parts/post-form.tsx";
import { Button } from "../../ui/button.tsx";
import { closeMenu } from "../../ui/menu.ts";
import { t } from "../../words.js";
import styles from "./console.module.css";
import type { DeskProps, DialogName } from "./desk.ts";
import { asObject } from "./shared-lab.ts";

/** The console hides the site's header, and offers its settings here. */
const [theme, language] = ["#theme", ".language button"].map((selector) =>
  document.querySelector<HTMLElement>(selector)!,
);
const manual = document.querySelector<HTMLAnchorElement>("#site-menu > a[target]")!;

export function MoreMenu({ desk, children }: DeskProps & { children: ComponentChildren }): VNode {
  const {
    room,
    shared,
    data,
    room: { state },
  } = desk;
  const store = shared?.session.lab.store;
  const selected = store && asObject(store.selection);
  const opener = (name: DialogName, label: string) => (
    <Button data-dialog={name} aria-haspopup="dialog" onClick={() => desk.open(name)}>
      {label}
    </Button>
  );
  const link = (href: string, label: string) => (
    <a href={href} target="_blank" rel="noopener">
      {label}
    </a>
  );
  return (
    <details id="more" class={styles.more} data-menu>
      <summary>{t("More")}</summary>
      <div onClick={closeMenu}>
        <section>
          {shared && state.started && (
            <>
              {children}
              {opener("fault", t("Break something"))}
              {selected && (
                <Button onClick={() => shared.report({ highlight: selected })}>
                  {t("Highlight {name}", { name: selected.key.split("/").pop()! })}
                </Button>
              )}
              {opener("manifest", t("Open a manifest"))}
              <Button onClick={() => room.act("bookmark", store?.isPast ? { time: store.past.place } : {})}>
                {t("Add bookmark")}
              </Button>
              {state.moments.length > 0 && opener("bookmarks", t("Bookmarks ({n})", { n: state.moments.length }))}
              {state.told.length > 0 && !isVoting(state.question) && opener("answers", t("Review earlier answers"))}
            </>
          )}
          {!state.rehearsal && opener("hint", t("Send a hint"))}
          {!state.demo && link(`/class/${data.id}/notes`, t("All speaker notes"))}
        </section>
        <section>
          {shared && (
            <>
              {link(state.projector, t("Open projector"))}
              {!data.join && opener("unreachable", t("Other devices can’t connect"))}
              {!state.rehearsal && (
                <Button onClick={() => room.act("lock", { on: !state.locked })}>
                  {state.locked ? t("Unlock class") : t("Lock class")}
                </Button>
              )}
              {opener("rename", t("Rename class"))}
              <PostForm action={`/class/${data.id}/save`} target="_blank">
                <Button type="submit">{t("Save this demo")}</Button>
              </PostForm>
            </>
          )}
          <Button onClick={() => theme.click()}>{t("Switch theme")}</Button>
          <Button lang={language.lang} onClick={() => language.click()}>
            {language.textContent}
          </Button>
          {link(manual.href, manual.title)}
          {shared && opener("end", state.rehearsal ? t("End rehearsal") : t("End class"))}
        </section>
      </div>
    </details>
  );
}
