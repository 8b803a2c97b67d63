// The `browser` figure: what a customer gets at an address.

import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { PageFrame } from "../../browser/frame.js";
import { pageNotice, resultLine } from "../../browser/notices.js";
import { isFailure, type Tab } from "../../browser/tab.js";
import { resolve } from "../../browser/urls.js";
import type { Tables } from "../../core/rows.ts";
import { sentence } from "../../cluster/sentence.tsx";
import { because, t } from "../../words.js";
import { isAwaited, type Page, parsePage, titleOf, useTab } from "./browser-tab.ts";
import styles from "./browser.module.css";
import { Glyph } from "./kit/glyph.tsx";
import { Note, Thing } from "./kit/parts.tsx";
import { type FigureProps, type Level, nameOf, useView } from "./kit/view.ts";

/** The font size and the smallest width that pages are written for. */
const PAGE_PX = { font: 16, width: 350 };
/** The window is short. These rules have no specificity, so a page's own styles win. */
const TIGHT_STYLE = "<style>:where(h1, h2, h3, p) { margin-block: 4px; line-height: 1.25 }</style>";

export default function BrowserFigure({ words: [address, ...options] }: FigureProps): VNode {
  const { store, explains } = useView();
  const isWaiting = options.includes("later") && !explains && isAwaited(store, address);
  const { tab, isStale } = useTab(isWaiting ? undefined : address);
  const shown = tab?.navigation.url || address;
  return (
    <Thing
      names={["browser"]}
      end="browser"
      class={styles.window}
      role="region"
      aria-label={t("Browser")}
      aria-busy={Boolean(tab && (tab.isLoading || isStale))}
      data-compact={options.includes("compact") || !tab || undefined}
    >
      <h2 class="unseen">{t("Browser")}</h2>
      {tab ? (
        <LiveWindow tab={tab} address={shown} options={options} />
      ) : (
        <>
          <div class={styles.bar} data-address>
            <code>{shown}</code>
          </div>
          <div class={styles.page} data-page>
            {isWaiting ? notice("", t("Not opened yet")) : recordedNotice(store, shown)}
          </div>
        </>
      )}
    </Thing>
  );
}

const notice = (level: Level, title: ComponentChildren, text?: ComponentChildren): VNode => (
  <div class={`browser-notice ${level}`}>
    <h3>{title}</h3>
    {text && <p>{text}</p>}
  </div>
);
const servedBy = (name: string): ComponentChildren => sentence(t("Served by `{name}`"), { name });

/** A recording can't load a page, but its tables say how the customers' requests were doing. */
function recordedNotice(store: Tables, url: string): VNode {
  const route = store.table("route")[url.replace("http://", "")];
  if (!route?.rps) return notice("", t("A customer’s browser"));
  if (route.ok + route.slow === 0) return notice("bad", t("This page isn’t working"));
  if (Object.values(route.failed).some(Boolean)) return notice("warn", t("The page only loads sometimes"));
  return notice("ok", t("The page loads"));
}

/** Sum up a response in a line. */
function summarize(store: Tables, page: Page): VNode {
  const { responder, result } = page;
  const description = parsePage(page)?.querySelector<HTMLMetaElement>("meta[name=description]")?.content;
  if (isFailure(page)) return notice("bad", `${result!.code} ${result!.phrase}`, description);
  return notice(
    "ok",
    titleOf(store, page) || t("The page loads"),
    description || (responder && servedBy(nameOf(responder.key))),
  );
}

function LiveWindow({ tab, address, options }: { tab: Tab; address: string; options: string[] }): VNode {
  const { store, explains } = useView();
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = box.current!;
    const scale = () =>
      Math.min(
        parseFloat(getComputedStyle(element).fontSize) / PAGE_PX.font,
        Math.max(1, element.offsetWidth / PAGE_PX.width),
      );
    const observer = new ResizeObserver(() => element.style.setProperty("--scale", String(scale())));
    observer.observe(element);
    return () => observer.disconnect();
  }, []);

  const page = tab.page as Page | null;
  const isCompact = options.includes("compact");
  // Like a real browser, it doesn't suggest a way to reach a Service from outside.
  const message = !page
    ? notice("", t("Loading…"))
    : isCompact && page.result?.code && !page.stopped_by
      ? summarize(store, page)
      : pageNotice(tab, { ...page, port_forward: null }, null);
  const content = message ? null : page!.content;
  const footer = tab.refusal
    ? because(tab.refusal)
    : !options.includes("plain") && page?.result && (explains || !isFailure(page)) && resultLine(page, null);

  function onOpen(target: string, data = null, isPost = false): void {
    if (!target.startsWith("#") || data !== null)
      tab.open(resolve(target, page!.url, isPost ? null : data), isPost ? data : null);
  }

  return (
    <>
      <AddressBar tab={tab} address={address} />
      <div ref={box} class={styles.page} data-page>
        {!isCompact && (
          <PageFrame html={content?.is_html ? TIGHT_STYLE + content.text : null} visit={tab.visit} onOpen={onOpen} />
        )}
        {content?.is_html === false && <pre tabIndex={0}>{content.text}</pre>}
        {message}
      </div>
      {!isCompact && footer && (
        <p class={styles.footer} data-served={(!tab.refusal && !isFailure(page!)) || undefined}>
          {footer}
        </p>
      )}
    </>
  );
}

function AddressBar({ tab, address }: { tab: Tab; address: string }): VNode {
  const [draft, setDraft] = useState<string | null>(null);
  const page = tab.page as Page | null;
  const code = page?.result?.code ?? 0;

  function onSubmit(event: Event): void {
    event.preventDefault();
    if (draft?.trim()) tab.open(draft.trim());
    else tab.reload();
    setDraft(null);
  }

  /** An address that was typed but never opened would be taken for the page's. */
  function onFocusOut({ currentTarget, relatedTarget }: FocusEvent): void {
    if (!(currentTarget as Node).contains(relatedTarget as Node | null)) setDraft(null);
  }

  return (
    <form class={styles.bar} onSubmit={onSubmit} onFocusOut={onFocusOut} data-address>
      {page?.certificate ? (
        <Note level="warn">{t("Not secure")}</Note>
      ) : (
        code > 0 && address.startsWith("https:") && <Glyph name="locked" label={t("Secure connection")} />
      )}
      <input
        value={draft ?? address}
        aria-label={t("Address")}
        inputMode="url"
        enterKeyHint="go"
        autocapitalize="off"
        autocomplete="off"
        spellcheck={false}
        onInput={({ currentTarget }) => setDraft(currentTarget.value)}
      />
      {code > 0 && !page!.certificate && <Note level={isFailure(page!) ? "bad" : "ok"}>{code}</Note>}
      {/* Safari doesn't focus a pressed button, so the press would drop the typed address. */}
      <button aria-label={t("Reload")} title={t("Reload")} onMouseDown={(event) => event.preventDefault()}>
        <Glyph name="reload" />
      </button>
    </form>
  );
}
