// Names a line by the button that runs it, for learners who never typed it.

import { t } from "../../words.js";
import { FACTS } from "../../workspace/inspector/card-facts.tsx";
import { cardOf } from "./cards.ts";
import { COMMANDS, type Part, partName } from "./night/parts.ts";

const KINDS = ["Deployment", "Ingress", "Node", "Pod", "Service", "StatefulSet"];
const LISTING = /^kubectl get (\w+)(?: -o wide| --show-labels)*$/;

/** Return the value that one of a card's choices set. */
function describeChoice(line: string): string | undefined {
  const selector = /^kubectl set selector \w+\/.* (\S+=\S+)$/.exec(line)?.[1];
  const port = /^kubectl patch \w+\/.*"port":\d+,"targetPort":(\d+)\}\]\}\}'$/.exec(line)?.[1];
  const revision = /^kubectl rollout undo .* --to-revision=(\d+)$/.exec(line)?.[1];
  if (selector) return `${FACTS.selector().name} → ${selector}`;
  return port ? `${FACTS.targetPort().name} → ${port}` : revision && t("Roll back to revision {n}", { n: revision });
}

/** Return nothing for a line that neither the picture nor a card runs. */
export function buttonWords(line: string): string | undefined {
  const part = (Object.keys(COMMANDS) as Part[]).find(
    (each) => COMMANDS[each] === line || LISTING.exec(line)?.[1] === each,
  );
  if (part) return t("List: {name}", { name: partName(part) });
  const route = /^curl -m 5 -i (\S+)$/.exec(line)?.[1];
  if (route) return `${t("Customers")}: ${route}`;
  if (/^kubectl get .*custom-columns=OWNER:.*,REVISION:/.test(line)) return t("List: {name}", { name: t("Revisions") });

  const [, word = "node", name] = /^(?:kubectl \w+ (?:\w+ )??(\w+)[/ ](?!\w+\/)|ssh |power-on )(\S+)/.exec(line) ?? [];
  const kind = KINDS.find((each) => each.toLowerCase() === word);
  if (!kind || !name) return undefined;
  const key = kind === "Node" ? name : `${/ -n (\S+)/.exec(line)?.[1] ?? "default"}/${name}`;
  const { subtitle, lines, facts, actions } = cardOf({ kind, key }, () => [], []);
  const object = `${subtitle} ${name}`;
  if (lines.includes(line)) return t("Look at {object}", { object });
  const label =
    facts.find((each) => each.line === line)?.name ??
    actions.find((each) => each.line === line)?.label ??
    describeChoice(line);
  return label && `${object}: ${label}`;
}
