// Connects a task to its lab: records the learner's commands, and keeps their work.

import { effect, type ReadonlySignal, signal, untracked } from "@preact/signals";
import { Lab } from "../../core/lab-client.ts";
import { Driver } from "../../workspace/chaos/driver.ts";
import { LabSession } from "../../workspace/lab/session.ts";
import type { Command } from "../../workspace/terminal/shell.ts";
import type { Attempt } from "./attempt.ts";
import { type ButtonCommand, buttonLine } from "./button-line.ts";
import { namespaceTip } from "./namespace-tip.ts";
import { followRestrictions, restrict } from "./restrictions.ts";
import { guardUnsavedEdits } from "./save-guard.ts";
import type { AttemptState, Task } from "./types.ts";

type OnPress = (command: ButtonCommand) => void;

const ignore = () => {};

/** Return the names in a task's text. */
export const namesIn = (task: Task): string[] =>
  [...task.paragraphs, ...task.requirements]
    .flat()
    .filter(([kind]) => kind === "code")
    .map(([, name]) => name);

/** Open the lab when it's ready, and leave the page when the attempt no longer uses that lab. */
export function followLab(
  attempt: Attempt,
  task: Task,
  onPress: OnPress = ignore,
): ReadonlySignal<LabSession | undefined> {
  const session = signal<LabSession>();
  let isLeaving = false;

  function follow(latest: AttemptState): void {
    if (isLeaving) return;
    const wasReset = session.value !== undefined && latest.lab?.id !== session.value.id;
    isLeaving = latest.is_finished || latest.is_closed_by_exam || wasReset;
    if (latest.is_finished) location.replace(latest.results_url);
    else if (isLeaving) location.reload();
    else if (latest.lab) session.value ??= openLab(attempt, task, onPress);
  }

  effect(() => {
    const latest = attempt.state;
    untracked(() => follow(latest));
  });
  document.addEventListener("visibilitychange", () => document.hidden || attempt.poll());
  // The server has to know which task is open, also after the Back button.
  addEventListener("pageshow", ({ persisted }) => persisted && location.reload());
  return session;
}

function openLab(attempt: Attempt, task: Task, onPress: OnPress): LabSession {
  const mentioned = namesIn(task);
  const { mode } = attempt.state;
  const { id, ws } = attempt.state.lab!;
  Object.assign(document.body.dataset, { lab: id, ws });
  const checkSoon = () => attempt.checkSoon();
  const lab = new Lab(ws, {
    inputs: attempt.inputs,
    moved: () => location.reload(),
    gone: () => attempt.poll(),
    pressed: recordButton,
    restricted: (restrictions) => followRestrictions(lab.store, attempt, task, restrictions),
  });
  restrict(lab.store, attempt, task, { is_protected: task.is_protected, is_terminal_only: attempt.hasCheckLimit });

  function recordButton(command: ButtonCommand): void {
    // A traffic slider sends every position, which would crowd out the other commands.
    if (command.do !== "load")
      attempt.act("command", {
        line: buttonLine(command),
        file: Object.values(command.files ?? {}).join("---\n"),
        is_button: true,
      });
    onPress(command);
    checkSoon();
  }

  function recordChange(line: string, file: string): void {
    attempt.unappliedFile = "";
    attempt.act("command", { line, file });
    checkSoon();
  }

  const recorded = new WeakSet<Command>();
  const tips = new WeakMap<Command, string>();

  function recordCommand(command: Command): void {
    const { line, isReadOnly, editsObject } = command;
    // `kubectl edit` is recorded with its text when the editor applies it.
    if (editsObject || recorded.has(command)) return;
    recorded.add(command);
    if (!isReadOnly && line.includes(attempt.unappliedFile)) attempt.unappliedFile = "";
    attempt.act("command", { line, file: !isReadOnly && line.includes(files.target.name) ? files.text : "" });
  }

  const session: LabSession = new LabSession(id, lab, task.view, {
    isExam: mode === "exam",
    sent: recordChange,
    // A saved file changes nothing until it's applied, and a needless chaos test would replace the one to compare with.
    stored(name) {
      attempt.unappliedFile = name;
      if (!session.chaosDriver) checkSoon();
    },
    outputKey: `clusterlab.task-output.${id}`,
    listener: {
      typed: ignore,
      cleared: ignore,
      edited: ignore,
      printed(command, text) {
        if (mode !== "exam" && !attempt.hasCheckLimit && !lab.store.isProtected)
          tips.set(command, tips.get(command) || namespaceTip(command.line, text, mentioned, lab.store));
        // A change may still be running when the attempt ends. One that names the open file may rewrite it, so it waits.
        if (command.isReadOnly === false && !command.line.includes(files.target.name)) recordCommand(command);
      },
      ended(command) {
        const tip = tips.get(command);
        if (tip) tools.terminal?.screen.print(tip, "warning");
        recordCommand(command);
        if (!command.isReadOnly && !command.editsObject) checkSoon();
      },
    },
  });
  const {
    tools,
    tools: { files },
  } = session;
  attempt.editor = {
    save: () => files.save(),
    maySubmit: guardUnsavedEdits(files, lab.inputs, () => tools.show("editor")),
  };
  tools.keepTab(`clusterlab.task-draft.${id}`);
  if (task.file) tools.editor.restore({ name: task.file, text: "" });
  if (task.has_chaos_test) connectChaosTest(attempt, session);
  return session;
}

/** Make a task's checks and its Chaos test view run together. */
function connectChaosTest(attempt: Attempt, session: LabSession): void {
  const driver = new Driver(() => attempt.check());
  session.chaosDriver = driver;
  attempt.chaosTest = {
    start: () => (driver.test = "due"),
    show(failure = "") {
      driver.failure = failure;
      session.showOverlay({ name: "chaos" });
    },
  };
  if (attempt.hasCheckLimit) return;
  driver.test = "due";
  // The first check finds the starting cost.
  if (attempt.state.points === null) queueMicrotask(() => attempt.check(true));
}
