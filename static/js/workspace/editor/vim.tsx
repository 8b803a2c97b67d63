// Vim keys for the editor, with a bar that shows learners how to get out. Loaded when someone first types `vim`.

import { type Extension, Facet, Prec } from "@codemirror/state";
import { type EditorView, type Panel, showPanel } from "@codemirror/view";
import { type CodeMirror, Vim, getCM, vim } from "@replit/codemirror-vim";
import { render } from "preact";
import { t } from "../../words.js";
import type { Change, LabFiles } from "./files.ts";

/** The parts of panels/editor.js that Vim's commands use. */
interface VimHost {
  files: LabFiles;
  said: HTMLElement;
  view: { useKeys(keys: Extension): void; focus(): void; endLastLine(): void };
  lab: { showTerminal(output?: string): void };
  save(): Promise<boolean>;
  send(): Promise<boolean>;
  draw(change: Change): void;
  note(text: string, tone?: string): void;
}

function turnOff(host: VimHost): void {
  host.files.leaveVim();
  host.view.useKeys([]);
  host.view.focus();
}

function leave(host: VimHost, output?: string): void {
  turnOff(host);
  host.lab.showTerminal(output);
}

async function write(host: VimHost, argument: string, quits: boolean): Promise<void> {
  if (argument.replace("!", "").trim()) return host.note(t("You can’t save under another name. Copy the file with cp first, and then edit the copy."), "bad");
  host.view.endLastLine();
  // Like kubectl, apply an object only when the editor quits.
  if (quits && host.files.target.object) {
    if (await host.send()) leave(host, host.said.textContent);
    return;
  }
  // The next command waits for the save and reports any failure, so the learner can start typing it.
  host.save();
  if (quits) leave(host);
}

function quit(host: VimHost, discards: boolean): void {
  const { files } = host;
  if (files.text !== files.written) {
    if (!discards) return host.note("E37: No write since last change (add ! to override)", "bad");
    files.edit(files.written);
    files.save();
    host.draw("opened");
  }
  // An object that was written with `:w` is applied now.
  if (files.target.object && files.status !== "new" && !discards) write(host, "", true);
  else leave(host);
}

const hostFacet = Facet.define<VimHost>();
const hostOf = (editor: unknown): VimHost => (editor as CodeMirror).cm6.state.facet(hostFacet)[0];

/** Vim still needs its state after a command returns, so the command runs a moment later. */
function define(name: string, short: string, run: (host: VimHost, argument: string) => void): void {
  Vim.defineEx(name, short, (editor, { argString = "" }) => queueMicrotask(() => run(hostOf(editor), argString.trim())));
}

define("write", "w", (host, argument) => write(host, argument, false));
for (const [name, short] of [["wq", "wq"], ["wqall", "wqa"], ["xit", "x"]]) define(name, short, (host, argument) => write(host, argument, true));
for (const [name, short] of [["quit", "q"], ["qall", "qa"]]) define(name, short, (host, argument) => quit(host, argument === "!"));
// Candidates type these settings from habit, and the editor already works that way.
function explainOption(_: unknown, editor: unknown): void {
  if (editor) hostOf(editor).note(t("This editor always numbers lines and indents with two spaces."));
}
for (const name of ["tabstop", "ts", "shiftwidth", "sw", "softtabstop", "sts"]) Vim.defineOption(name, undefined, "string", [], explainOption);
for (const name of ["expandtab", "et", "number", "nu", "autoindent", "ai", "paste"]) Vim.defineOption(name, undefined, "boolean", [], explainOption);

Vim.map("ZZ", ":wq<CR>", "normal");
Vim.map("ZQ", ":q!<CR>", "normal");

function exitBar(view: EditorView, host: VimHost): Panel {
  const dom = Object.assign(document.createElement("div"), { className: "vim-bar" });
  const draw = ({ mode }: { mode: string }) => render(
    <>
      <b class="mono">Vim · {mode.toUpperCase()}</b>
      <span>{mode === "normal" ? t("Press i to type. Type :wq to save and quit.") : t("Press Esc when you’re done.")}</span>
      <button type="button" class="link" onClick={() => write(host, "", true)}>{t("Save and quit")}</button>
      <button type="button" class="link" onClick={() => turnOff(host)}>{t("Turn off Vim keys")}</button>
    </>,
    dom,
  );
  draw({ mode: "normal" });
  queueMicrotask(() => getCM(view)?.on("vim-mode-change", draw));
  return { dom };
}

export const vimKeys = (host: VimHost): Extension => [Prec.highest(vim()), hostFacet.of(host), showPanel.of((view) => exitBar(view, host))];
