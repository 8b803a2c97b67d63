// Lets Python tests call the coach with real engine output. The first line of input is the catalog of the engine's
// sentences, and each line after that is a call. Both are JSON.

import { createInterface } from "node:readline";

const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
globalThis.translations = JSON.parse((await lines.next()).value);

const load = (name) => import(`../../static/js/pages/lesson/coach/${name}.ts`);
const [{ advise, lookupFor }, { completes }, { isDone, stepWords }, { chooseMessage }] = await Promise.all(["advice", "completion", "hints", "message"].map(load));

const FUNCTIONS = {
  lookupFor,
  completes,
  isDone,
  stepWords,
  chooseMessage: (attempts, screen, tables) => chooseMessage(attempts, { ...screen, table: (name) => tables[name] ?? {} }),
  advise: (attempts, situation, tables, known) => advise(attempts, { ...situation, table: (name) => tables[name] ?? {} }, known),
};

for await (const line of lines) {
  const [name, ...args] = JSON.parse(line);
  process.stdout.write(`${JSON.stringify(FUNCTIONS[name](...args) ?? null)}\n`);
}
