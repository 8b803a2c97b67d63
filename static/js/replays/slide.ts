// What a replay's player gives the page that builds its slides.

/** In pixels. The rest of a 1920×1080 slide is for its title. */
export const PICTURE = { width: 1_920, height: 870 };

export interface Slide {
  title: string;
  subtitle: string;
  /** A PNG, as a data URL. */
  picture: string;
  altText: string;
  notes: string;
}

export interface SlideSource {
  title: string;
  /** As CSS hex colors. */
  colors: { background: string; title: string; subtitle: string };
  /** An ID is CHAPTER.FRAME, which no edit changes. Only one of these functions can run at a time. */
  slides: { id: string; title: () => string; draw: () => Promise<Slide> }[];
}

/** A player in a frame with this name draws slides instead of playing. */
export const SLIDE_FRAME = "clusterlab-slides";

export type SlideWindow = Window & { slideSource?: Promise<SlideSource> };

/** Remove terminal colors, and the characters that XML doesn't allow. */
export const withoutControls = (text: string): string =>
  text.replace(/(?![\t\n])\p{Cc}(\[[\d;]*m)?|[\p{Cs}\uFFFE\uFFFF]/gu, "");
