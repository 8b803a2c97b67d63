// A page's input queue. Presses, typed lines, Undo and Test take effect one at a time, in the order they were entered.
//
// An input is a job that holds the queue until it ends. The job shows its own result, or the reason it was refused.

import { Revision } from "./signals.ts";
import { newId } from "./socket.ts";

export interface Turn {
  /** Return an ID for the input's next command. Undo takes back all the commands of one input. */
  nextId(): string;
  /** Let later inputs pass, because the lab reports that this one is blocked. */
  stepAside(): void;
  /** After stepping aside, wait until no other input is taking effect. */
  resume(): Promise<void>;
  readonly isAside: boolean;
  /** Whether a later input has rewound the lab while this one waited in a blocked lane. */
  readonly isOutdated: boolean;
  /** Whether nothing has been entered since. */
  readonly isLatest: boolean;
}

export const newInputId = (): string => `input-${newId()}`;

interface Options {
  /** Inputs in one lane never pass each other, as lines in a terminal don't. */
  lane?: object;
  /** Names a slider. Its move replaces its previous one, if that is last in the queue and hasn't started. */
  slider?: string;
  /** Goes before the inputs that haven't started. */
  isUrgent?: boolean;
  /** The input replaces the lab, so the picture is stale until it ends. */
  rewinds?: boolean;
}

type Job<Result> = (turn: Turn) => Promise<Result> | Result;

interface Entry extends Options {
  state: "waiting" | "active" | "aside" | "resuming";
  isOutdated?: boolean;
  /** The inputs that were entered together with this one, last first. The next one takes over its place. */
  following: Job<unknown>[];
  start(): void;
  drop(): void;
}

export class InputQueue {
  #entries: Entry[] = [];
  #latest?: Entry;
  readonly #revision = new Revision();

  /** How many inputs are on their way, apart from those that wait for a blocked command. */
  get pending(): number {
    this.#revision.watch();
    return this.#unblocked().reduce((sum, { following }) => sum + 1 + following.length, 0);
  }

  get isRewinding(): boolean {
    this.#revision.watch();
    return this.#entries.some(({ rewinds }) => rewinds);
  }

  /** Run a job in its turn, which may be before this returns. A slider's move that was replaced resolves to undefined. */
  add<Result>(job: Job<Result>, options: Options = {}): Promise<Result | undefined> {
    return new Promise((resolve) => {
      const entry: Entry = {
        ...options,
        state: "waiting",
        following: [],
        start: () => resolve(this.#run(entry, job)),
        drop: () => resolve(undefined),
      };
      this.#latest = entry;
      const last = this.#entries.at(-1);
      if (entry.slider && last?.slider === entry.slider && last.state === "waiting") this.#entries.pop()!.drop();
      if (entry.isUrgent) this.#entries.unshift(entry);
      else this.#entries.push(entry);
      this.#advance();
    });
  }

  /** Run jobs in order, each in a turn of its own. They share one entry, so a turn costs the same however many wait. */
  addAll(jobs: Job<unknown>[], lane: object): void {
    if (!jobs.length) return;
    this.#latest = this.#entryFor({ lane, following: jobs.toReversed() });
    this.#entries.push(this.#latest);
    this.#advance();
  }

  /** Return an entry for the next of the following inputs. */
  #entryFor({ lane, following, isOutdated }: Pick<Entry, "lane" | "following" | "isOutdated">): Entry {
    const job = following.pop()!;
    const start = () => void this.#run(entry, job);
    const entry: Entry = { lane, following, isOutdated, state: "waiting", start, drop() {} };
    return entry;
  }

  async #run<Result>(entry: Entry, job: Job<Result>): Promise<Result> {
    const id = newInputId();
    let commands = 0;
    const change = (fields: Partial<Entry>) => {
      Object.assign(entry, fields);
      this.#advance();
    };
    const isLatest = () => this.#latest === entry && !entry.following.length;
    if (entry.rewinds)
      for (const earlier of this.#entries.slice(0, this.#entries.indexOf(entry))) earlier.isOutdated = true;
    try {
      return await job({
        isOutdated: Boolean(entry.isOutdated),
        nextId: () => `${id}.${commands++}`,
        stepAside: () => entry.state === "active" && change({ state: "aside" }),
        resume: () =>
          new Promise((start) => (entry.state === "aside" ? change({ state: "resuming", start }) : start())),
        get isAside() {
          return entry.state === "aside";
        },
        get isLatest() {
          return isLatest();
        },
      });
    } finally {
      const next = entry.following.length ? [this.#entryFor(entry)] : [];
      if (this.#latest === entry) this.#latest = next[0] ?? entry;
      this.#entries.splice(this.#entries.indexOf(entry), 1, ...next);
      this.#advance();
    }
  }

  #unblocked(): Entry[] {
    const blockedLanes = new Set(this.#entries.map(({ state, lane }) => state === "aside" && lane));
    return this.#entries.filter(({ state, lane }) => state !== "aside" && !(lane && blockedLanes.has(lane)));
  }

  #advance(): void {
    const next = this.#entries.some(({ state }) => state === "active") ? undefined : this.#unblocked()[0];
    if (next) next.state = "active";
    next?.start();
    this.#revision.bump();
  }
}
