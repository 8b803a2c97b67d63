// Open Packaging Conventions (ECMA-376, part 2): zips an Office file's parts, with their types and relationships.

import JSZip from "jszip/dist/jszip.min.js";

const SCHEMAS = "http://schemas.openxmlformats.org";
const [OFFICE, PACKAGE] = ["officedocument", "package"].map((each) => `application/vnd.openxmlformats-${each}`);
const DECLARATION = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n';

/** By the name of the relationship that leads to a part. Any other part's type follows from that name. */
const TYPES: Record<string, string> = {
  officeDocument: `${OFFICE}.presentationml.presentation.main+xml`,
  "core-properties": `${PACKAGE}.core-properties+xml`,
  theme: `${OFFICE}.theme+xml`,
};

export interface Part {
  /** The name of a relationship to it, such as `slide`. */
  role: string;
  path: string;
  /** XML, or a PNG in base64 if its role is `image`. */
  content: string;
  /** The parts that it refers to. The first one is `rId1`. */
  links: Part[];
}

const isImage = ({ role }: Part) => role === "image";

/** Return the path from one part to another. */
function relative(from: string, to: string): string {
  const [folders, names] = [from.split("/").slice(0, -1), to.split("/")];
  const shared = [...folders, ""].findIndex((folder, i) => folder !== names[i]);
  return "../".repeat(folders.length - shared) + names.slice(shared).join("/");
}

function listRelationships(from: string, links: Part[]): string {
  const rows = links.map(({ role, path }, i) => {
    const base =
      role === "core-properties" ? "package/2006/relationships/metadata" : "officeDocument/2006/relationships";
    return `<Relationship Id="rId${i + 1}" Type="${SCHEMAS}/${base}/${role}" Target="${relative(from, path)}"/>`;
  });
  return `<Relationships xmlns="${SCHEMAS}/package/2006/relationships">${rows.join("")}</Relationships>`;
}

function listTypes(parts: Part[]): string {
  const defaults = { rels: `${PACKAGE}.relationships+xml`, xml: "application/xml", png: "image/png" };
  const rows = [
    ...Object.entries(defaults).map(([extension, type]) => `<Default Extension="${extension}" ContentType="${type}"/>`),
    ...parts
      .filter((part) => !isImage(part))
      .map(({ role, path }) => {
        const type = TYPES[role] ?? `${OFFICE}.presentationml.${role}+xml`;
        return `<Override PartName="/${path}" ContentType="${type}"/>`;
      }),
  ];
  return `<Types xmlns="${SCHEMAS}/package/2006/content-types">${rows.join("")}</Types>`;
}

/** Return a presentation with some top-level parts, and every part that they lead to. */
export async function zipParts(roots: Part[]): Promise<Blob> {
  const [zip, parts] = [new JSZip(), new Set(roots)];
  const write = (path: string, content: string, base64 = false) =>
    zip.file(path, base64 ? content : DECLARATION + content, { base64, createFolders: false });
  for (const { links } of parts) links.forEach((each) => parts.add(each));
  write("[Content_Types].xml", listTypes([...parts]));
  write("_rels/.rels", listRelationships("", roots));
  for (const part of parts) {
    const { path, content, links } = part;
    write(path, content, isImage(part));
    if (links.length) write(path.replace(/[^/]+$/, "_rels/$&.rels"), listRelationships(path, links));
  }
  const type = `${OFFICE}.presentationml.presentation`;
  return new Blob([await zip.generateAsync({ type: "arraybuffer" })], { type });
}
