// Lets Node import TypeScript and stylesheets: node --import ./tests/js/typescript.mjs tests/js/NAME.test.mjs

import { readFile } from "node:fs/promises";
import { register } from "node:module";
import { isMainThread } from "node:worker_threads";

// Node loads this file a second time, in the thread that runs the hook.
if (isMainThread) register(import.meta.url);

const asModule = (source) => ({ format: "module", source, shortCircuit: true });

export async function load(url, context, nextLoad) {
  const loader = url.split(".").at(-1);
  if (loader === "css") return asModule("export default new Proxy({}, { get: (_, name) => name });");
  if (loader !== "ts" && loader !== "tsx") return nextLoad(url, context);
  const { transform } = await import("esbuild");
  const { code } = await transform(await readFile(new URL(url), "utf8"), { loader, target: "es2022", jsx: "automatic", jsxImportSource: "preact" });
  return asModule(code);
}
