// The strips below the map: the caption, and the footer with the key and the buttons that add things.

import type { VNode } from "preact";
import { classes } from "../../cluster/box.tsx";
import { outcome, press, whyNot } from "../../panels/act.js";
import { t } from "../../words.js";
import styles from "./caption.module.css";
import { keepSelection } from "./card.tsx";
import { captionHeight, FOOTER_HEIGHT, type Layout } from "./layout/layout.ts";
import { lineCount, shorten, SMALL } from "./layout/text.ts";
import { legendOf } from "./model/build.ts";
import { type Caption, type Resource, type Scene, textAt } from "./model/scene.ts";
import { say } from "./parts.tsx";
import { has, type View } from "./view.ts";

const ADD_NODE = "add node";
const PADDING = 2.2;
const USED_KEY_WIDTH = 50;

/** The caption never grows. If it's too long, what comes next is left out, and then the rest is cut short. */
function fitCaption(caption: Caption, { captionLines, width, isNarrow }: Layout, now: number): Caption {
  const size = isNarrow ? SMALL : 1;
  const fits = (...parts: string[]) => lineCount(parts.join(" "), width - PADDING, size) <= captionLines;
  if (fits(caption.happened, caption.hurt, textAt(caption.next, now))) return caption;
  if (fits(caption.happened, caption.hurt)) return { ...caption, next: "" };
  return { ...caption, happened: shorten(caption.happened, 0.85 * captionLines * (width - PADDING), size), hurt: "", next: "" };
}

export function CaptionView({ view, scene, layout }: { view: View; scene: Scene; layout: Layout }): VNode {
  const caption = scene.caption && fitCaption(scene.caption, layout, scene.now);
  return (
    <div class={styles.caption} style={{ height: `${captionHeight(layout.captionLines)}em` }} data-level={caption?.level || undefined} data-caption>
      {caption ? (
        <p>
          {/* A countdown would be read aloud every second. */}
          <span role="status"><b title={scene.caption!.happened}>{caption.happened}</b> <span data-hurt>{caption.hurt}</span></span> {say(view, caption.next)}
        </p>
      ) : has(view, "requests") && <p>{legendOf(scene.resource)}</p>}
    </div>
  );
}

export function Footer({ view, scene, layout, onChoose }: { view: View; scene: Scene; layout: Layout; onChoose(resource: Resource): void }): VNode {
  const choices = { cpu: "CPU", memory: t("Memory") };
  return (
    <div class={styles.footer} style={{ height: `${layout.isNarrow ? 2 * FOOTER_HEIGHT : FOOTER_HEIGHT}em` }} onClick={keepSelection}>
      {scene.hasControls && <AddButtons view={view} />}
      {scene.hasLegend && (
        <>
          <small class={styles.key} data-term="requested">{layout.isNarrow ? t("Pod width") : t("Pod width is what it reserves:")}</small>
          <span class={styles.choice} role="group" aria-label={t("Pod width")}>
            {(["cpu", "memory"] as const).map((each) => <button key={each} type="button" aria-pressed={scene.resource === each} onClick={() => onChoose(each)}>{choices[each]}</button>)}
          </span>
          {layout.width > USED_KEY_WIDTH && <small class={styles.used} data-term="used" data-hidden={scene.resource !== "cpu" || undefined}><i />{t("share in use")}</small>}
        </>
      )}
    </div>
  );
}

function AddButtons({ view: { store, controls } }: { view: View }): VNode {
  const { waiting, onclick } = press(store, controls, { place: ADD_NODE, label: t("Add a worker"), body: { do: "add-worker" } });
  return (
    <span class={styles.add}>
      {!store.isTerminalOnly && <button type="button" aria-label={t("Add an app")} onClick={(event) => controls!.select("NewApp", "form", event.detail === 0)}>{t("+ App")}</button>}
      <button
        type="button" class={classes(waiting && "waiting")} aria-label={t("Add a node")} disabled={!store.mayCommand} title={whyNot(store)}
        data-term="add-worker" data-command="add-worker" onClick={onclick}
      >
        {t("+ Node")}
      </button>
      {outcome(store, ADD_NODE)}
    </span>
  );
}
