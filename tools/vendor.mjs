// Bundles the pages' scripts, styles, npm packages and fonts into files with hashed names, and lists them in built.json.
// `python -m tools.vendor` runs it, and passes what the templates ask for as JSON.

import * as esbuild from "esbuild";
import { readFile, readdir, rm, writeFile } from "node:fs/promises";
import { basename, resolve } from "node:path";

import { collectNotices } from "./notices.mjs";

const FOLDER = "static/vendor";
const BROWSERS = ["es2022", "safari16.4", "chrome117", "firefox125"];
const OPTIONS = { outdir: FOLDER, bundle: true, minify: true, target: BROWSERS, legalComments: "eof", metafile: true, logLevel: "warning" };
// Pretendard comes in 92 parts by the letters they hold: a page fetches those that it shows.
const FONTS = `/*! Pretendard, Copyright (c) 2021 Kil Hyung-jin, with Reserved Font Name Pretendard, and
JetBrains Mono, Copyright 2020 The JetBrains Mono Project Authors: SIL Open Font License 1.1, in NOTICES.txt. */
@import "pretendard/dist/web/variable/pretendardvariable-dynamic-subset.css";
@import "@fontsource-variable/jetbrains-mono";`;

// Code is split by the set of scripts that use it. Apart from the others, the workspace's scripts need far fewer chunks.
const isWorkspaceScript = (entry) => /\/pages\/(?!home\/|authoring\/|live-exam|plan\/|roster\/|console\/|projector\/|student\/|library\/|join\/)/.test(entry);
const isAuthoringScript = (entry) => /\/pages\/(authoring|console)\//.test(entry);
// Every visitor loads the home page, and Sunday night's close-ups would split its code into dozens of chunks.
const isHomeScript = (entry) => /\/js\/(home|pages\/home\/main)\./.test(entry);
// The painter also runs in a worker, the packages borrow nothing from the page, and a class's bar is added to other pages.
const STANDALONE = /\/painter\.ts$|\/packages\/|\/class-bar\/student\./;
const [LESSON_PAGE, LAB_PAGE] = ["lesson", "lab"].map((name) => `static/js/pages/${name}/main.tsx`);
// These use large parts of the lab's page, which a lesson shouldn't load before it needs them.
const USES_LAB_PANELS = /\/main\.tsx$|\/inspector-content\.tsx$|\/why\/narrators\.ts$/;
const staticPath = (file) => `vendor/${basename(file)}`;

const metafiles = [];

/** Run esbuild, and remember what it bundled for the license notices. */
async function build(options) {
  const result = await esbuild.build(options);
  metafiles.push(result.metafile);
  return result;
}

/** Bundle a stylesheet, and return its file. */
async function bundleCss(name, contents) {
  const { metafile } = await build({
    ...OPTIONS,
    stdin: { contents, resolveDir: ".", loader: "css" },
    entryNames: `${name}-[hash]`,
    assetNames: "[name]-[hash]",
    loader: { ".woff2": "file" },
  });
  return staticPath(Object.keys(metafile.outputs).find((file) => file.endsWith(".css")));
}

/** Make one stylesheet for each `styles` tag, and return the files by the tags' arguments. */
async function bundleStyles(lists) {
  return Object.fromEntries(await Promise.all(lists.map(async (list) => {
    const names = list.split(" ");
    return [list, await bundleCss(basename(names.at(-1)), names.map((name) => `@import "./static/css/${name}.css";`).join(""))];
  })));
}

/** This script warns about old browsers, so they have to be able to parse it. */
async function bundleSiteScript() {
  const { metafile } = await build({ ...OPTIONS, entryPoints: ["static/js/pages/site.ts"], entryNames: "site-[hash]", target: "es2017" });
  return staticPath(Object.keys(metafile.outputs)[0]);
}

/** A replay's page holds its whole player. Without a URL of its own, the painter stays on the main thread. */
async function bundleReplayPlayer(fonts) {
  const { outputFiles, metafile } = await build({
    ...OPTIONS,
    entryPoints: [{ in: "static/js/pages/replay/main.tsx", out: "replay" }],
    stdin: { contents: await reserveGlobalClasses(), loader: "global-css" },
    define: { "import.meta.url": '""' },
    charset: "utf8",
    write: false,
  });
  const [script, styles] = ["replay.js", "replay.css"].map((suffix) => outputFiles.find(({ path }) => path.endsWith(suffix)).text);
  const notices = collectNotices([metafile, metafiles.find(({ outputs }) => `static/${fonts}` in outputs)]);
  return { script, styles, notices, fonts: await readFile(`static/${fonts}`, "utf8") };
}

/** esbuild shortens a module's classes to a letter or two, and only avoids the global names in the same build. */
async function reserveGlobalClasses() {
  const files = (await readdir("static/css", { recursive: true })).filter((file) => file.endsWith(".css")).sort();
  const sheets = await Promise.all(files.map((file) => readFile(`static/css/${file}`, "utf8")));
  return `${[...new Set(sheets.join("").match(/\.[a-z]\w?(?![\w-])/gi))].join(",")}{color:inherit}`;
}

