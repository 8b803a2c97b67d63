import assert from "node:assert/strict";
import { test } from "node:test";

import { fileRows, fitCode, statusTokens, terminalRows, yamlTokens } from "../../static/js/classroom/model/code-rows.ts";
import { isShowingLab, screenOf } from "../../static/js/classroom/model/screen.ts";
import { CueOutput } from "../../static/js/classroom/cue-output.ts";

const { Task } = await import("../../static/js/classroom/parts/board-text.tsx");
const { Poster } = await import("../../static/js/classroom/parts/poster.tsx");
const { ClassProgress } = await import("../../static/js/classroom/parts/progress.tsx");
const { newGoal } = await import("../../static/js/workspace/checks/picks.ts");
const { labelOf, placeLabel, standIns } = await import("../../static/js/classroom/model/pointer.ts");

const WIDE_PODS = `NAME                    READY   STATUS    RESTARTS      AGE   IP           NODE       NOMINATED NODE   READINESS GATES
cart-6b7f9c5d84-x2k9p   1/1     Running   0             12m   10.244.1.4   worker-1   <none>           <none>
pay-5d8c7b6f49-m4q7z    1/1     Running   2 (40s ago)   12m   10.244.3.2   worker-3   <none>           <none>
`;
const numbered = (count, prefix = "line") => Array.from({ length: count }, (_, i) => `${prefix} ${i + 1}`).join("\n");
const command = (line, output = "") => ({ line, output, failed: false });
const terminal = (commands, more = {}) => ({ kind: "terminal", commands, typing: "", mark: "", ...more });
const texts = ({ rows }) => rows.map(({ text }) => text);
const storeOf = (tables) => ({ table: (name) => tables[name] ?? {}, now: () => 0, settings: {} });

const MIRROR = { view: "", selection: null, highlight: null, panel: "", terminal: [], typing: "", editor: null, browser: null };
const FILE = { name: "cart.yaml", text: "image: cart:1.5\n", lines: [1] };
const stateWith = (cue) => ({ started: true, lesson: "a-lesson", picture: { view: "nodes", figures: ["deployment cart"] }, cue: { mark: "", ...cue } });

test("the cue decides until the instructor chooses something else", () => {
  const state = stateWith({ display: FILE, highlight: { kind: "Node", key: "cp-1" } });
  const highlight = { kind: "Node", key: "cp-2" };

  const cued = screenOf(state, MIRROR, null);
  const led = screenOf(state, { ...MIRROR, view: "apps", highlight, panel: "browser", browser: { url: "http://shop.local/", n: 1 } }, null);

  assert.deepEqual([cued.picture.figures, cued.highlight.key, cued.document.name], [["deployment cart"], "cp-1", "cart.yaml"]);
  assert.deepEqual([led.picture.view, led.picture.figures, led.highlight, led.document.kind], ["apps", [], highlight, "browser"]);
});

test("Why? is about the selection or a story entry, and waits while the class votes", () => {
  const selection = { kind: "Node", key: "cp-2" };
  const subject = (why, question) => screenOf({ ...stateWith({}), question }, { ...MIRROR, selection, why }, null).why;

  assert.deepEqual([subject("selection"), subject("7"), subject("7", { stage: "asking" })], [selection, { entry: 7 }, null]);
});

test("a cue's file or page stays on the screen beside its commands' output", () => {
  const mirror = { ...MIRROR, panel: "terminal", terminal: [command("kubectl apply -f cart.yaml", "configured")] };
  const screens = [{ display: FILE }, { url: "http://shop.local/cart" }].map((cue) => screenOf(stateWith(cue), mirror, null));

  assert.deepEqual(screens.map(({ document }) => document.name ?? document.url), ["cart.yaml", "http://shop.local/cart"]);
  for (const screen of screens) assert.deepEqual(screen.terminal.commands, mirror.terminal);
});

test("an open terminal takes no room until something is typed", () => {
  const shown = (typing) => screenOf(stateWith({}), { ...MIRROR, panel: "terminal", typing }, null).terminal?.typing;

  assert.deepEqual(["", "k"].map(shown), [undefined, "k"]);
});

