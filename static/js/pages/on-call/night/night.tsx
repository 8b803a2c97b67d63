// An open alert's picture: the stage at night, or the close-up of something that's lit.

import { useComputed } from "@preact/signals";
import type { VNode } from "preact";
import { useMemo } from "preact/hooks";
import { isRunning } from "../../../core/lab.ts";
import { ClusterPicture } from "../../../views/cluster-picture.tsx";
import type { Desk } from "../desk.ts";
import { buildNight } from "./scene.ts";

/** The lights only have to be looked at this often. */
const TICK_MS = 5_000;
const SETUP = { layers: [] };

interface Props {
  desk: Desk;
  changedAt: number;
  routes: string[];
  isProjected: boolean;
}

export function NightPicture({ desk, changedAt, routes, isProjected }: Props): VNode {
  const { sight, known, lab, investigation } = desk;
  const { store } = lab;
  const now = useComputed(() => TICK_MS * Math.floor(store.now() / TICK_MS)).value + investigation.state.rewound;
  const actions = useMemo(
    () => ({ select: (kind: string | null, key = "") => desk.tap(kind ? { kind, key } : null), command() {} }),
    [],
  );
  const scene = buildNight({ sight, now, changedAt, store, routes });
  const stage = { ...actions, scene, setup: SETUP, controls: null, hasCaption: false, isRunning: isRunning(store) };
  return (
    <div data-fills data-invites={!desk.lines.length || undefined}>
      <ClusterPicture
        lab={{ store: known }}
        actions={actions}
        view="nodes"
        explains={false}
        isProjected={isProjected}
        stage={stage}
      />
    </div>
  );
}
