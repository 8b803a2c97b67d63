// Modules that load on demand. After an update, the server no longer has the chunks that an open page asks for.

import { exchange } from "./requests.ts";

/** Wait for an `import()`. If it fails because this page is from an earlier release, reload the page. */
export async function loadChunk<Module>(imported: Promise<Module>): Promise<Module> {
  try {
    return await imported;
  } catch (error) {
    // An entry point's hash changes with any of its chunks. If it's still there, a reload wouldn't help.
    for (const { src } of document.querySelectorAll<HTMLScriptElement>("script[type=module]")) {
      exchange(src, { method: "HEAD", cache: "no-store" }).then(
        ({ status }) => status === 404 && location.reload(),
        () => {},
      );
    }
    throw error;
  }
}
