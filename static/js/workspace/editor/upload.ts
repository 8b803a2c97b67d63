// Copies files and folders from the learner's computer into the lab.

import { sleep } from "../../core/clock.ts";
import { send } from "../../core/requests.ts";
import { t } from "../../words.js";
import { type LabFiles, type Rejection, explain } from "./files.ts";

/** FILES_BYTES_MAX in simulation/lab/limits.py. A larger file isn't even read. */
const FILE_BYTES_MAX = 524_288;
/** Ten times what a lab holds, so that dropping a whole disk ends quickly. */
const FILES_MAX = 1_000;
const SKIPPED = [".DS_Store", ".git", ".venv", "__pycache__", "node_modules"];
/** What a published chart has beside Chart.yaml for people and for its own tests. It's often over half of the chart. */
const CHART_EXTRAS = /^(.*\.md(\.gotmpl)?|LICENSE.*|OWNERS|values\.schema\.json|ci|docs|examples|tests|unittests)$/i;
/** A file takes two messages, or four with a backup, and a socket may send 20 a second. */
const PAUSE_MS = 150;

/** A file, or the promise of one, and its path in the lab. The file is null for a chart's extras. */
export type Upload = [name: string, file: File | Promise<File> | null];

/** List what was dropped. Call this during the event, because the browser empties `transfer` afterward. */
export function droppedFiles(transfer: DataTransfer): AsyncIterable<Upload> {
  return walk([...transfer.items].flatMap((item) => item.webkitGetAsEntry() ?? item.getAsFile() ?? []));
}

export async function* walk(entries: (FileSystemEntry | File)[]): AsyncIterable<Upload> {
  const isChart = entries.some((entry) => entry.name === "Chart.yaml");
  for (const entry of entries) {
    if (SKIPPED.includes(entry.name)) continue;
    if (entry instanceof File) yield [entry.name, entry];
    else if (isChart && CHART_EXTRAS.test(entry.name)) yield [entry.fullPath.slice(1), null];
    else if (entry.isFile)
      yield [
        entry.fullPath.slice(1),
        new Promise((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject)),
      ];
    else {
      const reader = (entry as FileSystemDirectoryEntry).createReader();
      const next = () => new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
      const children: FileSystemEntry[] = [];
      for (let batch = await next(); batch.length; batch = await next()) children.push(...batch);
      yield* walk(children);
    }
  }
}

/** The server decides how a file is encoded, as it does for scripts and rosters. */
async function readText(file: File): Promise<string> {
  if (file.size > FILE_BYTES_MAX) throw { reason: { key: "files-too-large", params: { limit_bytes: FILE_BYTES_MAX } } };
  const bytes = new Uint8Array(await file.arrayBuffer());
  const content = btoa(Array.from(bytes, (each) => String.fromCharCode(each)).join(""));
  return (await send<{ text: string }>("/editor/decode", { content })).text;
}

/** Add files to the lab. Return their names, and a note for each one that was skipped or that replaced another. */
export async function upload(
  files: LabFiles,
  uploads: AsyncIterable<Upload>,
): Promise<{ added: string[]; notes: string[] }> {
  const added: string[] = [];
  const notes: string[] = [];
  const extras = new Set<string>();
  for await (const [path, file] of uploads) {
    if (file === null) {
      extras.add(path.slice(path.lastIndexOf("/") + 1));
      continue;
    }
    // macOS stores Korean names as separate letters, which wouldn't match what the learner types.
    const name = path.normalize("NFC");
    let isFull = false;
    try {
      const backup = await files.put(name, await readText(await file));
      added.push(name);
      if (backup) notes.push(t("The earlier {name} is saved as {backup}.", { name, backup }));
      await sleep(backup ? 2 * PAUSE_MS : PAUSE_MS);
    } catch (problem) {
      notes.push(`${name}: ${explain(problem)}`);
      isFull = (problem as Rejection).reason?.key === "home-full";
    }
    if (isFull || added.length + notes.length >= FILES_MAX) {
      notes.push(t("Any files after {name} weren’t added.", { name }));
      break;
    }
  }
  if (extras.size) notes.push(t("Left out what Helm doesn’t need: {names}", { names: [...extras].join(", ") }));
  return { added, notes };
}
