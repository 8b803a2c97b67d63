// The small pieces that a task's components share.

import type { ComponentChildren, ComponentProps, VNode } from "preact";
import { unbrokenFlags } from "../../cluster/flags.ts";
import { Button } from "../../ui/button.tsx";
import { copyText } from "../../ui/clipboard.ts";
import { say } from "../../ui/notice.ts";
import { isName, many, t } from "../../words.js";
import { pressed } from "../../workspace/text/prose.tsx";
import type { Text } from "../../workspace/text/sentences.ts";
import styles from "./parts.module.css";

export const pointsLabel = (points: number): string => many("{n} point", "{n} points", points);

/** Unlike a disabled button, a blocked one keeps the focus. */
export function TaskButton({
  isBlocked,
  onClick,
  ...props
}: ComponentProps<typeof Button> & { isBlocked?: boolean }): VNode {
  return <Button {...props} isLarge aria-disabled={isBlocked || undefined} onClick={isBlocked ? undefined : onClick} />;
}

export function Note({ children }: { children: ComponentChildren }): VNode {
  return <p class={styles.note}>{children}</p>;
}

async function copy({ currentTarget }: Event): Promise<void> {
  const code = currentTarget as HTMLElement;
  if (await copyText(code)) say(t("Copied: {text}", { text: code.textContent }));
}

function copyByKey(event: KeyboardEvent): void {
  if (event.key !== "Enter" && event.key !== " ") return;
  event.preventDefault();
  copy(event);
}

/** Text whose names and commands can be copied. They aren't real buttons, because those can't wrap across lines. */
export function CopyableText({ text }: { text: Text }): ComponentChildren {
  return text.map((piece) =>
    piece[0] === "code" ? (
      <code
        class={styles.copyable}
        data-whole={isName(piece[1]) || undefined}
        role="button"
        tabIndex={0}
        title={t("Copy")}
        onClick={copy}
        onKeyDown={copyByKey}
      >
        {unbrokenFlags(piece[1])}
      </code>
    ) : (
      pressed([piece])
    ),
  );
}
