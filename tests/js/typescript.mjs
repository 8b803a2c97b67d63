// Lets Node import TypeScript and stylesheets: node --import ./tests/js/typescript.mjs tests/js/NAME.test.mjs
//
// Each file is compiled once, and cached under a hash of everything that decides the result.

import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { createRequire, registerHooks } from "node:module";

const CACHE = new URL("../../.pytest_cache/typescript/", import.meta.url);
const OPTIONS = { target: "es2022", jsx: "automatic", jsxImportSource: "preact" };
const COMPILER = readFileSync(new URL("../../node_modules/esbuild/package.json", import.meta.url), "utf8");

const asModule = (source) => ({ format: "module", source, shortCircuit: true });

function compile(source, loader) {
  const inputs = JSON.stringify([COMPILER, OPTIONS, loader, source]);
  const cached = new URL(createHash("sha256").update(inputs).digest("hex"), CACHE);
  if (existsSync(cached)) return readFileSync(cached, "utf8");
  const { code } = createRequire(import.meta.url)("esbuild").transformSync(source, { loader, ...OPTIONS });
  // Other processes may be reading the cache, so a file only gets its name once it's complete.
  const partial = new URL(`${cached}.${process.pid}`);
  mkdirSync(CACHE, { recursive: true });
  writeFileSync(partial, code);
  renameSync(partial, cached);
  return code;
}

function load(url, context, nextLoad) {
  const loader = url.split(".").at(-1);
  if (loader === "css") return asModule("export default new Proxy({}, { get: (_, name) => name });");
  if (loader !== "ts" && loader !== "tsx") return nextLoad(url, context);
  return asModule(compile(readFileSync(new URL(url), "utf8"), loader));
}

registerHooks({ load });
