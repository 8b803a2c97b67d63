// The XML of a deck's parts (ECMA-376, part 1). PowerPoint asks to repair a file that lacks a required element or
// has two in the wrong order, even if other programs open it.

import { PICTURE, type Slide, type SlideSource, withoutControls } from "./slide.ts";

type Colors = SlideSource["colors"];

/** In points. */
interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

const [WIDTH, HEIGHT, MARGIN, TITLE_BOTTOM] = [960, 540, 14, 58];
const PICTURE_TOP = HEIGHT - (WIDTH * PICTURE.height) / PICTURE.width;
const [TEXT_WIDTH, SMALLEST_SIZE] = [WIDTH - 2 * MARGIN, 10];

/** A slide's two placeholders. */
const HEADINGS = {
  title: {
    name: "Title",
    placeholder: 'type="title"',
    box: { x: MARGIN, y: 4, width: TEXT_WIDTH, height: TITLE_BOTTOM - 4 },
    anchor: "b",
    size: 28,
  },
  subtitle: {
    name: "Subtitle",
    placeholder: 'type="body" idx="1"',
    box: { x: MARGIN, y: TITLE_BOTTOM, width: TEXT_WIDTH, height: PICTURE_TOP - TITLE_BOTTOM },
    anchor: "t",
    size: 20,
  },
};
const NOTES_PAGE = { width: 540, height: 720 };
const NOTES_PICTURE = { x: 54, y: 54, width: 432, height: 243 };
const NOTES_TEXT = { x: 54, y: 320, width: 432, height: 346 };
const ACCENTS = ["326CE5", "1A7F4B", "B86E00", "C9372C", "7A4FD0", "0E7C86"];

const SCHEMAS = "http://schemas.openxmlformats.org";
const DRAWING = `xmlns:a="${SCHEMAS}/drawingml/2006/main"`;
const NAMESPACES = `${DRAWING} xmlns:r="${SCHEMAS}/officeDocument/2006/relationships" xmlns:p="${SCHEMAS}/presentationml/2006/main"`;
const BACKGROUND = '<p:bg><p:bgRef idx="1001"><a:schemeClr val="bg1"/></p:bgRef></p:bg>';
const COLOR_MAP = `<p:clrMap bg1="lt1" tx1="dk1" bg2="lt2" tx2="dk2" ${ACCENTS.map((_, i) => `accent${i + 1}="accent${i + 1}"`).join(" ")} hlink="hlink" folHlink="folHlink"/>`;
const MASTER_COLORS = "<p:clrMapOvr><a:masterClrMapping/></p:clrMapOvr>";
/** Masters and layouts share the IDs from here on, and slides have those from 256 up to here. */
const [FIRST_MASTER_ID, FIRST_SLIDE_ID] = [2 ** 31, 256];

