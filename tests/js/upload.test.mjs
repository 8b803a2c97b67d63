import assert from "node:assert/strict";
import { test } from "node:test";

import { walk } from "../../static/js/workspace/editor/upload.ts";

/** A dropped folder, which lists one entry at a time, or a file if it has no children. */
function entry(fullPath, children) {
  const name = fullPath.split("/").at(-1);
  if (!children) return { name, fullPath, isFile: true, file: (resolve) => resolve(new File([], name)) };
  const left = Object.entries(children).map(([child, inner]) => entry(`${fullPath}/${child}`, inner));
  return { name, fullPath, createReader: () => ({ readEntries: (resolve) => resolve(left.splice(0, 1)) }) };
}

async function kept(children) {
  const paths = [];
  for await (const [path, file] of walk([entry("/a", children)])) if (file) paths.push(path);
  return paths;
}

test("a chart and its subcharts leave out what Helm doesn't need", async () => {
  const chart = {
    "README.md": null,
    ci: { "values.yaml": null },
    "Chart.yaml": null,
    templates: { tests: { "pod.yaml": null } },
    charts: { b: { "values.schema.json": null, "Chart.yaml": null } },
  };

  assert.deepEqual(await kept(chart), ["a/Chart.yaml", "a/templates/tests/pod.yaml", "a/charts/b/Chart.yaml"]);
});

test("any other folder keeps its files", async () => {
  assert.deepEqual(await kept({ "README.md": null }), ["a/README.md"]);
});
