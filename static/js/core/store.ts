// What a page knows about one lab: its tables, its clock, and what the user has selected.
//
// Each table and each tracked field is a signal. The clock is a separate one, so a tick redraws only what calls `now()`.
// Frames go through the director, so the tables and the time on screen may be a little behind the lab's.

import { type ReadonlySignal, batch, computed, effect, untracked } from "@preact/signals";
import { same } from "../state/fold.js";
import { History } from "../state/history.js";
import { Playhead } from "../state/playhead.js";
import { setOpened } from "../words.js";
import type { Beat } from "./beats.ts";
import { atNextTick } from "./clock.ts";
import { Commands, type SentCommand } from "./commands.ts";
import { Director } from "./director.ts";
import type { Pace, Reason, Selection, Watch } from "./lab.ts";
import { OpenedNode } from "./opened-node.ts";
import { type Moment, Past } from "./past.ts";
import { Query } from "./query.ts";
import type { FaultRow, RaftMessage, Rows, SettingsRow, State, Verdicts } from "./rows.ts";
import { Revision, tracked } from "./signals.ts";
import type { Connection } from "./socket.ts";

const NO_ROWS = {};
const DEFAULT_SETTINGS: SettingsRow = { opened: 0, grace_s: 50, toleration_s: 300, heartbeat_s: 10 };
const COMMANDING_ROLES = ["owner", "operator", "examinee"];
const VERDICTS_REFRESH_MS = 2_500;

/** Ask the lab a question. A refusal rejects with `{ reason }`. */
export type Ask = <Answer>(question: object) => Promise<Answer>;
type Table = Record<string, object>;

export interface Update {
  at: number;
  /** Left out if only the time has changed. */
  tables?: State;
  pace?: Pace;
  messages?: RaftMessage[];
  /** Left out if it hasn't changed. */
  watch?: Watch;
  /** Whether the frame doesn't follow from the last one, so it gets no beats. */
  isCut?: boolean;
}

/** A recorded lab never answers. */
const askNobody: Ask = () => new Promise(() => {});

export class Store {
  @tracked accessor role: string;
  @tracked accessor connection: Connection = "connecting";
  /** Why the lab has stopped. */
  @tracked accessor trouble: Reason | null = null;
  /** Why a lab that still exists has hung up for good. */
  @tracked accessor closedFor: Reason | null = null;
  /** Whether a running lab has gone silent although the connection is open. */
  @tracked accessor isUnheard = false;
  @tracked accessor loaded = false;
  /** The lab's current tables. The page may be showing earlier ones. */
  @tracked accessor live: State = {};
  /** The current values of a lesson's controls, which don't wait for the director. */
  @tracked accessor readings: Record<string, unknown> = {};
  /** How many frames have changed a table. */
  @tracked accessor frames = 0;
  @tracked accessor pace: Pace | null = null;
  /** Whether the page forbids changes for now, as a lesson does between its tasks. */
  @tracked accessor isLocked = false;
  /** The failed requests from before a lesson's step or test, in millionths. Pictures leave them out. */
  @tracked accessor failedBefore: number | undefined = undefined;

  @tracked accessor selection: Selection | null = null;
  /** The thing that the camera has moved in on. */
  @tracked accessor closeUp: Selection | null = null;
  /** What frames don't carry about the selected object, such as its events. */
  @tracked accessor detail: object | null = null;
  @tracked accessor detailRefused: Reason | null = null;
  @tracked accessor showSystem = false;
  /** Whether the picture adds the figures that experts read. */
  @tracked accessor hasDetails = false;
  /** The Apps view's filter. */
  @tracked accessor search = "";
  /** The Service whose traffic stands out. */
  @tracked accessor follow = "";
  /** The latest HTTP request that this page's terminal sent. */
  @tracked accessor sentRequest: unknown = null;
  /** What this page's latest commands printed, oldest first. Figures show evidence once it's in here. */
  @tracked accessor printed: { line: string; output: string }[] = [];

  /** Hides the forms and buttons that stand in for kubectl. */
  @tracked accessor isTerminalOnly = false;
  /** Hides the tools that would diagnose graded homework. */
  @tracked accessor isProtected = false;
  /** Hides the downloads that would carry graded work into a free lab. */
  @tracked accessor isGraded = false;
  /** The Deployment that the replicas chart stays with. */
  watched: { key: string; until: number } | null = null;

  readonly commands = new Commands();
  readonly past: Past;
  readonly opened: OpenedNode;
  /** Called when the user selects something. */
  readonly selectionListeners: (() => void)[] = [];

