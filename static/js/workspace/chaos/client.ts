// Talks to the chaos test's views (clusterlab/chaos/views.py).

import { useEffect, useRef, useState } from "preact/hooks";
import type { Recording } from "../../core/frame-cursor.ts";
import { request, waitFor } from "../../core/requests.ts";
import type { Audience, Report } from "./report.ts";

/** Polling starts quickly, and adapts to how often results arrive. Someone else may start a test at any time. */
const POLL_MS = { first: 250, running: 4_000, idle: 4_000 };
/** A class has one projector, and may have hundreds of students. */
const AUDIENCE_POLL_MS = { projector: 1_000, student: 4_000 };

export interface Tests {
  version: string;
  current: Report | null;
  previous: Report | null;
  csrf: string;
  /** The place of the test's next step in the queue, or 0 while that step runs. */
  place: number;
}

/** Follow a lab's tests. Send POST to start one, or DELETE to cancel it. */
export function useTests(url: string, audience?: Audience) {
  const [tests, setTests] = useState<Tests | null>(null);
  const [error, setError] = useState("");
  const polling = useRef({ turn: 0, timer: 0 }).current;

  function stop(): void {
    clearTimeout(polling.timer);
    polling.turn += 1;
  }

  async function send(method: string, known = tests, waitMs = POLL_MS.first, refusal = ""): Promise<void> {
    stop();
    const { turn } = polling;
    let [latest, problem] = [known, ""];
    try {
      const headers = known ? { "X-CSRFToken": known.csrf } : undefined;
      const response = await request(`${url}&seen=${known?.version ?? ""}`, { method, headers });
      if (response.status === 200) latest = await response.json();
    } catch (error) {
      problem = (error as Error).message;
    }
    if (turn !== polling.turn) return;
    setTests(latest);
    setError(problem || refusal);
    const nextMs = !latest?.current?.is_running
      ? POLL_MS.idle
      : latest === known
        ? Math.min(1.5 * waitMs, POLL_MS.running)
        : Math.max(POLL_MS.first, known?.current?.is_running ? waitMs / 1.2 : 0);
    polling.timer = window.setTimeout(
      () => send("GET", latest, nextMs, method === "GET" ? refusal : problem),
      audience ? AUDIENCE_POLL_MS[audience] : nextMs,
    );
  }

  useEffect(() => {
    send("GET", null);
    return stop;
  }, [url]);
  return { tests, error, send };
}

/** Wait for a worker to record a failure. */
export function fetchRecording(url: string, report: Report, failure: string, signal: AbortSignal): Promise<Recording> {
  const address = url.replace("?", `/${report.id}/${report.failures.findIndex(({ id }) => id === failure)}?`);
  return waitFor(address, undefined, signal);
}