/** Return a file and all that it imports, by default only statically. `graph` is a metafile's inputs or outputs. */
function withImports(graph, file, kinds = ["import-statement"]) {
  const files = new Set([file]);
  for (const each of files) {
    for (const { path, kind } of graph[each].imports) if (kinds.includes(kind) && path in graph) files.add(path);
  }
  return files;
}

/**
 * esbuild makes a chunk for each combination of importers, so every figure or page that borrows from the lesson or the lab splits
 * off another tiny one. Return a plugin that makes them all import the same part of those pages, which then stays in one piece.
 */
function shareOneChunk({ inputs, outputs }) {
  const borrowers = Object.values(outputs).map(({ entryPoint = "" }) => entryPoint)
    .filter((path) => path.startsWith("static/js/") && path !== LESSON_PAGE && !STANDALONE.test(path));
  const borrowedFrom = (page, entries) => {
    const wanted = new Set(entries.flatMap((path) => [...withImports(inputs, path)]));
    return [...withImports(inputs, page)].filter((path) => wanted.has(path));
  };
  const borrowed = new Set([...borrowedFrom(LESSON_PAGE, borrowers), ...borrowedFrom(LAB_PAGE, borrowers.filter((path) => !USES_LAB_PANELS.test(path)))]);
  // Another import of a module with global styles would change the order of the page's CSS.
  const mayLoadStyles = (path) => /(?<!\.module)\.css$/.test(path) || inputs[path].imports.some(({ kind }) => kind === "dynamic-import");
  const shared = [...borrowed].filter((path) => /^static\/js\/.*\.(js|tsx?)$/.test(path) && ![...withImports(inputs, path)].some(mayLoadStyles));
  const imports = shared.map((path) => `\nimport ${JSON.stringify(resolve(path))};`).join("");
  const paths = [...borrowers, LESSON_PAGE].map((path) => resolve(path));
  const load = async ({ path }) => (paths.includes(path) ? { contents: await readFile(path, "utf8") + imports, loader: "default" } : undefined);
  return { name: "share-one-chunk", setup: ({ onLoad }) => onLoad({ filter: /\.(js|tsx?)$/ }, load) };
}

/** Pages that only share styles get a chunk with no code. Not importing it saves them a request. */
async function dropEmptyChunks(outputs) {
  for (const [file, output] of Object.entries(outputs)) {
    const empty = output.imports.filter(({ path, kind }) => kind === "import-statement" && outputs[path]?.bytes === 0);
    for (const { path } of empty) await writeFile(file, (await readFile(file, "utf8")).replace(`import"./${basename(path)}";`, ""));
    output.imports = output.imports.filter((each) => !empty.includes(each));
    for (const { path } of empty) await rm(path, { force: true });
  }
}

/** Bundle some pages together, so that a shared module runs once. Return each page's file, followed by its imports and styles, and the modules that it can load. */
async function bundlePages(entries, { mergesChunks = false } = {}) {
  const nameOf = (entry) => entry.replace(/^static\/js\/|\.\w+$/g, "");
  const options = {
    ...OPTIONS,
    entryPoints: entries.map((entry) => ({ in: entry, out: nameOf(entry).replaceAll("/", "-") })),
    entryNames: "[name]-[hash]",
    stdin: { contents: await reserveGlobalClasses(), loader: "global-css" },
    format: "esm",
    splitting: true,
  };
  const plugins = mergesChunks ? [shareOneChunk((await build({ ...options, write: false })).metafile)] : [];
  const { metafile: { outputs } } = await build({ ...options, plugins });
  await dropEmptyChunks(outputs);
  return Object.fromEntries(Object.entries(outputs).filter(([, { entryPoint }]) => entries.includes(entryPoint)).map(([file, { entryPoint, cssBundle }]) => {
    const files = withImports(outputs, file);
    if (cssBundle) files.add(cssBundle);
    const inputs = [...withImports(outputs, file, ["import-statement", "dynamic-import"])].flatMap((each) => Object.keys(outputs[each].inputs));
    return [nameOf(entryPoint), { files: [...files].map(staticPath), modules: inputs.filter((path) => /^static\/js\/.*\.(js|tsx?)$/.test(path)) }];
  }));
}

await rm(FOLDER, { recursive: true, force: true });
const wanted = JSON.parse(process.argv[2]);
const manifest = {
  fonts: await bundleCss("fonts", FONTS),
  site_script: await bundleSiteScript(),
  styles: await bundleStyles(wanted.styles),
  scripts: {
    ...await bundlePages(wanted.scripts.filter(isWorkspaceScript), { mergesChunks: true }),
    ...await bundlePages(wanted.scripts.filter(isAuthoringScript)),
    ...await bundlePages(wanted.scripts.filter(isHomeScript)),
    ...await bundlePages(wanted.scripts.filter((entry) => ![isWorkspaceScript, isAuthoringScript, isHomeScript].some((is) => is(entry)))),
  },
};
await writeFile(`${FOLDER}/replay.json`, JSON.stringify(await bundleReplayPlayer(manifest.fonts)));
await writeFile(`${FOLDER}/NOTICES.txt`, collectNotices(metafiles));
await writeFile(`${FOLDER}/built.json`, JSON.stringify(manifest));
