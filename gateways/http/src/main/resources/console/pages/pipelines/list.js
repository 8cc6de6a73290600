import { Button } from '../../kit/controls.js';
import { Empty } from '../../kit/empty.js';
import { plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { countColumn, fullName, matching, NameLink, NameSearch, NoSuchName } from '../../kit/lists.js';
import { Page } from '../../kit/page.js';
import { usePoll } from '../../kit/poll.js';
import { href, objectHref, useNamespace, useParam } from '../../kit/router.js';
import { Table } from '../../kit/table.js';
import { lookOf, PipelineBadge, pipelineState, stageState } from './model.js';

/** @import { PipelineStatus } from 'hadron-api' */

/** @param {PipelineStatus} pipeline */
const linkTo = (pipeline) => objectHref('Pipeline', fullName(pipeline));

/** @param {PipelineStatus} pipeline */
function stageStrip(pipeline) {
  return html`
    <span class="pipeline-strip" role="img" aria-label=${plural(pipeline.stages.length, 'stage')}>
      ${pipeline.stages.map((stage) => {
        const { tone, word } = lookOf(stageState(stage, pipeline));
        return html`<span class=${tone} title=${`${stage.name}: ${word}`} />`;
      })}
    </span>`;
}

/** @type {import('../../kit/table.js').Column<PipelineStatus>[]} */
const COLUMNS = [
  { title: 'Pipeline', cell: (row) => html`<${NameLink} of=${row} href=${linkTo(row)} />`, sort: fullName },
  { title: 'State', width: 150, cell: (row) => html`<${PipelineBadge} pipeline=${row} />`, sort: pipelineState },
  { title: 'Stages', width: 170, optional: true, cell: stageStrip },
  {
    title: 'Input',
    optional: true,
    cell: (row) => html`<a href=${objectHref('Stream', row.input)}>${row.input}</a>`,
  },
  { ...countColumn('Unread', (row) => row.lag), optional: true },
  { ...countColumn('Open', (row) => row.open), width: 88 },
  { ...countColumn('Parked', (row) => row.parked), width: 88 },
  { ...countColumn('Done', (row) => row.done), optional: true },
];

export default function PipelinesPage() {
  const [search] = useParam('q');
  /** @type {import('../../kit/poll.js').Loaded<PipelineStatus[]>} */
  const { data, error } = usePoll('/pipelines', { namespace: useNamespace() });
  const rows = data && matching(data, search);
  const none = data?.length === 0;
  const create = html`
    <${Button} icon="plus" kind=${none ? 'primary' : undefined}
      href=${href('/documents', { new: 'Pipeline' })}>New pipeline<//>`;
  const empty = none
    ? html`<${Empty} icon="workflow" text="No pipelines yet. Declare one, or watch the demo."
        action=${create} command="hadron demo pipeline --keep" />`
    : html`<${NoSuchName} param="q" />`;
  const actions = html`<${Button} icon="search" href=${href('/find')}>Find a key<//>${create}`;

  return html`
    <${Page} title="Pipelines" actions=${!none && actions}>
      ${!none && html`<${NameSearch} noun="pipeline" param="q" rows=${rows} />`}
      <${Table} label="Pipelines" columns=${COLUMNS} rows=${rows} error=${error} empty=${empty}
        rowKey=${fullName} href=${linkTo} />
    <//>`;
}
