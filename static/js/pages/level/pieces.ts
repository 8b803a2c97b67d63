// A level's pieces. Their dials are read from the learner's file, and turning one edits that file and applies it.

import { batch, effect, untracked } from "@preact/signals";
import type { Turn } from "../../core/input-queue.ts";
import { tracked } from "../../core/signals.ts";
import { language } from "../../words.js";
import { explain } from "../../workspace/editor/files.ts";
import type { LabSession } from "../../workspace/lab/session.ts";
import type { Attempt } from "../task/attempt.ts";
import { type ButtonCommand, buttonLine } from "../task/button-line.ts";
import type { DialValue, Piece, PieceName } from "./types.ts";

export interface Dial {
  value: DialValue;
  /** Its position in the cluster. */
  applied: DialValue;
  lines?: [first: number, last: number];
  dial_line?: number;
}

/** See simulation/lab/pieces/query.py. */
interface Reading {
  text: string;
  /** The file with its drift, which describes the cluster. */
  shop: string;
  apps: Record<string, Record<PieceName, Dial>>;
  drift: { object: string; field: string; file: string | number | null; cluster: string | number | null }[];
}

export class Pieces {
  @tracked accessor reading: Reading = { text: "", shop: "", apps: {}, drift: [] };
  /** The piece whose card is open. */
  @tracked accessor open: Piece | null = null;
  /** The apps that the dial turns. */
  @tracked accessor chosen: string[] = [];
  /** Whether the open dial lost the last try. */
  @tracked accessor isBlamed = false;
  /** The piece that lost the last try, while its card is closed. */
  @tracked accessor suspect: PieceName | null = null;
  /** The turns that the cluster hasn't accepted yet. */
  @tracked accessor pending = 0;
  /** Where the latest of those leaves the dial. */
  @tracked accessor turnedTo: DialValue = null;
  /** The file that it writes, as soon as that's known, unless the cluster has drifted from it. */
  @tracked accessor turnedFile = "";
  @tracked accessor #fileError = "";
  @tracked accessor #applyError = "";
  /** A card that opens again is where the learner left it. */
  readonly #lastChosen = new Map<PieceName, string[]>();
  #isReading = false;
  #isStale = false;

  constructor(
    private readonly offered: Piece[],
    readonly file: string,
    private readonly session: LabSession,
    private readonly attempt: Attempt,
  ) {
    const { store } = session.lab;
    let seen: unknown[] = [];
    effect(() => {
      if (!this.all.length) return untracked(() => this.show(null));
      if (!store.frames) return;
      // A dial only moves if the file changes, or if someone changes the cluster.
      const latestAction = Object.entries(store.live.story ?? {}).findLast(([, { action }]) => action);
      const now = [session.tools.host.table("file")[file]?.version, JSON.stringify(latestAction)];
      if (now.some((each, index) => each !== seen[index]))
        untracked(() => {
          this.isBlamed = false;
          this.#read();
        });
      seen = now;
    });
  }

  /** A protected task has none, because they would give its answer away. */
  get all(): Piece[] {
    return this.session.lab.store.isProtected ? [] : this.offered;
  }

  get apps(): string[] {
    return Object.keys(this.reading.apps);
  }

  get error(): string {
    return this.#fileError || this.#applyError;
  }

  /** The open dial's positions. Every app has replicas, and any other piece can be taken off. */
  get stops(): DialValue[] {
    const { open } = this;
    return !open ? [] : open.name === "replicas" ? open.stops : [null, ...open.stops];
  }

  /** Return the file as it would be with the open dial at a position. */
  async fileWith(value: DialValue): Promise<string> {
    return (await this.#askTurn(this.open!.name, this.chosen, value))[0].text;
  }

  dial(app: string, piece: PieceName = this.open!.name): Dial | undefined {
    return this.reading.apps[app]?.[piece];
  }

  show(name: PieceName | null, blamed: string[] = []): void {
    this.open = this.all.find((each) => each.name === name) ?? null;
    this.suspect = null;
    this.chosen = blamed.length ? blamed : (name && this.#lastChosen.get(name)) || [];
    this.isBlamed = blamed.length > 0;
    this.#applyError = "";
  }

  /** Give the dial to some apps. That changes nothing until it's turned. */
  choose(apps: string[]): void {
    this.chosen = apps;
    if (this.open) this.#lastChosen.set(this.open.name, apps);
    this.isBlamed = false;
  }

  /** A piece that's dropped on an app starts at its usual setting. */
  drop(name: PieceName, app: string): void {
    this.show(name);
    this.choose([app]);
    if (this.open && this.dial(app)?.value === null) this.turn(this.open.initial);
  }

  async turn(value: DialValue, piece: PieceName = this.open!.name, apps = this.chosen): Promise<void> {
    const { lab, tools } = this.session;
    batch(() => {
      this.isBlamed = false;
      // A scale button isn't the open dial.
      this.turnedTo = piece === this.open?.name && apps === this.chosen ? value : "";
      this.turnedFile = "";
      this.pending += 1;
    });
    await lab.inputs.add(async (turn) => {
      try {
        await tools.files.save();
        const [save, ...commands] = await this.#askTurn(piece, apps, value);
        if (this.pending === 1 && !this.reading.drift.length) this.turnedFile = save.text;
        await lab.order(save, turn.nextId());
        for (const command of commands) await this.#run(command, turn);
        this.#applyError = "";
      } catch (problem) {
        this.#applyError = explain(problem);
      }
    });
    await this.#read();
    this.pending -= 1;
  }

  /** Apply the whole file as part of an input. It rejects with kubectl's error. */
  async applyFile(turn: Turn): Promise<void> {
    const { text } = await this.session.lab.ask<{ text: string }>({ ask: "yaml", kind: "File", key: this.file });
    await this.#run({ do: "apply", files: { [this.file]: text } }, turn);
    this.attempt.unappliedFile = "";
  }

  /** Return the command that saves the file with a dial turned, and then those that apply it. */
  async #askTurn(piece: PieceName, apps: string[], value: DialValue) {
    type Answer = { commands: [save: { text: string }, ...ButtonCommand[]] };
    const query = { ask: "turn-dial", file: this.file, piece, apps, value, language };
    return (await this.session.lab.ask<Answer>(query)).commands;
  }

  async #run(command: ButtonCommand, turn: Turn): Promise<void> {
    const { lab } = this.session;
    const [session, errors] = [await lab.order(command, turn.nextId()), [] as string[]];
    const file = Object.values(command.files ?? {}).join("");
    this.attempt.act("command", { line: buttonLine(command), file, is_button: true });
    for await (const { lines, exit_code: status } of lab.follow(session, turn)) {
      errors.push(...lines.filter(({ stream }) => stream === "stderr").map(({ text }) => text));
      // An object that only the file had is as good as deleted.
      if (status && command.do === "apply") throw new Error(errors.join(" "));
    }
  }

  async #read(): Promise<void> {
    if (this.#isReading && !this.pending) return void (this.#isStale = true);
    [this.#isReading, this.#isStale] = [true, false];
    try {
      this.reading = await this.session.lab.ask<Reading>({ ask: "pieces", file: this.file });
      this.#fileError = "";
    } catch (problem) {
      this.#fileError = explain(problem);
    }
    this.#isReading = false;
    if (this.#isStale) await this.#read();
  }
}

/** Return the app that an object in the picture belongs to, such as its Service or one of its pods. */
export function appOf(key: string | undefined, apps: string[]): string | undefined {
  const name = `${key?.split("/").at(-1)}-`;
  return apps.filter((app) => name.startsWith(`${app}-`)).sort((a, b) => b.length - a.length)[0];
}
