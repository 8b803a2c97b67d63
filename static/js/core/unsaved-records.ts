// Records of a learner's work that the server failed to store. Nobody can repeat one by hand, so the page keeps it.

import { type RequestError, send } from "./requests.ts";

export class UnsavedRecords {
  readonly #records = new Map<object, string>();

  /** Keep a record whose request failed, unless the server refused it. */
  keep(url: string, record: object, error: RequestError): void {
    if (!error.isRefusal) this.#records.set(record, url);
  }

  /** Give each record one more try. Call this before an action, which goes ahead even if they fail again. */
  async resend(): Promise<void> {
    for (const [record, url] of [...this.#records]) {
      this.#records.delete(record);
      await send(url, record).catch((error: RequestError) => this.keep(url, record, error));
    }
  }
}
