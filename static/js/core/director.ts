// The director turns a lab's frames into a sequence of beats, so that changes from one instant each get their own moment.
//
// It only delays what one page shows. It's pure: every method gets the real time, and the store sets a timer for `dueAt`.

import type { Beat, PodBeat } from "./beats.ts";
import { BallotBox, type Round, planRound, planSilence } from "./elections.ts";
import type { Pace, Watch } from "./lab.ts";
import type { RaftMessage, State } from "./rows.ts";

/** clusterlab/runtime/pacer.py leaves time for these. */
const POD_BEAT_MS = 800;
const ELECTION_BEAT_MS = 1_300;
const SINGLE_PODS_MAX = 8;
const MERGED_MS = { slots: 0, queue: 300, flight: 600, election: 400 };
/** How long a frame or a pod may wait to be shown. */
const LAG_MAX_MS = { merged: 1_000, single: 10_000 };
/** A running lab sends a frame every second. One that covers more than this much real time has jumped. */
const FRAME_GAP_MAX_MS = 2_000;
/** A shorter silence would only flicker. */
const SILENCE_MIN_MS = 200;
/** A silence stays a little after its end, because the round's frame is still on its way. */
const SILENCE_GRACE_MS = 500;
/** Browser tests that aren't about beats define this global, so that they don't have to sit through them. */
const SKIPS_BEATS = "skipsBeats" in globalThis;
const UNSCHEDULED = {
  node: "",
  slot: 0,
  phase: "Pending",
  status: "Pending",
  ready: false,
  runs: false,
  state: "pend",
  ip: "",
  used_cpu: 0,
} as const;

/** A lab's whole state at one instant. */
export interface Frame {
  at: number;
  tables: State;
  /** When the tables last changed. */
  readAt: number;
  pace: Pace | null;
  watch?: Watch;
}

/** What the page shows. */
export interface Shot extends Pick<Frame, "tables" | "readAt" | "watch"> {
  beat: Beat | null;
  /** The clock on screen stops here, at the first frame that's held back. */
  heldAt: number;
}

interface Take extends Frame {
  receivedAt: number;
  /** The election round that ended in this frame, until it has been planned. */
  round?: Round | null;
}

interface Cue {
  beat: Beat;
  /** The tables on screen, if no frame has them. */
  tables?: State;
  /** Whether later frames wait until the beat is over. */
  isHolding?: boolean;
  /** Whether any other beat may cut it short. */
  isBackground?: boolean;
}

/** A pod that the picture hasn't put on its node yet. */
interface Arrival {
  stage: "new" | "slots" | "queue";
  since: number;
}

const speedOf = ({ pace }: Frame) => (!pace || pace.paused ? 0 : pace.running_at);
const hasJumped = (before: Frame, after: Frame) =>
  after.at < before.at || after.at - before.at > FRAME_GAP_MAX_MS * Math.max(speedOf(before), speedOf(after));
const hasAction = (before: State, { story = {} }: State) =>
  story !== before.story && Object.entries(story).some(([id, row]) => row.action && row !== before.story?.[id]);
const hasLostMember = (before: State, { member = {}, link }: State) =>
  link !== before.link ||
  Object.entries(member).some(([name, { role }]) => role === "down" && before.member?.[name]?.role !== role);

export class Director {
  #shown: Take = { at: 0, tables: {}, readAt: 0, pace: null, receivedAt: 0 };
  #held: Take[] = [];
  /** The current beat, and the rest of its round. */
  #cues: Cue[] = [];
  #endsAt = 0;
  #lastId = 0;
  /** Oldest first. */
  readonly #arrivals = new Map<string, Arrival>();
  /** The lesson's watch from before the lab paused. */
  #earlierWatch?: Watch;
  #box = new BallotBox();
  /** Whether a failed round has been shown since the last win or command. Such rounds may never end, so later ones count for less. */
  #hasFailed = false;
  /** The frame from which the latest silence was planned. */
  #silent: Take | null = null;
  #staged: { from: State; cue?: Cue; tables: State } | null = null;

  get latest(): Frame {
    return this.#held.at(-1) ?? this.#shown;
  }

