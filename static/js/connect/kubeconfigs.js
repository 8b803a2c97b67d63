// A lab's kubeconfigs: lists, creates and revokes them on the server.

import { request } from "../core/requests.ts";

export class Kubeconfigs {
  /** The server's latest listing, or null until it has loaded. */
  listing = null;
  /** The kubeconfig that this page created: {file, text}. The server can't show it again. */
  #created = null;
  #requests = 0;

  /** @param {() => import("../core/lab.ts").Lab} getLab returns the current lab, which changes during a lesson */
  constructor(getLab) {
    this.getLab = getLab;
  }

  /** The visitor's newest kubeconfig, which the dialog's commands refer to. */
  get current() {
    const mine = this.listing?.keys.filter((key) => key.is_mine) ?? [];
    return mine.find((key) => key.file === this.#created?.file) ?? mine[0];
  }

  async refresh() {
    const turn = ++this.#requests;
    const listing = await (await this.#request("kubeconfigs")).json();
    if (turn !== this.#requests) return;
    this.listing = listing;
    if (!listing.keys.some((key) => key.file === this.#created?.file)) this.#created = null;
  }

  /** Return a kubeconfig as {file, text}. Downloading and copying it share one key. */
  async obtain() {
    if (this.#created) return this.#created;
    const response = await this.#post("kubeconfig");
    const created = { file: /filename="(.+)"/.exec(response.headers.get("Content-Disposition"))[1], text: await response.text() };
    // A listing that was requested earlier wouldn't have the new key.
    this.#requests += 1;
    this.#created = created;
    return created;
  }

  async revoke(name) {
    await this.#post(`kubeconfigs/${name}/revoke`);
  }

  async #post(path) {
    if (!this.listing) await this.refresh();
    return this.#request(path, { method: "POST", headers: { "X-CSRFToken": this.listing.csrf } });
  }

  #request(path, options) {
    return request(this.getLab().address.replace("/ws", "").replace("?", `/${path}?`), options);
  }
}
