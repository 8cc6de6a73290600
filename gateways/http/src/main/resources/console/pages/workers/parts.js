import { Command } from '../../kit/copy.js';
import { Empty } from '../../kit/empty.js';
import { html } from '../../kit/html.js';
import { fullName, matching, NameLink, NameSearch, NoSuchName } from '../../kit/lists.js';
import { Notes, useReport } from '../../kit/notes.js';
import { Page } from '../../kit/page.js';
import { objectHref, useNamespace, useParam } from '../../kit/router.js';
import { Notice, State } from '../../kit/state.js';
import { Table } from '../../kit/table.js';
import { Text, visible } from '../../kit/text.js';

/**
 * @import { ConnectorRow, JobRow } from 'hadron-api'
 * @import { Children } from '../../kit/html.js'
 * @typedef {ConnectorRow | JobRow} Status
 */

/** @type {Record<string, import('../../kit/state.js').Tone | undefined>} */
const TONES = {
  ALIVE: 'good', RUNNING: 'good', DONE: 'good', IN_PROGRESS: 'accent',
  LOW_MEMORY: 'warning', RETRYING: 'warning', PARKED: 'warning', REFUSED: 'warning',
  DEAD: 'bad', HALTED: 'bad', ERROR: 'bad',
};

/** @param {{state: string}} row */
export function badge({ state }) {
  const word = state[0] + state.slice(1).toLowerCase().replace('_', ' ');
  return html`<${State} tone=${TONES[state] ?? 'neutral'} ...${state === 'PAUSED' && { icon: 'pause' }}>${word}<//>`;
}

/** @param {string | null} value */
export function textCell(value) {
  return value ? html`<span title=${visible(value)}><${Text} value=${value} /></span>` : '';
}

/** @returns {import('../../kit/table.js').Column<{state: string}>} */
export function stateColumn() {
  return { title: 'State', width: 128, sort: (row) => row.state, cell: badge };
}

/** @param {Status} status */
export function workerLinks({ namespace, workers }) {
  return workers.length === 0 ? 'none' : workers.map((name, index) => html`
    ${index > 0 && ', '}<a href=${objectHref('Worker', `${namespace}/${name}`)}><${Text} value=${name} /></a>`);
}

/** @param {{of: Status}} props */
export function Cause({ of: { state, error, waitsFor, command: offered } }) {
  const command = error ? undefined : offered;
  const advice = command ? waitsFor?.replace(command, '').trim() : waitsFor;
  const title = error && !waitsFor?.includes(error) && html`<${Text} multiline value=${error} max=${2000} />`;
  const tone = TONES[state] === 'good' ? 'neutral' : TONES[state] ?? 'neutral';
  return (error || waitsFor) && html`
    <${Notice} tone=${tone} title=${title}>
      <div class="stack tight">
        ${advice && html`<${Text} multiline value=${advice} max=${2000} />`}
        ${command && html`<${Command} text=${command} />`}
      </div>
    <//>`;
}

/**
 * The page that lists connectors or jobs.
 * @param {{kind: string, columns: import('../../kit/table.js').Column<Status>[], create: Children, empty: object,
 *   reversed?: boolean}} props
 */
export function WorkList({ kind, columns, create, empty, reversed }) {
  const noun = kind.toLowerCase();
  const [search] = useParam('search');
  const { data, error } = useReport(`/${noun}s`, { namespace: useNamespace() });
  const rows = data && matching(reversed ? [...data.json].reverse() : data.json, search);
  const link = (/** @type {Status} */ row) => objectHref(kind, fullName(row));
  /** @type {typeof columns} */
  const all = [
    { title: kind, width: 184, sort: fullName, cell: (row) => html`<${NameLink} of=${row} href=${link(row)} />` },
    stateColumn(),
    ...columns,
    { title: 'Cause', cell: (row) => textCell(row.state === 'HALTED' ? row.waitsFor : row.error ?? row.waitsFor) },
  ];
  const none = data?.incomplete ? { text: `No ${noun} has answered.` } : empty;
  return html`
    <${Page} title="${kind}s" actions=${create}>
      <${Notes} notes=${data?.notes} />
      <${NameSearch} noun=${noun} rows=${rows} />
      <${Table} label="${kind}s" columns=${all} rows=${rows} error=${error} rowKey=${fullName} href=${link}
        empty=${search ? html`<${NoSuchName} />` : html`<${Empty} ...${none} />`} />
    <//>`;
}
