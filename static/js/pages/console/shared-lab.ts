// The lab that the instructor controls. It reports what they do to the class's mirror, and follows what the class sees.
// Only changes are reported, so opening the console leaves the screens as they are.

import { computed, effect, untracked } from "@preact/signals";
import { isVoting } from "../../classroom/model/questions.ts";
import { EMPTY_MIRROR, type Room } from "../../classroom/room.ts";
import type { StaffState } from "../../classroom/types.ts";
import { isApiObject } from "../../core/detail.js";
import { Lab } from "../../core/lab-client.ts";
import type { Selection } from "../../core/lab.ts";
import { newId } from "../../core/socket.ts";
import { opensOnSelection } from "../../views/close-ups/camera.tsx";
import type { PictureActions } from "../../views/stage/view.ts";
import { LabSession } from "../../workspace/lab/session.ts";
import { Presentation } from "../../workspace/present/presentation.ts";
import { latestEvent } from "../../workspace/story/lines.ts";
import { report as showProblem } from "../../workspace/tools.tsx";
import { type Report, ReportQueue } from "./report-queue.ts";
import { Reporter } from "./reporter.ts";

const PAGE_ID = newId();
const PANELS = ["terminal", "editor", "browser"];
/** Selections that open a panel, but have no place in the picture. */
const PANEL_KINDS = ["Entry", "NewApp", "Queue", "Request"];
/** These take no lab time. */
const INSTANT_VERBS = ["save-file", "cancel"];
/** The mirror's close-up when the instructor has left the one that the cue opened. */
const SHOP = { kind: "", key: "" };

export const asObject = (selection: Selection | null): Selection | null =>
  selection && !PANEL_KINDS.includes(selection.kind) ? selection : null;

function onChange<Value>(read: () => Value, changed: (value: Value) => unknown): void {
  let isSubscribed = false;
  computed(read).subscribe((value) => isSubscribed && changed(value));
  isSubscribed = true;
}

