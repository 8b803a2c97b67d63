// Where everything stands in the calm picture: what a lesson has taught so far, and room around it.
//
// Pure: names and the size of the place in, rectangles out. A wide place has lines of traffic from the
// left to the workers; a narrow one, a phone's, has the customers, a row of services and the workers.
// Nothing here depends on the state of the lab, so that no update moves anything.

import { memberBoxes, rowTop } from "./layout.js";

/** The name of a place that is kept free for a machine that is about to come. */
export const SPARE = "+";
const COLUMNS = 2;
const COLUMN_MIN = 200;
const WORKERS_MAX = 8;
const SERVICES_MAX = 6;
/** Places for pods that each worker has at least, so that a few more of them change nothing. */
const SLOTS_MIN = 8;
const SLOTS_MAX = 60;
/** Pods into which one looks are larger, and fewer have room. */
const LOOKED_INTO = 116;
/** A label is longer than a name, and has to be read whole. */
const LABELLED = 90;
/** On a phone pods are small, unless something on them is to be read. */
const READ = ["addresses", "versions", "labels"];
/** Lines of traffic need this width, and more if they pass an ingress. */
const NARROW_PX = { plain: 690, ingress: 760 };
/** Below this width everything moves a little closer together. */
const ROOMY_PX = 1_000;

const WIDE = {
  side: 24, top: 18, bottom: 28, gap: 22, rowGap: 52, head: 52, inner: 16, tile: 70,
  gaps: { tile: 8, rail: 30, row: 8 }, radius: 17,
};
const NARROW = {
  side: 10, top: 10, bottom: 10, gap: 10, rowGap: 9, head: 33, inner: 9, tile: 37,
  gaps: { tile: 4, rail: 4, row: 4 }, radius: 12,
};

/**
 * @typedef {object} Wanted
 * @property {number} width of the place, in pixels
 * @property {number} height of the place; Infinity where the picture may be as high as it is
 * @property {string[]} shows what there is beside workers and pods
 * @property {string[]} workers
 * @property {string[]} services
 * @property {string[]} members
 * @property {string} [leader]
 * @property {number} most pods on one worker
 * @property {string[]} [names] whose pods show their own letters
 * @property {boolean} [isCompact] a wide place shows what a phone does, larger: a projector
 */

/**
 * Return the places of everything, and how many pixels one of their units is.
 * @param {Wanted} wanted
 */
export function calmLayout(wanted) {
  const least = wanted.shows.includes("ingress") ? NARROW_PX.ingress : NARROW_PX.plain;
  if (wanted.isCompact) return compact(wanted);
  return wanted.width < least ? narrow(wanted) : wide(wanted);
}

/** A projector shows the picture of a desk, larger. */
const DESK = { width: 1_080, height: 700 };

