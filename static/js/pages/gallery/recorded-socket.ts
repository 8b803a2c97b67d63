// Takes the place of a WebSocket, and plays a paused lab from a frame that tools/gallery/recorder.py recorded.

import { language } from "../../words.js";

const HEARTBEAT_MS = 1_000;
const PAUSED = { mode: "manual", speed: 1, running_at: 0, paused: true };

export interface Frame {
  at: number;
  tables: unknown;
  /** The values of the step's controls. */
  readings: unknown;
  /** The terminal's latest HTTP request. */
  request: unknown;
  printed?: { line: string; output: string }[];
  /** What a pod gets when it calls a Service, by URL. */
  calls: Record<string, unknown>;
  /** What the lab's browser shows, by language and URL. */
  pages: Record<string, Record<string, unknown>>;
}

export class RecordedSocket {
  static readonly OPEN = 1;
  static latest: RecordedSocket;
  readonly readyState = RecordedSocket.OPEN;
  onmessage?: (event: { data: string }) => void;
  #frame?: Frame;
  #epoch = -1;
  #timer = setInterval(() => this.#deliver({ t: "heartbeat" }), HEARTBEAT_MS);

  constructor() {
    RecordedSocket.latest = this;
  }

  play(frame: Frame): void {
    this.#frame = frame;
    this.#epoch += 1;
    this.#deliver({
      t: "snapshot",
      at: frame.at,
      state: frame.tables,
      pace: PAUSED,
      watch: { readings: frame.readings },
    });
  }

  send(text: string): void {
    const { id, navigation, url } = JSON.parse(text);
    const body = navigation ? this.#frame?.pages[language]?.[navigation.url] : this.#frame?.calls?.[url];
    if (id)
      queueMicrotask(() =>
        this.#deliver(
          body ? { t: "answer", id, body } : { t: "refused", id, reason: { key: "only-looking", params: {} } },
        ),
      );
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #deliver(message: object): void {
    this.onmessage?.({ data: JSON.stringify({ epoch: this.#epoch, seq: 0, ...message }) });
  }
}
