import { Button, Search } from '../../kit/controls.js';
import { Empty } from '../../kit/empty.js';
import { count, plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { Page, Toolbar } from '../../kit/page.js';
import { usePoll } from '../../kit/poll.js';
import { href, objectHref, useNamespace, useParam } from '../../kit/router.js';
import { Table } from '../../kit/table.js';
import { lookOf, nameOf, PipelineBadge, pipelineState, stageState } from './model.js';

/** @import { Pipeline } from './model.js' */

/** @param {Pipeline} pipeline */
const linkTo = (pipeline) => objectHref('Pipeline', nameOf(pipeline));

/** @param {Pipeline} pipeline */
function stageStrip(pipeline) {
  return html`
    <span class="pipeline-strip" role="img" aria-label=${plural(pipeline.stages.length, 'stage')}>
      ${pipeline.stages.map((stage) => {
        const { tone, word } = lookOf(stageState(stage, pipeline));
        return html`<span class=${tone} title=${`${stage.name}: ${word}`} />`;
      })}
    </span>`;
}

/** @type {import('../../kit/table.js').Column<Pipeline>[]} */
const COLUMNS = [
  {
    title: 'Pipeline',
    cell: (row) => html`<a href=${linkTo(row)}><span class="muted">${row.namespace}/</span>${row.name}</a>`,
    sort: nameOf,
  },
  { title: 'State', width: 150, cell: (row) => html`<${PipelineBadge} pipeline=${row} />`, sort: pipelineState },
  { title: 'Stages', width: 170, optional: true, cell: stageStrip },
  {
    title: 'Input',
    optional: true,
    cell: (row) => html`<a href=${objectHref('Stream', row.input)}>${row.input}</a>`,
  },
  { title: 'Unread', numeric: true, optional: true, cell: (row) => count(row.lag), sort: (row) => row.lag },
  { title: 'Open', numeric: true, width: 88, cell: (row) => count(row.open), sort: (row) => row.open },
  { title: 'Parked', numeric: true, width: 88, cell: (row) => count(row.parked), sort: (row) => row.parked },
  { title: 'Done', numeric: true, optional: true, cell: (row) => count(row.done), sort: (row) => row.done },
];

export default function PipelinesPage() {
  const [filter, setFilter] = useParam('q');
  /** @type {import('../../kit/poll.js').Loaded<Pipeline[]>} */
  const { data, error } = usePoll('/pipelines', { namespace: useNamespace() });
  const rows = data?.filter((row) => nameOf(row).toLowerCase().includes(filter.trim().toLowerCase()));
  const none = data?.length === 0;
  const create = html`
    <${Button} icon="plus" kind=${none ? 'primary' : undefined}
      href=${href('/documents', { new: 'Pipeline' })}>New pipeline<//>`;
  const empty = none
    ? html`<${Empty} icon="workflow" text="No pipelines yet. Declare one, or watch the demo."
        action=${create} command="hadron demo pipeline --keep" />`
    : html`<${Empty} icon="search" text="No pipeline has such a name."
        action=${html`<${Button} onClick=${() => setFilter('')}>Clear the filter<//>`} />`;

  return html`
    <${Page} title="Pipelines" actions=${!none && create}>
      ${!none && html`
        <${Toolbar}><${Search} placeholder="Filter by name" value=${filter} onChange=${setFilter} /><//>`}
      <${Table} label="Pipelines" columns=${COLUMNS} rows=${rows} error=${error} empty=${empty}
        rowKey=${nameOf} href=${linkTo} />
    <//>`;
}
