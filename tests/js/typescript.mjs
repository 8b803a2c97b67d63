// Imports a TypeScript module of static/js, which Node 20 can't do by itself.

import { buildSync } from "esbuild";
import { fileURLToPath } from "node:url";

export function importTypeScript(name) {
  const entry = fileURLToPath(new URL(`../../static/js/${name}`, import.meta.url));
  const [{ text }] = buildSync({ entryPoints: [entry], bundle: true, format: "esm", write: false }).outputFiles;
  return import(`data:text/javascript,${encodeURIComponent(text)}`);
}