test("the picture keeps its own sentence to itself while the class votes or has other text to read", () => {
  const show = { en: [[["text", "Pods come and go."]]] };
  const asked = (stage) => screenOf({ ...stateWith({}), question: { stage } }, MIRROR, null).hasHeadline;

  assert.deepEqual(["asking", "closed", "talking", "shown", "decided"].map(asked), [true, true, true, false, false]);
  assert.deepEqual([{ show }, {}].map((cue) => screenOf(stateWith(cue), MIRROR, null).hasHeadline), [true, false]);
});

test("a cue's text gives way to another close-up than the cue's own", () => {
  const state = stateWith({ show: { en: [[["text", "A pod has one address."]]] }, close_up: { kind: "Pod", key: "pay" } });
  const topicWith = ([kind, key]) => screenOf(state, { ...MIRROR, close_up: { kind, key } }, null).topic;

  assert.deepEqual([["Pod", "pay"], ["", ""], ["Service", "pay"]].map(topicWith), ["text", "text", "lab"]);
});

test("going back to the shop isn't showing the class something", () => {
  assert.deepEqual(["Pod", ""].map((kind) => isShowingLab({ ...MIRROR, close_up: { kind, key: "" } })), [true, false]);
});

test("a cue's command is asked once for each lab, and not at all if the mirror has its output", async () => {
  const asked = [];
  const lab = (address) => ({ address, store: { loaded: true }, ask: async ({ line }) => ({ stdout: `answer ${asked.push(line)}` }) });
  const typed = new CueOutput(() => 0);
  const outputOf = async (address, started = true, mirror = MIRROR) => {
    typed.follow({ started, cue: { n: 3, terminal: "kubectl get pods" } }, lab(address), mirror);
    await new Promise((resolve) => setTimeout(resolve));
    return typed.command?.output;
  };

  assert.equal(await outputOf("/ws/1", false), undefined);
  assert.equal(await outputOf("/ws/1"), "answer 1");
  assert.equal(await outputOf("/ws/1"), "answer 1");
  assert.equal(await outputOf("/ws/2"), "answer 2");
  assert.equal(await outputOf("/ws/3", true, { terminal: [command("kubectl get pods")] }), undefined);
});

const textOf = (node) => (node?.props ? textOf(node.props.children) : Array.isArray(node) ? node.map(textOf).join("") : node || "");

test("the projector stops offering help once everyone has finished", () => {
  const after = (done) => textOf(Task({ state: { progress: { goal: "task", done, working: 2 - done, of: 2 } } }));

  assert.match(after(1), /Stuck/);
  assert.doesNotMatch(after(2), /Stuck/);
});

test("the projector says that all labs are paused instead of telling students to work", () => {
  assert.equal(textOf(Task({ state: { frozen: true } })), "All labs are paused");
});

test("only work with a goal has a progress bar", () => {
  const hasBar = (goal) => ClassProgress({ progress: { goal, done: 0, working: 1, of: 1 } }).props.children.some((child) => child?.type === "span");

  assert.deepEqual(["task", ""].map(hasBar), [true, false]);
});

test("a goal only starts with an app if the lab has no other", () => {
  const appOf = (names) => newGoal("ready", { apps: names.map((name) => ({ name, count: 1, paths: [] })), fields: [], routes: [], services: [], service_urls: [], suggested: [] }).app;

  assert.deepEqual([["pay"], ["pay", "web"]].map(appOf), ["pay", ""]);
});

test("a rehearsal has no join code", () => {
  const [real, rehearsed] = [false, true].map((rehearsal) => textOf(Poster({ state: { code: "ABCDEF", people: 0, rehearsal }, join: "" })));

  assert.match(real, /ABC DEF/);
  assert.doesNotMatch(rehearsed, /ABC/);
});

test("a table that's too wide loses its empty columns, keeps the node, and says what it lost", () => {
  const rows = texts(terminalRows(terminal([command("kubectl get pods -o wide", WIDE_PODS)]), { columns: 78, rows: 10 }));

  assert.deepEqual(rows.slice(1), [
    "NAME                   READY  STATUS   RESTARTS     AGE  IP          NODE",
    "cart-6b7f9c5d84-x2k9p  1/1    Running  0            12m  10.244.1.4  worker-1",
    "pay-5d8c7b6f49-m4q7z   1/1    Running  2 (40s ago)  12m  10.244.3.2  worker-3",
    "Not shown: NOMINATED NODE, READINESS GATES",
  ]);
});

