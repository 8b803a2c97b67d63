// A lab that the user controls freely, and what they have open in it. The free lab, tasks and the console share it.

import { effect, untracked } from "@preact/signals";
import { flush } from "../../core/draw.ts";
import { type Lab, type Selection, pageData } from "../../core/lab.ts";
import { phone } from "../../core/screen.ts";
import { tracked } from "../../core/signals.ts";
import { lasting, storage } from "../../storage.js";
import { isMany } from "../../cluster/size.ts";
import { captionOf } from "../../views/stage/caption/caption.ts";
import { t } from "../../words.js";
import { objectActions, timeActions } from "../actions.ts";
import type { Driver } from "../chaos/driver.ts";
import type { Watched } from "../chaos/report.ts";
import { SelectionFocus } from "../inspector/inspector.tsx";
import type { Loop } from "../why/loop.ts";
import type { Narrator } from "../why/narrator.ts";
import type { Subject } from "../story/causes.tsx";
import { latestEvent } from "../story/lines.ts";
import { startConnect, Tools, type ToolOptions } from "../tools.tsx";
import type { TraceState } from "../trace/trace-view.tsx";

const PANELS_KEY = "clusterlab.beside";
const DETAILS_KEY = "clusterlab.details";
/** Each panel by its stored name. */
const STORED_PANELS = {
  terminal: "terminal",
  editor: "editor",
  browser: "browser",
  story: "story",
  machines: "inspector",
};

export type View = "nodes" | "apps";
export type Overlay = ({ name: "chaos"; starts?: boolean } & Watched) | ({ name: "trace" } & TraceState);

export interface Problem {
  at: string;
  app: string;
  object: Selection;
}

export class LabSession {
  @tracked accessor id: string;
  @tracked accessor view: View;
  /** The guide's tab that the user chose, or "" for the first one. */
  @tracked accessor tab = "";
  /** Whether the inspector covers that tab, because something was just selected. */
  @tracked accessor isInspecting = false;
  /** Whether the guide's tabs and the tools share one panel, which `tools.shown` opens and closes. */
  @tracked accessor hasSidePanel = false;
  @tracked accessor hasCharts = false;
  @tracked accessor chaosDriver: Driver | undefined = undefined;
  /** What covers the view, if anything. */
  @tracked accessor overlay: Overlay | null = null;
  /** The problem that the picture scrolls to. */
  @tracked accessor sought: Problem | null = null;
  /** The last request to show a URL in the browser panel. */
  @tracked accessor opening: { url?: string } = {};
  /** What the story is explaining, if anything. */
  @tracked accessor why: Subject | null = null;
  /** Only a lab's own page plays Why? on the picture. */
  loop?: Loop;
  readonly tools: Tools;
  readonly actions;
  /** Whether a class follows this lab on its screens. */
  @tracked accessor isPresented = false;
  /** The console passes these on to the class. */
  onView: (view: View) => void = () => {};
  onOverlay: (overlay: Overlay) => void = () => {};
  onVisit: (url: string) => void = () => {};
  readonly #focus = new SelectionFocus();

