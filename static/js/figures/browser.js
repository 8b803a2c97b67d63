// The `browser` figure: what a customer gets at an address. Other figures draw it above themselves.

import { Component, h } from "preact";
import { PageFrame } from "../browser/frame.js";
import { pageNotice, resultLine } from "../browser/notices.js";
import { Tab, isFailure } from "../browser/tab.js";
import { resolve } from "../browser/urls.js";
import { invalidate } from "../core/draw.ts";
import { sentence } from "../inspect/sentence.js";
import { icon, named, state } from "./parts.tsx";
import { because, t } from "../words.js";
import "../../css/figures/browser.css";

/** How long a page may be out of date while the lab runs. A whole class shares one lab, so its viewers ask less often. */
const REFRESH_MS = { own: 1_000, shared: 2_000, perStudent: 100 };
/** The font size that pages are written for. */
const PAGE_FONT_PX = 16;
const RELOAD_ICON = "M13 8a5 5 0 1 1-1.6-3.7M13 2v3h-3";
const LOCK_ICON = "M4 7.5h8V13H4zM5.5 7.5V5a2.5 2.5 0 0 1 5 0v2.5";

export const draw = (view, url, ...options) => browser(view, url, options);

/**
 * Draw the browser. `options` may include "compact", "later", "plain" and "tested".
 * @param {(url: string, page: any) => any} [below] draws what follows it. `page` is null unless one has loaded.
 */
export function browser(view, url, options, below = null) {
  const isCompact = options.includes("compact");
  const isWaiting = options.includes("later") && !view.explains && !wasRequested(view.store, url);
  if (view.lab && !isWaiting) return h(LiveBrowser, { key: view.lab.address, view, url, isCompact, isPlain: options.includes("plain"), below });
  // A replay shows the address that its check sends requests to.
  const [tested] = (options.includes("tested") && Object.entries(view.store.table("route")).find(([, route]) => route.rps)) || [];
  if (tested) url = `http://${tested}`;
  const content = isWaiting ? notice("", t("Not opened yet")) : stillNotice(view.store, url, Boolean(tested));
  return [windowOf(view, isCompact || !isWaiting, { "data-waiting": isWaiting || null }, h("div", { class: "window-bar" }, h("code", null, url)), h("div", { class: "window-page" }, content)),
    below?.(isWaiting ? "" : url, null)];
}

/** Return whether the terminal's latest request went to a URL's site from outside the cluster. */
const wasRequested = ({ sentRequest: sent }, url) => sent?.sender === "" && url.startsWith(`${sent.port === 443 ? "https" : "http"}://${sent.host}/`);

const windowOf = (view, isCompact, props, ...content) =>
  named(view, ["browser"], { tag: "section", key: "window", class: `window ${isCompact ? "compact" : ""}`, "aria-label": t("Browser"), ...props },
    h("h2", { class: "unseen" }, t("Browser")), content);
const notice = (tone, title, text) => h("div", { class: `browser-notice ${tone}` }, h("h3", null, title), text && h("p", null, text));

/** A still picture can't load a page, but its tables say how the customers' requests were doing. */
function stillNotice(store, url, namesService) {
  const route = store.table("route")[url.replace("http://", "")];
  if (!route?.rps) return notice("", t("A customer’s browser"));
  if (route.ok + route.slow === 0) return notice("bad", t("This page isn’t working"));
  if (Object.values(route.failed).some(Boolean)) return notice("warn", t("The page only loads sometimes"));
  // It may be the wrong app that responds, so this doesn't look like a success.
  return namesService ? notice("", sentence(t("Served by `{name}`"), { name: route.service.split("/")[1] })) : notice("ok", t("The page loads"));
}

class LiveBrowser extends Component {
  tab = new Tab(this.props.view.lab, invalidate);
  /** What the learner is typing into the address bar. */
  draft = null;
  /** The state of the lab when the page was last loaded. */
  loaded = {};
  /** The tables that the page on screen is known to match. */
  shown = null;

  componentDidMount() {
    const { store, lab: { classSize = 0 } } = this.props.view;
    const interval = store.mayEver || store.isLocked ? REFRESH_MS.own : Math.max(REFRESH_MS.shared, classSize * REFRESH_MS.perStudent);
    this.timer = setInterval(() => document.hidden || this.tab.refresh(), interval);
    this.resizes = new ResizeObserver(([{ target }]) =>
      target.style.setProperty("--scale", parseFloat(getComputedStyle(target).fontSize) / PAGE_FONT_PX));
    this.resizes.observe(this.pageBox);
    this.componentDidUpdate();
  }

