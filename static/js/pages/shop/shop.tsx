// The learner's shop: their own page in a storefront, and all that they've built behind it.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { PageFrame } from "../../browser/frame.js";
import { Customer } from "../../views/stage/icons.tsx";
import { t } from "../../words.js";
import { Machinery } from "./machinery.tsx";
import { describe, LESSON_OF, type PartName, partOf, type Shop } from "./parts.ts";
import styles from "./shop.module.css";

const STRIPES = 7;
const CROWD = 9;
/** These rules have no specificity, so the page's own styles win. */
const WINDOW_STYLE = `<style>
:where(html) { display: grid; min-height: 100%; align-content: center; text-align: center; font-size: clamp(14px, 6vw, 20px); word-break: keep-all; overflow-wrap: anywhere }
:where(h1, p) { margin: 4px 0; line-height: 1.25 }
</style>`;

/** `added` is the number of a lesson that has just ended. The caption is about its part, or the one that the learner points at. */
export function ShopPicture({ shop: { page, finished }, added }: { shop: Shop; added?: number }): VNode {
  const [pointed, setPointed] = useState<PartName | null>(null);
  const built = finished.map(partOf);
  const latest = partOf(added ?? finished.at(-1)!);
  const lit = pointed ?? latest;
  const isOpeningNight = added === LESSON_OF.crowd;
  const customers = built.includes("crowd") ? CROWD : Math.ceil(built.length / 2);
  return (
    <figure
      class={styles.shop}
      aria-label={t("Your shop")}
      data-arriving={(added !== undefined && !pointed) || undefined}
    >
      <div
        class={styles.scene}
        data-page-only={isOpeningNight || undefined}
        onMouseLeave={() => pointed && setPointed(latest)}
      >
        <div class={styles.front}>
          <div class={styles.awning}>
            {Array.from({ length: STRIPES }, () => (
              <i />
            ))}
          </div>
          <div class={styles.window}>
            <PageFrame html={WINDOW_STYLE + (page || `<h1>${t("Your shop")}</h1>`)} visit={0} />
          </div>
          <div class={styles.customers} aria-hidden="true">
            {Array.from({ length: customers }, () => (
              <Customer mood="happy" />
            ))}
          </div>
        </div>
        {!isOpeningNight && <Machinery built={built} lit={lit} onPoint={setPointed} />}
      </div>
      <figcaption>
        {lit !== "crowd" && (
          <b>{LESSON_OF[lit] === added ? t("New in your shop") : t("Lesson {n}", { n: LESSON_OF[lit] })}</b>
        )}{" "}
        {describe(lit)}
      </figcaption>
    </figure>
  );
}
