import { bytes } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { countColumn } from '../../kit/lists.js';
import { State } from '../../kit/state.js';
import { Table } from '../../kit/table.js';
import { Text, visible } from '../../kit/text.js';

/**
 * @import { TierPartition } from 'hadron-api'
 * @typedef {import('../../kit/table.js').Column<TierPartition>} Column
 */

/**
 * @param {string} title
 * @param {'tierBytes' | 'localBytes' | 'pendingBytes'} field
 * @returns {Column}
 */
function sizeColumn(title, field) {
  return { ...countColumn(title, (row) => row[field] ?? null), cell: (row) => bytes(row[field] ?? null) };
}

/**
 * The name of a pack is longer than the cell and would hide the cause, so only the tooltip has it.
 * @param {TierPartition} row
 */
function problemCell({ problem }) {
  if (!problem) return html`<span class="muted">None</span>`;
  const brief = problem.replace(/\S+\.pack/, '…');
  return html`<span title=${visible(problem)}><${State} tone="bad" /> <${Text} value=${brief} /></span>`;
}

/** @type {Column[]} */
const COLUMNS = [
  { title: 'Partition', width: 100, sort: (row) => row.partition, cell: (row) => row.partition },
  { title: 'Problem', sort: (row) => row.problem, cell: problemCell },
  { ...countColumn('First offset', (row) => row.first), optional: true },
  { ...countColumn('First on disk', (row) => row.localFirst ?? null), optional: true },
  { ...countColumn('Tier end', (row) => row.tierEnd), optional: true },
  { ...countColumn('Next offset', (row) => row.end ?? null), optional: true },
  sizeColumn('In the tier', 'tierBytes'),
  sizeColumn('On disk', 'localBytes'),
  sizeColumn('Pending', 'pendingBytes'),
];

/** @param {import('../../kit/poll.js').Loaded<TierPartition[]>} props */
export function TierTable({ data, error }) {
  return html`
    <${Table} label="Tier" columns=${COLUMNS} rows=${data} error=${error}
      rowKey=${(/** @type {TierPartition} */ row) => row.partition} />`;
}
