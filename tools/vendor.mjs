// Bundles the npm packages, the fonts and the pages' scripts into files with hashed names, and lists them in built.json.
// `python -m tools.vendor` runs it, with the pages' entry points as arguments.

import { build } from "esbuild";
import { copyFile, rm, writeFile } from "node:fs/promises";
import { basename } from "node:path";

const FOLDER = "static/vendor";
const OPTIONS = { outdir: FOLDER, bundle: true, minify: true, format: "esm", target: "es2022", legalComments: "eof", metafile: true, logLevel: "warning" };
const LICENCE = "node_modules/@fontsource-variable/jetbrains-mono/LICENSE";
// Pretendard comes in 92 parts by the letters they hold: a page fetches those that it shows.
const FONTS = `/*! Pretendard, Copyright (c) 2021 Kil Hyung-jin, with Reserved Font Name Pretendard, and
JetBrains Mono, Copyright 2020 The JetBrains Mono Project Authors: SIL Open Font License 1.1, OFL.txt. */
@import "pretendard/dist/web/variable/pretendardvariable-dynamic-subset.css";
@import "@fontsource-variable/jetbrains-mono";`;
// CodeMirror's parts compare their classes by identity, so they must be bundled together, once.
const BUNDLES = {
  codemirror: `
    export { acceptCompletion, autocompletion, completionStatus, pickedCompletion, selectedCompletion } from "@codemirror/autocomplete";
    export { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
    export { yaml } from "@codemirror/lang-yaml";
    export { HighlightStyle, bracketMatching, indentOnInput, syntaxHighlighting } from "@codemirror/language";
    export { forEachDiagnostic, lintGutter, setDiagnostics } from "@codemirror/lint";
    export { EditorState, Prec } from "@codemirror/state";
    export {
      EditorView, ViewPlugin, activateHover, drawSelection, highlightActiveLine, hoverTooltip, keymap, lineNumbers, showPanel, tooltips,
    } from "@codemirror/view";
    export { tags } from "@lezer/highlight";
    import { isCollection, isPair, isScalar, isSeq, parseAllDocuments } from "yaml";
    export const YAML = { isCollection, isPair, isScalar, isSeq, parseAllDocuments };`,
  preact: 'export { Component, h, render } from "preact";',
  uplot: `
    export { default } from "uplot";
    export { default as css } from "uplot/dist/uPlot.min.css";`,
  xterm: `
    export { FitAddon } from "@xterm/addon-fit";
    export { Terminal } from "@xterm/xterm";
    export { default as css } from "@xterm/xterm/css/xterm.css";`,
};

// A package's style sheet travels with its code: whoever loads the one adopts the other.
const SHEETS_AS_TEXT = { ".css": "text" };

/** Bundle one source, and return the address of what came of it. */
async function bundle(name, contents, loader, others) {
  const { metafile } = await build({
    stdin: { contents, resolveDir: ".", sourcefile: `${name}.${loader}`, loader },
    ...OPTIONS,
    entryNames: `${name}-[hash]`,
    assetNames: "[name]-[hash]",
    loader: others,
  });
  const [file] = Object.keys(metafile.outputs).filter((each) => each.endsWith(loader));
  return `vendor/${basename(file)}`;
}

/** Bundle the pages together, so that a shared module runs once. Return each page's file, followed by its imports. */
async function bundlePages(entries, packages) {
  const usePackageBundles = {
    name: "packages",
    setup: ({ onResolve }) => onResolve({ filter: /^[a-z]+$/ }, ({ path }) => packages[path] && { path: `./${basename(packages[path])}`, external: true }),
  };
  const nameOf = (entry) => entry.replace(/^static\/js\/|\.\w+$/g, "");
  const { metafile: { outputs } } = await build({
    ...OPTIONS,
    entryPoints: entries.map((entry) => ({ in: entry, out: nameOf(entry).replaceAll("/", "-") })),
    entryNames: "[name]-[hash]",
    splitting: true,
    charset: "utf8",
    plugins: [usePackageBundles],
  });
  return Object.fromEntries(Object.entries(outputs).filter(([, { entryPoint }]) => entries.includes(entryPoint)).map(([file, { entryPoint }]) => {
    const files = new Set([file]);
    for (const each of files) {
      for (const { path, kind } of outputs[each]?.imports ?? []) if (kind === "import-statement") files.add(path);
    }
    return [nameOf(entryPoint), [...files].map((each) => `vendor/${basename(each)}`)];
  }));
}

await rm(FOLDER, { recursive: true, force: true });
const imports = {};
for (const [name, contents] of Object.entries(BUNDLES)) imports[name] = await bundle(name, contents, "js", SHEETS_AS_TEXT);
const fonts = await bundle("fonts", FONTS, "css", { ".woff2": "file" });
const scripts = await bundlePages(process.argv.slice(2), imports);
await copyFile(LICENCE, `${FOLDER}/OFL.txt`);
await writeFile(`${FOLDER}/built.json`, `${JSON.stringify({ imports, fonts, scripts }, null, 2)}\n`);