function wide(wanted) {
  const scale = Math.max(1, Math.min(wanted.width / DESK.width, wanted.height / DESK.height));
  const [width, height] = [wanted.width / scale, wanted.height / scale];
  const has = (part) => wanted.shows.includes(part);
  const isRoomy = width >= ROOMY_PX;
  const left = leftPart(has, isRoomy);
  // The queue stands beside the control plane, or under its members, which need the whole width.
  const queue = has("queue") ? { x: WIDE.side, y: WIDE.top, w: Math.max(260, left.end - WIDE.side - 20), h: 52 } : null;
  const beside = queue && !has("members") ? queue.x + queue.w + 20 : left.end;
  const control = controlPlane(has, { x: beside, y: WIDE.top, w: width - beside - WIDE.side, side: WIDE.side, width });
  if (queue && control?.cards) queue.y = control.y + control.h + 18;
  // Where no services stand below it, the queue stands above the workers.
  const above = control ?? (queue && queue.x + queue.w > left.end ? queue : null);
  const top = above ? above.y + above.h + (isRoomy ? 36 : 30) : WIDE.top + 10;
  const middle = (top + height - WIDE.bottom) / 2;
  const frame = { ...WIDE, rowGap: isRoomy ? WIDE.rowGap : 42, head: WIDE.head + (has("resources") ? 34 : 0) };
  const workers = workerBoxes(frame, wanted, { x: left.end, y: top, w: width - left.end - WIDE.side, h: height - WIDE.bottom - top });
  const { users, ingress } = left;
  return {
    isNarrow: false, scale, width, height, left: 0, top: 0, control, workers, trunk: isRoomy ? 24 : 18,
    machines: control?.hasNodes ? machineBoxes(control, wanted.members, has("queue") || has("resources") ? 44 : 0) : {},
    members: control?.cards ? memberBoxes(control.cards, wanted.members, wanted.leader) : {},
    arc: (control?.y ?? 0) + 32,
    users: users && { ...users, y: middle },
    // Requests come out of the ingress, or out of the users where a lesson knows no ingress yet.
    ingress: ingress ? { ...ingress, y: middle - 40, h: 80 } : { x: users ? users.x : left.services.x, w: users ? users.r : 0, y: middle - 36, h: 72 },
    hasIngress: Boolean(ingress),
    services: serviceBoxes({ ...left.services, middle, room: height - top - WIDE.bottom, isShown: has("services"), high: has("addresses") || has("labels") ? 78 : 60 }, wanted.services),
    queue,
    // Without users there are no requests.
    hasLines: Boolean(users || ingress || has("services")),
  };
}

/** Return where users, ingress and services stand from left to right, and where the workers begin. */
function leftPart(has, isRoomy) {
  const gap = isRoomy ? 58 : 38;
  let end = WIDE.side - 4;
  let users = null;
  let ingress = null;
  if (has("users")) {
    users = { x: end + 40, r: 36 };
    end += 78 + gap;
  }
  if (has("ingress")) {
    ingress = { x: end, w: 96 };
    end += 96 + gap;
  }
  const services = { x: end, w: has("services") ? (isRoomy ? 130 : 122) : 0, bend: gap / 2 };
  if (has("services")) end += services.w + (isRoomy ? 70 : 52);
  else if (!users && !ingress) end = WIDE.side;
  return { users, ingress, services, end };
}

/** The control plane is one bar; a lesson about it shows its machines, or its members with their logs. */
function controlPlane(has, { x, y, w, side, width }) {
  if (has("members")) {
    const zone = { x: side, y, w: width - 2 * side, h: 158 };
    return { ...zone, cards: { x: zone.x + 18, y: y + 56, w: zone.w - 36, card: 196, gap: 14, perRow: 7 } };
  }
  // Where scheduling is looked at, pods may come here, too.
  const room = has("queue") || has("resources") ? 56 : 0;
  if (has("nodes-of-control-plane")) return { x, y, w, h: 100 + room, hasNodes: true };
  return has("control-plane") ? { x, y, w, h: 50 } : null;
}

const MACHINE_HEAD = 38;

/** Return a box for each machine of the control plane, with a row of pods if there may be some. */
function machineBoxes({ x, y, w, h }, names, tile) {
  const [gap, side] = [8, w < 400 ? 8 : 14];
  const each = (w - 2 * side - gap * (names.length - 1)) / Math.max(1, names.length);
  const top = y + (w < 400 ? 34 : 48);
  const gaps = { tile: 5, rail: 0, row: 0 };
  const columns = tile ? Math.max(1, Math.floor((each - 16 + gaps.tile) / (tile + gaps.tile))) : 1;
  return Object.fromEntries(names.map((name, i) => [name, {
    x: x + side + i * (each + gap), y: top, w: each, h: y + h - side + 2 - top, head: MACHINE_HEAD, side: 8,
    tile, columns, slots: tile ? columns : 0, gaps }]));
}

