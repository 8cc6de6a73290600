import { Button } from '../../kit/controls.js';
import { Empty } from '../../kit/empty.js';
import { FindingNotice, useFindings } from '../../kit/findings.js';
import { html } from '../../kit/html.js';
import { fullName, matching, NameLink, NameSearch, NoSuchName, useList } from '../../kit/lists.js';
import { Page } from '../../kit/page.js';
import { href, objectHref, useNamespace, useParam } from '../../kit/router.js';
import { Table } from '../../kit/table.js';
import { Text } from '../../kit/text.js';
import { stateOf } from './schedule.js';

/**
 * @import { ObjectRow, ScheduleSpec, ScheduleStatus } from 'hadron-api'
 * @import { Loaded } from '../../kit/poll.js'
 * @typedef {Omit<ObjectRow, 'spec' | 'status'> & {spec: ScheduleSpec, status: ScheduleStatus}} Row
 */

const linkTo = (/** @type {Row} */ row) => objectHref('Schedule', fullName(row));

/** @type {import('../../kit/table.js').Column<Row>[]} */
const COLUMNS = [
  { title: 'Schedule', sort: fullName, cell: (row) => html`<${NameLink} of=${row} href=${linkTo(row)} />` },
  { title: 'State', width: 120, sort: (row) => row.status.state, cell: (row) => stateOf(row.status) },
  { title: 'Cron', mono: true, cell: (row) => row.spec.cron },
  { title: 'Zone', cell: (row) => row.spec.zone },
  { title: 'Stream', cell: (row) => row.spec.stream },
  { title: 'Type', mono: true, optional: true, cell: (row) => html`<${Text} value=${row.spec.type} />` },
];

export default function ScheduleList() {
  const [search] = useParam('search');
  /** @type {Loaded<Row[]>} */
  const { data, error } = useList('/objects', { kind: 'Schedule', namespace: useNamespace() });
  const rows = data && matching(data, search);
  const findings = useFindings().findings?.filter(({ object }) => object.startsWith('Schedule/'));
  const create = html`<${Button} icon="plus" href=${href('/documents', { new: 'Schedule' })}>New schedule<//>`;
  const none = html`
    <${Empty} icon="clock" text="No schedule yet. A schedule publishes an event at each due time."
      command="hadron apply -f schedule.yaml" />`;
  return html`
    <${Page} title="Schedules" actions=${create}>
      ${findings?.map((finding) => html`<${FindingNotice} finding=${finding} />`)}
      <${NameSearch} noun="schedule" rows=${rows} />
      <${Table} label="Schedules" columns=${COLUMNS} rows=${rows} error=${error} rowKey=${fullName} href=${linkTo}
        empty=${search ? html`<${NoSuchName} />` : none} />
    <//>`;
}
