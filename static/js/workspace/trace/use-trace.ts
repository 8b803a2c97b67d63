// Loads a trace, and keeps it current. Only the server knows whether a forecast came true.

import { useEffect, useState } from "preact/hooks";
import { waitFor } from "../../core/requests.ts";
import type { Store } from "../../core/store.ts";
import type { Trace } from "./steps.ts";

const RELOAD_MS = 1_000;

interface Loaded {
  address: string;
  /** The story's latest action when the trace was requested. */
  action?: string;
  trace: Trace;
}

export function useTrace(address: string, store: Store): Trace | undefined {
  const [loaded, setLoaded] = useState<Loaded>();
  const trace = loaded?.address === address ? loaded.trace : undefined;
  const story = store.table("story");
  const action = Object.keys(story)
    .filter((each) => story[each].action)
    .at(-1);
  const isDue =
    !trace || trace.is_outdated || loaded!.action !== action || store.liveNow() >= (trace.forecast_at ?? Infinity);
  useEffect(() => {
    if (!address || !isDue) return undefined;
    const loading = new AbortController();
    const timer = setTimeout(
      async () => {
        const fresh = await waitFor<Trace>(address, undefined, loading.signal).catch((error): Trace => ({
          error: error.message,
        }));
        if (loading.signal.aborted) return;
        // After a failed reload, the steps stay on screen with their marks, until the next action.
        const kept = fresh.error &&
          trace?.steps && { ...trace, note: fresh.error, forecast_at: null, is_outdated: false };
        setLoaded({ address, action, trace: kept || fresh });
      },
      trace ? RELOAD_MS : 0,
    );
    return () => {
      clearTimeout(timer);
      loading.abort();
    };
  }, [address, isDue, loaded]);
  return trace;
}
