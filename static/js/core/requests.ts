// The page's HTTP client. Every request has a timeout and, if it changes something, the CSRF token.
//
// A server error is retried a few times at most. Only an outage is waited out, and only by a caller that shows it.

import { t } from "../words.js";
import { sleep } from "./clock.ts";
import { type Reason, csrfToken } from "./lab.ts";

/** Long enough for a recording on a slow phone. */
const TIMEOUT_MS = 30_000;
/** An error that happens three times isn't a passing one, and later input may be waiting. */
const TRIES_MAX = 3;
const RETRY_MS = [400, 1_000, 2_000, 4_000];
const POLL_MS = { first: 100, longest: 1_500, perPlace: 300, farBack: 6_000 };
/** Browsers reject keepalive requests of more than 64 KiB. */
const KEEPALIVE_CHARACTERS_MAX = 16_000;
/** No connection, a proxy without its server, and a server without its database. */
const OUTAGE_STATUSES = [0, 502, 503];
const ACCEPTED = 202;
const TIMED_OUT = 504;

/** A request that failed. The message is for the user. */
export class RequestError extends Error {
  constructor(
    message: string,
    /** 0 if the server couldn't be reached. */
    readonly status: number,
    /** Whether the server said why. Sending the same request again wouldn't help. */
    readonly isRefusal = false,
    readonly reason?: Reason,
  ) {
    super(message);
  }
}

export interface Options extends Pick<RequestInit, "method" | "body" | "cache" | "redirect" | "signal"> {
  headers?: Record<string, string>;
  timeoutMs?: number;
  /** Send the request again after a failure. The server must apply it only once. */
  isRepeatable?: boolean;
  /** Show that the server is unreachable. A repeatable request then waits until the server is back. */
  onOutage?(): void;
  /** Finish the request even if the page closes. */
  outlivesPage?: boolean;
}

/** Gets a job's place in its queue: 1 if it's next, or 0 if it isn't waiting. */
export type OnPlace = (place: number) => void;

function failureFor(status: number): RequestError {
  if (status === TIMED_OUT || OUTAGE_STATUSES.includes(status))
    return new RequestError(t("The server didn’t respond. Check your connection and try again."), status);
  if (status >= 500) return new RequestError(t("The server couldn’t finish that. Try again."), status);
  return new RequestError(
    t("The request failed. Check that you’re online and signed in, and try again."),
    status,
    true,
  );
}

/** Return the error that an unsuccessful response stands for, in the server's own words if it has any. */
async function errorOf(response: Response): Promise<RequestError> {
  const { status } = response;
  const text = await response.text().catch(() => "");
  const type = response.headers.get("Content-Type") ?? "";
  const failure = failureFor(status);
  // A proxy's errors are plain text too.
  if (text && type.startsWith("text/plain") && status < 500) return new RequestError(text, status, true);
  const { error, refused } = type.startsWith("application/json") ? parse(text) : {};
  return error || refused ? new RequestError(error ?? failure.message, status, true, refused) : failure;
}

function parse(text: string): { error?: string; refused?: Reason } {
  try {
    return JSON.parse(text) ?? {};
  } catch {
    return {};
  }
}

/** Make one try, and resolve to the response whatever its status. Without a body, it's a GET. */
export async function exchange(url: string | URL, options: Options = {}): Promise<Response> {
  const { body, method = body ? "POST" : "GET", cache, redirect, signal, timeoutMs = TIMEOUT_MS } = options;
  signal?.throwIfAborted();
  const [controller, timeout] = [new AbortController(), AbortSignal.timeout(timeoutMs)];
  // AbortSignal.any() is newer than the browsers that we support.
  for (const each of [signal, timeout])
    each?.addEventListener("abort", () => controller.abort(), { signal: controller.signal });
  const headers = { ...(!["GET", "HEAD"].includes(method) && { "X-CSRFToken": csrfToken() }), ...options.headers };
  const keepalive = options.outlivesPage && String(body).length < KEEPALIVE_CHARACTERS_MAX;
  // Daphne rejects a multipart body without parts.
  const content = body instanceof FormData && body.keys().next().done ? undefined : body;
  try {
    return await fetch(url, { method, body: content, headers, cache, redirect, keepalive, signal: controller.signal });
  } catch {
    signal?.throwIfAborted();
    throw failureFor(timeout.aborted ? TIMED_OUT : 0);
  }
}

async function withRetries<Result>(options: Options, attempt: () => Promise<Result>): Promise<Result> {
  for (let tries = 0, failures = 0; ; tries += 1) {
    try {
      return await attempt();
    } catch (error) {
      if (!(error instanceof RequestError) || error.isRefusal || !options.isRepeatable) throw error;
      if (options.onOutage && OUTAGE_STATUSES.includes(error.status)) options.onOutage();
      else if (++failures === TRIES_MAX) throw error;
    }
    await sleep(RETRY_MS[Math.min(tries, RETRY_MS.length - 1)]);
  }
}

async function succeed(url: string | URL, options: Options): Promise<Response> {
  const response = await exchange(url, options);
  if (!response.ok) throw await errorOf(response);
  return response;
}

/** Resolve to a successful response, or throw a RequestError. */
export const request = (url: string | URL, options: Options = {}): Promise<Response> =>
  withRetries(options, () => succeed(url, options));

function requestJson<Result>(url: string, body: object | undefined, options: Options) {
  const json = body && { body: JSON.stringify(body), headers: { "Content-Type": "application/json" } };
  return withRetries(options, async () => {
    const response = await succeed(url, { ...options, ...json });
    const result: Result & { error?: string; place?: number } = await response.json().catch(() => {
      options.signal?.throwIfAborted();
      // A visitor who is signed out gets the sign-in page. Otherwise, the body was cut off.
      throw failureFor(response.redirected ? 401 : TIMED_OUT);
    });
    if (result?.error) throw new RequestError(result.error, response.status, true);
    return { status: response.status, result };
  });
}

/** POST JSON, or GET it if there's no body. Resolve to the JSON result, or throw a RequestError. */
export const send = async <Result>(url: string, body?: object, options: Options = {}): Promise<Result> =>
  (await requestJson<Result>(url, body, options)).result;

async function poll<Result>(url: string, body?: object, onPlace?: OnPlace, signal?: AbortSignal): Promise<Result> {
  for (let waitMs = POLL_MS.first; ; waitMs = Math.min(1.3 * waitMs, POLL_MS.longest)) {
    const { status, result } = await requestJson<Result>(url, body, { signal, isRepeatable: true });
    if (status !== ACCEPTED) return result;
    onPlace?.(result.place!);
    // A class's polls would otherwise take the CPU from the jobs that they wait for.
    await sleep(Math.max(waitMs, Math.min(POLL_MS.perPlace * ((result.place ?? 1) - 1), POLL_MS.farBack)));
  }
}

/** Wait for a result that a worker computes. The server responds with 202 for as long as that takes. */
export const waitFor = <Result>(url: string, onPlace?: OnPlace, signal?: AbortSignal): Promise<Result> =>
  poll(url, undefined, onPlace, signal);

/** Repeat a POST until a worker has its result. An ID tells the server that it's the same request. */
export const sendAndWait = <Result>(url: string, body: object, onPlace?: OnPlace): Promise<Result> =>
  poll(url, { id: String(Math.random()), ...body }, onPlace);
