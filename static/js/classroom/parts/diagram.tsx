// Draws a live or recorded lab as a class's screen describes it, with the instructor's pointer on top.

import { useSignal } from "@preact/signals";
import type { VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { type Lab, type Store, isRunning } from "../../core/lab.ts";
import { type PictureActions, WHOLE_LAB } from "../../views/stage/view.ts";
import { ViewPicker } from "../../views/view-picker.tsx";
import { t } from "../../words.js";
import { standIns } from "../model/pointer.ts";
import type { Screen } from "../model/screen.ts";
import styles from "./picture.module.css";
import { TargetFinder, type Targets } from "./pointer-targets.ts";
import { Pointer } from "./pointer.tsx";

/** A figure can't leave anything out, so its text may be a little smaller than the stage's. */
const PROJECTED_FONT_PX = { min: 17, max: 36 };

interface Props {
  lab: Lab | { store: Store } | null;
  screen: Screen;
  isProjected: boolean;
  /** Adds the levers and the buttons that change the lab. */
  actions?: PictureActions;
}

export function Diagram({ lab, screen, isProjected, actions }: Props): VNode {
  const place = useRef<HTMLDivElement>(null);
  const parts = useSignal<{ views: ViewPicker; finder: TargetFinder } | null>(null);
  const targets = useSignal<Targets | null>(null);
  const store = lab?.store.loaded ? lab.store : null;
  const isMoving = store !== null && isRunning(store);
  store?.watchPicture();
  parts.value?.views.watch();
  const measure = useRef(() => {});
  measure.current = () => {
    if (store && place.current) targets.value = parts.value!.finder.measure(store, screen);
  };

  useLayoutEffect(() => {
    const views = new ViewPicker(place.current!, isProjected ? PROJECTED_FONT_PX : undefined);
    views.viewport.element.id = "diagram";
    parts.value = { views, finder: new TargetFinder(views.viewport.element, isProjected) };
    return () => views.viewport.close();
  }, []);

  useLayoutEffect(() => {
    const { views } = parts.value!;
    const { picture, hidesForecasts } = screen;
    const { width } = views.viewport.size;
    if (!lab || !store || !width) return void (place.current!.ariaBusy = "true");
    const target = screen.highlight ?? screen.selection;
    const pointedAt =
      (target &&
        standIns(store, target)
          .flat()
          .find(({ kind }) => kind === "Node")?.key) ??
      "";
    views.draw(
      lab,
      {
        ...picture,
        actions: actions && { select: actions.select },
        hasLevers: Boolean(actions),
        isFollowing: !actions,
      },
      {
        id: "scene",
        isProjected,
        isRunning: isMoving,
        pointedAt,
        hidesForecasts,
        hasCaption: !screen.hasHeadline,
        controls: actions,
        ...(picture.isWholeLab && { setup: WHOLE_LAB }),
      },
    );
    if (target) views.viewport.settle().then(() => measure.current());
    measure.current();
  });

  return (
    <>
      <div ref={place} class={styles.layer} data-loading={t("Loading…")} onScrollCapture={measure.current} />
      {store && <Pointer store={store} screen={screen} targets={targets} />}
    </>
  );
}
