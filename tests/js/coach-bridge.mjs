// Lets Python tests call the coach with real engine output. Each line of input is a call, as JSON.

import { createInterface } from "node:readline";

import { advise, lookupFor } from "../../static/js/pages/lesson/coach/advice.ts";
import { completes } from "../../static/js/pages/lesson/coach/completion.ts";
import { isDone, stepWords } from "../../static/js/pages/lesson/coach/hints.ts";
import { chooseMessage } from "../../static/js/pages/lesson/coach/message.ts";

const FUNCTIONS = {
  lookupFor,
  completes,
  isDone,
  stepWords,
  chooseMessage: (attempts, screen, tables) => chooseMessage(attempts, { ...screen, table: (name) => tables[name] ?? {} }),
  advise: (attempts, situation, tables, known) => advise(attempts, { ...situation, table: (name) => tables[name] ?? {} }, known),
};

for await (const line of createInterface({ input: process.stdin })) {
  const [name, ...args] = JSON.parse(line);
  process.stdout.write(`${JSON.stringify(FUNCTIONS[name](...args) ?? null)}\n`);
}
