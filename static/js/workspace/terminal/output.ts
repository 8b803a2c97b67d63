// The terminal's output: ordinary text that scrolls, and that can be selected, searched and read aloud.

import { storage } from "../../storage.js";
import { t } from "../../words.js";
import { findAfter } from "./find.ts";
import { printable } from "./line.ts";
import { Speech, describeRow } from "./speech.ts";
import { STATUS_TONES } from "./statuses.ts";
import styles from "./terminal.module.css";
import { isTableHeading, isTableRow } from "./wrapping.ts";

export type Tone = "muted" | "error" | "success" | "warning";
type Entry =
  | { kind: "command"; text: string; prompt: string; isSimulator: boolean }
  | { kind: "output"; text: string; tone?: Tone }
  | { kind: "note"; text: string }
  | { kind: "divider"; text: string; id: string };

/** About 2,000 lines. */
const SCROLLBACK_CHARS = 200_000;
/** Each entry is an element, however short it is. */
export const ENTRIES_MAX = 2_000;
/** A browser skips a page that hasn't changed, so a new entry costs the same in a long log as in a short one. */
const PAGE_ENTRIES = 40;
/** How much of the scrollback survives a reload. */
const KEPT_CHARS = 60_000;
/** A character's width in JetBrains Mono. */
const COLUMN_EM = 0.6;
const FIRST_COLUMN = /^.*?(?: +(?= \S)|\t)/;
const EVIDENCE = "evidence";
const EVIDENCE_MARGIN_PX = 16;
const TONES: Record<string, string> = {
  muted: styles.muted,
  error: styles.bad,
  success: styles.ok,
  warning: styles.warn,
};
/** A status, a flag, or a short word that the browser would break at a hyphen or a slash. */
const MARKED = new RegExp(
  `((?<=\\s)(?:${[...STATUS_TONES.keys()].join("|")})(?=[\\s,])|(?<!\\S)(?=\\S{2,36}(?!\\S))\\S*[-/]\\S*|(?<!\\S)--[\\w-]{1,34})`,
);

function element(tag: string, className: string, children: (Node | string)[]): HTMLElement {
  const created = Object.assign(document.createElement(tag), { className });
  for (const child of children) created.append(child);
  return created;
}

function markWords(line: string, hasColors: boolean): (Node | string)[] {
  return line
    .split(MARKED)
    .map((part, index) =>
      index % 2 ? element("span", (hasColors && TONES[STATUS_TONES.get(part) ?? ""]) || styles.unbroken, [part]) : part,
    );
}

/** The style sheet draws the label, so that it's never copied along with a command. */
function label(tag: string, className: string, text: string): HTMLElement {
  const created = element(tag, className, []);
  created.dataset.label = text;
  return created;
}

/** The log only grows at its end, so it's built directly instead of being diffed. Its children are pages of entries. */
export class Output {
  readonly log = element("div", styles.output, []);
  readonly #speech = new Speech(() => this.log.clientHeight > 0);
  #entries: Entry[] = [];
  #length = 0;
  /** The heading of the table that is being printed, if any. */
  #heading = "";
  #isInDiff = false;
  #command: HTMLElement | null = null;
  /** The entry to keep at the top, or null to show the end. */
  #anchor: HTMLElement | null = null;
  /** The text that a lesson points to, which stays in view until the next entry. */
  #evidence: Range | null = null;
  #isFollowing = true;
  #isScrollPending = false;
  /** Scrolling lays out the page, so entries that are added together share one scroll. */
  #returnsLeft = false;
  #scrolledTo = 0;