  constructor(
    id: string,
    readonly lab: Lab,
    firstView?: string | null,
    toolOptions?: ToolOptions,
  ) {
    const { store } = lab;
    this.id = id;
    store.hasDetails = lasting.getItem(DETAILS_KEY) === "on";
    this.view = (storage.getItem(`clusterlab.view.${id}`) ?? firstView) === "apps" ? "apps" : "nodes";
    this.tools = new Tools(id, () => lab, toolOptions);
    this.tools.shown = phone.matches ? "" : "terminal";
    // A student's copy of a lab starts with the instructor's latest file.
    queueMicrotask(() => this.tools.editor.restore(pageData("lab-file")));
    effect(() => {
      if (store.frames) untracked(() => this.tools.files.followLab());
    });
    this.actions = {
      ...timeActions(lab),
      ...objectActions(lab, this.tools, (kind, key, byKey) => this.#select(kind, key, byKey)),
      view: (view: View) => this.#showView(view),
      explainCaption: () => this.#explainCaption(),
      search: (search: string) => (store.search = search),
      follow: (follow: string) => (store.follow = follow),
      toggleSystem: () => (store.showSystem = !store.showSystem),
      onVisit: (url: string) => this.onVisit(url),
      showProblem: (problem: Problem, byKey: boolean) => {
        store.search = "";
        this.sought = { ...problem };
        this.#showView(problem.at === "node" ? "nodes" : "apps");
        this.#select(problem.object.kind, problem.object.key, byKey);
      },
      openApp: (url: string) => {
        this.opening = { url };
        this.tools.show("browser");
      },
    };
    startConnect(() => lab);
    document.addEventListener("keydown", ({ key, target }) => {
      if (key === "Escape" && store.selection && !(target as Element).closest("input, textarea, select, dialog"))
        this.#select(null, "", true);
    });
    document.querySelector(".skip")?.addEventListener("click", focusPicture);
  }

  /** The tab in front, in the guide or the side panel. */
  get panel(): string {
    if (this.isInspecting && this.lab.store.selection) return "inspector";
    return this.hasSidePanel ? this.tools.shown : this.tab;
  }

  /** What Why? and the rematch change in the picture. */
  get narration(): Narrator["picture"] {
    const { loop } = this;
    const why = { label: t("Why?"), onClick: () => this.#explainCaption() };
    return {
      captionActions: (caption) => loop?.actionsFor(caption) ?? (caption.level ? [why] : []),
      ...loop?.narrator?.picture,
    };
  }

  /** Put every panel into one, and open the one that was open in the last lab. On a phone, it always starts closed. */
  startSidePanel(): void {
    const names = (!phone.matches && lasting.getItem(PANELS_KEY)?.split(" ")) || [];
    this.hasSidePanel = true;
    this.hasCharts = names.includes("charts");
    this.tools.shown = Object.entries(STORED_PANELS).find(([name]) => names.includes(name))?.[1] ?? "";
    this.tools.onShow = () => {
      this.isInspecting = false;
      this.#savePanels();
    };
    document.addEventListener("keydown", (event) => {
      if (!isStrayTyping(event) || ["editor", "browser"].includes(this.tools.shown)) return;
      // The terminal has the focus before the browser inserts the character.
      this.tools.show("terminal");
      this.tools.focusTerminal();
    });
  }

  /** Move to the lab that has replaced this one. The terminal keeps its output, and the editor keeps its text. */
  follow(id: string): void {
    if (id === this.id) return;
    const { lab, tools } = this;
    lab.moveTo(lab.address.replace(this.id, id));
    Object.assign(document.body.dataset, { lab: id, ws: lab.address });
    tools.terminal?.reset(true);
    tools.files.move(this.id, id, (_, draft, isOpen) =>
      (isOpen && !draft.isOutdated) || draft.state === "unsaved" ? "unsaved" : null,
    );
    tools.editor.restore();
    storage.setItem(`clusterlab.view.${id}`, this.view);
    this.why = null;
    this.id = id;
  }

  showTab(tab: string): void {
    if (this.hasSidePanel) return this.tools.show(tab);
    this.tab = tab;
    if (phone.matches) this.overlay = null;
    this.isInspecting = this.tools.isExpanded = false;
  }

  /** Open the story at the causes of an event or an object. */
  explain(subject: Subject | null): void {
    if (phone.matches) this.tools.show("");
    this.showTab("story");
    this.why = subject;
  }

  /** Open the chaos test or a trace, or move around in it. */
  showOverlay(overlay: Overlay): void {
    if (phone.matches && !this.overlay) this.tools.show("");
    this.overlay = overlay;
    this.onOverlay(overlay);
  }

  /** Whether a chaos test starts from the editor's manifest, because the user's lab has no app yet. */
  get testsEditor(): boolean {
    const { store } = this.lab;
    const rows = [...Object.values(store.table("workload")), ...Object.values(store.table("pod"))];
    return this.hasSidePanel && rows.every((row) => row.system);
  }

  /** Open the chaos test beside the manifest that it will start from. */
  offerEditorTest(): void {
    this.showOverlay({ name: "chaos" });
    this.tools.show("editor");
  }

  /** Return whether the chaos test can start. If not, the editor shows why its manifest was rejected. */
  async prepareChaosTest(): Promise<boolean> {
    if (!this.testsEditor) return true;
    const isAccepted = await this.tools.editor.send();
    if (!isAccepted) this.tools.show("editor");
    else if (phone.matches) this.tools.show("");
    return isAccepted;
  }

  /** Trace a line of the story. By default, that's the latest action. */
  showTrace(id?: string): void {
    const story = this.lab.store.table("story");
    const line =
      id ??
      Object.keys(story)
        .filter((each) => story[each].action)
        .at(-1);
    this.showOverlay({ name: "trace", ...(line && { entry: Number(line), at: story[line].at }) });
  }

  toggleCharts(): void {
    this.hasCharts = !this.hasCharts;
    this.#savePanels();
  }

  toggleDetails(): void {
    const { store } = this.lab;
    store.hasDetails = !store.hasDetails;
    lasting.setItem(DETAILS_KEY, store.hasDetails ? "on" : "");
  }

  #savePanels(): void {
    const names = [
      Object.entries(STORED_PANELS).find(([, id]) => id === this.tools.shown)?.[0],
      this.hasCharts && "charts",
    ];
    if (this.hasSidePanel && !phone.matches) lasting.setItem(PANELS_KEY, names.filter(Boolean).join(" "));
  }

  #showView(view: View): void {
    this.view = view;
    this.overlay = this.lab.store.closeUp = null;
    storage.setItem(`clusterlab.view.${this.id}`, view);
    this.onView(view);
  }

