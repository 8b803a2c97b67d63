// Buttons for the selected object's manifest.

export function manifest() {
  return null;
}