const escape = (text: string) => withoutControls(text).replace(/[&<>"\t\n]/g, (each) => `&#${each.charCodeAt(0)};`);
const root = (name: string, ...children: string[]) => `<p:${name} ${NAMESPACES}>${children.join("")}</p:${name}>`;
const emu = (points: number) => Math.round(points * 12_700);
const extent = ({ width, height }: Omit<Box, "x" | "y">) => `cx="${emu(width)}" cy="${emu(height)}"`;
const fill = (color: string) => `<a:solidFill><a:schemeClr val="${color}"/></a:solidFill>`;

/** Without a box, a placeholder is where its layout has it. */
const geometry = (box?: Box) =>
  box
    ? `<p:spPr><a:xfrm><a:off x="${emu(box.x)}" y="${emu(box.y)}"/><a:ext ${extent(box)}/></a:xfrm><a:prstGeom prst="rect"><a:avLst/></a:prstGeom></p:spPr>`
    : "<p:spPr/>";

/** The tree itself has the ID 1. */
const shapeTree = (...shapes: string[]) =>
  `<p:spTree><p:nvGrpSpPr><p:cNvPr id="1" name=""/><p:cNvGrpSpPr/><p:nvPr/></p:nvGrpSpPr><p:grpSpPr/>${shapes.join("")}</p:spTree>`;

const shape = (id: number, { name, placeholder }: { name: string; placeholder: string }, content: string) =>
  `<p:sp><p:nvSpPr><p:cNvPr id="${id}" name="${name}"/><p:cNvSpPr><a:spLocks noGrp="1"/></p:cNvSpPr><p:nvPr><p:ph ${placeholder}/></p:nvPr></p:nvSpPr>${content}</p:sp>`;

function textBody(text: string, style = "", frame = "<a:bodyPr/>"): string {
  const run = (line: string) => line && `<a:r><a:rPr ${style}/><a:t>${escape(line)}</a:t></a:r>`;
  const paragraphs = text.split("\n").map((line) => `<a:p>${run(line)}</a:p>`);
  return `<p:txBody>${frame}<a:lstStyle/>${paragraphs.join("")}</p:txBody>`;
}

/** `font` is the theme's major (mj) or minor (mn) one. Only titles use the major font, and they're bold. */
const textStyle = (size: number, color: string, font: "mj" | "mn") =>
  `<a:lvl1pPr marL="0" indent="0" algn="l" eaLnBrk="1" latinLnBrk="0"><a:buNone/><a:defRPr sz="${size * 100}" b="${Number(font === "mj")}">${fill(color)}<a:latin typeface="+${font}-lt"/><a:ea typeface="+${font}-ea"/><a:cs typeface="+${font}-cs"/></a:defRPr></a:lvl1pPr>`;

/** Return the largest font size at which a text fits. Slide programs only shrink a text once someone edits it. */
function fit(text: string, largest: number, { width, height }: Box): number {
  const ems = [...text].reduce((total, each) => total + (/[\u2e80-\u{10ffff}]/u.test(each) ? 1 : 0.54), 0);
  const heightAt = (size: number) => Math.ceil((ems * size) / (width - 2 * MARGIN)) * 1.2 * size;
  let size = largest;
  while (size > SMALLEST_SIZE && heightAt(size) > height) size--;
  return size;
}

export function themeXml({ background, title, subtitle }: Colors): string {
  const colors = [
    ...Object.entries({ dk1: title, lt1: background, dk2: subtitle, lt2: background }),
    ...ACCENTS.map((color, i) => [`accent${i + 1}`, color]),
    ...Object.entries({ hlink: ACCENTS[0], folHlink: ACCENTS[4] }),
  ].map(([name, color]) => {
    // A minified stylesheet shortens #ffffff to #fff.
    const hex = color.replace("#", "").replace(/^(.)(.)(.)$/, "$1$1$2$2$3$3");
    return `<a:${name}><a:srgbClr val="${hex.toUpperCase()}"/></a:${name}>`;
  });
  const fonts =
    '<a:latin typeface="Arial"/><a:ea typeface=""/><a:cs typeface=""/><a:font script="Hang" typeface="Malgun Gothic"/>';
  // Each list needs a subtle, a moderate and an intense style.
  const styles = Object.entries({
    fillStyleLst: fill("phClr"),
    lnStyleLst: `<a:ln w="${emu(1)}">${fill("phClr")}</a:ln>`,
    effectStyleLst: "<a:effectStyle><a:effectLst/></a:effectStyle>",
    bgFillStyleLst: fill("phClr"),
  }).map(([list, style]) => `<a:${list}>${style.repeat(3)}</a:${list}>`);
  return [
    `<a:theme ${DRAWING} name="ClusterLab"><a:themeElements>`,
    `<a:clrScheme name="ClusterLab">${colors.join("")}</a:clrScheme>`,
    `<a:fontScheme name="ClusterLab"><a:majorFont>${fonts}</a:majorFont><a:minorFont>${fonts}</a:minorFont></a:fontScheme>`,
    `<a:fmtScheme name="ClusterLab">${styles.join("")}</a:fmtScheme>`,
    "</a:themeElements></a:theme>",
  ].join("");
}

/** Its first link is the layout. */
export function masterXml(): string {
  const shapes = Object.values(HEADINGS).map((heading, i) => {
    const frame = `<a:bodyPr lIns="0" tIns="0" rIns="0" bIns="0" anchor="${heading.anchor}"><a:normAutofit/></a:bodyPr>`;
    return shape(i + 2, heading, geometry(heading.box) + textBody("", "", frame));
  });
  return root(
    "sldMaster",
    `<p:cSld>${BACKGROUND}${shapeTree(...shapes)}</p:cSld>${COLOR_MAP}`,
    `<p:sldLayoutIdLst><p:sldLayoutId id="${FIRST_MASTER_ID + 1}" r:id="rId1"/></p:sldLayoutIdLst><p:txStyles>`,
    `<p:titleStyle>${textStyle(HEADINGS.title.size, "tx1", "mj")}</p:titleStyle>`,
    `<p:bodyStyle>${textStyle(HEADINGS.subtitle.size, "tx2", "mn")}</p:bodyStyle>`,
    `<p:otherStyle>${textStyle(18, "tx1", "mn")}</p:otherStyle></p:txStyles>`,
  );
}

export function layoutXml(): string {
  const shapes = Object.values(HEADINGS).map((heading, i) => shape(i + 2, heading, geometry() + textBody("")));
  return root("sldLayout", `<p:cSld name="Replay">${shapeTree(...shapes)}</p:cSld>`, MASTER_COLORS);
}

/** Its first link is the picture. */
export function slideXml(slide: Slide, lang: string): string {
  // An empty placeholder would show "Click to add text".
  const shapes = (["title", "subtitle"] as const).map((key, i) => {
    const [text, heading] = [slide[key], HEADINGS[key]];
    const style = `lang="${lang}" sz="${fit(text, heading.size, heading.box) * 100}"`;
    return text && shape(i + 2, heading, geometry() + textBody(text, style));
  });
  const picture = [
    `<p:pic><p:nvPicPr><p:cNvPr id="4" name="Picture" descr="${escape(slide.altText)}"/>`,
    '<p:cNvPicPr><a:picLocks noChangeAspect="1"/></p:cNvPicPr><p:nvPr/></p:nvPicPr>',
    '<p:blipFill><a:blip r:embed="rId1"/><a:stretch><a:fillRect/></a:stretch></p:blipFill>',
    geometry({ x: 0, y: PICTURE_TOP, width: WIDTH, height: HEIGHT - PICTURE_TOP }),
    "</p:pic>",
  ];
  return root("sld", `<p:cSld>${shapeTree(...shapes, ...picture)}</p:cSld>`, MASTER_COLORS);
}

/** PowerPoint is reported to strip a generated notes master's placeholders, so each notes page places its own. */
export const notesMasterXml = (): string =>
  root(
    "notesMaster",
    `<p:cSld>${BACKGROUND}${shapeTree()}</p:cSld>${COLOR_MAP}`,
    `<p:notesStyle>${textStyle(12, "tx1", "mn")}</p:notesStyle>`,
  );

export function notesXml({ notes }: Slide, lang: string): string {
  const text = geometry(NOTES_TEXT) + textBody(notes, `lang="${lang}"`);
  const shapes = shapeTree(
    shape(2, { name: "Slide", placeholder: 'type="sldImg"' }, geometry(NOTES_PICTURE)),
    shape(3, { name: "Notes", placeholder: 'type="body" idx="1"' }, text),
  );
  return root("notes", `<p:cSld>${shapes}</p:cSld>`, MASTER_COLORS);
}

/** Its first links are the master, the notes master and the slides. */
export function presentationXml(slides: Slide[]): string {
  const ids = slides.map((_, i) => `<p:sldId id="${FIRST_SLIDE_ID + i}" r:id="rId${i + 3}"/>`);
  return root(
    "presentation",
    `<p:sldMasterIdLst><p:sldMasterId id="${FIRST_MASTER_ID}" r:id="rId1"/></p:sldMasterIdLst>`,
    '<p:notesMasterIdLst><p:notesMasterId r:id="rId2"/></p:notesMasterIdLst>',
    `<p:sldIdLst>${ids.join("")}</p:sldIdLst>`,
    `<p:sldSz ${extent({ width: WIDTH, height: HEIGHT })}/><p:notesSz ${extent(NOTES_PAGE)}/>`,
    `<p:defaultTextStyle>${textStyle(18, "tx1", "mn")}</p:defaultTextStyle>`,
  );
}

/** By role. They hold nothing, but PowerPoint always saves them. The GUID names its default table style. */
export const SETTINGS = {
  presProps: root("presentationPr"),
  viewProps: root("viewPr"),
  tableStyles: `<a:tblStyleLst ${DRAWING} def="{5C22544A-7EE6-4342-B048-85BDC9FD1C3A}"/>`,
};

export const propertiesXml = (title: string): string =>
  `<cp:coreProperties xmlns:cp="${SCHEMAS}/package/2006/metadata/core-properties" xmlns:dc="http://purl.org/dc/elements/1.1/"><dc:title>${escape(title)}</dc:title></cp:coreProperties>`;
