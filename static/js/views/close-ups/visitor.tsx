// One customer, who asks for an address and says what came back.

import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { isFailure, type Tab } from "../../browser/tab.js";
import { CONNECTION_ERRORS } from "../../cluster/request-errors.ts";
import type { Tables } from "../../core/rows.ts";
import { t } from "../../words.js";
import { isAwaited, type Page, parseUrl, useTab } from "../figures/browser-tab.ts";
import { Glyph } from "../figures/kit/glyph.tsx";
import { Thing } from "../figures/kit/parts.tsx";
import { type Level, nameOf, useView } from "../figures/kit/view.ts";
import { subjectOf } from "./subjects.ts";
import styles from "./visitor.module.css";

export interface Outcome {
  text: string;
  level: Level;
}

export interface Visit {
  address: string;
  /** Null until the address has been opened. */
  url: URL | null;
  page: Page | null;
  outcome: Outcome;
  tab: Tab | null;
  isStale: boolean;
}

/** Keep an address loaded. `later` among the words waits for the learner, and `tested` follows a test's replay. */
export function useVisit(wanted: string | undefined, words: string[]): Visit | null {
  const { store, explains } = useView();
  const isWaiting = words.includes("later") && !explains && isAwaited(store, wanted);
  const { tab, isStale } = useTab(isWaiting ? undefined : wanted);
  const lastTested = useRef("");
  // A question and its answer are about the lesson's address, and not one that the learner has tried since.
  useLayoutEffect(() => {
    if (tab?.history.length) void tab.preview(wanted);
  }, [explains]);
  if (!wanted) return null;
  // A check begins without any requests, so the last address stays until it has some.
  const routes = store.table("route");
  const tested = !tab && words.includes("tested") && Object.keys(routes).find((key) => routes[key].rps);
  if (tested || tab) lastTested.current = tested ? `http://${tested}` : "";
  const address = lastTested.current || tab?.navigation.url || wanted;
  const loaded = tab?.page as Page | null;
  const page = loaded?.result || loaded?.error ? loaded : null;
  const outcome: Outcome = isWaiting
    ? { text: t("Not opened yet"), level: "" }
    : tab
      ? describePage(store, page, !subjectOf(words))
      : describeRoute(store, address);
  return { address, url: isWaiting ? null : parseUrl(address), page, outcome, tab, isStale };
}

/** It may be the wrong app that responds, so this doesn't look like a success. */
const respondedBy = (name: string): Outcome => ({ text: t("{name} responded", { name }), level: "" });

function describePage(store: Tables, page: Page | null, namesApp: boolean): Outcome {
  if (!page) return { text: "…", level: "" };
  if (page.error) return { text: t("This address can’t be opened"), level: "bad" };
  if (page.certificate) return { text: t("Not secure"), level: "warn" };
  const { code, phrase, trouble } = page.result!;
  if (!code) return { text: CONNECTION_ERRORS[trouble]?.() ?? t("This page isn’t working"), level: "bad" };
  if (isFailure(page)) return { text: `${code} ${phrase}`, level: "bad" };
  const name = namesApp && store.table("pod")[page.responder?.key ?? ""]?.app;
  return name ? respondedBy(name) : { text: `${code} ${phrase}`, level: "ok" };
}

/** A recording can't load a page, but its tables say how the customers' requests were doing. */
function describeRoute(store: Tables, address: string): Outcome {
  const route = store.table("route")[address.replace("http://", "")];
  if (!route?.rps) return { text: "", level: "" };
  if (route.ok + route.slow === 0) return { text: t("This page isn’t working"), level: "bad" };
  if (Object.values(route.failed).some(Boolean)) return { text: t("The page only loads sometimes"), level: "warn" };
  return respondedBy(nameOf(route.service));
}

/** `marked` is the start of the address that a rule matches. */
export function Visitor({ visit, marked = "", color }: { visit: Visit; marked?: string; color?: string }): VNode {
  const { address, url, page, outcome, tab, isStale } = visit;
  const [draft, setDraft] = useState<string | null>(null);
  const isUpset = outcome.level === "bad" || outcome.level === "warn";
  const shown = address.replace("http://", "");
  const end = marked && shown.includes(marked) ? shown.indexOf(marked) + marked.length : 0;

  function onSubmit(event: Event): void {
    event.preventDefault();
    const typed = draft?.trim();
    if (typed) tab!.open(typed.startsWith("/") && url ? url.origin + typed : typed);
    else tab!.reload();
    setDraft(null);
  }

  return (
    <Speaker
      names={["browser"]}
      outcome={outcome}
      isBusy={Boolean(tab && (tab.isLoading || isStale))}
      figure={
        <span class={styles.customer} data-end="customer">
          <Customer isUpset={isUpset} color={color} />
        </span>
      }
    >
      <form class={styles.address} onSubmit={onSubmit} data-address>
        {page && !isUpset && address.startsWith("https:") && <Glyph name="locked" label={t("Secure connection")} />}
        <code aria-hidden={Boolean(tab)}>
          {end > 0 && <mark>{shown.slice(0, end)}</mark>}
          <wbr />
          {shown.slice(end)}
        </code>
        {tab && (
          <input
            value={draft ?? shown}
            aria-label={t("Address")}
            inputMode="url"
            enterKeyHint="go"
            autocapitalize="off"
            autocomplete="off"
            spellcheck={false}
            onInput={({ currentTarget }) => setDraft(currentTarget.value)}
            onBlur={() => setDraft(null)}
          />
        )}
      </form>
    </Speaker>
  );
}

interface SpeakerProps {
  names: string[];
  end?: string;
  figure: VNode;
  outcome: Outcome;
  isBusy?: boolean;
  children: ComponentChildren;
}

/** Someone with a speech bubble, which holds a request and its outcome. */
export const Speaker = ({ names, end, figure, outcome, isBusy, children }: SpeakerProps): VNode => (
  <div class={styles.speaker} data-speaker>
    <Thing names={names} end={end} class={styles.bubble} aria-busy={isBusy}>
      {children}
      <b data-level={outcome.level || undefined} data-page>
        {outcome.text}
      </b>
    </Thing>
    {figure}
  </div>
);

const Customer = ({ isUpset, color = "var(--app-system)" }: { isUpset: boolean; color?: string }): VNode => (
  <svg viewBox="0 0 42 52" aria-hidden="true">
    <path d="m15 41-4 9h4M21 41l3 9h4" stroke-width="3" />
    <path d="m10.5 41 1.5-13a6 5 0 0 1 12 0l1.5 13z" fill={color} />
    <circle cx="18" cy="13" r="10.5" fill="var(--skin)" />
    <path d="M7.6 14A10.5 10.5 0 0 1 28 9.5q-5 0-8.5-3Q15 12 7.6 14z" fill="var(--hair-brown)" />
    <path d="M18.5 13.5v.6M24 13.5v.6" stroke-width="2.4" />
    <path d={isUpset ? "M18.5 20q2.7-2.6 5.4 0" : "M18.5 18q2.7 2.4 5.4 0"} />
    <path d="m18 29 10 3.5" stroke-width="2.6" />
    <path d="M28 35a4 4.5 0 0 1 8 0" />
    <path d="M25 35h14l-2 9H27z" fill={isUpset ? "var(--basket)" : "var(--white)"} />
  </svg>
);
