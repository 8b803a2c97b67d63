// A level is the free lab's loop: watch the disaster, see why, change the design, and break it again.
// A day of the week adds a morning before it, redraws the disaster for each change, and carries the design over after it.

import { effect, untracked } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { sleep } from "../../core/clock.ts";
import { flush } from "../../core/draw.ts";
import type { Turn } from "../../core/input-queue.ts";
import { describePlace } from "../../core/queue-place.ts";
import { sendAndWait } from "../../core/requests.ts";
import { phone } from "../../core/screen.ts";
import { tracked, until } from "../../core/signals.ts";
import { Button } from "../../ui/button.tsx";
import { say } from "../../ui/notice.ts";
import type { CaptionAction } from "../../views/stage/view.ts";
import { t } from "../../words.js";
import { PanelButton } from "../../workspace/lab/bottom-bar.tsx";
import type { LabSession } from "../../workspace/lab/session.ts";
import { Loop } from "../../workspace/why/loop.ts";
import type { Narrator } from "../../workspace/why/narrator.ts";
import { type Step as WhyStep, Why } from "../../workspace/why/why.tsx";
import { report as showProblem } from "../../workspace/tools.tsx";
import type { Attempt } from "../task/attempt.ts";
import type { Task } from "../task/types.ts";
import { BudgetMeter, Guess, MainButton, Stamps, type Step } from "./bars.tsx";
import { Bench } from "./bench.ts";
import { caption, describeOpening, describePreparation, describeProgress, describeVerdict } from "./captions.ts";
import { chooseVictory } from "./events.ts";
import { BESIDE_CARD, listLayers } from "./layers.ts";
import styles from "./level.module.css";
import { Morning } from "./morning.tsx";
import { PieceCard } from "./piece-card.tsx";
import { wordsFor } from "./piece-words.ts";
import { appOf, Pieces } from "./pieces.ts";
import { Receipt } from "./receipt.tsx";
import { type Part, Show } from "./show.ts";
import { Strip } from "./strip.tsx";
import { Tray } from "./tray.tsx";
import type { FirstPart, LevelData, Report, TrialResult } from "./types.ts";

type Picture = Narrator["picture"] & { holdsSize?: boolean };

/** A survived disaster stays on screen for this long before the power comes back. */
const WIN_MS = 1_400;

const options = new URLSearchParams(location.search);

export class Level implements Narrator {
  readonly loop: Loop;
  readonly pieces: Pieces;
  readonly #bench: Bench;
  /** The rules take the picture's place, so that they can be read beside the terminal. */
  @tracked accessor showsRules = false;
  /** The cluster can't be changed before its disaster has played. */
  @tracked accessor #phase: "morning" | "opening" | "building";
  @tracked accessor #show: Show | null = null;
  @tracked accessor #win: Report | null;
  /** The last result. Its numbers help with the next try. */
  @tracked accessor #latest: Report | null = null;
  /** The app that the learner expects to break, or "" for none. */
  #guess: string | null = null;
  #losses = 0;
  #opening: Report | null = null;
  #openingRequest: Promise<Report>;
  /** The panel that the latest trial closed. */
  #tool = "";

