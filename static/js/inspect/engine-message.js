// A message from the engine's catalog, in the reader's language. It's in English until the translations arrive.

import { Component, h } from "preact";
import { loadTranslator } from "../core/engine-messages.ts";

let translate = null;
let loading = null;

class EngineMessage extends Component {
  componentDidMount() {
    if (translate) return;
    loading ??= loadTranslator().then((loaded) => (translate = loaded), () => (loading = null));
    loading.then(() => this.forceUpdate());
  }

  render({ message }) {
    return translate?.(message.text, [message]) ?? message.text;
  }
}

/** Draw a catalog message, or plain text as it is. */
export const engineMessage = (message) => (message.text ? h(EngineMessage, { message }) : message);
