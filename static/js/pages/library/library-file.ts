// A library file that's being edited: saving, checking, and keeping unsaved text safe.

import { sleep } from "../../core/clock.ts";
import { tracked } from "../../core/signals.ts";
import { lasting } from "../../storage.js";
import { type Answer, type Problem, send } from "./requests.ts";

const POLL_MS = 600;

/** The last four are URLs. */
export type FileData = Record<"id" | "kind" | "name" | "text" | "version" | "save" | "read" | "new" | "check", string>;

export class LibraryFile {
  @tracked accessor text = "";
  @tracked accessor isSaving = false;
  @tracked accessor wasRestored = false;
  @tracked accessor failure: Answer | null = null;
  /** A running check's place in the queue, or null. */
  @tracked accessor checkPlace: number | null = null;
  @tracked accessor problems: Problem[] | null = null;
  /** What the server has, as far as this page knows. */
  @tracked accessor #savedText: string | null = null;
  #version: string;
  #saving = Promise.resolve(true);
  readonly #draftKey: string;

  constructor(private readonly data: FileData) {
    this.#draftKey = `library-draft-${data.id}`;
    const draft = this.#readDraft();
    // With the draft's version, saving notices if the file has changed since.
    const start = draft && draft.text !== data.text ? draft : data;
    this.text = start.text;
    this.wasRestored = start === draft;
    this.#version = start.version;
    this.#savedText = data.text;
  }

  get isDirty(): boolean {
    return this.text !== this.#savedText;
  }

  /** Unsaved text stays in the browser, so that it survives a crash or a reload. Another tab's draft is left alone. */
  edit(text: string): void {
    if (text !== this.#savedText) lasting.setItem(this.#draftKey, JSON.stringify({ text, version: this.#version }));
    else if (this.#readDraft()?.text === this.text) lasting.setItem(this.#draftKey, "null");
    if (text !== this.text && !this.problems?.length) this.problems = null;
    this.text = text;
  }

  markSaved(text = this.text, version = this.#version): void {
    this.#savedText = text;
    this.#version = version;
    this.failure = null;
    this.wasRestored = false;
    this.edit(this.text);
  }

  /** Save after any save in progress, and resolve to whether that worked. */
  save(): Promise<boolean> {
    return (this.#saving = this.#saving.then(async () => {
      if (!this.isDirty) return true;
      const { text } = this;
      this.isSaving = true;
      const answer = await this.#post(this.data.save, { text, version: this.#version });
      this.isSaving = false;
      if (this.#accept(answer)) this.markSaved(text, answer.version);
      return answer.status === 200;
    }));
  }

  overwrite(version: string): void {
    this.#savedText = null;
    this.#version = version;
    this.save();
  }

  async saveAsNew(): Promise<void> {
    const {
      text,
      data: { kind, name },
    } = this;
    const answer = await this.#post(this.data.new, { kind, name, text });
    if (!this.#accept(answer)) return;
    this.markSaved(text);
    location.assign(answer.url!);
  }

  async discard(): Promise<void> {
    const current = await send(this.data.read);
    if (!this.#accept(current)) return;
    this.markSaved(current.text, current.version);
    this.edit(current.text!);
  }

  async check(): Promise<void> {
    if (this.checkPlace !== null) return;
    this.checkPlace = 0;
    if (await this.save()) {
      let answer = await this.#post(this.data.check, {});
      const { url } = answer;
      while (answer.status === 202) {
        await sleep(POLL_MS);
        answer = await send(url!);
        this.checkPlace = answer.place ?? 0;
      }
      if (this.#accept(answer)) this.problems = answer.problems!;
    }
    this.checkPlace = null;
  }

  #accept(answer: Answer): boolean {
    if (answer.status !== 200) this.failure = answer;
    return answer.status === 200;
  }

  #readDraft(): { text: string; version: string } | null {
    return JSON.parse(lasting.getItem(this.#draftKey) ?? "null");
  }

  /** Signing in again changes the CSRF token, so a rejected request is retried with a new one. */
  async #post(url: string, fields: Record<string, string>): Promise<Answer> {
    const answer = await send(url, fields);
    if (answer.status !== 403) return answer;
    const current = await send(this.data.read);
    if (!current.token) return current;
    for (const input of document.querySelectorAll<HTMLInputElement>("[name=csrfmiddlewaretoken]"))
      input.value = current.token;
    return send(url, fields);
  }
}
