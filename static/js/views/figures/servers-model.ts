// Lays out a server's containers so that each one's area is its memory.

export const SHELVES = 5;

/** Fill `room` from the bottom up. Whatever fits on no shelf squeezes onto the emptiest one. */
export function shelve<Item extends { takes: number }>(items: Item[], room: number): Item[][] {
  const shelves = Array.from({ length: SHELVES }, (): Item[] => []);
  const used = shelves.map(() => 0);
  for (const item of items) {
    const fitting = used.findIndex((size) => size + item.takes <= room / SHELVES);
    const i = fitting < 0 ? used.indexOf(Math.min(...used)) : fitting;
    shelves[i].push(item);
    used[i] += item.takes;
  }
  return shelves;
}
