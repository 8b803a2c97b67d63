// Lends the site's Korean font to a page's frame, for computers that have none.

import { request } from "../core/requests.ts";

const FAMILY = "Pretendard Variable";
/** The @font-face rules that each page has been given. */
const lent = new WeakMap();

function covers(unicodeRange, codePoints) {
  return [...unicodeRange.matchAll(/U\+(\w+)(?:-(\w+))?/gi)]
    .some(([, first, last = first]) => codePoints.some((each) => each >= parseInt(first, 16) && each <= parseInt(last, 16)));
}

/** Lend the parts of the font that a text needs. They're passed as bytes, because the frame's policy blocks every font URL. */
export function lendFont(page, text) {
  const codePoints = [...new Set(text.match(/\P{ASCII}/gu))].map((each) => each.codePointAt(0));
  if (!codePoints.length) return;
  if (!lent.has(page)) lent.set(page, new Set());
  const rules = [...document.styleSheets].flatMap((sheet) => [...sheet.cssRules]).filter((rule) => rule instanceof CSSFontFaceRule);
  for (const rule of rules) {
    const [family, source, weight, unicodeRange] = ["font-family", "src", "font-weight", "unicode-range"].map((name) => rule.style.getPropertyValue(name));
    if (!family.includes(FAMILY) || lent.get(page).has(rule) || !covers(unicodeRange, codePoints)) continue;
    lent.get(page).add(rule);
    request(new URL(source.match(/url\("?(.*?)"?\)/)[1], rule.parentStyleSheet.href))
      .then(async (response) => page.fonts.add(new FontFace(FAMILY, await response.arrayBuffer(), { weight, unicodeRange })))
      .catch(() => lent.get(page).delete(rule));
  }
}

/** Put the font last in the page's own list, where it only supplies missing characters. */
export function addFallbackFont(body) {
  body.style.fontFamily = `${getComputedStyle(body).fontFamily}, "${FAMILY}"`;
  lendFont(body.ownerDocument, body.innerHTML);
}
