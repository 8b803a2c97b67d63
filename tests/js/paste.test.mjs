// What a paste costs the terminal, counted in steps instead of time.

import assert from "node:assert/strict";
import { test } from "node:test";
import { openLesson } from "./lesson-page.mjs";

const numbered = (count, prefix) => Array.from({ length: count }, (_, n) => `${prefix}${n}\n`).join("");

/** Count the items that go through arrays' and sets' loops, until the returned function is called. */
function countVisits() {
  let visits = 0;
  const arrayLoops = ["filter", "map", "some"].map((name) => [name, Array.prototype[name]]);
  for (const [name, loop] of arrayLoops) {
    Array.prototype[name] = function (visit) {
      return loop.call(this, (...item) => ((visits += 1), visit(...item)));
    };
  }
  const values = Set.prototype[Symbol.iterator];
  Set.prototype[Symbol.iterator] = function* () {
    for (const each of values.call(this)) yield ((visits += 1), each);
  };
  return () => {
    Object.assign(Array.prototype, Object.fromEntries(arrayLoops));
    Set.prototype[Symbol.iterator] = values;
    return visits;
  };
}

async function openTerminal(context) {
  const page = await openLesson(context, { delayMs: () => 0 });
  await page.wait(3_000);
  const { screen } = page.terminal;
  const draws = context.mock.method(screen, "update").mock;
  async function paste(text) {
    draws.resetCalls();
    page.server.lines = [];
    const stop = countVisits();
    page.type(text);
    await page.settle();
    return { visits: stop(), draws: draws.callCount(), sent: page.server.lines };
  }
  return { paste, screen };
}

for (const [name, start, end] of [
  ["here-document", "cat <<EOF", "EOF"],
  ["quote", "echo '", "'"],
]) {
  test(`a long ${name} is sent whole, and takes no more draws than a short one`, async (context) => {
    const { paste, screen } = await openTerminal(context);
    const command = (count) => `${start}\n# kept\n\n${numbered(count, "  key: ")}${end}`;

    const [short, long] = [await paste(`${command(10)}\n`), await paste(`${command(1_000)}\n`)];

    assert.deepEqual(long.sent, [start, command(1_000)]);
    assert.ok(long.draws <= short.draws, `${long.draws} draws`);
    assert.deepEqual(screen.lines.slice(-2), [">   key: 999", `> ${end}`]);
  });

  test(`a ${name} that is ten times the limit is refused before any of it is shown or sent`, async (context) => {
    const { paste, screen } = await openTerminal(context);

    const { sent } = await paste(`${start}\n${numbered(15_000, "  key: ")}${end}\necho later\n`);

    assert.deepEqual(sent, [start]);
    assert.match(screen.lines.slice(-3).join("\n"), /^\$ .*\nmessage too large.*\nThe lines after it didn’t run either/);
    assert.deepEqual((await paste("echo next\n")).sent, ["echo next"]);
  });
}

for (const prefix of ["echo ", "# note "]) {
  test(`four times as many lines like "${prefix}1" take about four times the work`, async (context) => {
    const { paste } = await openTerminal(context);

    const [few, many] = [await paste(numbered(250, prefix)), await paste(numbered(1_000, prefix))];

    assert.ok(many.visits < 5 * few.visits, `${few.visits} and then ${many.visits} visits`);
    assert.deepEqual(many.sent, prefix === "echo " ? numbered(1_000, prefix).trim().split("\n") : []);
  });
}
