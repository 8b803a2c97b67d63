// "Break it again", which shows that its test is waiting for a worker.

import type { VNode } from "preact";
import { Button } from "../../ui/button.tsx";
import { describePlace } from "../../core/queue-place.ts";
import { t } from "../../words.js";
import type { Loop } from "./loop.ts";

export function TryButton({ loop, isReady, onClick }: { loop: Loop; isReady: boolean; onClick(): void }): VNode {
  const isBusy = loop.awaited === "try";
  return (
    <Button look={isReady ? "filled" : "outlined"} data-rematch aria-busy={isBusy} onClick={onClick}>
      {isBusy ? describePlace(loop.place > 1 ? loop.place : 0) || t("Testing…") : t("Break it again")}
    </Button>
  );
}
