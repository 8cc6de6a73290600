// Places a graph without rings in columns by depth. An edge that skips columns gets a slot of its
// own in each of them, so it never passes behind a card. The way back of a loop is added afterwards.

export const CARD = { width: 180, height: 72 };
const COLUMN_GAP = { least: 48, most: 112 };
const CARD_ROOM = 116;
const LANE_ROOM = 32;
const MARGIN = 24;
const SWEEPS = 8;
/** A way back leaves and enters its cards beside their ports, and turns before the signs of other edges. */
const WAY_BACK = { room: 24, besidePort: 18, turn: 14, radius: 6 };

/** @typedef {{name: string, after: string[], backTo?: string}} Vertex */
/** @typedef {{column: number, room: number, y: number, left: Slot[], right: Slot[]}} Slot */
/** @typedef {{from: string, to: string, path: string, x: number, y: number}} Edge with the place of its sign */
/** @typedef {{name: string, x: number, y: number}} Card */
/** @typedef {{width: number, height: number, cards: Card[], edges: Edge[], waysBack: Edge[]}} Layout */

/** @param {number[]} values */
const mean = (values) => values.reduce((sum, value) => sum + value, 0) / values.length;

/** @param {number} column @param {number} gap */
const leftOf = (column, gap) => MARGIN + column * (CARD.width + gap);

/**
 * Gives each vertex a slot, and each edge a route of slots. The edges of one source share their lane.
 * @param {Vertex[]} vertices
 */
function connect(vertices) {
  /** @type {Slot[][]} */
  const columns = [];
  /** @type {Map<string, Slot[]>} the card of each vertex, followed by its lane */
  const tracks = new Map();
  /** @type {{from: string, to: string, slots: Slot[]}[]} */
  const routes = [];
  const sources = new Map(vertices.map(({ name, after }) => [name, [...new Set(after)]]));

  /** @type {(column: number, room: number, left: Slot[]) => Slot} */
  const add = (column, room, left) => {
    const slot = { column, room, y: 0, left, right: [] };
    for (const neighbour of left) neighbour.right.push(slot);
    (columns[column] ??= []).push(slot);
    return slot;
  };

  /** @type {(name: string, column: number) => Slot[]} */
  const laneTo = (name, column) => {
    const track = trackOf(name);
    const start = track[0].column;
    while (start + track.length < column) track.push(add(start + track.length, LANE_ROOM, track.slice(-1)));
    return track.slice(0, column - start);
  };

  /** @type {(name: string) => Slot[]} */
  const trackOf = (name) => {
    const known = tracks.get(name);
    if (known) return known;
    const after = sources.get(name) ?? [];
    const column = Math.max(-1, ...after.map((source) => trackOf(source)[0].column)) + 1;
    const lanes = after.map((source) => laneTo(source, column));
    const track = [add(column, CARD_ROOM, lanes.flatMap((lane) => lane.slice(-1)))];
    routes.push(...after.map((from, index) => ({ from, to: name, slots: [...lanes[index], ...track] })));
    tracks.set(name, track);
    return track;
  };

  return { cards: vertices.map(({ name }) => ({ name, slot: trackOf(name)[0] })), columns, routes };
}

/**
 * Sorts a column by the height of each slot's neighbours, and moves the slots as near to that height
 * as their room allows: slots that would overlap form a block, which moves as one.
 * @param {Slot[]} column
 * @param {'left' | 'right'} side
 */
function align(column, side) {
  for (const slot of column) {
    const neighbours = cardsFirst(slot[side]);
    if (neighbours.length > 0) slot.y = mean(neighbours.map(({ y }) => y));
  }
  column.sort((a, b) => a.y - b.y || a.room - b.room);

  /** @typedef {{slot: Slot, room: number, offset: number}[]} Block */
  /** @param {Block} block */
  const shift = (block) => mean(cardsFirst(block).map(({ slot, offset }) => slot.y - offset));
  /** @type {Block[]} */
  const blocks = [];
  let used = 0;
  for (const slot of column) {
    const block = [{ slot, room: slot.room, offset: used + slot.room / 2 }];
    used += slot.room;
    while (blocks.length > 0 && shift(blocks[blocks.length - 1]) > shift(block)) {
      block.unshift(...(blocks.pop() ?? []));
    }
    blocks.push(block);
  }
  for (const block of blocks) {
    const top = Math.round(shift(block));
    for (const { slot, offset } of block) slot.y = top + offset;
  }
}

/**
 * Lanes give way to cards, so that a chain of stages stays straight.
 * @template {{room: number}} T
 * @param {T[]} slots
 */
function cardsFirst(slots) {
  const cards = slots.filter(({ room }) => room === CARD_ROOM);
  return cards.length > 0 ? cards : slots;
}

