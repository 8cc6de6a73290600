// A time axis that folds long waits. An instance may work for a second and then be parked for a week;
// on a plain axis all its attempts would share one pixel.

/** @typedef {{from: number, to: number}} Span */
/** @typedef {Span & {folded: boolean, left: number, width: number}} Piece its place is a share of the axis */

const MOST_FOLDS = 3;
const FOLD_WIDTH = 0.14;
const LEAST_WIDTH = 0.08;
const SHORTEST_FOLD_MS = 2000;
const TICK_DISTANCE = 0.13;
const STEPS_MS = [
  ...[1, 2, 5, 10, 20, 50, 100, 200, 500],
  ...[1, 2, 5, 10, 30, 60, 120, 300, 600, 1800].map((seconds) => seconds * 1000),
  ...[1, 2, 6, 12, 24, 48, 168, 720].map((hours) => hours * 3_600_000),
];

/** @param {Span} span */
const length = ({ from, to }) => to - from;

/**
 * Returns the pauses between the spans that are each much longer than all unfolded time.
 * @param {Span[]} spans
 * @param {Span} whole
 */
function longPauses(spans, whole) {
  const pauses = [];
  let reached = whole.from;
  for (const { from, to } of spans.toSorted((a, b) => a.from - b.from)) {
    if (from - reached >= SHORTEST_FOLD_MS) pauses.push({ from: reached, to: from });
    reached = Math.max(reached, to);
  }
  const folds = pauses.sort((a, b) => length(b) - length(a)).slice(0, MOST_FOLDS);
  const unfolded = () => folds.reduce((rest, fold) => rest - length(fold), length(whole));
  const worthwhile = () => unfolded() > 0 && folds.every((fold) => length(fold) >= 2 * unfolded());
  while (folds.length > 0 && !worthwhile()) folds.pop();
  return folds.sort((a, b) => a.from - b.from);
}

/**
 * Returns round distances from the start of an unfolded piece.
 * @param {Piece} piece
 */
function ticksOf(piece) {
  const least = (length(piece) / piece.width) * TICK_DISTANCE;
  const step = STEPS_MS.find((each) => each >= least) ?? least;
  const ticks = [{ time: piece.from, afterMs: 0 }];
  for (let afterMs = step; afterMs < length(piece) - least / 2; afterMs += step) {
    ticks.push({ time: piece.from + afterMs, afterMs });
  }
  return ticks;
}

/** @param {Span[]} spans the attempts and moments that must stay visible; at least one */
export function timeAxis(spans) {
  const whole = { from: Math.min(...spans.map(({ from }) => from)), to: Math.max(...spans.map(({ to }) => to)) };
  const folds = longPauses(spans, whole);
  const cuts = [whole.from, ...folds.flatMap(({ from, to }) => [from, to]), whole.to];
  const parts = cuts.slice(1).map((to, index) => ({ from: cuts[index], to, folded: index % 2 === 1 }));
  const plain = parts.filter((part) => !part.folded && length(part) > 0);
  const plainMs = plain.reduce((sum, part) => sum + length(part), 0);
  const shared = 1 - folds.length * FOLD_WIDTH - plain.length * LEAST_WIDTH;

  let left = 0;
  const pieces = parts.filter((part) => length(part) > 0).map((part) => {
    const width = part.folded ? FOLD_WIDTH : LEAST_WIDTH + (shared * length(part)) / plainMs;
    left += width;
    return { ...part, left: left - width, width };
  });

  return {
    folds: pieces.filter((piece) => piece.folded),
    ticks: pieces.filter((piece) => !piece.folded).flatMap(ticksOf),
    /** @param {number} time @returns {number} from 0 to 1 */
    place(time) {
      const piece = pieces.findLast(({ from }) => from <= time);
      return piece ? piece.left + piece.width * Math.min(1, (time - piece.from) / length(piece)) : 0;
    },
  };
}
