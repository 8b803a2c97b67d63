// Keeps a page of the lab loaded while a figure shows it.

import { useLayoutEffect, useMemo } from "preact/hooks";
import { Tab } from "../../browser/tab.js";
import type { Lab, Store } from "../../core/lab.ts";
import type { Tables } from "../../core/rows.ts";
import { Revision, tracked } from "../../core/signals.ts";
import { useView } from "./kit/view.ts";

/** How long a page may be out of date while the lab runs. A whole class shares one lab, so its viewers ask less often. */
const REFRESH_MS = { own: 1_000, shared: 2_000, perStudent: 100 };

export interface Result {
  code: number;
  phrase: string;
  trouble: string;
}

/** The answer to a `page` query. */
export interface Page {
  url: string;
  /** Why the address wasn't requested. */
  error: object | null;
  result: Result | null;
  content: { is_html: boolean; text: string } | null;
  responder: { key: string } | null;
  certificate: object | null;
  stopped_by: string;
}

/** The terminal's latest HTTP request. Its sender is empty if it came from outside the cluster. */
export interface SentRequest extends Result {
  host: string;
  port: number;
  sender: string;
  container: string;
  receiver: string;
  receivers?: string[];
}

/** A body that fits in place of a title. */
const SHORT_TEXT = /^[^<\n]{1,40}$/;

export function parseUrl(address: string): URL | null {
  try {
    return new URL(address);
  } catch {
    return null;
  }
}

export const parsePage = ({ content }: Page): Document | null =>
  content?.is_html ? new DOMParser().parseFromString(content.text, "text/html") : null;

/** Return a few words for a page that has loaded, or "". */
export function titleOf(store: Tables, page: Page): string {
  const parsed = parsePage(page);
  const app = page.responder && store.table("pod")[page.responder.key]?.app;
  const line = page.content?.text.trim().match(SHORT_TEXT)?.[0];
  return parsed?.title || parsed?.querySelector("h1")?.textContent || app || line || "";
}

/** Return whether the learner has yet to request an address from the terminal. */
export function isAwaited(store: Store, address: string | undefined): boolean {
  const sent = store.sentRequest as SentRequest | null;
  return !(sent?.sender === "" && address?.startsWith(`${sent.port === 443 ? "https" : "http"}://${sent.host}/`));
}

/** A tab that components can follow: reading its page subscribes to all of its state. */
class FigureTab extends Tab {
  /** The lab's tables when the page was requested. */
  @tracked accessor shownTables: object = {};

  constructor(
    lab: Lab,
    readonly revision = new Revision(),
  ) {
    super(lab, () => revision.bump());
  }

  override get page() {
    this.revision.watch();
    return super.page;
  }
}

/** There's no tab without a URL or a live lab. A stale page is older than the paused lab, so it could contradict the lesson's text. */
export function useTab(url?: string): { tab: Tab | null; isStale: boolean } {
  const { lab, store } = useView();
  const session = useMemo(
    () => (lab && url ? { tab: new FigureTab(lab), url: "", tables: {}, isPaused: false } : null),
    [lab?.address, Boolean(url)],
  );
  const [tables, isPaused, isOpen] = [store.live, Boolean(store.pace?.paused), store.connection === "open"];

  useLayoutEffect(() => {
    if (!session) return undefined;
    const { classSize = 0 } = lab as { classSize?: number };
    const interval =
      store.mayEver || store.isLocked ? REFRESH_MS.own : Math.max(REFRESH_MS.shared, classSize * REFRESH_MS.perStudent);
    const timer = setInterval(() => document.hidden || session.tab.refresh(), interval);
    return () => {
      clearInterval(timer);
      session.tab.close();
    };
  }, [session]);

  useLayoutEffect(() => {
    if (!session || !isOpen) return;
    const { tab } = session;
    const hasChanged = tables !== session.tables;
    const isNew = url !== session.url || (!tab.navigation.url && !tab.isBusy && hasChanged);
    const isOutdated = !tab.isBusy && (isPaused !== session.isPaused || (isPaused && hasChanged));
    if (!isNew && !isOutdated) return;
    Object.assign(session, { url, tables, isPaused });
    (isNew ? tab.preview(url) : tab.refresh()).then(() => (tab.shownTables = tables));
  });

  session?.tab.revision.watch();
  return { tab: session?.tab ?? null, isStale: isPaused && session?.tab.shownTables !== tables };
}
