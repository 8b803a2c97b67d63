// Takes a screenshot of a replay's page. The page holds all its styles and fonts, so an SVG image can draw a copy of it.
// A screenshot library would copy each element's styles, which is much slower.

import { withoutControls } from "../../replays/slide.ts";

const STILL_PAINTS = 4;
const PAINTS_MAX = 120;
/** Longer output is cut off. The notes have all of it. */
const SMALLEST_OUTPUT_PX = 22;

const visibleShare = (box: Element) => Math.min(box.clientWidth / box.scrollWidth, box.clientHeight / box.scrollHeight);
const nextPaint = () => new Promise(requestAnimationFrame);

/** The stage measures itself, then draws its roads, and then its crowd. */
async function settle(root: Element): Promise<void> {
  let [html, still] = ["", 0];
  for (let paints = 0; still < STILL_PAINTS && paints < PAINTS_MAX; paints++) {
    await nextPaint();
    await document.fonts.ready;
    const awaitsCrowd = root.querySelector("[data-travelers]:not([width])");
    const isMoving = awaitsCrowd || root.querySelector(".cluster-viewport > *")?.getAnimations().length;
    [html, still] = [root.innerHTML, html === root.innerHTML && !isMoving ? still + 1 : 0];
  }
}

function copyOf(root: Element): Element {
  const copy = root.cloneNode(true) as Element;
  const canvases = copy.querySelectorAll("canvas");
  root.querySelectorAll("canvas").forEach((canvas, i) => {
    canvases[i].style.background = `url(${canvas.toDataURL()}) 0 0 / 100% 100%`;
  });
  // A slide can't scroll, so whatever doesn't fit gets smaller.
  const stage = root.querySelector("[data-stage]");
  if (stage) {
    const { style } = copy.querySelector<HTMLElement>("[data-stage]")!;
    Object.assign(style, { scale: visibleShare(stage.parentElement!), transformOrigin: "top" });
  }
  const terminal = root.querySelector("[role=log]");
  if (terminal) {
    const { style } = copy.querySelector<HTMLElement>("[role=log]")!;
    const fitted = parseFloat(getComputedStyle(terminal).fontSize) * visibleShare(terminal);
    style.fontSize = `${Math.max(SMALLEST_OUTPUT_PX, fitted)}px`;
    // The stage was measured beside this height.
    if (stage) style.height = `${terminal.clientHeight}px`;
  }
  return copy;
}

/** Return a PNG of the page's main element, as a data URL, once it has stopped changing. */
export async function capture(root: Element): Promise<string> {
  await settle(root);
  const [width, height, page] = [innerWidth, innerHeight, document.documentElement];
  const body = document.body.cloneNode() as HTMLElement;
  body.lang = page.lang;
  body.append(document.querySelector("style")!.cloneNode(true), copyOf(root));
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" data-theme="${page.dataset.theme}">
    <foreignObject width="100%" height="100%">${new XMLSerializer().serializeToString(body)}</foreignObject></svg>`;
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(withoutControls(svg))}`;
  await image.decode();
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  const context = canvas.getContext("2d")!;
  // WebKit only loads the pictures inside an SVG image once that has been drawn.
  context.drawImage(image, 0, 0);
  await settle(root);
  context.drawImage(image, 0, 0);
  return canvas.toDataURL();
}