  componentDidUpdate() {
    const { tab, loaded, props: { url, view: { store } } } = this;
    if (store.connection !== "open") return;
    const now = { url, tables: store.live, isPaused: store.pace?.paused };
    if (url !== loaded.url || (!tab.navigation.url && !tab.isBusy && now.tables !== loaded.tables)) {
      this.loaded = now;
      tab.preview(url).then(() => this.showFor(now.tables));
    } else if (!tab.isBusy && (now.isPaused !== loaded.isPaused || (now.isPaused && now.tables !== loaded.tables))) {
      this.loaded = now;
      tab.refresh().then(() => this.showFor(now.tables));
    }
  }

  showFor(tables) {
    this.shown = tables;
    invalidate();
  }

  componentWillUnmount() {
    clearInterval(this.timer);
    this.resizes.disconnect();
    this.tab.close();
  }

  onOpenLink = (target, data = null, isPost = false) => {
    if (target.startsWith("#") && data === null) return;
    this.tab.open(resolve(target, this.tab.page.url, isPost ? null : data), isPost ? data : null);
  };

  onSubmit = (event) => {
    event.preventDefault();
    const url = this.draft?.trim();
    this.draft = null;
    if (url) this.tab.open(url);
    else this.tab.reload();
  };

  render({ view, url, isCompact, isPlain, below }) {
    const { tab } = this;
    const { page } = tab;
    const address = tab.navigation.url || url;
    const message = this.renderNotice(page, isCompact);
    const content = message ? null : page.content;
    const hasExplanation = !isCompact && !isPlain && page?.result && (view.explains || !isFailure(page));
    // The text beside a paused lab describes its outcome, which an older page would contradict.
    const isStale = Boolean(view.store.pace?.paused) && this.shown !== view.store.live;
    return [
      windowOf(view, isCompact, { "aria-busy": String(tab.isLoading || isStale) },
        h("form", { class: "window-bar", onsubmit: this.onSubmit },
          page?.result && address.startsWith("https:") && !page.certificate && page.result.code > 0 &&
            h("span", { class: "window-lock", role: "img", "aria-label": t("Secure connection") }, icon(LOCK_ICON)),
          h("input", {
            value: this.draft ?? address, "aria-label": t("Address"), inputmode: "url", enterkeyhint: "go", autocapitalize: "off", autocomplete: "off", spellcheck: false,
            oninput: ({ target }) => (this.draft = target.value),
          }),
          page?.result && (isCompact || page.content || isFailure(page)) && status(page),
          h("button", { "aria-label": t("Reload"), title: t("Reload") }, icon(RELOAD_ICON))),
        h("div", { class: "window-page", ref: (box) => (this.pageBox = box) },
          !isCompact && h(PageFrame, { key: "frame", html: content?.is_html ? content.text : null, visit: tab.visit, onOpen: this.onOpenLink }),
          content?.is_html === false && h("pre", { tabindex: 0 }, content.text),
          message),
        !isCompact && (!isPlain || tab.refusal) && h("p", { class: "window-foot" }, tab.refusal ? because(tab.refusal) : hasExplanation && resultLine(page, null))),
      below?.(address, page?.result ? page : null),
    ];
  }

  renderNotice(page, isCompact) {
    if (!page) return notice("", t("Loading…"));
    if (isCompact && page.result?.code && !page.stopped_by) return summary(page, this.props.view.store, !this.props.below);
    // Like a real browser, it doesn't suggest a way to reach a Service from outside.
    return pageNotice(this.tab, { ...page, port_forward: null }, null);
  }
}

/** Sum up a response: its error or title, and then its description or the app that responded. `namesPod` names the pod instead. */
function summary(page, store, namesPod) {
  const { content, responder, result } = page;
  const parsed = content?.is_html ? new DOMParser().parseFromString(content.text, "text/html") : null;
  const description = parsed?.querySelector("meta[name=description]")?.content;
  if (isFailure(page)) return notice("bad", `${result.code} ${result.phrase}`, description);
  const app = store.table("pod")[responder?.key]?.app;
  const name = namesPod ? responder?.key.split("/")[1] : app;
  return notice("ok", parsed?.title || (namesPod && app) || t("The page loads"), description || (name && sentence(t("Served by `{name}`"), { name })));
}

function status(page) {
  const { code, phrase } = page.result;
  if (page.certificate) return state("warn", t("Not secure"));
  if (isFailure(page)) return state("bad", `✕ ${code || t("Can’t connect")}`);
  return state("ok", `✓ ${code} ${phrase}`);
}
