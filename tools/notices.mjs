// Collects the license texts of the npm packages that esbuild put into a bundle.

import { existsSync, readFileSync, readdirSync } from "node:fs";
import { dirname, join, resolve } from "node:path";

const PACKAGE_FOLDER = /^(.*\/)?node_modules\/(@[^/]+\/)?[^/]+/;
const LICENSE_FILE = /^(licen[cs]e|copying)\b/i;
const README_LICENSE = /^#+ licen[cs]e\s+([^]*copyright[^]*warrant[^]*)/im;
const RULE = "=".repeat(80);

const readManifest = (folder) => JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));

function readFiles(folder, pattern) {
  const entries = existsSync(folder) ? readdirSync(folder, { withFileTypes: true }) : [];
  const names = entries.filter((each) => each.isFile() && pattern.test(each.name)).map(({ name }) => name);
  return names.sort().map((name) => readFileSync(join(folder, name), "utf8").replaceAll("\r", "").trim()).join("\n\n");
}

/** Return a package's license text, followed by its NOTICE file if it has one. */
function readLicense(folder) {
  const text = readFiles(folder, LICENSE_FILE)
    || readFiles(join(folder, "dist"), LICENSE_FILE)
    || readFiles(folder, /^readme\b/i).match(README_LICENSE)?.[1];
  if (!text) throw new Error(`${readManifest(folder).name} has no license text, so it can't be bundled.`);
  return `${text}\n\n${readFiles(folder, /^notice\b/i)}`.trim();
}

function findDependency(folder, name) {
  const candidate = join(folder, "node_modules", name);
  if (existsSync(candidate)) return candidate;
  if (dirname(folder) === folder) throw new Error(`${name} isn't installed. Run: npm ci`);
  return findDependency(dirname(folder), name);
}

/** Return the folders of the packages that contributed code, styles or fonts to some builds. */
function findPackages(metafiles, root) {
  const files = metafiles
    .flatMap(({ outputs }) => Object.values(outputs).flatMap(({ inputs }) => Object.entries(inputs)))
    .filter(([file, { bytesInOutput }]) => bytesInOutput && PACKAGE_FOLDER.test(file) && !file.startsWith("(disabled)"))
    .map(([file]) => file);
  const folderOf = (file) => resolve(root, file.match(PACKAGE_FOLDER)[0]);
  // A package's own bundle can contain its dependencies, which esbuild never sees.
  const prebuilt = new Set(files.filter((file) => /\.(min|bundle)\.js$/.test(file)).map(folderOf));
  for (const folder of prebuilt) {
    for (const name of Object.keys(readManifest(folder).dependencies ?? {})) prebuilt.add(findDependency(folder, name));
  }
  return new Set([...files.map(folderOf), ...prebuilt]);
}

/** Return ClusterLab's license and those of the packages in esbuild's metafiles. Throw if a package has no license text. */
export function collectNotices(metafiles, root = ".") {
  const section = (title, folder) => `${RULE}\n${title}\n${RULE}\n\n${readLicense(folder)}\n`;
  const packages = [...findPackages(metafiles, root)].sort().map((folder) => {
    const { name, version } = readManifest(folder);
    return section(`${name} ${version}`, folder);
  });
  return [section("ClusterLab", root), ...packages].join("\n");
}
