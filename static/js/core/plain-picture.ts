// The Plain diagram switch, which draws requests as dots and leaves out faces and scenery.

import { signal } from "@preact/signals";
import { onInk } from "../ink.js";
import { lasting } from "../storage.js";

/** A replay's own page has no menu, so it goes by what the site remembered. */
const read = (): boolean =>
  (globalThis.document?.documentElement.dataset.plain ?? lasting.getItem("clusterlab.plain")) === "on";

export const prefersPlainPicture = signal(read());
onInk(() => (prefersPlainPicture.value = read()));
