// Takes the place of a lab's WebSocket. recorded_lab.py supplies the frames and the responses.

globalThis.WebSocket = class extends EventTarget {
  static OPEN = 1;
  readyState = 1;
  #timer = setInterval(() => this.deliver('{"t": "heartbeat", "epoch": -1}'), 1_000);

  constructor(url) {
    super();
    this.url = url;
    globalThis.recordedSocket = this;
    this.send('{"resync": true}');
  }

  async send(text) {
    const response = await globalThis.respondFromRecording(text);
    if (response) this.deliver(response);
  }

  deliver(data) {
    this.onmessage?.({ data });
  }

  close() {
    clearInterval(this.#timer);
  }
};
