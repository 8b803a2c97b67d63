// What a lesson can show beside the Ingress instead of its Services.

import type { VNode } from "preact";
import { t } from "../../words.js";
import { Glyph } from "../figures/kit/glyph.tsx";
import { nameOf, useView } from "../figures/kit/view.ts";
import type { Rule } from "./ingress-model.ts";
import { Board } from "./kit/art.tsx";

export const byHost = (rules: Rule[]): Rule[][] =>
  [...new Set(rules.map(({ host }) => host))].map((host) => rules.filter((rule) => rule.host === host));

/** A certificate and its key on the learner's computer, and the Secret that the controller reads them from. */
export function Certificate({ name, secret }: { name: string; secret?: string }): VNode {
  const { store } = useView();
  const files = [
    [`${name}.crt`, t("certificate")],
    [`${name}.key`, t("private key")],
  ].filter(([file]) => store.table("file")[file]);
  return (
    <>
      <Board names={["secret"]} isVacant={!secret}>
        <b>
          <Glyph name="locked" /> Secret
        </b>
        <code>{nameOf(secret ?? "")}</code>
      </Board>
      <Board names={["files"]}>
        <b>
          <Glyph name="laptop" /> {t("Your computer")}
        </b>
        {files.map(([file, meaning]) => (
          <span key={file}>
            <code>{file}</code> {meaning}
          </span>
        ))}
      </Board>
    </>
  );
}

/** The rules, written the way that someone would configure nginx by hand. */
export function NginxConfig({ rules }: { rules: Rule[] }): VNode {
  const lines = byHost(rules).flatMap((own) => [
    "server {",
    `  server_name ${own[0].host || "_"};`,
    ...own.map(
      (rule) =>
        `  location ${rule.path_type === "Exact" ? "= " : ""}${rule.path} { proxy_pass http://${rule.service}; }`,
    ),
    "}",
  ]);
  return (
    <Board names={["nginx"]}>
      <b>
        <Glyph name="file" /> nginx.conf
      </b>
      <pre>{lines.join("\n")}</pre>
    </Board>
  );
}
