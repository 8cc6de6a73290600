import { Button } from '../../kit/controls.js';
import { html } from '../../kit/html.js';
import { countColumn } from '../../kit/lists.js';
import { href } from '../../kit/router.js';
import { WorkList } from './parts.js';

/** @import { ConnectorRow } from 'hadron-api' */

/** @type {import('../../kit/table.js').Column<ConnectorRow>[]} */
const COLUMNS = [
  { title: 'Flow', width: 176, optional: true,
    cell: (row) => row.stage ?? `${row.source ?? row.input} → ${row.sink ?? row.output}` },
  { ...countColumn('Workers', (row) => row.workers.length), width: 88, optional: true },
  { ...countColumn('Records', (row) => row.records), width: 112, optional: true },
  { ...countColumn('Lag', (row) => (row.lagError ? undefined : row.lag)), width: 96 },
  { ...countColumn('Parked', (row) => row.parked), width: 88 },
];

const EMPTY = {
  icon: 'plug',
  text: 'No connector yet. Connectors move records between streams and other systems.',
  command: 'hadron apply -f connector.yaml',
};

export default function Connectors() {
  const create = html`<${Button} icon="plus" href=${href('/documents', { new: 'Connector' })}>New connector<//>`;
  return html`<${WorkList} kind="Connector" columns=${COLUMNS} create=${create} empty=${EMPTY} />`;
}
