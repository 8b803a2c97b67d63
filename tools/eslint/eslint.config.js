// The files in legacy.txt predate the linter and are only checked for syntax errors and the import order. Never add a file to that list.
import { readFileSync } from "node:fs";

import js from "@eslint/js";
import globals from "globals";
import typescript from "typescript-eslint";

import { importCycles } from "./import-cycles.js";
import { importOrder } from "./import-order.js";

const TYPESCRIPT = ["**/*.ts", "**/*.tsx"];
const USE_CLIENT = "Send requests through core/requests.ts.";
const legacy = readFileSync(new URL("legacy.txt", import.meta.url), "utf8").trim().split("\n");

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
  { files: ["static/js/**/*.{js,ts,tsx}"], plugins: { local: { rules: { "import-order": importOrder, "import-cycles": importCycles } } }, rules: { "local/import-order": "error" } },
  {
    files: ["static/js/**/*.{js,ts,tsx}"],
    ignores: ["static/js/core/requests.ts"],
    rules: {
      "no-restricted-globals": ["error", ...["fetch", "XMLHttpRequest"].map((name) => ({ name, message: USE_CLIENT }))],
      "no-restricted-properties": ["error", ...["window", "globalThis", "self"].map((object) => ({ object, property: "fetch", message: USE_CLIENT }))],
    },
  },
  { files: ["static/js/pages/lesson/**/*.{ts,tsx}"], rules: { "local/import-cycles": "error" } },
];
