// Decides what a pod's block has room to say.

import { type Block, type Text, textAt } from "../model/scene.ts";
import type { Rect } from "./geometry.ts";
import { LINE, shorten, SMALL, textWidth } from "./text.ts";

export interface Caption {
  /** How the name is written. Without room for one, the row has a key instead. */
  name: string;
  form: "stacked" | "narrow" | "inline" | "upright" | "blank";
  hasIcon: boolean;
  hasLoad?: boolean;
  badge?: string;
  detail?: Text;
}

export interface PlacedBlock extends Rect, Caption {
  block: Block;
}

const PADDING = 0.5;
const ICON = 1.1;
const BADGE_PADDING = 0.8;
const CHIP_NAME_MAX = 11;

/** Whole words are easier to read than a cut-off name: "nginx" for nginx-deployment, and "cart" for cartservice. */
function namesOf({ name }: Block): string[] {
  const bare = name.replace(/(?<=\w{2})-?(service|deployment|server)$/, "");
  return [name, bare, bare.replace(/(?<=^[\w-]{3,})-[a-z]\w*$/, "")];
}

export function labelBlock(block: Block, { w, h }: Pick<Rect, "w" | "h">, now: number): Caption {
  // A virtual machine is labeled on its operating system.
  const room = w * (block.guest ?? 1) - PADDING;
  const name = namesOf(block).find((each) => textWidth(each) <= room) ?? (room > 7 ? shorten(block.name, room) : "");
  if (!name) {
    const upright = w >= 1 && namesOf(block).find((each) => textWidth(each) <= h - 0.2);
    return upright ? { name: upright, form: "upright", hasIcon: false } : { name: "", form: "blank", hasIcon: w >= ICON };
  }
  const nameWidth = textWidth(name, textWidth(name, 1) + ICON <= room ? 1 : SMALL);
  const badgeWidth = block.badge ? textWidth(block.badge) + BADGE_PADDING : 0;
  const hasBadge = nameWidth + badgeWidth <= room;
  // During a rollout, the color says which app it is.
  if (!hasBadge && h < 2 * LINE && /\d/.test(block.badge ?? "") && badgeWidth <= w) return { name: "", badge: block.badge, form: "inline", hasIcon: badgeWidth + ICON <= w };
  const left = room - nameWidth - (hasBadge ? badgeWidth : 0);
  const hasIcon = left >= ICON && textWidth(name, 1) + ICON <= room;
  const isStacked = h >= 2 * LINE;
  const detailRoom = isStacked ? room : left - (hasIcon ? ICON : 0) - 0.4;
  const details = !hasBadge && (block.status === "ok" || (block.status === "start" && hasIcon)) ? [block.badge!] : block.details;
  const detail = details.find((each) => textWidth(textAt(each, now)) <= detailRoom);
  // The status matters more than a suffix, so an icon that doesn't fit beside the name goes below it.
  if (isStacked && !hasIcon && !(block.badge && hasBadge) && (!detail || (block.status === "ok" && !block.isBusy && !block.badge && !/^[\d.]/.test(textAt(detail, now))))) return { name, hasIcon: true, form: "narrow" };
  return { name, hasIcon, detail, hasLoad: h >= (isStacked && detail ? 2 * LINE + 0.35 : 0), badge: hasBadge ? block.badge : undefined, form: isStacked ? "stacked" : "inline" };
}

/** Return the width of a pod that reserves nothing, and so isn't drawn to scale. */
export function chipWidth(block: Block, now: number): number {
  const detail = block.status !== "ok" && block.details.at(-1);
  const badge = block.badge ? textWidth(block.badge) + BADGE_PADDING : 0;
  return Math.min(CHIP_NAME_MAX, textWidth(block.name, 1)) + PADDING + ICON + badge + (detail ? textWidth(textAt(detail, now)) + 0.4 : 0) + 0.05;
}
