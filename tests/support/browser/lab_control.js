// Gives tests control of lab time. Playwright runs this before the page's own scripts.
//
// Each command has a WebSocket of its own, so it never uses up the page's rate limit. It waits until the lab has
// responded to the user's earlier input, and watches the page's socket to know what the page has received.

globalThis.labControl = (() => {
  const RESEND_MS = 3_000;
  const POLL_MS = 50;
  const STEP_MAX_MS = 60_000;
  // Saved before a test can replace them with a fake clock.
  const { setTimeout, clearTimeout, requestAnimationFrame, WebSocket } = globalThis;
  const realNow = performance.now.bind(performance);

  const lab = { socket: null, connections: 0, epoch: -1, seq: -1, at: -1, isPaused: false };
  /** The IDs of the page's requests that have no response yet. */
  const unanswered = new Set();
  /** The running command's socket, and the last frame that it has received. */
  let own = null;
  let requestCount = 0;
  const replies = new Map();
  /** For each lesson phase that the lab has watched, the stops that it has reached. */
  const stops = new Map();
  const stopsRead = new Map();
  let onMessage = () => {};
  let deadline = 0;
  /** How many times the lab has reported that a command is blocked. */
  let blockedReports = 0;

  // A test can tap faster than a person. The browser would count two taps as a double tap, whose second half the page ignores.
  const countOnce = (event) => event.isTrusted && event.pointerType === "touch" && Object.defineProperty(event, "detail", { value: 1 });
  // A sandboxed frame would report the listener as a blocked script.
  if (globalThis.top === globalThis) globalThis.addEventListener("click", countOnce, true);

  globalThis.WebSocket = class extends WebSocket {
    constructor(url) {
      super(url);
      if (!url.includes("/ws/lab/")) return;
      if (labOf(lab.socket) !== labOf(this)) {
        stops.clear();
        lab.epoch = lab.seq = -1;
      }
      // The page sends them again once it's connected.
      unanswered.clear();
      lab.socket = this;
      lab.connections += 1;
      listen(this, (message) => labOf(this) === labOf(lab.socket) && watchPage(message));
    }

    send(text) {
      const { id } = this === lab.socket ? JSON.parse(text) : {};
      if (id) unanswered.add(id);
      super.send(text);
    }
  };

  const labOf = (socket) => socket?.url.split("?")[0];
  const isFrame = ({ t }) => t === "snapshot" || t === "delta";
  const isResponse = ({ t, id, reason }) => id && t !== "journaled" && t !== "looking" && reason?.key !== "too-frequent";

  function listen(socket, handle) {
    let queue = Promise.resolve();
    const receive = async (data) => {
      const inflate = () => new Response(new Blob([data]).stream().pipeThrough(new DecompressionStream("deflate"))).text();
      handle(JSON.parse(typeof data === "string" ? data : await inflate()));
      onMessage();
    };
    socket.addEventListener("message", ({ data }) => (queue = queue.then(() => receive(data))));
  }

  function watchPage(message) {
    const { epoch, seq, at, pace, watch } = message;
    if (isResponse(message)) unanswered.delete(message.id);
    if (message.t === "answer" && message.body?.blocked) blockedReports += 1;
    if (!isFrame(message)) return;
    Object.assign(lab, { epoch, seq, at, isPaused: pace?.paused ?? lab.isPaused });
    if (watch) stops.set(watch.id, watch.came);
  }

  /** Send a message to the page's lab. A new connection starts from the page's frame, so it needs no snapshot. */
  function send(message) {
    if (labOf(own?.socket) !== labOf(lab.socket) || own.socket.readyState > WebSocket.OPEN) {
      disconnect();
      const { epoch, seq } = lab;
      const url = new URL(lab.socket.url);
      url.searchParams.set("epoch", epoch);
      url.searchParams.set("seq", seq);
      const connection = (own = { socket: new WebSocket(url), epoch, seq });
      listen(connection.socket, (received) => {
        if (isFrame(received)) Object.assign(connection, { epoch: received.epoch, seq: received.seq });
        else if (isResponse(received) && !replies.has(received.id)) replies.set(received.id, received);
      });
    }
    const { socket } = own;
    const deliver = () => socket.send(JSON.stringify(message));
    if (socket.readyState === WebSocket.OPEN) deliver();
    else socket.addEventListener("open", deliver);
  }

  function disconnect() {
    own?.socket.close();
    own = null;
  }

  /** Wait for messages until a condition holds. Call `retry` whenever that takes a while. */
  async function waitFor(condition, retry = () => {}) {
    while (!condition()) {
      if (realNow() > deadline) throw new Error(`Timed out waiting for ${condition}. Lab: ${JSON.stringify(lab)}`);
      await new Promise((resolve) => {
        const timer = setTimeout(() => resolve(retry()), RESEND_MS);
        onMessage = () => condition() && resolve(clearTimeout(timer));
      });
      onMessage = () => {};
    }
  }

  /** Wait until the page is busy for none of these reasons (workspace/page.tsx). */
  async function idle(...reasons) {
    const { body } = globalThis.document;
    const observer = new globalThis.MutationObserver(() => onMessage());
    observer.observe(body, { attributeFilter: ["data-busy"] });
    await waitFor(() => !reasons.some((reason) => body.dataset.busy?.includes(reason))).finally(() => observer.disconnect());
  }

  /** Wait for the page's input queue. A line may be queued behind a command that has ended since the page last polled it. */
  async function sendInput() {
    const before = blockedReports;
    await waitFor(() => !globalThis.document.querySelector("#terminal [data-queued]") || blockedReports > before);
    await idle("input");
    await waitFor(() => lab.socket?.readyState === WebSocket.OPEN && lab.epoch >= 0);
    const sent = [...unanswered];
    await waitFor(() => !sent.some((id) => unanswered.has(id)));
  }

  const request = (pace) => order({ pace });

  /** Send a command or a pace message, and return the lab time at which the lab applied it. */
  async function order(message) {
    const id = `test-${performance.timeOrigin}-${requestCount++}`;
    const submit = () => send({ ...message, id });
    submit();
    await waitFor(() => replies.has(id), submit);
    const reply = replies.get(id);
    if (reply.t === "refused") throw new Error(`The lab refused ${JSON.stringify(message)}: ${reply.reason.key}`);
    // The reply to a resent message has no time.
    return reply.at ?? request({});
  }

  async function pause() {
    const at = await request({ paused: true });
    await waitFor(() => lab.isPaused && lab.at >= at);
  }

  async function runUntil(until, isInterrupted = () => false) {
    while (lab.at < until && !isInterrupted()) {
      const { epoch } = lab;
      const stepEnd = Math.min(until, lab.at + STEP_MAX_MS);
      await request({ until: stepEnd });
      // A host that takes over the lab doesn't know about the step.
      await waitFor(() => lab.at >= stepEnd || isInterrupted() || lab.epoch !== epoch);
    }
  }

  /** A reply precedes the frames of its turn, so only the second reply proves that they have been sent. */
  async function sync() {
    await request({});
    await request({});
    const { socket, epoch, seq } = own;
    await waitFor(() => labOf(socket) !== labOf(lab.socket) || lab.epoch > epoch || lab.seq >= seq);
  }

  const commands = {
    order,
    sync,

    async advance(ms) {
      if (!lab.isPaused) await pause();
      await runUntil(lab.at + ms);
    },

    /** Run until the lesson page shows a stop or the next phase. */
    async runToNextStop(watch) {
      const shown = () => globalThis.document.getElementById("column").dataset.at;
      const from = watch.slice(watch.indexOf("/") + 1);
      const hasLeft = () => shown() !== from;
      const poll = setInterval(() => onMessage(), POLL_MS);
      try {
        await waitFor(() => stops.has(watch) || hasLeft());
        const reached = () => Object.keys(stops.get(watch) ?? {}).length;
        const isReached = () => hasLeft() || !stops.has(watch) || reached() > (stopsRead.get(watch) ?? 0);
        if (!isReached()) await pause();
        for (let ms = 250; !isReached(); ms = Math.min(2 * ms, STEP_MAX_MS)) await runUntil(lab.at + ms, isReached);
        stopsRead.set(watch, (stopsRead.get(watch) ?? 0) + 1);
        await waitFor(hasLeft);
      } finally {
        clearInterval(poll);
      }
    },

    async runToStop(watch, stop) {
      await waitFor(() => stops.has(watch));
      // Once the run has ended, the page may already have moved to the next step's lab.
      const isReached = () => !stops.has(watch) || stop in stops.get(watch);
      if (!isReached()) await pause();
      // The first steps are short, because the server types a lesson's lines between steps.
      for (let ms = 250; !isReached(); ms = Math.min(2 * ms, STEP_MAX_MS)) await runUntil(lab.at + ms, isReached);
    },
  };

  /** The page draws in one animation frame. Preact runs the effects, which add key handlers, in a timer after the next. */
  const drawn = () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(resolve))));

  return {
    lab,
    drawn,
    async run(name, args, timeoutMs) {
      deadline = realNow() + timeoutMs;
      await sendInput();
      await commands[name](...args).finally(disconnect);
      await drawn();
      return lab.at;
    },
  };
})();
