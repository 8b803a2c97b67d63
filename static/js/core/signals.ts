// Preact signals, which hold the browser's state. Reading one while drawing subscribes the component or page that's being drawn.

import { type Signal, effect, signal } from "@preact/signals";
import type { ComponentChildren } from "preact";

/** Keep a field in a signal: `@tracked accessor name = value`. Replace its value instead of mutating it. */
export function tracked<This, Value>({
  get,
}: ClassAccessorDecoratorTarget<This, Value>): ClassAccessorDecoratorResult<This, Value> {
  const signalOf = (owner: This) => get.call(owner) as Signal<Value>;
  return {
    init: (value) => signal(value) as Value,
    get() {
      return signalOf(this).value;
    },
    set(value) {
      signalOf(this).value = value;
    },
  };
}

/** A signal without a value, for state that's kept somewhere else. */
export class Revision {
  readonly #count = signal(0);

  watch(): void {
    void this.#count.value;
  }

  bump(): void {
    this.#count.value = this.#count.peek() + 1;
  }
}

/** Wait until a condition on signals holds. */
export async function until(condition: () => boolean): Promise<void> {
  let stop = () => {};
  await new Promise<void>((resolve) => (stop = effect(() => void (condition() && resolve()))));
  stop();
}

/** Draws part of a component separately, so that the signals it reads, such as the clock, redraw only that part. */
export const Live = ({ draw }: { draw(): ComponentChildren }): ComponentChildren => draw();
