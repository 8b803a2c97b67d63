// What the lab guesses about an app that it doesn't know. Confirming or correcting a guess annotates the workload.

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { splitKey } from "../../../state/commands.js";
import { because, t } from "../../../words.js";
import { ActionButton, Buttons, cli } from "../buttons.tsx";
import { type Target, useDetail, useInspector } from "../context.ts";
import { Form, TextField } from "../form.tsx";
import { Fold, Hint, Note } from "../parts.tsx";

interface Guesses {
  image: string;
  /** `value` is the annotation's, if there is one. */
  fields: { name: string; annotation: string; guess: string; value: string | null }[];
  hosts: string[];
}

const LABELS: Record<string, () => string> = {
  port: () => t("Ports that it listens on"),
  needs: () => t("Services that every request needs"),
  "startup-time": () => t("Startup time"),
  memory: () => t("Memory that it uses"),
  "requests-per-core": () => t("Requests per second per core"),
};

export function GuessesFold({ kind, id }: Target): VNode | null {
  const { store, explains, taught } = useInspector();
  const guesses = useDetail<{ facts: { guesses?: Guesses } }>().facts?.guesses;
  if (!guesses) return null;
  const [ns, name]: string[] = splitKey(id);
  const doubts = (explains && store.table("guess")[`${ns}/${kind}/${name}`]?.doubts) || [];
  const isGuessing = guesses.fields.some(({ guess, value }) => guess && value === null);
  return (
    <Fold
      name="guesses"
      title={t("How this app behaves")}
      aside={isGuessing ? t("Guessed") : t("Confirmed")}
      isUrgent={!taught && (isGuessing || doubts.length > 0)}
    >
      {doubts.map((reason) => (
        <Note level="warn">{because(reason).replaceAll("`", "")}</Note>
      ))}
      <Hint>
        {t("The lab can’t run {image}, so it guesses. Confirm or correct these values, and the app will follow them.", {
          image: guesses.image,
        })}
      </Hint>
      {/* The drafts are dropped when the annotations change. */}
      <GuessesForm key={guesses.fields.map(({ value }) => value).join()} kind={kind} id={id} guesses={guesses} />
    </Fold>
  );
}

function GuessesForm({ kind, id, guesses: { fields, hosts } }: Target & { guesses: Guesses }): VNode {
  const { store } = useInspector();
  const [drafts, setDrafts] = useState<Record<string, string>>({});
  const [ns, name]: string[] = splitKey(id);
  const rows = fields.map((field) => ({ ...field, text: drafts[field.name] ?? field.value ?? field.guess }));
  const changes = rows
    .filter(({ text, value }) => text.trim() !== (value ?? ""))
    .map(({ annotation, text }) => (text.trim() ? `${annotation}=${text.trim()}` : `${annotation}-`));
  const flags = ["--overwrite", ...(ns === "default" ? [] : ["-n", ns])];
  const action = cli("kubectl", "annotate", `${kind.toLowerCase()}/${name}`, ...changes, ...flags);
  const hints: Record<string, string> = {
    needs: [t("Variables, hosts or none."), ...(hosts.length ? [`→ ${hosts.join(", ")}`] : [])].join(" "),
  };
  // Enter in a field clicks the button, which sends the command.
  return (
    <Form>
      {rows.map((row) => (
        <TextField
          key={row.name}
          name={`guess-${row.name}`}
          label={row.value === null ? t("{name} (a guess)", { name: LABELS[row.name]() }) : LABELS[row.name]()}
          value={row.text}
          placeholder={row.guess || t("Any port")}
          readOnly={store.isLocked || store.isTerminalOnly}
          hint={hints[row.name]}
          onEdit={(text) => setDrafts({ ...drafts, [row.name]: text })}
        />
      ))}
      <Buttons>
        <ActionButton
          type="submit"
          place={`guesses ${kind} ${id}`}
          label={t("Confirm as annotations")}
          disabled={!changes.length}
          {...action}
        />
      </Buttons>
    </Form>
  );
}