/** Return how large pods are at most, for how many there is room at least, and in how many columns. */
function podSizes(frame, { shows, names = [] }, isWide) {
  if (shows.includes("containers")) return isWide ? { tile: LOOKED_INTO, least: 3 } : { tile: 79, least: 2, fewest: 2 };
  if (shows.includes("labels") && isWide) return { tile: LABELLED, least: 6 };
  const isRead = names.length > 0 || READ.some((each) => shows.includes(each));
  return isRead && !isWide ? { tile: 51, least: 6 } : { tile: frame.tile, least: SLOTS_MIN };
}

function workerBoxes(frame, wanted, room, fixedColumns) {
  const { workers, most } = wanted;
  const shown = workers.slice(0, WORKERS_MAX);
  const columns = fixedColumns ?? columnsFor(shown.length, room);
  const rows = Math.max(1, Math.ceil(shown.length / columns));
  const w = (room.w - frame.gap * (columns - 1)) / columns;
  const height = room.h && (room.h - frame.rowGap * (rows - 1)) / rows;
  // All workers have pods of one size, or they would look like pods of several kinds.
  const { least, ...sizes } = podSizes(frame, wanted, Boolean(height));
  const pods = tiles({ ...frame, ...sizes }, w, height, Math.max(least, Math.min(most, SLOTS_MAX)));
  const h = height || frame.head + rowTop(pods.rows - 1, pods.tile, frame.gaps) + pods.tile + frame.inner;
  return Object.fromEntries(shown.map((name, index) => {
    const [column, row] = [Math.floor(index / rows), index % rows];
    return [name, {
      // Its rows of pods are the slots' business; `rows` are those of workers, as in the lab's picture.
      ...pods, x: room.x + column * (w + frame.gap), y: room.y + row * (h + frame.rowGap), w, h, column, row, rows,
      head: frame.head, radius: frame.radius, channel: frame.rowGap / 2, beside: frame.gap / 2, gaps: frame.gaps,
    }];
  }));
}

/** Workers stand in two rows; more of them go into more columns as long as those are wide enough. */
function columnsFor(count, { w, h }) {
  if (count <= 2) return 1;
  return h ? Math.max(COLUMNS, Math.min(Math.ceil(count / 2), Math.floor(w / COLUMN_MIN))) : COLUMNS;
}

/** Choose the largest pods of which as many as needed have room in a worker. */
function tiles({ tile: largest, fewest = 3, gaps, inner, head }, width, height, needed) {
  let best = { tile: 0, columns: 1, rows: 1 };
  for (let columns = fewest; columns <= 12; columns += 1) {
    const rows = Math.ceil(needed / columns);
    const across = (width - 2 * inner + gaps.tile) / columns - gaps.tile;
    const free = height ? height - head - inner - rowTop(rows - 1, 0, gaps) : Infinity;
    const tile = Math.floor(Math.min(largest, across, free / rows));
    if (tile > 0 && tile >= best.tile) best = { tile, columns, rows };
  }
  return { ...best, slots: best.columns * best.rows };
}

function serviceBoxes({ x, w, bend, middle, room, isShown, high }, keys) {
  const shown = keys.slice(0, SERVICES_MAX);
  const pitch = Math.min(154, room / Math.max(1, shown.length));
  const h = Math.min(high, pitch - 12);
  const step = Math.min(6, 24 / shown.length);
  return Object.fromEntries(shown.map((key, index) => {
    const offset = index - (shown.length - 1) / 2;
    const lane = offset * step;
    const line = isShown ? middle + offset * pitch : middle + lane;
    // The outermost line turns first, so that none crosses another.
    return [key, { x, y: line - h / 2, w, h, line, lane, index, isShown, bend: x - bend - Math.abs(lane) }];
  }));
}

const PHONE_WIDTH = 390;

/** The widths, in units, that a projector's picture can have. */
const COMPACT_WIDTHS = [PHONE_WIDTH, 440, 500, 580, 670, 770, 860, 960];
const COMPACT_WORKER_MIN = 180;
/** A nearly empty cluster doesn't need letters of the size of a headline. */
const COMPACT_SCALE_MAX = 2.8;

