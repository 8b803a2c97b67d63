// The state of the lab's browser: its history, cookies and current page.
//
// The user's own navigation is a command, so apps log it and store what it sends. Automatic refreshes, and everything
// that a viewer does, are queries that leave no trace.

import { language } from "../words.js";
import { withShopName } from "./shop-sign.ts";

const HISTORY_MAX = 50;
const RECENT_MAX = 12;

/** Return whether a customer would see an error instead of the page. */
export const isFailure = ({ result, stopped_by: stoppedBy }) => Boolean(stoppedBy) || !result?.code || result.code >= 400;

export class Tab {
  /** The URLs that Back returns to. */
  history = [];
  addresses = [];
  /** The `page` query's latest answer. */
  livePage = null;
  /** Whether each of the latest loads of this page failed. */
  recent = [];
  /** Counts the user's navigations. */
  visit = 0;
  /** Why the latest navigation wasn't sent. */
  refusal = null;
  isLoading = false;
  navigation = { url: "", form: null, attempt: 0, language, trusted: [], cookies: {} };
  #pending = null;

  /** @param {import("../core/lab.ts").Lab} lab */
  constructor(lab, changed) {
    Object.assign(this, { lab, changed, store: lab.store });
  }

  get page() {
    return this.store.isPast ? withShopName(this.store.past.moment?.page ?? null) : this.livePage;
  }

  /** Whether a request is under way, including an automatic refresh. */
  get isBusy() {
    return this.#pending !== null;
  }

  /** Open a URL, or else the lab's first address. */
  async start(url) {
    if (!url && !this.navigation.url) await this.#load(this.navigation);
    const first = url || this.addresses[0]?.url;
    if (url || (first && !this.navigation.url)) await this.open(first);
  }

  /** Show a URL that the user didn't ask for, so it leaves no trace in the lab. */
  preview(url) {
    return this.#navigate({ url, form: null, trusted: [] }, false);
  }

  open(url, form = null) {
    const { url: previous, form: posted } = this.navigation;
    if (form !== null && !this.store.mayCommand) {
      this.refusal = { key: this.store.isPast ? "past" : "only-looking" };
      return this.changed();
    }
    if (previous && posted === null && (url !== previous || form !== null)) this.history = [...this.history, previous].slice(-HISTORY_MAX);
    return this.#navigate({ url, form });
  }

  back() {
    return this.#navigate({ url: this.history.pop(), form: null });
  }

  reload() {
    const { url, form } = this.navigation;
    return this.open(url, form);
  }

  /** Continue past a host's certificate warning. */
  trust(host) {
    return this.#navigate({ trusted: [...this.navigation.trusted, host] });
  }

  /** Load the page again, as another customer would. While the lab is paused, the request takes the same path. */
  async refresh() {
    const { store, navigation } = this;
    if (this.#pending || store.connection !== "open" || store.isPast || navigation.form !== null) return;
    if (!navigation.url) return this.start();
    await this.#load({ ...navigation, attempt: navigation.attempt + Number(!store.pace?.paused) });
  }

  close() {
    this.#pending = this.store.past.navigation = null;
  }

  async #navigate(changes, isVisit = true) {
    const { store } = this;
    const navigation = { ...this.navigation, attempt: this.navigation.attempt + 1, ...changes };
    this.refusal = null;
    this.isLoading = true;
    this.changed();
    await this.#load(navigation, isVisit);
    if (store.isPast) await store.past.look(store.past.at).catch(({ reason }) => (this.refusal = reason));
    this.changed();
  }

  async #load(navigation, isVisit = false) {
    const pending = (this.#pending = {});
    try {
      const command = isVisit && this.store.mayCommand ? await this.#send(navigation) : "";
      const page = await this.lab.ask({ ask: "page", navigation, command });
      if (pending === this.#pending) this.#show(withShopName(page), navigation, isVisit);
    } catch ({ reason }) {
      if (isVisit) this.refusal = reason;
    }
    if (pending !== this.#pending) return;
    this.#pending = null;
    this.isLoading = false;
    this.changed();
  }

  /** Send the visit and return its command's ID. If a class has frozen the lab, a page can still be looked at. */
  async #send(navigation) {
    try {
      return await this.lab.enter({ do: "visit", navigation });
    } catch (problem) {
      if (navigation.form !== null) throw problem;
      return "";
    }
  }

  #show(page, navigation, isVisit) {
    const { url, form = navigation.form, cookies = navigation.cookies } = page;
    if (isVisit) this.visit += 1;
    if (url !== this.navigation.url) this.recent = [];
    const isNewRequest = navigation.attempt !== this.navigation.attempt;
    if (page.result) this.recent = [...this.recent.slice(0, isNewRequest ? undefined : -1), isFailure(page)].slice(-RECENT_MAX);
    this.navigation = { ...navigation, url, form, cookies };
    this.store.past.navigation = { ...this.navigation, url: form === null ? url : this.history.at(-1) ?? url, form: null };
    this.addresses = page.addresses;
    this.livePage = page;
  }
}
