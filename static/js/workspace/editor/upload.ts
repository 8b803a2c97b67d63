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
/** A file takes two messages, or four with a backup, and a socket may send 20 a second. */
const PAUSE_MS = 150;

/** A file, or the promise of one, and its path in the lab. */
export type Upload = [name: string, file: File | Promise<File>];

/** List what was dropped. Call this during the event, because the browser empties `transfer` afterward. */
export function droppedFiles(transfer: DataTransfer): AsyncIterable<Upload> {
  return walk([...transfer.items].flatMap((item) => item.webkitGetAsEntry() ?? item.getAsFile() ?? []));
}

export async function* walk(entries: Iterable<FileSystemEntry | File>): AsyncIterable<Upload> {
  for (const entry of entries) {
    if (SKIPPED.includes(entry.name)) continue;
    if (entry instanceof File) yield [entry.name, entry];
    else if (entry.isFile)
      yield [
        entry.fullPath.slice(1),
        new Promise((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject)),
      ];
    else {
      const reader = (entry as FileSystemDirectoryEntry).createReader();
      const next = () => new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
      for (let batch = await next(); batch.length; batch = await next()) yield* walk(batch);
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
  for await (const [path, file] of uploads) {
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
  return { added, notes };
}
