// The console's menu. It has at most eight items, and three of them open a second level.

import type { ComponentChildren, VNode } from "preact";
import { isVoting } from "../../classroom/model/questions.ts";
import { PostForm } from "../../classroom/parts/post-form.tsx";
import { hasServers } from "../../core/lab.ts";
import { Button } from "../../ui/button.tsx";
import { closeMenu } from "../../ui/menu.ts";
import { t } from "../../words.js";
import styles from "./console.module.css";
import type { DeskProps, DialogName } from "./desk.ts";
import type { SharedLab } from "./shared-lab.ts";

/** The console hides the site's header, and offers its settings here. */
const [theme, language] = ["#theme", ".language button"].map((selector) =>
  document.querySelector<HTMLElement>(selector)!,
);
const manual = document.querySelector<HTMLAnchorElement>("#site-menu > a[target]")!;

const link = (href: string, label: string) => (
  <a href={href} target="_blank" rel="noopener">
    {label}
  </a>
);

function Opener({ desk, name, children }: DeskProps & { name: DialogName; children: string }): VNode {
  return (
    <Button data-dialog={name} aria-haspopup="dialog" onClick={() => desk.open(name)}>
      {children}
    </Button>
  );
}

function Group({ label, children }: { label: string; children: ComponentChildren }): VNode {
  return (
    <details name="more">
      <summary>{label}</summary>
      <div>{children}</div>
    </details>
  );
}

export function MoreMenu({ desk }: DeskProps): VNode {
  const {
    room,
    shared,
    data,
    room: { state },
  } = desk;
  const hasStudents = !state.rehearsal;
  return (
    <details id="more" class={styles.more} data-menu>
      <summary>{t("More")}</summary>
      <div onClick={(event) => (event.target as Element).closest("button, a") && closeMenu(event)}>
        {shared && link(state.projector, t("Open projector"))}
        {shared && hasStudents && state.started && !state.frozen && (
          <Button onClick={() => room.act("freeze", { on: true })}>{t("Pause all labs")}</Button>
        )}
        {hasStudents && (
          <Opener desk={desk} name="hint">
            {t("Send a hint")}
          </Opener>
        )}
        {!state.demo && link(`/class/${data.id}/notes`, t("All speaker notes"))}
        {shared && state.started && (
          <Group label={t("Lab")}>
            <LabItems desk={desk} shared={shared} />
          </Group>
        )}
        {shared && (
          <Group label={t("This class")}>
            <ClassItems desk={desk} />
          </Group>
        )}
        <Group label={t("Settings and help")}>
          <Button onClick={() => theme.click()}>{t("Switch theme")}</Button>
          <Button lang={language.lang} onClick={() => language.click()}>
            {language.textContent}
          </Button>
          {link(manual.href, manual.title)}
        </Group>
        {shared && (
          <Opener desk={desk} name="end">
            {state.rehearsal ? t("End rehearsal") : t("End class")}
          </Opener>
        )}
      </div>
    </details>
  );
}

function LabItems({ desk, shared: { session, presentation } }: DeskProps & { shared: SharedLab }): VNode {
  const { store } = session.lab;
  const { moments } = desk.room.state;
  return (
    <>
      {!hasServers(store) && (
        <>
          <Button aria-pressed={session.view === "apps"} onClick={() => presentation.toggleView()}>
            {t("Apps")}
          </Button>
          <Button aria-pressed={presentation.showsForecasts} onClick={() => presentation.toggleForecasts()}>
            {t("Forecasts")}
          </Button>
          <Button aria-pressed={store.hasDetails} onClick={() => session.toggleDetails()}>
            {t("Details")}
          </Button>
          <Button onClick={() => session.showTrace()}>{t("Trace")}</Button>
          <Button onClick={() => session.showOverlay({ name: "chaos" })}>{t("Chaos test")}</Button>
          <Button data-connect aria-haspopup="dialog">
            {t("Connect kubectl")}
          </Button>
        </>
      )}
      <Opener desk={desk} name="manifest">
        {t("Open a manifest")}
      </Opener>
      {moments.length > 0 && (
        <Opener desk={desk} name="bookmarks">
          {t("Bookmarks ({n})", { n: moments.length })}
        </Opener>
      )}
    </>
  );
}

function ClassItems({ desk }: DeskProps): VNode {
  const {
    room,
    room: { state },
  } = desk;
  return (
    <>
      {state.told.length > 0 && !isVoting(state.question) && (
        <Opener desk={desk} name="answers">
          {t("Review earlier answers")}
        </Opener>
      )}
      {state.mode === "own" && !state.rehearsal && (
        <Opener desk={desk} name="fault">
          {t("Break students’ labs")}
        </Opener>
      )}
      {!state.rehearsal && (
        <Button onClick={() => room.act("lock", { on: !state.locked })}>
          {state.locked ? t("Unlock class") : t("Lock class")}
        </Button>
      )}
      <Opener desk={desk} name="rename">
        {t("Rename class")}
      </Opener>
      <PostForm action={`/class/${desk.data.id}/save`} target="_blank">
        <Button type="submit">{t("Save this demo")}</Button>
      </PostForm>
    </>
  );
}
