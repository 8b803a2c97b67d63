// The files in legacy.txt predate the linter and are only checked for syntax errors. Never add a file to that list.
import { readFileSync } from "node:fs";

import js from "@eslint/js";
import globals from "globals";
import typescript from "typescript-eslint";

const TYPESCRIPT = ["**/*.ts", "**/*.tsx"];
const legacy = readFileSync(new URL("legacy.txt", import.meta.url), "utf8").trim().split("\n");

/** A module can import from its own layer and from the layers after it. */
const LAYERS = ["pages", "workspace", "views", "cluster", "ui", "core"];

function restrictImports(layer) {
  const above = LAYERS.slice(0, LAYERS.indexOf(layer));
  const selector = `[source.value=/^(\\.\\.\\x2f)+(${above.join("|")})\\x2f/]`;
  const message = `Imports point down: ${LAYERS.join(" > ")}.`;
  return { files: [`static/js/${layer}/**`], rules: { "no-restricted-syntax": ["error", { selector, message }] } };
}

export default [
  { ignores: ["**/.*/", "static/vendor/", "staticfiles/"] },
  { files: ["static/**"], languageOptions: { globals: globals.browser } },
  { files: ["tests/**", "tools/**"], languageOptions: { globals: globals.node } },
  {
    files: ["**/*.js", "**/*.mjs", ...TYPESCRIPT],
    ignores: legacy,
    rules: { ...js.configs.recommended.rules, eqeqeq: "error", "no-var": "error", "prefer-const": "error" },
  },
  ...typescript.configs.recommended.map((config) => ({ ...config, files: TYPESCRIPT })),
  ...LAYERS.slice(1).map(restrictImports),
];
