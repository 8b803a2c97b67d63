// Playwright's driver loads this first. After a quarter of a second, a wait for a locator or an assertion would
// look only twice a second, and no option changes that. Most waits end sooner, so this slows down gradually instead.

/** The first and the last delay of Playwright's own schedule. */
const FIRST_MS = 20;
const LAST_MS = 500;
const START_MS = 70;
const GROWTH = 1.2;

const { setTimeout } = globalThis;
const isPoll = () => /retryWithProgressAndTimeouts|_retryAction/.test(new Error().stack);
/** A test waits for one thing at a time. */
let delayMs = START_MS;

globalThis.setTimeout = (callback, ms, ...args) => {
  if (ms === FIRST_MS && isPoll()) delayMs = START_MS;
  if (ms === LAST_MS && isPoll()) ms = delayMs = Math.min(LAST_MS, Math.round(delayMs * GROWTH));
  return setTimeout(callback, ms, ...args);
};
