// "Why?" for the selected object.

export function why() {
  return null;
}