  #select(kind: string | null, key?: string, byKey = false): void {
    const { store } = this.lab;
    // In a large cluster, closing a pod leads back to its worker.
    if (!kind && store.selection?.kind === "Pod" && isMany(store) && this.view === "nodes" && store.opened.name)
      [kind, key] = ["Node", store.opened.name];
    // The control plane opens in place, so the picture keeps its room.
    this.isInspecting = Boolean(kind) && kind !== "Cluster";
    this.#focus.around(this.isInspecting, byKey, () => {
      store.select(kind, key);
      if (kind) this.tools.isExpanded = false;
      if (kind && phone.matches && !this.hasSidePanel) this.tools.show("");
      else flush();
    });
  }

  #explainCaption(): void {
    const { store } = this.lab;
    const { subject } = captionOf(store);
    const problem = Object.values(store.table("problem")).find(({ object }) => object === subject);
    if (problem) return this.actions.showProblem(problem, false);
    if (subject) return this.explain(subject);
    const id = latestEvent(store);
    this.explain(id ? { entry: Number(id) } : null);
  }
}

/** Whether a key types a character while no field has the focus. An input method's keys are all named Process. */
function isStrayTyping({ key, ctrlKey, metaKey, altKey, defaultPrevented, target }: KeyboardEvent): boolean {
  const isTaken =
    ctrlKey ||
    metaKey ||
    altKey ||
    defaultPrevented ||
    (target as Element).closest("input, textarea, select, dialog, #terminal, #editor");
  return !isTaken && /^(\S|Process)$/.test(key);
}

function focusPicture(event: Event): void {
  const stop =
    document.querySelector<HTMLElement>('#diagram [tabindex="0"]') ??
    document.querySelector<HTMLElement>("#diagram button");
  if (stop) event.preventDefault();
  stop?.focus();
}
