// The console's state: the class, its shared lab, and what the instructor has open.

import { computed } from "@preact/signals";
import { type NextStep, nextStep } from "../../classroom/model/next-step.ts";
import { localize } from "../../classroom/model/text.ts";
import { Room } from "../../classroom/room.ts";
import type { ClassData, StaffState } from "../../classroom/types.ts";
import { Viewer } from "../../classroom/viewer.ts";
import type { Lab } from "../../core/lab.ts";
import { phone } from "../../core/screen.ts";
import { tracked } from "../../core/signals.ts";
import type { Pick } from "../../workspace/checks/picks.ts";
import { SharedLab } from "./shared-lab.ts";

export type DialogName =
  "ask" | "handOut" | "fault" | "hint" | "goTo" | "bookmarks" | "answers" | "manifest" | "rename" | "remove" | "end";

export interface DeskProps {
  desk: Desk;
}

export class Desk {
  readonly room: Room<StaffState>;
  readonly viewer: Viewer;
  /** Null for a teaching assistant, who helps students but can't run the class. */
  readonly shared: SharedLab | null;
  @tracked accessor showsStudents = false;
  @tracked accessor dialog: { name: DialogName; student?: number } | null = null;
  /** The student whose buttons are open. */
  @tracked accessor openStudent = 0;
  lastHandOut?: { task: string; goal: Pick | null };

  constructor(readonly data: ClassData<StaffState>) {
    this.room = new Room(data);
    const shared = (this.shared = data.role === "assistant" ? null : new SharedLab(this.room));
    this.viewer = new Viewer(
      this.room,
      true,
      shared ? { lab: shared.session.lab, actions: shared.pictureActions } : undefined,
    );
    // The list opens while students arrive or work on their own. Otherwise, the picture needs its room.
    computed(() => !this.room.state.started || this.room.state.mode === "own").subscribe(
      (isAboutStudents) =>
        (this.showsStudents = !shared || (isAboutStudents && !data.state.rehearsal && !phone.matches)),
    );
  }

  /** Whether the console shows the projector's whole screen. Beside a tool or on a phone, only its picture has room. */
  get hasBoard(): boolean {
    const { shared, room } = this;
    if (!shared) return true;
    return !shared.presentation.tool && !shared.session.overlay && (!phone.matches || room.state.poster);
  }

  get lab(): Lab | null {
    return this.shared?.session.lab ?? this.viewer.lab;
  }

  get title(): string {
    return localize(this.room.state.title) || this.data.title;
  }

  get isPaused(): boolean {
    const store = this.lab?.store;
    return Boolean(store?.loaded && !store.isPlaying);
  }

  get nextStep(): NextStep {
    return nextStep(this.room.state, this.isPaused);
  }

  open(name: DialogName, student?: number): void {
    this.room.error = "";
    this.dialog = { name, student };
  }

  /** Press the blue button. */
  advance(): void {
    const {
      room,
      room: { state },
      nextStep: { act },
    } = this;
    if (act === "wait" || act === "none" || room.isPending(act)) return;
    if (act === "next") room.next();
    else if (act === "together") room.act("mode", { mode: act });
    else
      room.act(
        act,
        { poster: { on: false }, run: { on: true }, dismiss: {}, skip: { n: state.n, cue: state.cue.n } }[act],
      );
  }

  /** Rewind the shared lab to just before its last action. */
  undo(): void {
    this.room.act("revisit", () => {
      const last = this.room.state.actions.at(-1);
      return last && { time: last.time - 1 };
    });
  }
}