  constructor() {
    const { log } = this;
    log.tabIndex = 0;
    log.setAttribute("role", "log");
    log.setAttribute("aria-live", "off");
    log.setAttribute("aria-label", t("Terminal output"));
    log.addEventListener("scroll", () => {
      log.toggleAttribute("data-shifted", log.scrollLeft > 0);
      if (Math.abs(log.scrollTop - this.#scrolledTo) < 2) return;
      this.#scrolledTo = log.scrollTop;
      this.#anchor = null;
      this.#isFollowing = log.scrollHeight - log.scrollTop - log.clientHeight < 2;
    });
    new ResizeObserver(() => this.#scroll()).observe(log);
  }

  /** How many characters fit on a line. A hidden terminal has the traditional 80. */
  get columns(): number {
    return Math.floor(this.log.clientWidth / (COLUMN_EM * parseFloat(getComputedStyle(this.log).fontSize))) || 80;
  }

  get #isPresented(): boolean {
    return this.log.closest("[data-present]") !== null;
  }

  /** With `showsStart`, output that arrives together and doesn't fit opens at its first line. */
  add(entry: Entry, showsStart = false): void {
    const added = this.#format(entry);
    this.#evidence = null;
    this.#speech.send();
    this.#returnsLeft ||= entry.kind !== "output";
    if (entry.kind === "command" || entry.kind === "note") {
      this.#command?.classList.remove(styles.pinned);
      this.#command = added;
      this.#anchor = this.#isPresented ? added : null;
      this.#isFollowing = true;
    } else if (entry.kind === "output" && !this.#isScrollPending) {
      // An audience reads from the command down. Later output, such as a watch's rows, scrolls up beneath it.
      if (this.#isPresented) this.#anchor = this.#command?.nextSibling ? null : this.#command;
      else this.#anchor = showsStart ? added : null;
    }
    this.#pageFor(entry).append(added);
    this.#entries.push(entry);
    this.#length += entry.text.length;
    while (this.#entries.length > (this.#length > SCROLLBACK_CHARS ? 1 : ENTRIES_MAX)) this.#remove("first");
    if (!this.#isScrollPending) queueMicrotask(() => this.#scroll());
    this.#isScrollPending = true;
  }

  /** Start a section and fold the earlier ones, unless it's the current one. A section in which nothing was printed leaves no trace. */
  startSection(id: string): void {
    if (this.#entries.findLast((entry) => entry.kind === "divider")?.id === id) return;
    if (this.#entries.at(-1)?.kind === "divider") this.#remove("last");
    this.add({ kind: "divider", text: "", id });
  }

  /** Restore the output that was stored under a key, and store it again whenever the page is hidden. */
  keepIn(key: string): void {
    const stored: Entry[] = JSON.parse(storage.getItem(key) ?? "[]");
    for (const entry of stored) this.add(entry);
    this.#speech.clear();
    const store = () => storage.setItem(key, JSON.stringify(this.#latestEntries()));
    addEventListener("pagehide", store);
    document.addEventListener("visibilitychange", store);
  }

  /** Scroll to the start of the latest command, or of its output. */
  showLatest(): void {
    this.#anchor ??= this.#command;
    this.#scroll();
  }

  /** Scroll to the end of the last match in the latest command's output. Null only removes the previous highlight. */
  point(pattern: RegExp | null, isHighlighted: boolean): void {
    CSS.highlights?.delete(EVIDENCE);
    const range = pattern && this.#command && findAfter(this.#command, pattern);
    if (!range) return;
    if (isHighlighted) CSS.highlights?.set(EVIDENCE, new Highlight(range));
    this.#evidence = range;
    this.#isFollowing = true;
    this.#scroll();
  }

  clear(): void {
    this.log.replaceChildren();
    this.#entries = [];
    this.#length = 0;
    this.#anchor = this.#command = this.#evidence = null;
    this.#isFollowing = true;
  }

  #format(entry: Entry): HTMLElement {
    const text = printable(entry.text).replace(/\n?$/, "\n");
    if (entry.kind !== "output") this.#heading = "";
    this.#isInDiff &&= entry.kind === "output";
    if (entry.kind === "divider") return this.#createFold();
    if (entry.kind === "note") return element("div", styles.note, [text]);
    if (entry.kind === "command") {
      const tag = entry.isSimulator ? label("span", styles.tag, t("simulator only")) : "";
      return element("div", styles.command, [
        element("span", styles.ok, [entry.prompt]),
        ...markWords(text.slice(0, -1), false),
        tag,
        "\n",
      ]);
    }
    const { tone } = entry;
    const lines = text.split(/(?<=\n)/).flatMap((line) => {
      const row = !tone && this.#formatRow(line);
      if (!row || line !== this.#heading) this.#speech.add(row ? row.dataset.spoken! : line);
      return row || (tone ? markWords(line, false) : this.#formatLine(line));
    });
    return element(
      "div",
      tone ? TONES[tone === "error" && text.startsWith("Warning: ") ? "warning" : tone] : "",
      lines,
    );
  }

  /** Hide the output so far, and return the button that shows it again. */
  #createFold(): HTMLElement {
    const button = label("button", styles.fold, t("Earlier output"));
    button.setAttribute("aria-label", button.dataset.label!);
    for (const page of this.log.children) for (const each of page.children) each.classList.add(styles.earlier);
    const expand = (isExpanded: boolean) =>
      button.setAttribute("aria-expanded", String(this.log.toggleAttribute("data-unfolded", isExpanded)));
    expand(false);
    button.addEventListener("click", () => {
      expand(!this.log.hasAttribute("data-unfolded"));
      this.#scroll();
    });
    return button;
  }

  #formatLine(line: string): (Node | string)[] {
    this.#isInDiff ||= line.startsWith("@@ ");
    if (this.#isInDiff && /^[-+](?![-+]{2} )/.test(line))
      return [element("span", line[0] === "-" ? styles.bad : styles.ok, [line])];
    return markWords(line, true);
  }

  /** A table scrolls sideways instead of wrapping, and its first column stays. The rows of a watch arrive long after their heading. */
  #formatRow(line: string): HTMLElement | null {
    const isHeading = isTableHeading(line);
    if (isHeading) this.#heading = line;
    else if (!line.trim()) this.#heading = "";
    if (!this.#heading || !(isHeading || isTableRow(line))) return null;
    const name = FIRST_COLUMN.exec(line)?.[0] ?? "";
    const rest = line.slice(name.length);
    const cells = element("span", "", [
      element("span", styles.name, [name]),
      ...(isHeading ? [rest] : markWords(rest, true)),
    ]);
    // The style sheet gives a screen reader the row as one line, which is never copied.
    cells.setAttribute("aria-hidden", "true");
    const row = element("span", `${styles.row} ${isHeading ? styles.heading : ""}`, [cells]);
    row.dataset.spoken = describeRow(line, this.#heading);
    return row;
  }

  /** A command shares a page with its output, which it sticks above. */
  #pageFor({ kind }: Entry): Element {
    const last = this.log.lastElementChild;
    const isFull = !last || (kind === "command" && last.childElementCount >= PAGE_ENTRIES);
    return isFull ? this.log.appendChild(element("div", "", [])) : last;
  }

  #remove(end: "first" | "last"): void {
    this.#length -= this.#entries[end === "first" ? "shift" : "pop"]()!.text.length;
    const page = this.log[`${end}ElementChild`]!;
    page[`${end}ElementChild`]!.remove();
    if (!page.hasChildNodes()) page.remove();
  }

  #latestEntries(): Entry[] {
    const latest = [];
    let room = KEPT_CHARS;
    for (const entry of this.#entries.toReversed()) {
      // The oldest entry may not fit, so it loses its first lines.
      if (room > 0)
        latest.push(
          entry.text.length > room ? { ...entry, text: entry.text.slice(-room).replace(/^.*\n/, "") } : entry,
        );
      room -= entry.text.length;
    }
    return latest.reverse();
  }

  /** In Present, keep the latest command and its table's headings at the top, unless they would hide most of the output. */
  #pinCommand(): boolean {
    if (!this.#command) return false;
    const height = this.#isPresented ? this.#command.offsetHeight : 0;
    this.log.style.setProperty("--command-height", `${height}px`);
    return this.#command.classList.toggle(styles.pinned, height > 0 && height < this.log.clientHeight / 2);
  }

  #scroll(): void {
    if (this.#returnsLeft) this.log.scrollLeft = 0;
    this.#isScrollPending = this.#returnsLeft = false;
    const isPinned = this.#pinCommand();
    if (!this.#isFollowing) return;
    // While the command sticks to the top, its offset is the scroll position.
    if (isPinned && this.#anchor) this.log.scrollTop = 0;
    this.log.scrollTop = this.#anchor?.offsetTop ?? this.log.scrollHeight;
    if (this.#evidence) {
      const [match, log] = [this.#evidence.getBoundingClientRect(), this.log.getBoundingClientRect()];
      const below = match.bottom + EVIDENCE_MARGIN_PX - log.bottom;
      this.log.scrollBy(
        Math.max(0, match.right + EVIDENCE_MARGIN_PX - log.right),
        Math.min(Math.max(0, below), match.top - log.top),
      );
    }
    this.#scrolledTo = this.log.scrollTop;
  }
}
