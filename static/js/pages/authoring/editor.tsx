// A task's page: an editor for its files, beside the result of Check.

import { effect, signal } from "@preact/signals";
import { type VNode, render } from "preact";
import { loadChunk } from "../../core/chunks.ts";
import { keyName } from "../../core/keys.ts";
import { pageData } from "../../core/lab.ts";
import { send } from "../../core/requests.ts";
import { Button } from "../../ui/button.tsx";
import { closeMenusOnLeave } from "../../ui/menu.ts";
import { Tabs } from "../../ui/tabs.tsx";
import { t } from "../../words.js";
import type { CodeView } from "../../workspace/editor/code-view.ts";
import styles from "./authoring.module.css";
import { type Problem, type Result, TaskPreview, Verdict, fetchResult } from "./result.tsx";

const TASK_FILE = "task.yaml";
const byId = (id: string) => document.getElementById(id)!;
const page = pageData<{ url: string; files: Record<string, string>; shown: number; base: number }>("authored-task");
const files = signal(new Map(Object.entries(page.files)));
const serialize = () => JSON.stringify([...files.value]);
const base = signal(page.base);
const saved = signal(page.shown === page.base ? serialize() : "");
const openName = signal(TASK_FILE);
const result = signal<Result | null>(null);
const place = signal(0);
let sheet: CodeView;

function open(name: string): void {
  openName.value = name;
  files.value = new Map(files.value).set(name, files.value.get(name) ?? "");
  sheet.write(files.value.get(name)!, /\.ya?ml$/.test(name), name);
  markProblems();
}

function markProblems(): void {
  sheet.mark(
    (result.value?.problems ?? [])
      .filter(({ file }) => file === openName.value)
      .map(({ line, text }) => ({ line, column: 1, message: text })),
  );
}

function jump({ file, line }: Problem): void {
  open(file);
  sheet.jump(line, 1);
}

function addFile(): void {
  const name = prompt(t("File name"), "setup.yaml")?.trim();
  if (name) open(name);
}

function removeFile(): void {
  if (!confirm(t("Remove {name} from this task?", { name: openName.value }))) return;
  files.value = new Map([...files.value].filter(([name]) => name !== openName.value));
  open(TASK_FILE);
}

async function save(): Promise<void> {
  const sent = serialize();
  const fields = { files: Object.fromEntries(files.value), base: base.value };
  base.value = (await send<{ base: number }>(`${page.url}/save`, fields)).base;
  saved.value = sent;
  history.replaceState(null, "", page.url);
}

async function follow(started?: Promise<void>): Promise<void> {
  result.value = null;
  result.value = await fetchResult(page.url, (latest) => (place.value = latest), started);
  if (result.value.preview) document.querySelector("h1")!.textContent = result.value.preview.title;
  markProblems();
}

function saveAndCheck(): void {
  if (result.value) follow(save());
}

function FileBar(): VNode {
  const names = [...new Set([TASK_FILE, ...[...files.value.keys()].sort()])];
  return (
    <div class={styles.files}>
      <Tabs
        label={t("Files")}
        tabs={names.map((id) => ({ id, label: id }))}
        selected={openName.value}
        onSelect={open}
      />
      {openName.value !== TASK_FILE && (
        <Button look="plain" onClick={removeFile}>
          {t("Remove file")}
        </Button>
      )}
      <Button look="plain" onClick={addFile}>
        {t("Add a file")}
      </Button>
    </div>
  );
}

function Outcome(): VNode {
  return (
    <>
      <Verdict url={page.url} result={result.value} place={place.value} onJump={jump} />
      {result.value?.preview && <TaskPreview {...result.value.preview} />}
    </>
  );
}

function showStatus(): void {
  byId("status").textContent =
    saved.value === serialize() ? t("Revision {n}", { n: base.value }) : t("Unsaved changes");
  byId("save").ariaBusy = byId("save").ariaDisabled = result.value ? null : "true";
}

function noteEdit(isEdit: boolean): void {
  if (!isEdit) return;
  files.value = new Map(files.value).set(openName.value, sheet.read());
}

loadChunk(import("../../workspace/editor/code-view.ts")).then(({ createCodeView }) => {
  sheet = createCodeView(byId("file"), { wraps: true, onSubmit: saveAndCheck, onChange: noteEdit });
  open(TASK_FILE);
  follow();
  effect(showStatus);
  render(<FileBar />, byId("files"));
  render(<Outcome />, byId("result"));
});
closeMenusOnLeave();
byId("save").addEventListener("click", saveAndCheck);
addEventListener("beforeunload", (event) => saved.value === serialize() || event.preventDefault());
addEventListener("keydown", (event) => {
  if (keyName(event) !== "s" || !(event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  saveAndCheck();
});
