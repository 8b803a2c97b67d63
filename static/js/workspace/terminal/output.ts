// The terminal's output: ordinary text that scrolls, and that can be selected, searched and read aloud.

import { isTableHeading, isTableRow } from "../../panels/columns.js";
import { plain } from "../../panels/line.js";
import { t } from "../../words.js";
import styles from "./terminal.module.css";

/** About 2,000 lines. */
const SCROLLBACK_CHARS = 200_000;
/** A character's width in JetBrains Mono at 12px. */
const COLUMN_PX = 7.2;
const TONES: Record<string, string> = { m: styles.muted, r: styles.bad, g: styles.ok, y: styles.warn };
/** Statuses get the colors that their pods and nodes have in the picture. */
const STATUSES = new Map(Object.entries({
  g: "Running Completed Succeeded Active Bound Ready",
  y: "Pending ContainerCreating PodInitializing SchedulingDisabled Unknown",
  r: "CrashLoopBackOff ErrImagePull ImagePullBackOff Error OOMKilled Evicted Failed NotReady",
  m: "Terminating",
}).flatMap(([tone, words]) => words.split(" ").map((word) => [word, TONES[tone]] as const)));
/** A status, or a short word that the browser would break at a hyphen or a slash. */
const MARKED = new RegExp(`((?<=\\s)(?:${[...STATUSES.keys()].join("|")})(?=[\\s,])|(?<!\\S)(?=\\S{2,36}\\s)\\S*[-/]\\S*)`);

function element(tag: string, className: string, children: (Node | string)[]): HTMLElement {
  const created = Object.assign(document.createElement(tag), { className });
  for (const child of children) created.append(child);
  return created;
}

function markWords(line: string, hasColors: boolean): (Node | string)[] {
  return line.split(MARKED).map((part, index) => (index % 2 ? element("span", (hasColors && STATUSES.get(part)) || styles.unbroken, [part]) : part));
}

/** The log only grows at its end, so it's built directly instead of being diffed. Each child is a command or a piece of output. */
export class Output {
  readonly log = element("div", styles.output, []);
  #length = 0;
  #isInTable = false;
  #command: HTMLElement | null = null;
  /** The entry to keep at the top, or null to show the end. */
  #anchor: HTMLElement | null = null;
  #isFollowing = true;
  #isScrollPending = false;
  #scrolledTo = 0;

  constructor() {
    const { log } = this;
    log.tabIndex = 0;
    log.setAttribute("role", "log");
    log.setAttribute("aria-label", t("Terminal output"));
    log.addEventListener("scroll", () => {
      if (Math.abs(log.scrollTop - this.#scrolledTo) < 2) return;
      this.#scrolledTo = log.scrollTop;
      this.#anchor = null;
      this.#isFollowing = log.scrollHeight - log.scrollTop - log.clientHeight < 2;
    });
    new ResizeObserver(() => this.#scroll()).observe(log);
  }

  /** How many characters fit on a line. A hidden terminal has the traditional 80. */
  get columns(): number {
    return Math.floor(this.log.clientWidth / COLUMN_PX) || 80;
  }

  addCommand(prompt: string, text: string): void {
    this.#command = element("div", styles.command, [element("span", styles.ok, [prompt]), ...markWords(`${text}\n`, false)]);
    this.#anchor = null;
    this.#isInTable = false;
    this.#isFollowing = true;
    this.log.scrollLeft = 0;
    this.#append(this.#command);
  }

  /** With `showsStart`, output that arrives together and doesn't fit opens at its first line. */
  print(content: string, tone: string, showsStart: boolean): void {
    const text: string = plain(content.endsWith("\n") ? content : `${content}\n`);
    const lines = text.split(/(?<=\n)/).flatMap((line) => (tone ? markWords(line, false) : this.#formatLine(line)));
    const entry = element("div", TONES[tone === "r" && text.startsWith("Warning: ") ? "y" : tone] ?? "", lines);
    if (!this.#isScrollPending) this.#anchor = showsStart ? entry : null;
    this.#append(entry);
  }

  /** Scroll to the start of the latest command, or of its output. */
  showLatest(): void {
    this.#anchor ??= this.#command;
    this.#scroll();
  }

  clear(): void {
    this.log.replaceChildren();
    this.#length = 0;
    this.#anchor = this.#command = null;
    this.#isFollowing = true;
  }

  /** A table scrolls sideways instead of wrapping. The rows of a watch arrive long after their heading. */
  #formatLine(line: string): (Node | string)[] {
    const isHeading = isTableHeading(line);
    this.#isInTable = isHeading || (this.#isInTable && Boolean(line.trim()));
    if (isHeading) return [element("span", `${styles.unbroken} ${styles.muted}`, [line])];
    const words = markWords(line, true);
    return this.#isInTable && isTableRow(line) ? [element("span", styles.unbroken, words)] : words;
  }

  #append(entry: HTMLElement): void {
    this.log.append(entry);
    this.#length += entry.textContent.length;
    while (this.#length > SCROLLBACK_CHARS && this.log.firstChild !== entry) {
      this.#length -= this.log.firstChild!.textContent!.length;
      this.log.firstChild!.remove();
    }
    if (!this.#isScrollPending) queueMicrotask(() => this.#scroll());
    this.#isScrollPending = true;
  }

  #scroll(): void {
    this.#isScrollPending = false;
    if (!this.#isFollowing) return;
    this.log.scrollTop = this.#anchor?.offsetTop ?? this.log.scrollHeight;
    this.#scrolledTo = this.log.scrollTop;
  }
}
