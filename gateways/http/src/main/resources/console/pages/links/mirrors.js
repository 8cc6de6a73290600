// The state and the lag of mirrors, for one partition or for many.

import { Button } from '../../kit/controls.js';
import { count, duration, plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { countColumn, useList } from '../../kit/lists.js';
import { missingRight, need } from '../../kit/rights.js';
import { objectHref } from '../../kit/router.js';
import { State } from '../../kit/state.js';
import { Text } from '../../kit/text.js';

/**
 * @import { LinkSpec, MirrorPartition, ObjectRow } from 'hadron-api'
 * @typedef {Omit<ObjectRow, 'spec'> & {spec: LinkSpec}} Link
 * @typedef {{state: string, lagRecords: number | null, lagSeconds: number | null, lostOffsets: number | null}} Status
 */

// As in the finding `lagging-mirror`.
const LAGGING_SECONDS = 60;

// Worst first.
const LOOKS = new Map(Object.entries({
  diverged: { tone: 'bad', text: 'Diverged' },
  'source-gone': { tone: 'bad', text: 'Source gone' },
  stale: { tone: 'bad', text: 'Stale' },
  refused: { tone: 'warning', text: 'Refused' },
  unreachable: { tone: 'warning', text: 'Unreachable' },
  leaderless: { tone: 'warning', text: 'No answer' },
  held: { tone: 'warning', text: 'Held up' },
  lagging: { tone: 'warning', text: 'Behind' },
  copying: { tone: 'good', text: 'Copying' },
  empty: { tone: 'neutral', text: 'No mirrors' },
}));
const ORDER = [...LOOKS.keys()];

/** @param {string} state a newer node may know more states */
export const lookOf = (state) => LOOKS.get(state) ?? { tone: 'warning', text: state };

/** @param {string} first @param {string} second */
export const worstFirst = (first, second) => ORDER.indexOf(first) - ORDER.indexOf(second);

/**
 * Splits the node's states where the causes need different advice.
 * @param {MirrorPartition} row
 */
export function stateOf({ state, end, problem, lagSeconds }) {
  if (state === 'unreachable' && end === null) return 'leaderless';
  if (state !== 'copying') return state;
  if (problem) return 'held';
  return Number(lagSeconds) < LAGGING_SECONDS ? state : 'lagging';
}

/**
 * Sums up partitions. The lag in records is unknown if that of one partition is.
 * @param {MirrorPartition[]} rows
 * @returns {Status}
 */
export function statusOf(rows) {
  if (rows.length === 0) return { state: 'empty', lagRecords: null, lagSeconds: null, lostOffsets: null };
  const lagRecords = rows.reduce((sum, row) => sum + (row.lagRecords ?? NaN), 0);
  return {
    state: [...new Set(rows.map(stateOf))].sort(worstFirst)[0],
    lagRecords: Number.isNaN(lagRecords) ? null : lagRecords,
    lagSeconds: rows.reduce((most, row) => Math.max(most, Number(row.lagSeconds)), 0),
    lostOffsets: rows.reduce((sum, row) => sum + Number(row.lostOffsets), 0),
  };
}

/** @param {Status} status */
export function lagTime({ lagSeconds }) {
  return lagSeconds === 0 ? '0s' : duration(lagSeconds && lagSeconds * 1000);
}

/** @param {MirrorPartition[]} rows */
export const streamsOf = (rows) => [...new Set(rows.map((row) => row.stream))];

/**
 * Counts the mirrors in the worst state, so that one deleted stream does not read as a lost cluster.
 * @param {MirrorPartition[]} rows
 */
export function linkStatusOf(rows) {
  const status = statusOf(rows);
  const mirrors = streamsOf(rows).length;
  const worst = streamsOf(rows.filter((row) => stateOf(row) === status.state)).length;
  return { ...status, mirrors, share: worst < mirrors ? `: ${count(worst)} of ${count(mirrors)}` : '' };
}

/** @param {{state: string, share?: string}} props */
export function MirrorState({ state, share }) {
  const { tone, text } = lookOf(state);
  return html`<${State} tone=${tone}>${text}${share}<//>`;
}

/** @type {import('../../kit/table.js').Column<Status>} */
export const STATE_COLUMN = { title: 'State', width: 140, sort: (row) => ORDER.indexOf(row.state), cell: MirrorState };

/** @type {import('../../kit/table.js').Column<Status>[]} */
export const LAG_COLUMNS = [
  countColumn('Lag', (row) => row.lagRecords),
  { ...countColumn('Lag in time', (row) => row.lagSeconds), cell: lagTime },
  { ...countColumn('Lost offsets', (row) => row.lostOffsets), optional: true },
];

/**
 * Names the source of a stream, with the state and the lag of the copy.
 * @param {{stream: string, link: string, source: string}} props
 */
export function MirrorLine({ stream, link, source }) {
  /** @type {import('../../kit/poll.js').Loaded<MirrorPartition[]>} */
  const { data = [] } = useList('/mirrors', {});
  const status = statusOf(data.filter((row) => row.stream === stream));
  const records = status.lagRecords === null ? '' : `${plural(status.lagRecords, 'record')}, `;
  return html`
    <div class="row wrap">
      <span>A read-only copy of <${Text} value=${source} /> through the link ${link}</span>
      ${status.state !== 'empty' && html`
        <${MirrorState} ...${status} /><span class="live muted">Lag: ${records}${lagTime(status)}</span>`}
      ${!missingRight([need('cluster: view')]) && html`<${Button} small href=${objectHref('Link', link)}>Open link<//>`}
    </div>`;
}
