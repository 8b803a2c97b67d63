// The console's state: the class, its shared lab, and what the instructor has open.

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

const VIEWS = ["lab", "workspace", "projector"] as const;

/** Present, the free lab's panels, or a preview of the projector. */
export type View = (typeof VIEWS)[number];
export type DialogName =
  | "ask"
  | "handOut"
  | "fault"
  | "hint"
  | "back"
  | "jump"
  | "bookmarks"
  | "answers"
  | "manifest"
  | "rename"
  | "remove"
  | "unreachable"
  | "end";

export interface DeskProps {
  desk: Desk;
}

export class Desk {
  readonly room: Room<StaffState>;
  readonly viewer: Viewer;
  /** Null for a teaching assistant, who helps students but can't run the class. */
  readonly shared: SharedLab | null;
  @tracked accessor showsStudents = false;
  @tracked accessor showsNotes = true;
  @tracked accessor dialog: { name: DialogName; student?: number } | null = null;
  /** The student whose buttons are open. */
  @tracked accessor openStudent = 0;
  @tracked accessor #view: View = "projector";
  lastHandOut?: { task: string; goal: Pick | null };

  constructor(readonly data: ClassData<StaffState>) {
    this.room = new Room(data);
    this.viewer = new Viewer(this.room, true);
    this.shared = data.role === "assistant" ? null : new SharedLab(this.room);
    // A survival challenge needs its task and the chaos test.
    const demoView = document.getElementById("class-goal") ? "workspace" : "lab";
    this.#view = VIEWS.find((view) => location.hash === `#${view}`) ?? (data.state.demo ? demoView : "projector");
    this.#resetStudents();
  }

  get view(): View {
    if (!this.shared || this.room.mirror.overlay?.name === "test") return "projector";
    return this.#view === "lab" && this.room.mirror.overlay ? "workspace" : this.#view;
  }

  get lab(): Lab | null {
    return this.view === "projector" ? this.viewer.lab : this.shared!.session.lab;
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

  /** The URL keeps the view across reloads. */
  show(view: View): void {
    const { overlay } = this.room.mirror;
    if (overlay && (view === "lab" || overlay.name === "test")) this.shared?.report({ overlay: null });
    this.#view = view;
    history.replaceState(null, "", `#${view}`);
    this.#resetStudents();
  }

  /** The list starts open beside a scripted class's preview. A lab needs that room. */
  #resetStudents(): void {
    const { demo, rehearsal } = this.room.state;
    this.showsStudents = !this.shared || (this.#view === "projector" && !demo && !rehearsal && !phone.matches);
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
    if (act === "poster" && this.view === "projector") this.show("lab");
    if (act === "end") this.open("end");
    else if (act === "next") room.next();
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