const AUTOSCALERS = `NAME   REFERENCE         TARGETS                         MINPODS   MAXPODS   REPLICAS   AGE
cart   Deployment/cart   cpu: 12%/70%, memory: 75%/60%   4         10        8          2m
`;

test("an autoscaler's table keeps all of its columns on any projector, and its replicas in less room", () => {
  const panel = terminal([command("kubectl get hpa", AUTOSCALERS)]);
  const headings = (fit) => texts(fit)[1].split(/ +/);

  for (const width of [1_440, 1_920]) assert.equal(headings(fitCode(panel, { width, height: 400 })).length, 7);
  assert.deepEqual(headings(terminalRows(panel, { columns: 50, rows: 9 })), ["NAME", "TARGETS", "REPLICAS"]);
});

test("each of two tables in one output keeps its values under its headings", () => {
  const output = `${AUTOSCALERS}NAME                    CPU(cores)   MEMORY(bytes)\ncart-6b7f9c5d84-x2k9p   120m         96Mi`;

  const rows = texts(terminalRows(terminal([command("get; top", output)]), { columns: 70, rows: 9 }));

  assert.equal(rows[2].indexOf("8"), rows[1].indexOf("REPLICAS"));
  assert.equal(rows[4].indexOf("96Mi"), rows[3].indexOf("MEMORY"));
});

test("long output keeps its start and its end, or else its marked line", () => {
  const shown = (mark) => texts(terminalRows(terminal([command("describe", numbered(60))], { mark }), { columns: 40, rows: 7 }));

  assert.deepEqual(shown(""), ["$ describe", "line 1", "line 2", "⋯ 55 lines not shown", "line 58", "line 59", "line 60"]);
  assert.ok(shown("line 30").includes("line 30"));
});

test("a terminal has only the rows that it needs, and what's being typed comes last", () => {
  const rowsOf = (commands, typing) => fitCode(terminal(commands, { typing }), { width: 1_920, height: 600 }).rows.map(({ text, isOld }) => [text, Boolean(isOld)]);

  assert.deepEqual(rowsOf([command("one")], ""), [["$ one", false]]);
  assert.deepEqual(rowsOf([command("one", "ok"), command("two"), command("three", "ok")], "kubectl g"), [["$ two", true], ["$ three", false], ["ok", false], ["$ kubectl g", false]]);
});

test("a table never wraps, and keeps each pod's status and node longest", () => {
  const rows = texts(terminalRows(terminal([command("get", WIDE_PODS)]), { columns: 40, rows: 10 }));

  assert.deepEqual(rows.slice(1, 3), ["NAME          READY  STATUS   NODE", "cart-…-x2k9p  1/1    Running  worker-1"]);
});

test("a pod whose name is shortened can still be marked", () => {
  const { rows } = terminalRows(terminal([command("get", WIDE_PODS)], { mark: "pay-5d8c7b6f49" }), { columns: 40, rows: 10 });

  assert.match(rows.find((row) => row.isMarked).text, /^pay-…-m4q7z/);
});

test("statuses have colors, and a condition's name doesn't", () => {
  const tones = (text) => statusTokens({ text }).filter(([tone]) => tone);

  assert.deepEqual(tones("worker-3  NotReady,SchedulingDisabled"), [["error", "NotReady"], ["warning", "SchedulingDisabled"]]);
  assert.deepEqual(tones("  Ready    False"), []);
});

test("an earlier table makes way for a new one, except on a screen that scrolls", () => {
  const panel = terminal([command("one", numbered(8)), command("two", numbered(8))]);

  assert.deepEqual([30, Infinity].map((rows) => texts(terminalRows(panel, { columns: 40, rows }))[0]), ["$ two", "$ one"]);
});

test("a pod's description gives up its IDs and volumes before its variables", () => {
  const variable = "      BANNER:  <set to the key 'BANNER' of config map 'sale'>";
  const output = `Name:  mail\nContainers:\n  mail:\n    Container ID:  ${"f".repeat(76)}\n    Environment:\n${variable}\nVolumes:\n${numbered(30, "  volume")}\nEvents:  <none>`;

  const rows = texts(terminalRows(terminal([command("describe", output)]), { columns: 70, rows: 10 }));

  assert.deepEqual(rows.slice(1), ["Name:  mail", "Containers:", "  mail:", "    Environment:", variable, "Events:  <none>", "Some fields not shown"]);
});

