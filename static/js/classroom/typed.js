// The output of a cue's terminal command. Each screen asks the lab for it once, when the class reaches that cue.

export class Typed {
  /**
   * @param {() => void} changed
   * @param {() => number} [delayMs] spreads out the questions of a whole class
   */
  constructor(changed, delayMs = () => 0) {
    Object.assign(this, { changed, delayMs, at: "" });
    /** @type {import("./following.js").Command | null} */
    this.command = null;
  }

  /**
   * Ask what a cue asks, unless that was done.
   * @param {{started: boolean, cue: {n: number, terminal: string}}} state
   * @param {import("../core/lab.ts").Lab | null} lab
   * @param {{terminal: {line: string}[]} | null} [mirror] has the output already if the cue ran the command
   */
  follow({ started, cue }, lab, mirror = null) {
    const isMirrored = mirror?.terminal.some(({ line }) => line === cue.terminal);
    // Another lab is another answer: the class has gone back.
    const at = started && cue.terminal && !isMirrored && lab?.store.loaded ? `${lab.address} ${cue.n}` : "";
    if (at === this.at) return;
    Object.assign(this, { at, command: null });
    if (at) this.ask(at, cue.terminal, lab);
  }

  async ask(at, line, lab) {
    const delay = this.delayMs();
    if (delay) await new Promise((resolve) => setTimeout(resolve, delay));
    if (this.at !== at) return;
    const { stdout = "", stderr = "", exit_code: status } = await lab.ask({ ask: "line", line }).catch(() => ({}));
    if (this.at !== at || !(stdout || stderr)) return;
    this.command = { line, output: stdout + stderr, failed: Boolean(status) };
    this.changed();
  }
}
