// The dialogs that send a fault or a hint to some of the class.

import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import { Field } from "../../ui/field.tsx";
import { because, t } from "../../words.js";
import type { DeskProps } from "./desk.ts";
import { Dialog } from "./dialog.tsx";

interface ParsedLine {
  orders?: { node?: string; a?: string; b?: string }[];
  waits?: unknown;
  stderr?: string;
}

const recipientsOf = (form: FormData) =>
  form.get("to") === "some" ? form.getAll("member").map(Number) : form.get("to");

function Recipients({ desk, needsLab = false }: DeskProps & { needsLab?: boolean }): VNode {
  const chosen = desk.dialog?.student;
  const [to, setTo] = useState(chosen ? "some" : "all");
  const students = [...desk.room.students.values()].filter(({ lab }) => lab || !needsLab);
  const radio = (value: string, label: string) => (
    <label>
      <input type="radio" name="to" value={value} checked={to === value} onChange={() => setTo(value)} /> {label}
    </label>
  );
  return (
    <>
      <fieldset>
        <legend>{t("Send to")}</legend>
        {radio("all", t("Everyone"))}
        {students.length > 0 && radio("some", t("Selected students"))}
      </fieldset>
      {to === "some" && (
        <fieldset aria-label={t("Selected students")}>
          {students.map(({ id, name }) => (
            <label key={id}>
              <input type="checkbox" name="member" value={id} defaultChecked={id === chosen} /> {name}
            </label>
          ))}
        </fieldset>
      )}
    </>
  );
}

export function HintDialog({ desk }: DeskProps): VNode {
  return (
    <Dialog
      desk={desk}
      title={t("Send a hint")}
      confirm={t("Send")}
      onSubmit={(form) => desk.room.act("hint", { text: form.get("text"), to: recipientsOf(form) })}
    >
      <Field label={t("Hint (stays on screen until the student dismisses it)")}>
        <textarea name="text" required maxLength={300} rows={3} />
      </Field>
      <Recipients desk={desk} />
    </Dialog>
  );
}

export function FaultDialog({ desk }: DeskProps): VNode {
  const { room } = desk;
  const { lab } = desk.shared!.session;
  const machines = lab.store.live.machine ?? {};
  // Students' labs may have other machines by now, so they get a refused line on the second try.
  const refusedLine = useRef("");

  async function inject(form: FormData): Promise<boolean> {
    const [line, to] = [String(form.get("line")), recipientsOf(form)];
    const {
      orders = [],
      waits,
      stderr,
    } = await lab.ask<ParsedLine>({ ask: "line", line }).catch((): ParsedLine => ({}));
    const node = orders
      .flatMap((order) => [order.node, order.a, order.b])
      .find((name) => name && !name.includes("/") && !(name in machines));
    const problem = (!waits && stderr?.trim()) || (node && because({ key: "machine-unknown", params: { node } }));
    if (!problem || refusedLine.current === line) return room.act("fault", { line, to });
    refusedLine.current = line;
    room.showError(`${problem} ${t("To run it in the students’ labs anyway, submit it again.")}`);
    return false;
  }

  return (
    <Dialog desk={desk} title={t("Break students’ labs")} confirm={t("Run it")} onSubmit={inject}>
      <Field label={t("Fault or command to run")}>
        <input name="line" required autocomplete="off" maxLength={200} list="faults" placeholder="power-off worker-3" />
      </Field>
      <datalist id="faults">
        {Object.entries(machines).map(([name, { power, cut }]) => (
          <>
            {power === "off" ? (
              <option value={`power-on ${name}`} label={t("Power on {name}", { name })} />
            ) : (
              <option value={`power-off ${name}`} label={t("Power off {name}", { name })} />
            )}
            {cut ? (
              <option value={`heal ${name}`} label={t("Reconnect {name}", { name })} />
            ) : (
              <option value={`cut ${name}`} label={t("Disconnect {name}", { name })} />
            )}
          </>
        ))}
      </datalist>
      <Recipients desk={desk} needsLab />
    </Dialog>
  );
}