/** Stretch a phone's picture to the shape of its place, with as many columns of workers as make it largest. */
function compact(wanted) {
  const count = Math.max(1, Math.min(wanted.workers.length, WORKERS_MAX));
  const columnCounts = [...new Set([4, 3, 2, 1].map((rows) => Math.ceil(count / rows)))];
  const sizeOf = ({ scale }) => Math.min(scale, COMPACT_SCALE_MAX);
  return COMPACT_WIDTHS
    .flatMap((width) => columnCounts.filter((columns) => width >= columns * (COMPACT_WORKER_MIN + NARROW.gap) + NARROW.side).map((columns) => narrow(wanted, width, columns)))
    .reduce((best, each) => (sizeOf(each) >= sizeOf(best) ? each : best));
}

function narrow(wanted, width = PHONE_WIDTH, columns = undefined) {
  const { side, top, gap } = NARROW;
  const has = (part) => wanted.shows.includes(part);
  const w = width - 2 * side;
  const control = narrowControl(has, { x: side, y: top, w }, wanted.members.length);
  // The API's label hangs below the members.
  const belowControl = control ? control.y + control.h + gap + (control.cards ? 6 : 0) : top;
  const queue = has("queue") ? { x: side, y: belowControl, w, h: 52 } : null;
  const under = (boxes, y) => Math.max(y, ...boxes.map((box) => box.y + box.h + gap));
  const first = under(queue ? [queue] : [], belowControl);
  // What users feel stands above the workers: words may come over the lower part.
  const entry = has("users") || has("ingress") ? { x: side, y: first, w, h: 24 } : null;
  const second = entry ? first + entry.h + 12 : first;
  const services = has("services") ? chips(wanted.services, { x: side, y: second, w }) : {};
  const y = under(Object.values(services), second);
  const frame = { ...NARROW, head: NARROW.head + (has("resources") ? 32 : 0) };
  const workers = workerBoxes(frame, wanted, { x: side, y, w }, columns);
  const height = under(Object.values(workers), y) - gap + NARROW.bottom;
  const scale = Math.min(wanted.width / width, wanted.height / height);
  const besides = (all, mine) => (Number.isFinite(all) ? (all - mine * scale) / 2 : 0);
  return {
    isNarrow: true, scale, width, height, left: besides(wanted.width, width), top: besides(wanted.height, height), control, queue, entry, workers, services,
    machines: control?.hasNodes ? machineBoxes(control, wanted.members, has("queue") || has("resources") ? 44 : 0) : {},
    members: control?.cards ? memberBoxes(control.cards, wanted.members, wanted.leader) : {},
    arc: (control?.y ?? 0) + 50, users: null, ingress: null, hasIngress: false,
  };
}

function narrowControl(has, { x, y, w }, members) {
  if (has("members")) {
    const perRow = Math.floor(w / 120);
    const rows = Math.max(1, Math.ceil(members / perRow));
    return { x, y, w, h: 64 + rows * 102, cards: { x: x + 8, y: y + 64, w: w - 16, card: w > PHONE_WIDTH ? 190 : 130, gap: 7, perRow } };
  }
  const room = has("queue") || has("resources") ? 48 : 0;
  if (has("nodes-of-control-plane")) return { x, y, w, h: 80 + room, hasNodes: true };
  return has("control-plane") ? { x, y, w, h: 35 } : null;
}

/** Return a row of services, or two. */
function chips(keys, { x, y, w }) {
  const shown = keys.slice(0, SERVICES_MAX);
  const perRow = shown.length > Math.floor(w / 110) ? Math.ceil(shown.length / 2) : Math.max(1, shown.length);
  const [gap, h] = [5, 36];
  const each = (w - gap * (perRow - 1)) / perRow;
  return Object.fromEntries(shown.map((key, index) => [key, {
    x: x + (index % perRow) * (each + gap), y: y + Math.floor(index / perRow) * (h + gap), w: each, h, index, isShown: true,
  }]));
}
