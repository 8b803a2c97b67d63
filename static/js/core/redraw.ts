// Decides when a page draws: once per frame after a change, and twice a second while clocks are running.

const TICK_MS = 500;
/** A draw this close to the next tick takes its place. */
const EARLY_MS = 150;
/** Messages and double-click guards expire without an event. The longest lasts 30 seconds. */
const SETTLE_MS = 31_000;

export interface Redraw {
  /** Draw in the next frame. */
  soon(): void;
  /** Draw before returning, so that the caller can focus or measure the result. */
  now(): void;
}

export function createRedraw(draw: () => void, isTicking: () => boolean): Redraw {
  let frame = 0;
  let timer = 0;
  let changedAt = 0;
  let isDrawing = false;

  function run(): void {
    cancelAnimationFrame(frame);
    clearTimeout(timer);
    frame = 0;
    // Ticks keep their rhythm whatever is drawn in between, so that a clock's seconds are even.
    const delay = TICK_MS - (performance.now() + EARLY_MS) % TICK_MS + EARLY_MS;
    if (!document.hidden && (isTicking() || performance.now() - changedAt < SETTLE_MS)) timer = setTimeout(run, delay);
    isDrawing = true;
    try {
      draw();
    } finally {
      isDrawing = false;
    }
  }

  function soon(): void {
    changedAt = performance.now();
    frame ||= requestAnimationFrame(run);
  }

  document.addEventListener("visibilitychange", soon);
  return {
    soon,
    now() {
      soon();
      if (!isDrawing) run();
    },
  };
}
