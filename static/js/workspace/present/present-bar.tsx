// The row below Present's picture: the time, Back and Next, and a toolbar that appears when the pointer moves.

import type { ComponentChildren, VNode } from "preact";
import { type Store, hasServers } from "../../core/lab.ts";
import { phone, toggleFullScreen } from "../../core/screen.ts";
import { Live } from "../../core/signals.ts";
import { speedWord } from "../../core/speed.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { clock, t } from "../../words.js";
import { PlayButton, pastSentence } from "../time/time-bar.tsx";
import { Timeline } from "../time/timeline.tsx";
import { describeEvent } from "./describe-event.ts";
import type { Controls } from "./keys.ts";
import styles from "./present.module.css";

export interface BarProps extends Controls {
  nextLabel?: string;
  /** More buttons for the toolbar. */
  children?: ComponentChildren;
}

export function PresentBar(props: BarProps): VNode {
  const {
    presentation: {
      hasControls,
      mayChange,
      session: {
        lab: { store },
        actions,
      },
    },
    onBack,
    onForward,
    nextLabel,
  } = props;
  return (
    <section class={styles.bar} aria-label={t("Lab time")} data-time data-past={store.isPast || undefined}>
      {mayChange && <PlayButton store={store} actions={actions} mayPause />}
      <b id="labclock">
        <Live draw={() => clock(store.now()).replace(/^(00:)?0?/, "")} />
      </b>
      <span class={styles.speed}>
        <Live draw={() => speedOf(store)} />
      </span>
      <div class={styles.track} inert={!hasControls}>
        <Timeline store={store} actions={actions} />
      </div>
      {hasControls && <Toolbar {...props} />}
      <p class={styles.event} data-announce>
        <Live draw={() => describePast(store)} />
      </p>
      {props.presentation.session.loop?.narrator?.button?.()}
      {hasControls && (
        <>
          <Button onClick={() => onBack()}>{t("Back")}</Button>
          <Button look="filled" disabled={!mayChange && !store.isPast} onClick={() => onForward()}>
            {nextLabel ?? t("Next")}
            <span aria-hidden="true">→</span>
          </Button>
        </>
      )}
    </section>
  );
}

function speedOf({ pace, isPast }: Store): string {
  if (!pace || isPast) return "";
  if (pace.paused) return t("Paused");
  return pace.running_at === 1 ? "" : speedWord(pace.running_at);
}

function describePast(store: Store): string {
  const { event } = store.past;
  if (!store.isPast) return "";
  return event ? describeEvent(event.marks, store.clocks?.fault) : pastSentence(store);
}

/** The styles show each button's key. */
function Toolbar({ presentation, onUndo, onExit, children }: BarProps): VNode {
  const {
    lab: { store },
    view,
    actions,
  } = presentation.session;
  return (
    <div class={styles.toolbar} data-awake={presentation.isAwake || undefined}>
      {store.isPast ? (
        <Button onClick={() => actions.look(null)}>{t("Back to now")}</Button>
      ) : (
        onUndo && (
          // The second click of a double click on Back to now lands here.
          <Button look="plain" aria-keyshortcuts="Z" onClick={({ detail }) => detail > 1 || onUndo()}>
            {t("Undo")}
          </Button>
        )
      )}
      {presentation.mayChange && (
        <Button
          look="plain"
          aria-keyshortcuts="/"
          aria-pressed={Boolean(presentation.tool)}
          onClick={() => presentation.toggleTerminal()}
        >
          {t("Terminal")}
        </Button>
      )}
      {!hasServers(store) && (
        <>
          <Button
            look="plain"
            aria-keyshortcuts="V"
            aria-pressed={view === "apps"}
            onClick={() => presentation.toggleView()}
          >
            {t("Apps")}
          </Button>
          <Button
            look="plain"
            aria-keyshortcuts="H"
            role="switch"
            aria-checked={presentation.showsForecasts}
            onClick={() => presentation.toggleForecasts()}
          >
            {t("Forecasts")}
          </Button>
        </>
      )}
      {children}
      {document.fullscreenEnabled && !phone.matches && (
        <IconButton icon="expand" label={t("Full screen")} onClick={toggleFullScreen} />
      )}
      {onExit && <IconButton icon="close" label={t("Stop presenting")} onClick={() => onExit()} />}
    </div>
  );
}