test("a pod's description gives up its mounts first", () => {
  const output = `Name:  mail\nPriority:  0\nContainers:\n  mail:\n    Mounts:\n${numbered(9, "      /mount")}\nEvents:  <none>`;

  const rows = texts(terminalRows(terminal([command("describe", output)]), { columns: 70, rows: 10 }));

  assert.deepEqual(rows.slice(1), ["Name:  mail", "Priority:  0", "Containers:", "  mail:", "Events:  <none>", "Some fields not shown"]);
});

test("a Deployment's description keeps its replicas, image and conditions", () => {
  const output = `Name:  web\nAnnotations:\n${numbered(9, "  note")}\nReplicas:  6 desired\nPod Template:\n  Containers:\n   web:\n    Image:  web:1.5\n    Environment:  <none>\nConditions:\n  Progressing  False  Stuck\nEvents:\n${numbered(30, "  event")}`;

  const shown = texts(terminalRows(terminal([command("describe", output)]), { columns: 50, rows: 16 })).join("\n");

  assert.match(shown, /6 desired.*web:1.5.*Progressing {2}False/s);
  assert.doesNotMatch(shown, /<none>|note/);
});

test("a node's description keeps its taints, conditions and requests", () => {
  const times = "Mon, 24 Nov 2025 00:00:00 +0000   ".repeat(2);
  const output = `Name:  worker-1\nLabels:\n${numbered(9, "  label")}\nTaints:  gpu\nConditions:\n  Ready  True  ${times}KubeletReady\nSystem Info:\n${numbered(9, "  id")}\nAllocated resources:\n  cpu  1 (50%)\nEvents:\n${numbered(30, "  event")}`;

  const shown = texts(terminalRows(terminal([command("describe", output)]), { columns: 50, rows: 16 })).join("\n");

  assert.match(shown, /gpu.*Ready {2}True {2}KubeletReady.*50%.*Events:/s);
});

test("every row of a Warning event is colored", () => {
  const output = "  Normal   Pulling  5s  kubelet  Pulling\n  Warning  Failed   4s  kubelet  Failed to pull the image";

  const { rows } = terminalRows(terminal([command("describe", output)]), { columns: 44, rows: 10 });

  assert.deepEqual(rows.slice(1).map((row) => statusTokens(row)[0][0]), ["", "warning", "warning"]);
});

test("a command's font is small enough to keep its words whole", () => {
  const flag = "--sort-by=.metadata.creationTimestamp";

  assert.ok(texts(fitCode(terminal([command(`kubectl get pods -l app=web ${flag}`)]), { width: 780, height: 600 })).some((text) => text.includes(flag)));
});

test("a description of several pods shows one of them, with its containers' states", () => {
  const describe = (name, state, event) =>
    `Name:  ${name}\n${numbered(20)}\nContainers:\n  cart:\n${numbered(9, "    field")}\n    State:  ${state}\n${numbered(20)}\nEvents:\n  ${event}\n\n`;
  const output = describe("healthy", "Running", "Normal  Started") + describe("broken", "Waiting", "Warning  Failed") + describe("other", "Running", "Normal  Started");

  const shown = texts(terminalRows(terminal([command("describe", output)]), { columns: 50, rows: 16 })).join("\n");

  assert.match(shown, /Name: {2}broken.*cart:.*State: {2}Waiting.*Warning {2}Failed\nOther objects not shown/s);
  assert.doesNotMatch(shown, /healthy|Running|Started/);
});

test("event messages stay whole, in their column or on the next row", () => {
  const message = 'Back-off pulling image "shop.lcoal/web:1.5"';
  const described = command("kubectl describe pod web-75f96fc4fc-md4v8 | tail -n 3", `  Normal   BackOff  4m30s (x7 over 14m)  kubelet  ${message}\n`.repeat(3));
  const listed = command("get", `REASON    MESSAGE\nBackOff   ${message}`);

  assert.equal(texts(fitCode(terminal([described]), { width: 780, height: 470 })).filter((text) => text.trim() === message).length, 3);
  assert.deepEqual(texts(terminalRows(terminal([listed]), { columns: 45, rows: 9 })).slice(2, 4), ["BackOff  Back-off pulling image", '         "shop.lcoal/web:1.5"']);
});

