// The shared lab as the instructor shows it: now or in the past, or covered by a trace or a test.

import type { VNode } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { type Store, labUrl } from "../../core/lab.ts";
import { isMany } from "../../cluster/size.ts";
import { clock, t } from "../../words.js";
import { ChaosView, TraceView } from "../../workspace/overlays.ts";
import type { Overlay } from "../types.ts";
import type { Viewer } from "../viewer.ts";
import { Diagram } from "./diagram.tsx";
import styles from "./picture.module.css";
import { StudentTest } from "./student-test.tsx";

const PAST_RETRY_MS = 3_000;

interface Props {
  viewer: Viewer;
  class?: string;
  /** False draws the picture at the page's own text size. */
  isProjected?: boolean;
}

export function Picture({ viewer, class: className = "", isProjected = viewer.isProjected }: Props): VNode {
  const {
    lab,
    screen,
    controls,
    room: {
      mirror: { details },
    },
  } = viewer;
  // The console's store leads, and the other screens' stores follow it.
  const store = controls ? null : viewer.store;
  const { overlay, selection, closeUp = null, past = null } = screen;

  useLayoutEffect(() => {
    if (!store || past === null) return store?.past.leave();
    let isWanted = true;
    const look = (): unknown => isWanted && store.past.look(past).catch(() => setTimeout(look, PAST_RETRY_MS));
    look();
    return () => void (isWanted = false);
  }, [store, past]);

  useLayoutEffect(() => {
    if (!store) return;
    store.hasDetails = details;
    store.closeUp = closeUp;
    // Opening a large lab's worker takes queries, so students' screens skip that.
    if (isProjected || !isMany(store)) store.selection = selection;
  }, [store, selection, closeUp, details]);

  return (
    <section
      id="place"
      class={`${styles.picture} ${className}`}
      aria-label={t("Cluster")}
      data-past={viewer.store?.isPast || undefined}
    >
      {overlay ? (
        <div class={styles.layer}>
          <OverlayView viewer={viewer} overlay={overlay} />
        </div>
      ) : (
        <Diagram
          key={viewer.room.state.lab?.id}
          lab={lab}
          screen={screen}
          isProjected={isProjected}
          actions={controls?.actions}
        />
      )}
    </section>
  );
}

function OverlayView({ viewer, overlay }: { viewer: Viewer; overlay: Overlay }): VNode | null {
  const { lab, isProjected } = viewer;
  if (overlay.name === "test") return <StudentTest viewer={viewer} overlay={overlay} />;
  if (!lab) return null;
  if (overlay.name === "trace")
    return <TraceView url={labUrl("trace", lab.address)} state={overlay} store={lab.store} isProjected={isProjected} />;
  return (
    <ChaosView
      key={lab.address}
      url={labUrl("chaos", lab.address)}
      store={lab.store}
      mayRun={false}
      watched={overlay}
      audience={isProjected ? "projector" : "student"}
    />
  );
}

/** A still picture could also mean that nothing happens, so say when it shows the past or a paused lab. */
export function TimeTag({ store }: { store: Store }): VNode | null {
  if (store.isPast)
    return (
      <span class={styles.pastTag} data-past-tag>
        {t("Viewing the past: {at}", { at: clock(store.past.place) })}
      </span>
    );
  return store.isPlaying ? null : <span class={styles.pausedTag}>{t("Paused")}</span>;
}
