// Gets text out of the page, as a download or through the clipboard.

/** Safari may only read a download's URL well after the click, such as once the user has confirmed it. */
const DOWNLOAD_START_MS = 60_000;

/** Download text as a YAML file. */
export const saveYaml = (name, text) => saveFile(name, new Blob([text], { type: "application/yaml" }));

export function saveFile(name, blob) {
  const href = URL.createObjectURL(blob);
  Object.assign(document.createElement("a"), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_START_MS);
}

/**
 * Copy text, and resolve to whether that worked. Without HTTPS there's no Clipboard API, so this falls back to
 * selecting the text in a hidden field inside `parent`.
 */
export async function copyText(text, parent) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    const focused = document.activeElement;
    const field = Object.assign(document.createElement("textarea"), { value: text, className: "unseen", readOnly: true });
    // Otherwise, the copy loses its indentation.
    field.style.whiteSpace = "pre";
    parent.append(field);
    field.select();
    const isCopied = document.execCommand("copy");
    field.remove();
    focused?.focus();
    return isCopied;
  }
}