test("a list of events that the mirror shortened is still a table, and shows the latest ones", () => {
  const output = `REASON   MESSAGE\n${numbered(20, "Pulled   image")}\n… (some lines are not shown) …\nFailed   the latest`;

  const rows = texts(terminalRows(terminal([command("get", output)]), { columns: 45, rows: 9 }));

  assert.deepEqual([rows[1], rows.at(-1)], ["REASON  MESSAGE", "Failed  the latest"]);
});

test("no text ever needs more rows or columns than there are", () => {
  const outputs = [WIDE_PODS, numbered(200), "x".repeat(3_000), `${"가".repeat(90)}\n\tend`, ""];
  const cells = (text) => text.length + (text.match(/가/g)?.length ?? 0);
  for (const room of [{ columns: 40, rows: 8 }, { columns: 96, rows: 14 }, { columns: 78, rows: 29 }]) {
    for (const output of outputs) {
      const fits = [terminalRows(terminal([command("a", output), command("b", output)], { typing: output }), room), fileRows({ text: output, lines: [2, 150] }, room)];
      for (const { rows } of fits) assert.ok(rows.length <= room.rows && rows.every(({ text }) => cells(text) <= room.columns), JSON.stringify(rows));
    }
  }
});

test("a long file shows every marked line, with its number", () => {
  const { rows } = fileRows({ text: numbered(80), lines: [5, 70] }, { columns: 40, rows: 9 });

  assert.deepEqual(rows.map((row) => row.number ?? row.kind), ["note", 4, 5, 6, "note", 69, 70, 71, "note"]);
  assert.deepEqual(rows.filter((row) => row.isMarked).map((row) => row.number), [5, 70]);
});

test("a wrapped line of YAML keeps its colors and stays indented", () => {
  const { rows } = fileRows({ text: "  - image: a.io/web:1.5#x # the newest\n    replicas: 3", lines: [] }, { columns: 30, rows: 9 });

  assert.deepEqual(rows.map(yamlTokens), [
    [["plain", "  - "], ["key", "image"], ["plain", ":"], ["value", " a.io/web:1.5#x"]],
    [["plain", "      "], ["comment", "# the newest"]],
    [["plain", "    "], ["key", "replicas"], ["plain", ":"], ["literal", " 3"]],
  ]);
});

test("a pod's label starts after its node's name", () => {
  const name = { x: 380, y: 200, width: 200, height: 70 };

  const { x, along } = placeLabel({ x: 470, y: 255, width: 190, height: 110 }, { width: 1_360, em: 30 }, [name]);

  assert.ok(along === 0 && x > 560 && x < 660);
});

test("short output is large, long output stops shrinking at the minimum, and typing changes neither", () => {
  const sizeOf = (output, typing) => fitCode(terminal([command("kubectl", output)], { typing }), { width: 1_180, height: 996 }).size;

  assert.deepEqual([sizeOf("ok", ""), sizeOf(numbered(300), "")], [32, 24]);
  assert.equal(sizeOf(numbered(7), "x".repeat(200)), sizeOf(numbered(7), ""));
});

const POD = {
  ns: "default", node: "worker-2", owner: "ReplicaSet/web-5d", workload: "default/Deployment/web", services: [],
};

test("an object that isn't drawn is pointed at through its owners or its pods", () => {
  const store = storeOf({ pod: { "default/web-5d-abcde": POD } });
  const keys = (kind, key) => standIns(store, { kind, key }).flat().map((each) => `${each.kind} ${each.key}`);

  assert.deepEqual(keys("Pod", "default/web-5d-abcde"), ["Pod default/web-5d-abcde", "ReplicaSet default/web-5d", "Deployment default/web", "Node worker-2"]);
  assert.deepEqual(keys("Deployment", "default/web"), ["Deployment default/web", "Pod default/web-5d-abcde"]);
  assert.deepEqual(keys("Deployment", "other/web"), ["Deployment other/web"]);
});

test("a label names a thing without its namespace, and tells a node's role", () => {
  const store = storeOf({ member: { "cp-1": {} } });
  const said = ([kind, key]) => Object.values(labelOf(store, { kind, key })).join(" ");

  assert.deepEqual([["Service", "default/web"], ["Node", "cp-1"], ["Node", "worker-1"]].map(said), ["Service web", "Control plane cp-1", "Worker node worker-1"]);
});