  constructor(
    private readonly url: string,
    private readonly session: LabSession,
    private readonly attempt: Attempt,
    private readonly task: Task,
    private readonly data: LevelData,
  ) {
    const unplugged = options.get("off");
    this.loop = session.loop = new Loop(session);
    this.loop.rematch = this;
    this.pieces = new Pieces(task.file ? data.pieces : [], task.file, session, attempt);
    this.#win = data.day?.receipt ?? null;
    this.#bench = new Bench(url, this.pieces, () => this.#showRun());
    this.#phase = this.#hasCommands || this.#win ? "building" : data.day && !unplugged ? "morning" : "opening";
    // Someone who comes back to their work has seen the disaster, but their tries are still compared with it.
    this.#openingRequest = this.#fetchOpening(unplugged && data.day ? `${data.day.name}/${unplugged}` : "");
    if (this.#phase === "opening") this.#open();
    // A typed command shows the live cluster, for as long as its tool is open.
    effect(() => void ((session.lab.store.isPast || !session.panel) && this.#showRun()));
  }

  get picture(): Picture {
    const picture = this.#show ? this.#playing(this.#show) : this.#standing();
    const layers = this.card() ? BESIDE_CARD : listLayers(this.data);
    // Zones take room from the floors, so they're only drawn where they decide the outcome.
    const trial = this.#show?.played ?? this.#bench.run?.trial;
    const namesZones = trial?.strikes === "zone" || (this.pieces.open?.name ?? this.#todaysPiece) === "spread";
    return { ...picture, setup: { layers, namesZones }, holdsSize: this.#isOnBench && !this.#win };
  }

  /** What stands beside the picture, if anything. */
  card(): ComponentChildren {
    const { data, task, pieces } = this;
    if (this.#show || this.loop.why) return null;
    if (this.#phase === "morning")
      return <Morning day={data.day!} file={task.file} onGuess={(app) => this.#open(app)} />;
    if (this.#win)
      return (
        <Receipt
          data={data}
          title={task.title}
          file={task.file}
          opening={this.#opening}
          onReplay={() => (this.#win = null)}
          report={this.#win}
        />
      );
    return (
      pieces.open && (
        <PieceCard
          pieces={pieces}
          store={this.session.lab.store}
          onEdit={() => this.session.tools.edit("File", task.file)}
        />
      )
    );
  }

  /** What stands below the picture, if anything. */
  strip(): ComponentChildren {
    if (!this.#isOnBench || this.#win) return null;
    const { store } = this.session.lab;
    return <Strip bench={this.#bench} store={store} budget={this.data.budget} chosen={this.pieces.chosen} />;
  }

  bar(): ComponentChildren {
    const { session, pieces } = this;
    const { budget } = this.data;
    const show = this.#show;
    const isBuilding = this.#phase === "building" && !show;
    const cost = show?.verdict?.cost ?? (budget && session.lab.store.live.cost?.[budget.unit]?.settled);
    const step = this.#nextStep();
    const victims = show?.verdict?.disaster?.victims.map((key) => key.split("/").at(-1)!);
    return (
      <section
        id="controls"
        class={styles.bar}
        aria-label={t("Controls")}
        data-card={(isBuilding && pieces.open && this.#bench.disaster && !session.panel) || undefined}
        data-building={(isBuilding && !this.#win) || undefined}
      >
        {victims && this.#guess !== null ? (
          <Guess guess={this.#guess} victims={victims} />
        ) : (
          show && <Stamps show={show} />
        )}
        {isBuilding && pieces.all.length > 0 && (
          <Tray pieces={pieces} today={this.#todaysPiece} onOpen={() => this.#makeRoom()} />
        )}
        {budget &&
          ((isBuilding && !this.#win && !this.#bench.disaster) || show?.verdict?.outcome === "over-budget") && (
            <BudgetMeter budget={budget} cost={cost} />
          )}
        <div class={styles.tools}>
          {isBuilding && (
            <>
              <Button aria-expanded={this.showsRules} onClick={() => (this.showsRules = !this.showsRules)}>
                {t("Rules")}
              </Button>
              <PanelButton session={session} id="editor" label={t("Editor")} />
            </>
          )}
          <PanelButton session={session} id="terminal" label={t("Terminal")} />
        </div>
        {step && <MainButton {...step} />}
      </section>
    );
  }

  get #isOnBench(): boolean {
    return this.#phase === "building" && !this.#show && !this.loop.why;
  }

  #showRun(): void {
    const { run } = this.#bench;
    const moment = this.#win ? run && chooseVictory(run) : this.#bench.moment;
    if (moment && this.#isOnBench) untracked(() => this.session.lab.store.past.show(moment));
  }

  get #hasCommands(): boolean {
    return this.attempt.state.tasks[0].has_commands;
  }

  get #opensDial(): boolean {
    return Boolean(this.#todaysPiece) || this.#losses > 0;
  }

  get #todaysPiece() {
    return this.data.day?.piece ?? undefined;
  }

  #playing(show: Show): Picture {
    const { verdict } = show;
    if (!verdict) return { caption: describeProgress(show, this.session), captionActions: () => [], controls: null };
    const text = verdict.disaster ? describeOpening(verdict, this.data) : describeVerdict(verdict);
    const unplug = (kind: string | null, key?: string) =>
      kind === "Node" && this.#open(null, this.#fetchOpening(`${this.data.day!.name}/${key}`));
    const isLucky = verdict.outcome === "survived" && verdict.disaster!.victims.length > 0;
    return {
      caption: text,
      captionActions: () =>
        this.#offerWhy(show.played, { moment: verdict.moment }, this.#stepAfter(verdict) as CaptionAction),
      controls: null,
      ...(isLucky && { select: unplug }),
    };
  }

  #standing(): Picture {
    const { data, session, attempt, pieces } = this;
    const { day } = data;
    const still = { captionActions: () => [], controls: null };
    if (this.#phase === "morning")
      return {
        ...still,
        caption: caption("", `${day!.title}: ${day!.subject}.`, this.task.origin),
        ...(!day!.is_release && { select: this.#picker(Object.keys(day!.apps), (app) => this.#open(app)) }),
      };
    if (this.#phase === "opening") return { ...still, caption: caption("", data.goal) };
    if (this.#win)
      return { ...still, newSince: Infinity, caption: caption("ok", this.#win.headline, day ? "" : this.#win.detail) };
    const hint = {
      label: t("Hint"),
      isBusy: attempt.pending.includes("hint"),
      onClick: async () => (attempt.state.hints.length || (await attempt.act("hint"))) && session.showTab("hints"),
    };
    const { run } = this.#bench;
    const why = run && !phone.matches ? this.#offerWhy(run.trial, { shop: run.shop }) : [];
    return {
      hidesFaults: true,
      ...(session.lab.store.isPast && { controls: null }),
      caption: describePreparation(data, session, attempt, pieces, this.#latest, this.#bench),
      captionActions: () => [...why, ...(hasHints(attempt, session) ? [hint] : [])],
      ...(pieces.open && { select: this.#picker(pieces.apps, (app) => pieces.choose([app])) }),
    };
  }

  /** While a card asks for an app, its pods and its Service stand for it. */
  #picker(apps: string[], choose: (app: string) => void): Picture["select"] {
    return (kind, key, byKey) => {
      const app = appOf(key, apps);
      if (app) choose(app);
      else this.session.actions.select(kind, key, byKey);
    };
  }

  #nextStep(): Step | null {
    const { loop } = this;
    const show = this.#show;
    if (show)
      return show.verdict
        ? this.#stepAfter(show.verdict)
        : {
            label: show.trial.isOver ? t("Testing…") : t("Skip ahead"),
            isQuiet: true,
            isBusy: show.trial.isOver,
            onClick: () => show.trial.seek(show.trial.lastIndex),
          };
    if (this.#phase === "morning")
      return this.data.day!.is_release ? { label: t("Release it"), onClick: () => this.#open() } : null;
    if (this.#phase === "opening") return { label: t("Here it comes…"), isQuiet: true, isBusy: true };
    if (this.#win) return stepAfterWin(this.data);
    const isBusy = loop.awaited === "try";
    const { disaster, run, isWaiting } = this.#bench;
    const isUnapplied = this.attempt.unappliedFile === this.task.file;
    const [test, applyAndTest] = disaster
      ? [t("Run the full test"), t("Apply, and test")]
      : [t("Break it again"), t("Apply, and break it again")];
    const ready = isUnapplied ? applyAndTest : test;
    return {
      label: isBusy ? describePlace(loop.place > 1 ? loop.place : 0) || t("Testing…") : ready,
      isQuiet:
        !isUnapplied && (run || isWaiting ? !run?.trial.is_survived || Boolean(run.broken_rule) : !this.#hasCommands),
      isBusy,
      onClick: () => this.#try(),
    };
  }

  #stepAfter(report: Report): Step {
    const { outcome, disaster, dial } = report;
    if (outcome === "won") return { label: t("Printing the receipt…"), isQuiet: true, isBusy: true };
    if (outcome === "survived" && disaster!.victims.length)
      return { label: t("Unplug another"), onClick: () => this.#open(null, this.#fetchOpening("")) };
    if (outcome === "survived") return { label: t("Check the earlier days"), onClick: () => this.#try() };
    if (dial && this.#opensDial)
      return { label: t("Look at {piece}", { piece: wordsFor(dial[0]).name }), onClick: () => this.#prepare(report) };
    return { label: disaster ? t("Try to prevent it") : t("Try again"), onClick: () => this.#prepare(report) };
  }

  /** `source` tells the server which shop the trial ran on. */
  #offerWhy(played: TrialResult, source: object, offer?: CaptionAction): CaptionAction[] {
    const { loop } = this;
    if (this.session.lab.store.isProtected || played.is_survived) return [];
    const explain = async (turn: Turn) => {
      const body = { do: "why", ...source, failure: played.id };
      const { steps } = await loop.ask<{ steps: WhyStep[] }>(turn, this.url, body);
      if ((this.#show?.played ?? this.#bench.run?.trial) !== played) return;
      if (!steps.length) return say(t("There are no steps to replay for this."));
      const withoutEvidence = steps.map((step) => ({ ...step, evidence: undefined }));
      new Why(loop, withoutEvidence, offer).start();
    };
    return [{ label: t("Why?"), isBusy: loop.awaited === "why", onClick: () => loop.wait("why", explain) }];
  }

  #fetchOpening(failure: string): Promise<Report> {
    const request = sendAndWait<Report>(this.url, { do: "opening", failure });
    // Whoever waits for the opening reports its failure.
    request
      .then((report) => {
        this.#latest = this.#opening = report;
        this.#holdToday();
      })
      .catch(() => {});
    return request;
  }

  #holdToday(): void {
    if (this.#opening?.run) this.#bench.hold(this.#opening.disaster!, this.#opening);
  }

  #open(guess: string | null = null, request = this.#openingRequest): void {
    [this.#phase, this.#guess] = ["opening", guess];
    // The button is only drawn once the lab has loaded.
    until(() => this.session.lab.store.loaded).then(() => {
      flush();
      if (this.data.day) document.querySelector<HTMLElement>("#controls [data-main]")?.focus();
    });
    this.loop.wait("opening", async (turn) => {
      turn.stepAside();
      try {
        const report = await request;
        if (turn.isLatest) this.#play(report);
      } finally {
        this.#phase = "building";
      }
    });
  }

  #try(): void {
    const { loop, attempt, url } = this;
    loop.wait("try", async (turn) => {
      await attempt.editor?.save();
      if (attempt.unappliedFile === this.task.file) await this.pieces.applyFile(turn);
      const opening = await this.#openingRequest.catch(() => (this.#openingRequest = this.#fetchOpening("")));
      const move = { do: "try", id: String(Math.random()), disaster: opening.disaster };
      const first = await loop.ask<FirstPart | Report>(turn, url, { ...move, part: 0 });
      if (!turn.isLatest) return say(t("You did something else during the test. When you’re ready, break it again."));
      const show = this.#play(first);
      if (show) this.#follow(show, (part) => sendAndWait<Part>(url, { ...move, part }));
    });
  }

  async #follow(show: Show, fetchPart: (number: number) => Promise<Part>): Promise<void> {
    const { actions, tools } = this.session;
    try {
      const report = await show.follow(fetchPart);
      this.#latest = report ?? this.#latest;
      const { id: failure, kind, app } = show.played;
      // The trial that lost is the one to work on, even if it's an earlier day's.
      if (report?.outcome === "lost" && show.recorded.run) this.#bench.hold({ failure, kind, app }, show.recorded);
      if (report?.outcome !== "won") return;
      this.#holdToday();
      const { shop } = report;
      await Promise.all([sleep(WIN_MS), shop && tools.files.rewrite(this.task.file, () => shop).catch(showProblem)]);
      document.querySelector(".week-strip [aria-current]")?.setAttribute("data-won", "");
      this.pieces.show(null);
      this.#win = report;
    } catch (problem) {
      showProblem(problem);
    }
    if (this.#show === show) actions.look(null);
  }

  #play(first: Report | FirstPart): Show | null {
    if (!first.recording) {
      this.#latest = first as Report;
      say(this.#latest.headline);
      return null;
    }
    this.showsRules = false;
    this.#win = null;
    this.#tool = this.session.tools.shown;
    this.#show?.trial.close();
    return (this.#show = new Show(this.session, first, () => (this.#show = null)));
  }

  #prepare({ dial, disaster }: Report): void {
    this.showsRules = false;
    this.session.actions.look(null);
    const { pieces } = this;
    if (dial && this.#opensDial) pieces.show(...dial);
    else if (disaster) pieces.show(this.#todaysPiece ?? null);
    else if (dial) {
      pieces.show(null);
      pieces.suspect = dial[0];
    }
    this.#losses += disaster ? 0 : 1;
    if (!phone.matches && this.#tool) this.session.tools.show(this.#tool);
  }

  /** A piece's card takes the place of the receipt, the rules and a phone's tools. */
  #makeRoom(): void {
    this.#win = null;
    this.showsRules = false;
    if (phone.matches) this.session.tools.show("");
  }
}

function stepAfterWin({ day }: LevelData): Step {
  const open = (url: string) => () => location.assign(url);
  if (!day) return { label: t("All tasks"), onClick: open("/tasks?topic=survival#list") };
  if (day.night) return { ...day.night, url: day.night.start };
  if (!day.tomorrow) return { label: t("See what you built"), onClick: open("/week/shop") };
  return { label: t("On to {title}", day.tomorrow), url: "/week/start", fields: { day: day.tomorrow.name } };
}

export const hasHints = ({ state }: Attempt, { lab }: LabSession): boolean =>
  !lab.store.isProtected && state.hints.length + state.hints_left > 0 && !state.hints_withheld;
