// An ESLint rule that keeps the folders of static/js/ free of import cycles.
import { dirname, relative, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("../../static/js", import.meta.url));

/** Every folder and top-level file. A module can import from its own folder and from the entries after it. */
const ORDER = [
  "home.js", "task-results.js", "trying.js", "pages", "replays", "courses", "classroom",
  "workspace", "connect", "views", "browser", "cluster", "ui", "core", "state", "packages",
  "export.js", "ink.js", "remote.js", "seen.js", "storage.js", "theme.js", "words.js",
];

const placeOf = (path) => relative(ROOT, path).split(sep)[0];

export const importOrder = {
  create(context) {
    const own = placeOf(context.filename);

    function check(loc, specifier) {
      if (!specifier?.startsWith(".")) return;
      const target = placeOf(resolve(dirname(context.filename), specifier));
      if (ORDER.slice(0, ORDER.indexOf(own)).includes(target)) {
        context.report({ loc, message: `Imports point down, and ${target} is above ${own}. Move what both need to a lower folder.` });
      }
    }

    return {
      Program({ loc }) {
        if (!ORDER.includes(own)) context.report({ loc: loc.start, message: `Give ${own} a place in tools/eslint/import-order.js.` });
        for (const comment of context.sourceCode.getAllComments()) {
          for (const [, specifier] of comment.value.matchAll(/\bimport\(["']([^"']+)/g)) check(comment.loc, specifier);
        }
      },
      // Imports, re-exports, `import()` and `import()` types all have a source.
      "[source.type]"({ loc, source }) {
        check(loc, source.value ?? source.quasis?.[0].value.cooked);
      },
    };
  },
};
