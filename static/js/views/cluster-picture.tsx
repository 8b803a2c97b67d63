// The picture of a live lab. It fills its parent, and shows the stage or the Apps view.

import { useSignal } from "@preact/signals";
import type { VNode } from "preact";
import { useCallback, useLayoutEffect, useRef } from "preact/hooks";
import { isRunning, type Lab, type Store } from "../core/lab.ts";
import { Apps } from "./apps/apps.tsx";
import { chooseView } from "./choose-view.ts";
import { Camera, opensOnSelection } from "./close-ups/camera.tsx";
import styles from "./cluster-picture.module.css";
import { type MachinesProps, MachinesView } from "./machines-view.tsx";
import { type PictureActions, type Target, WHOLE_LAB } from "./stage/view.ts";
import { Viewport } from "./viewport.ts";

/** A projector's larger text needs this much room. In a smaller window, it would push the workers out of sight. */
const PROJECTOR_MIN_PX = 1_000;

interface Props {
  /** A recorded lab has only a store. */
  lab: Lab | { store: Store };
  /** Null on the projector, which has no buttons. */
  actions: PictureActions | null;
  view: "nodes" | "apps";
  /** False hides the problems, where they would give away a task's answer. */
  explains?: boolean;
  isProjected?: boolean;
  hidesForecasts?: boolean;
  /** A slide has no way back from a close-up. */
  isStill?: boolean;
  /** What the stage draws differently, such as its caption's buttons. */
  stage?: Partial<Omit<MachinesProps, "store">>;
  /** The names in a task's text. */
  mentioned?: string[];
  /** A problem to scroll to, once. */
  sought?: { app?: string; object: Target } | null;
}

export function ClusterPicture(props: Props): VNode {
  const {
    lab: { store },
    view,
    sought,
  } = props;
  const place = useRef<HTMLDivElement>(null);
  const viewport = useSignal<Viewport | null>(null);
  const revealed = useRef<{ sought?: Props["sought"]; layout?: string; subject?: Element | null }>({});
  const camera = useRef<Camera>(null);
  const { actions, isProjected } = props;
  // The stage follows the store by itself. A new function here would make it draw each frame twice.
  const select = useCallback<PictureActions["select"]>(
    (kind, key = "", byKey) => {
      // On a projector, only a pod has a card.
      const hasCard = Boolean(actions) && (!isProjected || kind === "Pod");
      if (kind && opensOnSelection(store, { kind, key }, hasCard)) store.openCloseUp({ kind, key });
      else if (actions?.select) actions.select(kind, key, byKey);
      else store.select(kind, key);
    },
    [store, actions, isProjected],
  );

  // The effect below draws and measures the picture, so it has to run when any of these change.
  store.watchPicture();
  void [viewport.value?.size, store.loaded, store.search, isRunning(store), camera.current?.figures.loaded];

  useLayoutEffect(() => {
    const port = (viewport.value = new Viewport(place.current!));
    port.element.id = "diagram";
    camera.current = new Camera(port);
    return () => port.close();
  }, []);

  useLayoutEffect(() => {
    const port = viewport.value!;
    if (!store.loaded) return;
    draw(port, camera.current!, props, select);
    const layout = JSON.stringify([store.selection, port.shown, port.size]);
    const subject = store.selection ? null : port.subject(props.mentioned);
    if (layout !== revealed.current.layout || subject !== revealed.current.subject)
      port.reveal(store.selection ? findSelection(port, store.selection) : subject);
    Object.assign(revealed.current, { layout, subject });
    if (!sought || sought === revealed.current.sought || port.shown !== view) return;
    revealed.current.sought = sought;
    const row = sought.app && port.element.querySelector(`[data-app="${CSS.escape(sought.app)}"]`);
    port.reveal(row || port.find(sought.object)[0]);
  });

  const onClick = (event: MouseEvent) =>
    viewport.value?.shown === "nodes" &&
    !(event.target as Element).closest("button") &&
    store.selection &&
    select(null);
  return <div ref={place} class={styles.picture} onClick={onClick} />;
}

function draw(
  viewport: Viewport,
  camera: Camera,
  { lab, actions, view, explains = true, isProjected, hidesForecasts, isStill, stage }: Props,
  select: PictureActions["select"],
): void {
  const { store } = lab;
  // What withholds the cause withholds the levers too, because their choices would give it away.
  const access = {
    actions: { select },
    explains,
    hasLevers: Boolean(actions) && explains,
    isRunning: stage?.isRunning,
    isFollowing: isStill,
    hasCaption: stage?.hasCaption,
  };
  if (camera.draw(lab, access)) return;
  const chosen = chooseView(lab, view, Boolean(actions) || explains, camera.prepare(store));
  const { size } = viewport;
  const shared = {
    store,
    size,
    explains,
    select,
    hidesForecasts,
    controls: actions,
    isRunning: isRunning(store),
    isProjected: isProjected && size.width >= PROJECTOR_MIN_PX,
  };
  if (chosen === "apps") viewport.show("apps", <Apps {...shared} {...stage} search={store.search} />);
  else if (chosen || viewport.shown !== "apps")
    viewport.show("nodes", <MachinesView {...shared} id="scene" setup={WHOLE_LAB} {...stage} />);
}

function findSelection(viewport: Viewport, selection: Target): Element | undefined {
  const elements = viewport.find(selection);
  // The Apps view can show an object twice.
  return elements.find((element) => element.matches(":focus, :hover")) ?? elements[0];
}