/** @param {Slot[]} slots @param {number} gap */
function lineThrough(slots, gap) {
  const curves = slots.slice(1).map(({ column, y }, index) => {
    const x = leftOf(column, gap);
    const middle = x - gap / 2;
    return `H${x - gap}C${middle} ${slots[index].y} ${middle} ${y} ${x} ${y}`;
  });
  // Edges share their lanes, so only the last curve is an edge's own. Curves from neighbouring lanes
  // soon run together, so their signs stand at a quarter of the curve.
  const [before, last] = slots.slice(-2);
  const [across, down] = slots.length > 2 ? [0.3, 0.16] : [0.5, 0.5];
  return {
    path: `M${leftOf(slots[0].column, gap) + CARD.width} ${slots[0].y}${curves.join('')}`,
    x: leftOf(last.column, gap) - gap * (1 - across),
    y: before.y + (last.y - before.y) * down,
  };
}

/**
 * Takes the nearest height, above or below the ends of a loop, that is free in all its columns.
 * @param {Slot[][]} columns
 * @param {Slot} first
 * @param {Slot} last
 */
function reserveWayBack(columns, first, last) {
  const { room } = WAY_BACK;
  const spanned = columns.slice(first.column, last.column + 1);
  const taken = spanned.flat();
  /** @param {number} y */
  const isFree = (y) => taken.every((slot) => Math.abs(slot.y - y) >= (slot.room + room) / 2);
  /** @param {number} y */
  const detour = (y) => Math.abs(y - first.y) + Math.abs(y - last.y);
  const [y] = [-1, 1].flatMap((side) => taken.map((slot) => slot.y + side * (slot.room + room) / 2))
    .filter(isFree)
    .sort((a, b) => detour(a) - detour(b));
  const lane = spanned.map((_, index) => ({ column: first.column + index, room, y, left: [], right: [] }));
  for (const slot of lane) columns[slot.column].push(slot);
  return lane[0];
}

/** @param {{first: Slot, last: Slot, lane: Slot}} loop @param {number} gap */
function lineBack({ first, last, lane }, gap) {
  const { besidePort, turn, radius } = WAY_BACK;
  const [left, right] = [leftOf(first.column, gap), leftOf(last.column, gap) + CARD.width];
  const [out, back] = [last, first].map(({ y }) => Math.sign(lane.y - y));
  const [start, end] = [last.y + out * besidePort, first.y + back * besidePort];
  /** @type {(across: number, down: number) => string} */
  const intoColumn = (across, down) => `q${across * radius} 0 ${across * radius} ${down * radius}`;
  /** @type {(across: number, down: number) => string} */
  const intoRow = (across, down) => `q0 ${down * radius} ${across * radius} ${down * radius}`;
  const path = [
    `M${right} ${start}h${turn - radius}${intoColumn(1, out)}V${lane.y - out * radius}${intoRow(-1, out)}`,
    `H${left - turn + radius}${intoColumn(-1, -back)}V${end + back * radius}${intoRow(1, -back)}H${left}`,
    'm-6 -4l5 4l-5 4',
  ].join('');
  return { path, x: (left + right) / 2, y: lane.y };
}

/**
 * @param {Vertex[]} vertices
 * @param {number} width the columns spread to fill it
 * @returns {Layout} with the cards in reading order
 */
export function layOut(vertices, width) {
  const { cards, columns, routes } = connect(vertices);
  for (const column of columns) align(column, 'left');
  for (let sweep = 0; sweep < SWEEPS; sweep++) {
    for (const column of [...columns].reverse()) align(column, 'right');
    for (const column of columns) align(column, 'left');
  }

  const slotOf = new Map(cards.map(({ name, slot }) => [name, slot]));
  const loops = vertices.flatMap(({ name, backTo = '' }) => {
    const [first, last] = [slotOf.get(backTo), slotOf.get(name)];
    return first && last ? { from: name, to: backTo, first, last, lane: reserveWayBack(columns, first, last) } : [];
  });

  const spare = Math.floor(width / columns.length) - CARD.width;
  const gap = Math.min(Math.max(spare, COLUMN_GAP.least), COLUMN_GAP.most);
  const slots = columns.flat();
  const top = Math.min(...slots.map(({ y, room }) => y - room / 2));
  for (const slot of slots) slot.y += MARGIN / 2 - top;
  return {
    width: leftOf(columns.length, gap) - gap + MARGIN,
    height: Math.max(...slots.map(({ y, room }) => y + room / 2)) + MARGIN,
    cards: cards
      .map(({ name, slot }) => ({ name, x: leftOf(slot.column, gap), y: slot.y - CARD.height / 2 }))
      .sort((a, b) => a.x - b.x || a.y - b.y),
    edges: routes.map(({ from, to, slots: route }) => ({ from, to, ...lineThrough(route, gap) })),
    waysBack: loops.map((loop) => ({ from: loop.from, to: loop.to, ...lineBack(loop, gap) })),
  };
}
