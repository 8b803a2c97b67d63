// Calls between apps: the rows of the `call` table, in words.

import { RATE_MIN, number, t } from "../words.js";
import { causeWord } from "./causes.js";

/** Return the requests per second of some routes, clients or calls, how many of them fail, and the most common cause. */
export function sumFlows(flows) {
  const sum = (rates) => rates.reduce((total, rate) => total + rate, 0) / 1000;
  const failures = flows.flatMap((flow) => Object.entries(flow.failed)).sort((a, b) => b[1] - a[1]);
  const blocker = flows.find((flow) => flow.cause)?.cause;
  const failing = sum(failures.map(([, rate]) => rate));
  // A call that can't succeed is broken even while nobody makes it.
  return { rps: sum(flows.map((flow) => flow.rps)), failing, isFailing: failing >= RATE_MIN || Boolean(blocker), cause: blocker ?? failures[0]?.[0] };
}

export const failureWords = ({ failing }) => (failing >= RATE_MIN ? t("{n}/s failing", { n: number(failing) }) : t("Calls fail"));

/** Return whether a call fails, and its rate or the reason. */
export function callStatus(call, namesCause = true) {
  const flow = sumFlows([call]);
  if (!flow.isFailing) return { isFailing: false, text: flow.rps >= RATE_MIN ? t("{n}/s", { n: number(flow.rps) }) : "" };
  const parts = [(flow.failing >= RATE_MIN || !namesCause) && failureWords(flow), namesCause && causeWord(flow.cause)];
  return { isFailing: true, text: parts.filter(Boolean).join(": ") };
}
