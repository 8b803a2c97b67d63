// Reorders a list's rows by their grips, with a pointer or the arrow keys.

/** Swap a row with its neighbor. The neighbor is the one that moves, so that the grip keeps the focus and the pointer. */
function swap(row: HTMLElement, isDown: boolean): boolean {
  const neighbor = isDown ? row.nextElementSibling : row.previousElementSibling;
  if (neighbor) row[isDown ? "before" : "after"](neighbor);
  return Boolean(neighbor);
}

/** Keep a row under the pointer, which holds it `heldAt` pixels below its top. */
function follow(row: HTMLElement, y: number, heldAt: number): void {
  row.style.translate = "";
  const offset = () => y - heldAt - row.getBoundingClientRect().top;
  const isDown = offset() > 0;
  const neighbor = () => (isDown ? row.nextElementSibling : row.previousElementSibling);
  while (neighbor() && (isDown ? offset() : -offset()) > neighbor()!.clientHeight / 2) swap(row, isDown);
  row.scrollIntoView({ block: "nearest" });
  if (offset() > 0 ? row.nextElementSibling : row.previousElementSibling) row.style.translate = `0 ${offset()}px`;
}

export function makeMovable(row: HTMLElement, grip: HTMLElement, onMoved: () => void): void {
  let heldAt: number | undefined;
  grip.addEventListener("keydown", (event) => {
    if (event.key !== "ArrowUp" && event.key !== "ArrowDown") return;
    event.preventDefault();
    if (swap(row, event.key === "ArrowDown")) onMoved();
    row.scrollIntoView({ block: "nearest" });
  });
  grip.addEventListener("pointerdown", (event) => {
    if (event.button) return;
    grip.setPointerCapture(event.pointerId);
    heldAt = event.clientY - row.getBoundingClientRect().top;
    row.classList.add("held");
  });
  grip.addEventListener("pointermove", ({ clientY }) => heldAt !== undefined && follow(row, clientY, heldAt));
  grip.addEventListener("lostpointercapture", () => {
    heldAt = undefined;
    row.style.translate = "";
    row.classList.remove("held");
    onMoved();
  });
}