  @tracked accessor #shownTables: State = {};
  @tracked accessor #beat: Beat | null = null;
  @tracked accessor #shownReadAt = 0;
  @tracked accessor #heldAt = Infinity;
  #history = new History();
  readonly #historyRevision = new Revision();
  #shownWatch?: Watch;
  readonly #director = new Director();
  #beatTimer = 0;
  /** Whether the next frame is the first one, or makes up for a lost connection. */
  #hasGap = true;
  #playhead = new Playhead();
  #tickTimer = 0;
  /** The lab's latest pace. The automatic pace changes its speed many times a second, and that can wait for a tick. */
  #latestPace: Pace | null = null;
  readonly #isPlaying = computed(() => this.pace?.paused === false);
  readonly #clock = new Revision();
  readonly #tables = new Map<string, ReadonlySignal<Table>>();
  readonly #verdicts = new Map<string, Query<Verdicts>>();

  constructor(
    role: string,
    private readonly ask = askNobody,
    private readonly onWatch?: (watch: Watch) => void,
  ) {
    this.role = role;
    this.opened = new OpenedNode(this, ask);
    this.past = new Past((at, navigation) => ask<Moment>({ ask: "moment", at, navigation }));
    effect(() => {
      if (this.isPast) untracked(() => this.catchUp());
    });
  }

  /** All the tables on screen. This subscribes to every one of them, so prefer `table`. */
  get tables(): State {
    return this.past.moment?.state ?? this.#shownTables;
  }

  /** The change that the picture is showing, if any. */
  get beat(): Beat | null {
    return this.past.moment?.beat ?? this.#beat;
  }

  set beat(beat: Beat | null) {
    this.#beat = beat;
  }

