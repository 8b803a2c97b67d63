// Key names for keyboard shortcuts.

/** Return a key's name, with letters in lowercase. */
export function keyName({ key, code }: Pick<KeyboardEvent, "key" | "code">): string {
  // Korean input and a Mac's Option key produce other characters, so go by the key's position.
  if (key > "~" || key === "Process") {
    if (code.startsWith("Key")) return code.slice(3).toLowerCase();
    if (code === "Period") return ".";
  }
  return /^[A-Z]$/.test(key) ? key.toLowerCase() : key;
}