export class SharedLab {
  readonly session: LabSession;
  readonly presentation: Presentation;
  readonly pictureActions: PictureActions;
  /** The close-up that the class has been told about, or that this page has followed it to. */
  #closeUp: Selection | null = null;
  readonly #queue = new ReportQueue((report) => this.room.send("mirror", report));
  readonly #reporter: Reporter = new Reporter(
    (report) => this.report(report),
    () => this.session.tools.editor,
  );

  constructor(private readonly room: Room<StaffState>) {
    const { id, ws } = room.state.lab!;
    // The class's state says where the lab has moved to.
    this.session = new LabSession(id, new Lab(ws, { inputs: room.inputs, role: "owner", moved() {} }), null, {
      listener: this.#reporter,
    });
    this.session.isPresented = true;
    this.presentation = new Presentation(this.session);
    const { lab, actions } = this.session;
    this.pictureActions = {
      command: (body, place) => actions.command(body as { do: string }, place),
      // Only a pod has a card.
      select: (kind, key = "", byKey) =>
        kind && opensOnSelection(lab.store, { kind, key }, kind === "Pod")
          ? lab.store.openCloseUp({ kind, key })
          : actions.select(kind, key, byKey),
    };
    this.#runOnCommands();
    this.#followCue();
    this.#reportPicture();
    this.#reportTools();
    this.#followClass();
  }

  report(fields: Report): void {
    untracked(() => this.#queue.add(fields));
  }

  /** What "Why?" would explain: the selected object, or else the story's latest notable event. */
  get whySubject(): string {
    const { store } = this.session.lab;
    if (store.selection && isApiObject(store.selection.kind)) return "selection";
    return latestEvent(store) ?? "";
  }

  explain(why: string): void {
    if (why) this.session.tools.show("");
    this.report({ why, selection: asObject(this.session.lab.store.selection) });
  }

  /** A command runs a lab that the class has paused, unless its effect would give away the answer to a vote. */
  #runOnCommands(): void {
    const {
      room,
      session: { lab },
    } = this;
    // The instructor's own pause holds, so that several things can fail in one instant.
    let pausedAtCue: number | null = null;
    onChange(
      () => lab.store.isPlaying,
      (isPlaying) => isPlaying && (pausedAtCue = null),
    );
    lab.onOrder = ({ do: verb, pace }) => {
      const { cue, question, frozen, next, cue_failed, n } = room.state;
      if (pace?.paused) pausedAtCue = cue.n;
      const isHeld = pausedAtCue === cue.n || frozen || isVoting(question);
      if (!verb || INSTANT_VERBS.includes(verb) || lab.store.isPlaying || isHeld) return;
      // Continuing from a lesson's stop also takes its text off the screens.
      if (next.do === "go-on" && !cue_failed) room.send("next", { n });
      // The cue may have left the lab at 100 times real speed.
      else lab.order({ pace: { paused: false, mode: "auto" } }).catch(showProblem);
    };
  }

  /** Move to the class's lab and close-up. A new cue also closes whatever the instructor had open. */
  #followCue(): void {
    const {
      room,
      session,
      session: { lab, tools },
    } = this;
    let known = "";
    effect(() => {
      const { cue, lab: link } = room.state;
      const wanted = room.mirror.close_up ?? cue.close_up;
      if (link && link.id !== session.id) {
        this.#closeUp = null;
        untracked(() => session.follow(link.id));
      }
      const situation = JSON.stringify([link?.id, cue.n, wanted]);
      // Whatever hasn't changed may be older than the instructor's last click.
      if (this.#queue.isSending || situation === known) return;
      known = situation;
      const target = wanted?.kind ? wanted : null;
      if (JSON.stringify(target) !== JSON.stringify(this.#closeUp)) lab.store.closeUp = this.#closeUp = target;
    });
    onChange(
      () => room.state.cue.n,
      () => {
        // The cue's own commands may have opened the class's terminal already.
        this.#reporter.panel = "";
        if (tools.shown) tools.show("");
        lab.store.select(null);
      },
    );
  }

  #reportPicture(): void {
    const {
      session,
      session: {
        lab: { store },
      },
    } = this;
    session.onView = (view) => this.report({ view, overlay: null });
    session.onOverlay = (overlay) => {
      session.tools.show("");
      this.report({ overlay });
    };
    onChange(
      () => store.selection,
      (selection) => (!selection || selection !== this.room.mirror.selection) && this.explain(""),
    );
    onChange(
      () => store.closeUp,
      (closeUp) => {
        if (closeUp === this.#closeUp) return;
        this.#closeUp = closeUp;
        if (closeUp) this.#reporter.closed(...PANELS);
        this.report({ close_up: closeUp ?? (this.room.state.cue.close_up && SHOP) });
      },
    );
    onChange(
      () => store.hasDetails,
      (details) => this.report({ details }),
    );
    onChange(
      () => this.presentation.showsForecasts,
      (shows) => this.report({ hides_forecasts: !shows }),
    );
    // Only moments that have loaded are reported, so a drag asks no more of the class's screens than of this one.
    onChange(
      () => store.past.moment?.at ?? null,
      (past) => {
        this.report({ past, past_by: PAGE_ID, why: "" });
        // The terminal's output is from another time.
        if (past !== null) this.#reporter.closed("terminal");
      },
    );
  }

  #reportTools(): void {
    const [reporter, { tools }] = [this.#reporter, this.session];
    tools.shown = "";
    tools.onShow = (panel) => {
      this.presentation.tool = panel;
      if (!panel) return reporter.closed(...PANELS);
      this.report({ why: "" });
      reporter.opened(panel);
    };
    this.session.onVisit = (url) => {
      reporter.visited(url);
      if (tools.shown === "browser") reporter.opened("browser");
    };
    // Capturing comes first, so a key that opens another panel has the last word.
    for (const type of ["keydown", "pointerdown", "paste", "input"]) {
      document.addEventListener(
        type,
        ({ target }) => (target as Element).closest("#terminal, #editor, #browser") && reporter.opened(tools.shown),
        true,
      );
    }
    addEventListener("pagehide", () => reporter.left());
  }

  /** A cue or another console may change what the class sees. */
  #followClass(): void {
    const {
      room,
      session,
      session: {
        lab: { store },
      },
    } = this;
    let known = { mirror: EMPTY_MIRROR, view: "" };
    effect(() => {
      const { mirror } = room;
      const view = mirror.view || room.state.picture.view;
      if (this.#queue.isSending || !store.loaded || (mirror === known.mirror && view === known.view)) return;
      untracked(() => {
        if (known.mirror === EMPTY_MIRROR && mirror !== EMPTY_MIRROR) this.#restore();
        // This page's own reports come back late, when its timeline may have moved on.
        if (known.mirror.past !== null && mirror.past === null && mirror.past_by !== PAGE_ID) store.past.leave();
        // Whatever hasn't changed may be older than the instructor's last click.
        if (view !== known.view) session.view = view;
        if (mirror.overlay !== known.mirror.overlay)
          session.overlay = mirror.overlay?.name === "test" ? null : mirror.overlay;
        if (mirror.overlay && !known.mirror.overlay) session.tools.show("");
        if (mirror.panel !== known.mirror.panel) this.#reporter.panel = mirror.panel;
        known = { mirror, view };
      });
    });
  }

  /** After a reload, pick up what the class is looking at. */
  #restore(): void {
    const {
      session: {
        lab: { store },
      },
      room: {
        mirror: { selection, past, hides_forecasts, details },
      },
    } = this;
    store.selection ??= selection;
    store.hasDetails = details;
    this.presentation.showsForecasts = !hides_forecasts;
    if (past !== null) store.past.look(past).catch(showProblem);
  }
}