  table<Name extends keyof Rows>(name: Name): Record<string, Rows[Name]> {
    if (!this.#tables.has(name)) {
      const rows = computed<Table>(() => this.tables[name] ?? NO_ROWS);
      const extraRows = computed<Table | undefined>(() => (this.isPast ? undefined : this.opened.tables?.[name]));
      this.#tables.set(
        name,
        computed(() => (extraRows.value ? mergeRows(extraRows.value, rows.value) : rows.value)),
      );
    }
    return this.#tables.get(name)!.value as Record<string, Rows[Name]>;
  }

  /** Subscribe to everything that moves things in the picture. Code that measures the picture needs this. */
  watchPicture(): void {
    void [this.tables, this.opened.tables, this.opened.isReady, this.selection, this.closeUp, this.showSystem];
  }

  get history(): History {
    this.#historyRevision.watch();
    return this.#history;
  }

  /** The history is too long to copy for each frame, so it changes in place. */
  changeHistory(change: (history: History) => void): void {
    change(this.#history);
    this.#historyRevision.bump();
  }

  get settings(): SettingsRow {
    return this.table("settings").lab ?? DEFAULT_SETTINGS;
  }

  /** The latest fault's timeline. */
  get clocks(): FaultRow | null {
    return this.table("clocks").fault ?? null;
  }

  /** Whether the lab isn't paused. Unlike `pace`, this doesn't subscribe to its speed. */
  get isPlaying(): boolean {
    return this.#isPlaying.value;
  }

  get isPast(): boolean {
    return this.past.at !== null;
  }

  /** Whether the user may change the lab while viewing the present. */
  get mayEver(): boolean {
    return !this.isLocked && COMMANDING_ROLES.includes(this.role);
  }

  get mayCommand(): boolean {
    return !this.isPast && this.mayEver;
  }

  /** The lab time of the tables on screen. */
  get readAt(): number {
    return this.past.moment?.at ?? this.#shownReadAt;
  }

  /** Return the lab time on screen, and subscribe to the clock. */
  now(): number {
    return this.past.moment?.at ?? Math.min(this.liveNow(), this.#heldAt);
  }

  /** Return the lab's own time, and subscribe to the clock. */
  liveNow(): number {
    this.#clock.watch();
    return this.#playhead.now(performance.now());
  }

  askedAt(place: string): SentCommand | null {
    return this.commands.latestAt(place);
  }

  /** Return why each node accepts or rejects a pod. The answer stays fresh for as long as something draws it. */
  verdictsFor(pod: string): Query<Verdicts> {
    const query = this.#verdictsQuery(pod);
    if (this.connection === "open") query.refresh(this.frames, VERDICTS_REFRESH_MS);
    return query;
  }

  /** The selected pod's verdicts, if a panel has asked for them. */
  get verdicts(): Verdicts | null {
    return this.selection?.kind === "Pod" ? this.#verdictsQuery(this.selection.key).answer : null;
  }

  select(kind: string | null, key = ""): void {
    batch(() => {
      this.selection = kind ? { kind, key } : null;
      this.detail = this.detailRefused = null;
      this.#verdicts.clear();
    });
    for (const listener of this.selectionListeners) listener();
  }

  /** Move the camera in on a thing, or back out. Its card would cover it, so nothing stays selected. */
  openCloseUp(target: Selection | null): void {
    batch(() => {
      this.closeUp = target;
      this.select(null);
    });
  }

  /** Take in a frame from the lab. */
  update({ at, tables, pace, messages = [], watch, isCut }: Update): void {
    batch(() => {
      if (pace) this.#latestPace = pace;
      const hasNewPace = pace && !same({ ...pace, running_at: 0 }, { ...this.pace, running_at: 0 });
      this.#playhead.thaw();
      this.#playhead.sync(at, performance.now(), pace);
      this.isUnheard = false;
      if (watch !== undefined && !same(watch?.readings ?? {}, this.readings)) this.readings = watch?.readings ?? {};
      if (tables) {
        if (tables.settings?.lab) setOpened(tables.settings.lab.opened);
        this.changeHistory((history) => history.take(at, tables));
        this.live = tables;
        this.frames += 1;
        this.loaded = true;
      }
      // A running lab's clocks can wait for their tick.
      if (tables || hasNewPace || !this.#tickTimer) this.#showTime();
      const { latest } = this.#director;
      const frame = {
        at,
        tables: this.live,
        readAt: tables ? at : latest.readAt,
        pace: this.#latestPace,
        watch: watch === undefined ? latest.watch : watch,
      };
      if (isCut || this.#hasGap || this.isPast || document.hidden) this.#director.cut(frame);
      else this.#director.receive(frame, messages, performance.now());
      this.#hasGap = false;
      this.#showShot();
    });
    this.#scheduleTick();
  }

  /** Skip the beats that are under way, and show the lab as it is. */
  catchUp(): void {
    this.#director.catchUp();
    this.#showShot();
  }

  /** Show a recorded frame, which may be earlier than the last one. */
  show(at: number, tables: State): void {
    this.#playhead = new Playhead();
    this.update({ at, tables, isCut: true, pace: { mode: "manual", speed: 1, running_at: 0, paused: true } });
  }

  /** Forget the time and the history, because the next frame comes from another lab. */
  resetTimeline(): void {
    this.#playhead = new Playhead();
    this.changeHistory(() => (this.#history = new History()));
  }

  setConnection(state: Connection): void {
    if (state === this.connection) return;
    if (state !== "open") {
      this.#playhead.freeze(performance.now());
      this.#hasGap = true;
      this.catchUp();
    }
    this.isUnheard = false;
    this.connection = state;
  }

  #verdictsQuery(pod: string): Query<Verdicts> {
    if (!this.#verdicts.has(pod)) this.#verdicts.set(pod, new Query(() => this.ask({ ask: "placement", pod })));
    return this.#verdicts.get(pod)!;
  }

  #showShot(): void {
    const {
      shot: { tables, readAt, heldAt, beat, watch },
      dueAt,
    } = this.#director;
    clearTimeout(this.#beatTimer);
    if (dueAt < Infinity) {
      this.#beatTimer = setTimeout(() => {
        if (document.hidden) return this.catchUp();
        // A timer may fire a little early.
        this.#director.advance(Math.max(dueAt, performance.now()));
        this.#showShot();
      }, dueAt - performance.now());
    }
    batch(() => {
      [this.#shownTables, this.#shownReadAt, this.#heldAt, this.beat] = [tables, readAt, heldAt, beat];
      if (watch === undefined || watch === this.#shownWatch) return;
      this.#shownWatch = watch;
      this.failedBefore = watch?.failed_before;
      this.onWatch?.(watch);
    });
  }

  /** The clock ticks only while lab time passes. */
  #scheduleTick(): void {
    if (this.#playhead.speed && !this.#playhead.frozen && !this.isUnheard) {
      this.#tickTimer ||= atNextTick(() => this.#tick());
    } else {
      clearTimeout(this.#tickTimer);
      this.#tickTimer = 0;
    }
  }

  #tick(): void {
    this.#tickTimer = 0;
    this.isUnheard = this.#playhead.silence(performance.now()) > 0;
    if (!document.hidden) batch(() => this.#showTime());
    this.#scheduleTick();
  }

  #showTime(): void {
    if (this.#latestPace && !same(this.#latestPace, this.pace)) this.pace = this.#latestPace;
    this.#clock.bump();
  }
}

/** Add an opened node's rows to a table. Where both have a field, the table's is newer. */
function mergeRows(extraRows: Table, rows: Table): Table {
  return {
    ...rows,
    ...Object.fromEntries(Object.entries(extraRows).map(([key, row]) => [key, { ...row, ...rows[key] }])),
  };
}
