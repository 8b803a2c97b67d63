// Packs slides into a .pptx file, whose parts are named and linked as in one that PowerPoint saves.

import * as xml from "./deck-xml.ts";
import { type Part, zipParts } from "./office-package.ts";
import type { Slide, SlideSource } from "./slide.ts";

const PAPER = { background: "#fff", title: "#000", subtitle: "#000" };

/** Return a part in its role's folder, such as ppt/slides/slide1.xml. */
function part(role: string, number: number, content: string, ...links: Part[]): Part {
  return { role, path: `ppt/${role}${role === "theme" ? "" : "s"}/${role}${number}.xml`, content, links };
}

export function buildDeck(
  { title, colors }: Omit<SlideSource, "slides">,
  slides: Slide[],
  language: string,
): Promise<Blob> {
  const lang = language === "ko" ? "ko-KR" : "en-US";
  const [theme, layout] = [part("theme", 1, xml.themeXml(colors)), part("slideLayout", 1, xml.layoutXml())];
  const master = part("slideMaster", 1, xml.masterXml(), layout, theme);
  layout.links.push(master);
  // Two masters can't share a theme.
  const notesMaster = part("notesMaster", 1, xml.notesMasterXml(), part("theme", 2, xml.themeXml(PAPER)));
  const pages = slides.map((slide, i) => {
    const image = {
      role: "image",
      path: `ppt/media/image${i + 1}.png`,
      content: slide.picture.split(",")[1],
      links: [],
    };
    const page = part("slide", i + 1, xml.slideXml(slide, lang), image, layout);
    page.links.push(part("notesSlide", i + 1, xml.notesXml(slide, lang), notesMaster, page));
    return page;
  });
  const settings = Object.entries(xml.SETTINGS).map(([role, content]) => ({
    role,
    path: `ppt/${role}.xml`,
    content,
    links: [],
  }));
  const links = [master, notesMaster, ...pages, ...settings, theme];
  return zipParts([
    { role: "officeDocument", path: "ppt/presentation.xml", content: xml.presentationXml(slides), links },
    { role: "core-properties", path: "docProps/core.xml", content: xml.propertiesXml(title), links: [] },
  ]);
}
