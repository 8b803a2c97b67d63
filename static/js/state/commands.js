// Command lines that buttons run in the terminal.

/** Quote a word for the shell. The names of roles and users can contain any character. */
export const quote = (word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** Return the command that describes an object. */
export function describeCommand(kind, key) {
  const [, ns, name] = key.match(/^(?:([^/]*)\/)?(.*)$/s);
  return `kubectl describe ${kind.toLowerCase()} ${quote(name)}${ns && ns !== "default" ? ` -n ${ns}` : ""}`;
}
