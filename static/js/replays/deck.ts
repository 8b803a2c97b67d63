// Packs slides into a .pptx file.

import JSZip from "jszip/dist/jszip.min.js";
import PptxGenJS from "pptxgenjs";
import { PICTURE, type Slide, type SlideSource, withoutControls } from "./slide.ts";

const TYPE = "application/vnd.openxmlformats-officedocument.presentationml.presentation";
const LAYOUT = "Replay";
/** In inches. */
const [WIDTH, HEIGHT, MARGIN, TITLE_HEIGHT] = [40 / 3, 7.5, 0.2, 0.8];
const PICTURE_TOP = HEIGHT - (WIDTH * PICTURE.height) / PICTURE.width;
/** In points. */
const [TITLE_SIZE, SUBTITLE_SIZE, SMALLEST_SIZE] = [28, 20, 10];

/** Return the largest font size at which a text fits. Slide programs only shrink a text once someone edits it. */
function fit(text: string, largest: number, height: number): number {
  const ems = [...text].reduce((total, each) => total + (/[\u2e80-\u{10ffff}]/u.test(each) ? 1 : 0.54), 0);
  const heightAt = (size: number) => (Math.ceil((ems * size) / 72 / (WIDTH - 4 * MARGIN)) * 1.2 * size) / 72;
  let size = largest;
  while (size > SMALLEST_SIZE && heightAt(size) > height) size--;
  return size;
}

function defineLayout(deck: PptxGenJS, colors: SlideSource["colors"]): void {
  const box = { x: MARGIN, w: WIDTH - 2 * MARGIN, align: "left", margin: 0 } as const;
  const title = { y: 0.05, h: TITLE_HEIGHT - 0.05, valign: "bottom", bold: true, color: colors.title } as const;
  const subtitle = { y: TITLE_HEIGHT, h: PICTURE_TOP - TITLE_HEIGHT, valign: "top", color: colors.subtitle } as const;
  deck.layout = "LAYOUT_WIDE";
  deck.theme = { headFontFace: "Arial", bodyFontFace: "Arial" };
  deck.defineSlideMaster({
    title: LAYOUT,
    background: { color: colors.background },
    objects: [
      { placeholder: { options: { name: "title", type: "title", ...box, ...title }, text: "" } },
      { placeholder: { options: { name: "subtitle", type: "body", ...box, ...subtitle }, text: "" } },
    ],
  });
}

export async function buildDeck({ title, colors }: SlideSource, slides: Slide[], language: string): Promise<Blob> {
  const deck = Object.assign(new PptxGenJS(), { title: withoutControls(title), author: "", company: "", subject: "" });
  const lang = language === "ko" ? "ko-KR" : "en-US";
  defineLayout(deck, colors);
  for (const each of slides) {
    const slide = deck.addSlide({ masterName: LAYOUT });
    const write = (placeholder: "title" | "subtitle", size: number, height: number) =>
      slide.addText(withoutControls(each[placeholder]), {
        placeholder,
        lang,
        fontSize: fit(each[placeholder], size, height),
      });
    write("title", TITLE_SIZE, TITLE_HEIGHT - 0.05);
    write("subtitle", SUBTITLE_SIZE, PICTURE_TOP - TITLE_HEIGHT);
    const place = { x: 0, y: PICTURE_TOP, w: WIDTH, h: HEIGHT - PICTURE_TOP };
    slide.addImage({ data: each.picture, altText: withoutControls(each.altText), ...place });
    slide.addNotes(withoutControls(each.notes));
  }
  const zip = await JSZip.loadAsync((await deck.write({ outputType: "arraybuffer" })) as ArrayBuffer);
  await repair(zip);
  return new Blob([await zip.generateAsync({ type: "arraybuffer" })], { type: TYPE });
}

/** PptxGenJS lists parts that it never writes, and puts a note's lines in one paragraph. */
async function repair(zip: JSZip): Promise<void> {
  const rewrite = async (name: string, pattern: RegExp, change: (...matches: string[]) => string) =>
    zip.file(name, (await zip.file(name)!.async("string")).replace(pattern, change));
  await rewrite("[Content_Types].xml", /<Override PartName="\/([^"]+)"[^>]*>/g, (tag, part) =>
    zip.file(part) ? tag : "",
  );
  for (const { name } of zip.file(/notesSlide\d+\.xml$/))
    await rewrite(name, /<a:t>[^<]*/g, (text) => text.replaceAll("\r\n", "</a:t></a:r></a:p><a:p><a:r><a:t>"));
}
