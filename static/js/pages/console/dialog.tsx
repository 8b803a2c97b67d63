// The frame of the console's dialogs. One stays open until its action has been applied, and shows why if it's refused.

import { useSignal } from "@preact/signals";
import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { Button } from "../../ui/button.tsx";
import { t } from "../../words.js";
import type { DeskProps } from "./desk.ts";
import styles from "./dialog.module.css";

interface Props extends DeskProps {
  title: string;
  /** The main button's label. */
  confirm?: string;
  /** `choice` is the value of the `Option` that was pressed, if any. Return whether to close. */
  onSubmit?(form: FormData, choice: string): Promise<boolean> | boolean;
  children?: ComponentChildren;
}

export function Dialog({ desk, title, confirm, onSubmit, children }: Props): VNode {
  const dialog = useRef<HTMLDialogElement>(null);
  const isSending = useSignal(false);
  useLayoutEffect(() => dialog.current!.showModal(), []);

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (isSending.value) return;
    isSending.value = true;
    if (await onSubmit?.(new FormData(event.target as HTMLFormElement), event.submitter?.getAttribute("value") ?? ""))
      dialog.current?.close();
    isSending.value = false;
  }

  return (
    <dialog
      ref={dialog}
      id="dialog"
      class={styles.dialog}
      aria-labelledby="dialog-title"
      onClose={() => (desk.dialog = null)}
    >
      <form onSubmit={submit}>
        {/* Enter presses a form's first submit button, which mustn't be an option. */}
        <input type="submit" hidden />
        <h2 id="dialog-title">{title}</h2>
        {children}
        {desk.room.error && (
          <p class="refusal" data-announce>
            {desk.room.error}
          </p>
        )}
        <footer>
          {confirm && (
            <Button id="confirm" type="submit" look="filled" aria-disabled={isSending.value || undefined}>
              {isSending.value ? t("Sending…") : confirm}
            </Button>
          )}
          <Button look="plain" onClick={() => dialog.current!.close()}>
            {confirm ? t("Cancel") : t("Close")}
          </Button>
        </footer>
      </form>
    </dialog>
  );
}

interface OptionProps {
  value: string | number;
  autofocus?: boolean;
  children: ComponentChildren;
}

/** A button that submits its dialog in one click. */
export const Option = ({ value, ...props }: OptionProps): VNode => (
  <Button type="submit" formNoValidate value={String(value)} {...props} />
);