  get shot(): Shot {
    const [{ tables, readAt }, [cue], hasArrivals] = [this.#shown, this.#cues, this.#arrivals.size > 0];
    if (hasArrivals && (this.#staged?.from !== tables || this.#staged.cue !== cue))
      this.#staged = { from: tables, cue, tables: stagePods(tables, this.#arrivals) };
    return {
      tables: cue?.tables ?? (hasArrivals ? this.#staged!.tables : tables),
      readAt,
      watch: this.#watch,
      beat: cue?.beat ?? null,
      heldAt: this.#held[0]?.at ?? Infinity,
    };
  }

  /** When to call `advance`, or Infinity if nothing is under way. */
  get dueAt(): number {
    return this.#cues.length ? Math.min(this.#endsAt, this.#deadline) : Infinity;
  }

  /** Take in the lab's next frame. */
  receive(frame: Frame, messages: RaftMessage[], now: number): void {
    const { latest } = this;
    if (SKIPS_BEATS || hasJumped(latest, frame) || frame.tables.tile || latest.tables.tile) return this.cut(frame);
    if (hasAction(latest.tables, frame.tables)) this.catchUp();
    // A new host's first frame repeats old messages.
    for (const message of messages) if (message[4] >= latest.at) this.#box.add(message);
    this.#held.push({ ...frame, receivedAt: now, round: this.#box.count(latest.tables, frame.tables, frame.at) });
    this.advance(now);
  }

  /** Show a frame right away, without any beats for what led to it. */
  cut(frame: Frame): void {
    this.#held = [{ ...frame, receivedAt: 0 }];
    this.#box = new BallotBox();
    this.catchUp();
  }

  /** Drop all beats, and show the lab's real state. */
  catchUp(): void {
    this.#shown = this.#held.at(-1) ?? this.#shown;
    this.#held = [];
    this.#cues = [];
    this.#arrivals.clear();
    this.#hasFailed = false;
  }

  advance(now: number): void {
    if (now >= this.#deadline) return this.#hurry(now);
    if (this.#cues.length && now >= this.#endsAt) {
      const [ended, ...rest] = this.#cues;
      this.#play(rest, now);
      // The frame that ends a round is shown with its result.
      if (ended.tables && !rest[0].tables) this.#showNext();
    }
    // A silence starts from the frame that's on screen, so that it follows a split vote even though the next round is over.
    this.#followSilence(now);
    this.#showFrames(now);
    while (this.#isFree && this.#arrivals.size) {
      this.#movePods(now);
      this.#showFrames(now);
    }
    this.#followSilence(now);
  }

  /** A stop describes an outcome, so it waits for the pods. A goal that leaves the lab running is the lesson's cue to say what to watch. */
  get #watch(): Watch | undefined {
    return this.#arrivals.size && !speedOf(this.#shown) ? this.#earlierWatch : this.#shown.watch;
  }

  get #isFree(): boolean {
    return this.#cues[0]?.isBackground ?? !this.#cues.length;
  }

  get #isMerged(): boolean {
    return this.latest.pace?.mode !== "auto" || this.#arrivals.size > SINGLE_PODS_MAX;
  }

  get #deadline(): number {
    const [arrival] = this.#arrivals.values();
    return (
      Math.min(arrival?.since ?? Infinity, this.#held[0]?.receivedAt ?? Infinity) +
      LAG_MAX_MS[this.#isMerged ? "merged" : "single"]
    );
  }

  #play(cues: Cue[], now: number): void {
    this.#cues = cues;
    this.#endsAt = now + (cues[0]?.beat.ms ?? 0);
  }

  #showFrames(now: number): void {
    while (this.#held.length && this.#mayShow(this.#held[0], now)) this.#showNext();
  }

  /** Return whether the next frame can be shown now. If it ends a round that can start, start that first. */
  #mayShow(next: Take, now: number): boolean {
    if (this.#cues[0]?.isHolding) return false;
    const { pod = {} } = next.tables;
    // The workloads, the traffic and the caption would give away a pod that the picture still keeps waiting.
    if ([...this.#arrivals.keys()].some((key) => !pod[key] || pod[key].ready || pod[key].deleting)) return false;
    if (!next.round) return true;
    const [cue] = this.#cues;
    const isSilent = cue?.beat.kind === "silence";
    const isDecisive =
      Boolean(next.round.winner) || !(next.round.candidacies[0].isPreVote || this.#hasFailed || this.#isMerged);
    if (isDecisive) {
      const isSilenceOwed =
        isSilent && !this.#isMerged && next.receivedAt < this.#endsAt - SILENCE_GRACE_MS - cue.beat.ms;
      if (!this.#isFree || this.#arrivals.size || isSilenceOwed) return false;
    } else if ((cue && !isSilent) || (this.#hasFailed && !next.tables.office?.etcd.lost)) {
      return true;
    }
    this.#playRound(next, isDecisive, now);
    return !this.#cues[0].isHolding;
  }

  /** A decisive round holds its frame back until the result. Any other plays in the background, over the lab's real state. */
  #playRound(take: Take, isDecisive: boolean, now: number): void {
    const [before, round] = [this.#shown.tables, take.round!];
    const cues = planRound(round, before, take.tables).map(({ phase, tables }): Cue => {
      const beat = {
        ...phase,
        id: ++this.#lastId,
        ms: tables && this.#isMerged && !round.candidacies[0].isPreVote ? MERGED_MS.election : ELECTION_BEAT_MS,
      };
      return isDecisive ? { beat, tables, isHolding: Boolean(tables) || !round.winner } : { beat, isBackground: true };
    });
    take.round = null;
    this.#hasFailed = !round.winner;
    // A power-off or a cut never waits for the election that it causes.
    this.#play(isDecisive && hasLostMember(before, take.tables) ? [{ beat: cues.at(-1)!.beat }] : cues, now);
  }

  #followSilence(now: number): void {
    const [shown, [cue]] = [this.#shown, this.#cues];
    if (shown === this.#silent || (cue && cue.beat.kind !== "silence")) return;
    const silence = planSilence(shown.tables, shown.readAt, shown.at);
    if (cue && silence && speedOf(shown) === speedOf(this.#silent!)) return;
    const ms = silence && speedOf(shown) ? silence.labMs / speedOf(shown) : 0;
    this.#silent = shown;
    this.#play(
      ms < SILENCE_MIN_MS ? [] : [{ beat: { ...silence!.phase, id: ++this.#lastId, ms }, isBackground: true }],
      now,
    );
    this.#endsAt += SILENCE_GRACE_MS;
  }

  #showNext(): void {
    const { pod: before = {} } = this.#shown.tables;
    this.#earlierWatch = this.#watch;
    const {
      tables: { pod: after = {} },
      receivedAt: since,
    } = (this.#shown = this.#held.shift()!);
    if (after === before) return;
    for (const [key, { created, node, system, deleting }] of Object.entries(after)) {
      const isNew = created !== before[key]?.created;
      if (system || deleting || this.#arrivals.has(key)) continue;
      if (isNew || (node && !before[key].node)) this.#arrivals.set(key, { stage: isNew ? "new" : "queue", since });
    }
  }

  #movePods(now: number): void {
    const [arrivals, isMerged, { pod = {} }] = [this.#arrivals, this.#isMerged, this.#shown.tables];
    const at = (stage: Arrival["stage"]) => [...arrivals.keys()].filter((key) => arrivals.get(key)!.stage === stage);
    // A pod that has no node stays with the scheduler.
    for (const key of at("queue")) if (!pod[key].node) arrivals.delete(key);
    const [fresh, slotted, queued] = [at("new"), at("slots"), at("queue")];
    const hasSlots = !isMerged && !slotted.length && fresh.some((key) => pod[key].workload);
    const kind = queued.length ? "flight" : hasSlots ? "slots" : "queue";
    const pods = kind !== "flight" ? [...slotted, ...fresh] : isMerged ? queued : queued.slice(0, 1);
    for (const key of pods) {
      if (kind === "flight") arrivals.delete(key);
      else arrivals.get(key)!.stage = kind;
    }
    if (pods.length) this.#playPods(kind, pods, isMerged ? MERGED_MS[kind] : POD_BEAT_MS, now);
  }

  #playPods(kind: PodBeat["kind"], pods: string[], ms: number, now: number): void {
    this.#play([{ beat: { kind, pods, ms, id: ++this.#lastId } }], now);
  }

  /** Show the real state, and let all the pods that are late fly together. */
  #hurry(now: number): void {
    while (this.#held.length) this.#showNext();
    const pods = [...this.#arrivals.keys()].filter((key) => this.#shown.tables.pod?.[key]?.node);
    this.#arrivals.clear();
    this.#cues = [];
    if (pods.length) this.#playPods("flight", pods, MERGED_MS.flight, now);
  }
}

/** Return the tables without the pods that are new, and with the queued ones still Pending. */
function stagePods(tables: State, arrivals: Map<string, Arrival>): State {
  const [pod, node] = [{ ...tables.pod }, { ...tables.node }];
  for (const [key, { stage }] of arrivals) {
    const row = pod[key];
    const host = node[row.node];
    if (host)
      node[row.node] = {
        ...host,
        requested_cpu: host.requested_cpu - row.cpu,
        requested_memory: host.requested_memory - row.memory,
      };
    if (stage !== "queue") delete pod[key];
    else if (row.node) pod[key] = { ...row, ...UNSCHEDULED };
  }
  return { ...tables, pod, node };
}
