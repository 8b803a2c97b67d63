import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, test } from "node:test";

import { build } from "esbuild";

import { collectNotices } from "../../tools/notices.mjs";

const root = mkdtempSync(join(tmpdir(), "notices-"));
writeFileSync(join(root, "LICENSE"), "Our own terms");
after(() => rmSync(root, { recursive: true }));

function install(name, files, manifest = {}) {
  const defaults = { "package.json": JSON.stringify({ name, version: "1.2.3", ...manifest }), "index.js": "alert(1)" };
  for (const [file, text] of Object.entries({ ...defaults, ...files })) {
    const path = join(root, "node_modules", name, file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
}

async function noticesFor(name) {
  const stdin = { contents: `import "${name}"`, resolveDir: root };
  const { metafile } = await build({ stdin, absWorkingDir: root, bundle: true, metafile: true, write: false });
  return collectNotices([metafile], root);
}

test("notices cover what was bundled, and nothing else", async () => {
  const code = 'import "helper"; require("server-only"); alert(1)';
  install("@acme/chart", { "LICENSE.md": "Chart terms", NOTICE: "Chart credits", "index.js": code }, { browser: { "server-only": false } });
  install("helper", { "dist/LICENSE.txt": "Helper terms" });
  install("server-only", { LICENSE: "Server terms" });

  const notices = await noticesFor("@acme/chart");

  assert.match(notices, /Our own terms.*@acme\/chart 1\.2\.3.*Chart terms.*Chart credits.*Helper terms/s);
  assert.doesNotMatch(notices, /Server terms/);
});

test("a prebuilt bundle brings its dependencies' notices", async () => {
  install("zip", { LICENSE: "Zip terms", "zip.min.js": "alert(1)" }, { main: "zip.min.js", dependencies: { deflate: "1" } });
  install("deflate", { LICENSE: "Deflate terms" }, { dependencies: { bits: "1" } });
  install("bits", { "README.md": "# bits\n## License\nCopyright Bits. No warranty." });

  assert.match(await noticesFor("zip"), /Copyright Bits.*Deflate terms.*Zip terms/s);
});

test("a package that only names its license fails the build", async () => {
  install("bare", { "README.md": "## License\nMIT" }, { license: "MIT" });

  await assert.rejects(noticesFor("bare"), /bare has no license text/);
});
