// The instructor's bookmarks on the timeline, and the button that rewinds the lab. The console passes them on (classroom/bookmark-relay.ts).

import { signal } from "@preact/signals";
import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import type { Store } from "../../core/lab.ts";
import { RESOLUTION_MS } from "../../core/past.ts";
import { Button } from "../../ui/button.tsx";
import { clock, t } from "../../words.js";
import type { Scale } from "../../workspace/time/timeline.tsx";
import { report } from "../../workspace/tools.tsx";
import styles from "./bookmarks.module.css";

interface Bookmark {
  id: number;
  name: string;
  time: number;
  /** The last command before it, if any. */
  after: string;
  /** Whether it keeps a state that the class left by rewinding. */
  is_automatic: boolean;
  /** False for a bookmark in another lab, or in a future that the class has returned from. */
  on_timeline: boolean;
}

const bookmarks = signal<Bookmark[]>([]);
const send = (action: "bookmark" | "revisit", fields: object) => parent.postMessage({ [action]: fields }, location.origin);
const ribbon = () => <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M4 2h8v12l-4-3-4 3z" /></svg>;

function describe({ name, after, is_automatic }: Bookmark): string {
  if (is_automatic) return t("Before rewinding");
  // A lesson's bookmarks only have numbers, which mean nothing to the instructor.
  if (/\D/.test(name)) return name;
  return after && t("After {command}", { command: after });
}

export function followBookmarks(): void {
  addEventListener("message", ({ source, data }) => {
    // A new bookmark has no time until the lab has saved it.
    if (source === parent && data?.bookmarks) bookmarks.value = data.bookmarks.filter(({ time }: Bookmark) => time !== null);
  });
}

export function Bookmarks({ store, scale: { from, x } }: { store: Store; scale: Scale }): VNode {
  const { past } = store;
  const all = bookmarks.value;
  const [chosenId, setChosenId] = useState(0);
  const menu = useRef<HTMLDetailsElement>(null);
  const timeOf = ({ time }: Bookmark) => Math.max(store.settings.opened, time - (time % RESOLUTION_MS));
  const nameOf = (each: Bookmark) => [clock(timeOf(each)), describe(each)].filter(Boolean).join(" · ");
  const selected = all.find((each) => each.id === chosenId && timeOf(each) === past.at);

  function show(bookmark: Bookmark): void {
    setChosenId(bookmark.id);
    past.look(timeOf(bookmark)).catch(report);
  }

  function choose(bookmark: Bookmark): void {
    menu.current!.open = false;
    menu.current!.querySelector("summary")!.focus();
    if (bookmark.on_timeline) show(bookmark);
    else send("revisit", { moment: bookmark.id });
  }

  return (
    <div class={styles.bookmarks} role="group" aria-label={t("Bookmarks")}>
      <div class={styles.marks}>
        {all.filter((each) => each.on_timeline && timeOf(each) >= from).sort((a, b) => a.time - b.time).map((each) => (
          <button
            key={each.id} type="button" style={{ left: `${x(timeOf(each))}%` }} title={nameOf(each)}
            aria-label={t("Bookmark {name}", { name: nameOf(each) })} aria-current={each === selected} onClick={() => show(each)}
          >
            {ribbon()}
          </button>
        ))}
      </div>
      {past.place !== null && (
        <Button
          class={styles.rewind} look="filled" title={t("Rewind the shared lab to this moment and pause it. A bookmark keeps its current state.")}
          onClick={() => send("revisit", selected ? { moment: selected.id } : { time: past.place })}
        >
          {t("Rewind the lab")}
        </Button>
      )}
      <Button class={styles.add} aria-label={t("Add bookmark")} title={t("Add bookmark")} onClick={() => selected || send("bookmark", past.place === null ? {} : { time: past.place })}>
        {ribbon()}+
      </Button>
      <span class="unseen" role="status">{all.length > 0 && t("Bookmarks ({n})", { n: all.length })}</span>
      <details ref={menu} class={styles.menu} hidden={!all.length} data-menu>
        <summary aria-label={t("Bookmarks ({n})", { n: all.length })} title={t("Bookmarks")}>{all.length}</summary>
        <div>
          {all.map((each) => (
            <button key={each.id} type="button" title={nameOf(each)} onClick={() => choose(each)}>
              <b>{nameOf(each)}</b> <span>{each.on_timeline ? t("Show") : t("Switch to this branch")}</span>
            </button>
          ))}
        </div>
      </details>
    </div>
  );
}
