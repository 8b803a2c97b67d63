// The row below a lab's picture: its time, and the buttons that break things, add things and open the side panel.

import type { ComponentChildren, VNode } from "preact";
import { type Pace, hasServers } from "../../core/lab.ts";
import { Live } from "../../core/signals.ts";
import { Outcome } from "../../cluster/outcome.tsx";
import { press, whyNot } from "../../cluster/action.ts";
import { explained } from "../../cluster/terms.tsx";
import { speedWord } from "../../core/speed.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { closeMenu } from "../../ui/menu.ts";
import { t } from "../../words.js";
import { FaultMenu } from "../faults/fault-menu.tsx";
import { WhatIfForm } from "../faults/what-if.tsx";
import { paceSentence } from "../time/pace-sentence.ts";
import { shortClock } from "../time/short-clock.ts";
import { PlayButton, pastSentence } from "../time/time-bar.tsx";
import { Timeline, type TimelineLayer } from "../time/timeline.tsx";
import styles from "./bottom-bar.module.css";
import type { LabSession } from "./session.ts";

const SPEEDS = [0.1, 0.25, 0.5, 1, 2, 4, 8, 12, 30, 60, 100];
const ADD_NODE = "add node";

interface Props {
  session: LabSession;
  /** Offers "Copy lab" and the "Break something" menu. */
  hasWhatIf: boolean;
}

interface BarProps extends Props {
  layer?: TimelineLayer;
  /** A class's console has its own buttons instead of Add, which needs the inspector. */
  children?: ComponentChildren;
}

export function BottomBar({ session, hasWhatIf, layer, children }: BarProps): VNode {
  const {
    lab: { store },
    actions,
  } = session;
  return (
    <section id="controls" class={styles.bar} aria-label={t("Lab time")}>
      {/* A trace and the chaos test have their own time. */}
      {!session.overlay && (
        <>
          <PlayButton
            store={store}
            actions={actions}
            mayPause={store.mayEver}
            title={store.mayEver ? undefined : whyNot(store)}
          />
          <span id="labclock" class={styles.clock} data-term="lab-time">
            <Live draw={() => shortClock(store.now())} />
          </span>
          <div class={styles.track}>
            <Timeline store={store} actions={actions} layer={layer} />
          </div>
          {store.pace && <SpeedMenu session={session} pace={store.pace} />}
          {session.loop?.narrator?.button?.() ?? (hasWhatIf && <FaultMenu session={session} />)}
          {children ?? (store.mayEver && !hasServers(store) && <AddMenu session={session} />)}
        </>
      )}
      {session.hasSidePanel && (
        <>
          <PanelButton session={session} id="story" label={t("History")} />
          <PanelButton session={session} id="terminal" label={t("Terminal")} />
        </>
      )}
    </section>
  );
}

/** Opens or closes one of the side panel's tabs. */
export function PanelButton({ session, id, label }: { session: LabSession; id: string; label: string }): VNode {
  const isOpen = session.panel === id;
  const toggle = ({ detail }: MouseEvent) => {
    session.tools.choose(isOpen ? "" : id, true);
    // The panel comes before its button in the tab order.
    if (!isOpen && !detail) document.querySelector<HTMLElement>(`#${id}[tabindex]`)?.focus();
  };
  return (
    <Button data-opens={id} aria-expanded={isOpen} onClick={toggle}>
      {label}
    </Button>
  );
}

/** Floats over the picture while it shows an earlier moment, so that the timeline stays under the pointer. */
export function PastNotice({
  session: {
    lab: { store },
    actions,
  },
  hasWhatIf,
}: Props): VNode {
  return (
    <div id="past" class={styles.past}>
      <p data-announce class={store.past.isNearest ? undefined : "unseen"}>
        <Live draw={() => pastSentence(store)} />
      </p>
      <Button look="filled" onClick={() => actions.look(null)}>
        {t("Back to now")}
      </Button>
      {hasWhatIf && (
        <WhatIfForm store={store}>
          <Button type="submit">{t("Copy lab")}</Button>
        </WhatIfForm>
      )}
    </div>
  );
}

function SpeedMenu({
  session: {
    lab: { store },
    actions,
  },
  pace,
}: {
  session: LabSession;
  pace: Pace;
}): VNode {
  const isAuto = pace.mode === "auto";
  const speed = speedWord(pace.paused ? (isAuto ? 1 : pace.speed) : pace.running_at);
  const choice = (label: string, isChosen: boolean, change: Partial<Pace>) => (
    <Button
      key={label}
      aria-pressed={isChosen}
      disabled={!store.mayEver}
      data-term={change.speed ? undefined : "auto"}
      onClick={(event) => {
        closeMenu(event);
        actions.pace({ ...change, paused: false });
      }}
    >
      {label}
    </Button>
  );
  return (
    <details id="speed" class={styles.speed} data-menu>
      <summary>
        <span class="unseen">{t("Lab speed")} </span>
        {isAuto && <span class={styles.wide}>{t("Auto")} </span>}
        {speed}
      </summary>
      <div class={styles.popup}>
        <p id="pace">
          <Live draw={() => explained(store.isPast ? pastSentence(store) : paceSentence(pace, store.now()))} />
        </p>
        <div class={styles.speeds} role="group" aria-label={t("Lab speed")}>
          {choice(t("Auto"), isAuto, { mode: "auto" })}
          {SPEEDS.map((each) =>
            choice(speedWord(each), !isAuto && each === pace.speed, { mode: "manual", speed: each }),
          )}
        </div>
        <div class={styles.steps}>
          <IconButton
            look="outlined"
            icon="previous"
            label={t("Previous event")}
            data-term="timeline"
            onClick={() => actions.lookBeside(-1)}
          />
          <IconButton
            look="outlined"
            icon="next"
            label={store.isPast ? t("Next event") : t("Step to the next event")}
            data-term="step"
            disabled={!store.isPast && !store.mayEver}
            onClick={() => (store.isPast ? actions.lookBeside(1) : actions.pace({ step: true }))}
          />
        </div>
      </div>
    </details>
  );
}

/** It stays open after Add a node, to show that the lab is working on it or has refused. */
function AddMenu({
  session: {
    lab: { store },
    actions,
  },
}: {
  session: LabSession;
}): VNode {
  const { waiting, onclick } = press(store, actions, { place: ADD_NODE, body: { do: "add-worker" } });

  function addApp(event: MouseEvent): void {
    closeMenu(event);
    actions.select("NewApp", "form", event.detail === 0);
  }

  return (
    <details id="add" class={styles.add} data-menu>
      <summary aria-label={t("Add")}>
        +<span class={styles.wide}> {t("Add")}</span>
      </summary>
      <div class={styles.popup}>
        {!store.isTerminalOnly && <Button onClick={addApp}>{t("Add an app")}</Button>}
        <Button
          aria-busy={Boolean(waiting)}
          disabled={!store.mayCommand}
          title={whyNot(store)}
          data-term="add-worker"
          data-command="add-worker"
          onClick={onclick}
        >
          {t("Add a node")}
        </Button>
        <Outcome store={store} place={ADD_NODE} />
      </div>
    </details>
  );
}
