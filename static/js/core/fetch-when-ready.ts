const WAIT_MS = { first: 100, longest: 1_500 };

/** Gets a job's place in its queue: 1 if it's next, or 0 if it isn't waiting. */
export type OnPlace = (place: number) => void;

/** Fetch JSON that a worker has to compute. The server responds with 202 for as long as that takes. */
export async function fetchWhenReady<Result>(
  url: string,
  signal?: AbortSignal,
  onPlace?: OnPlace,
  request?: RequestInit,
): Promise<Result> {
  for (let waitMs = WAIT_MS.first; ; waitMs = Math.min(1.3 * waitMs, WAIT_MS.longest)) {
    const response = await fetch(url, { ...request, signal });
    if (response.status !== 202) return response.json();
    onPlace?.((await response.json()).place);
    await new Promise((resolve) => setTimeout(resolve, waitMs));
  }
}
