import { Empty } from '../../kit/empty.js';
import { bytes, duration, plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { countColumn, fullName, NameLink } from '../../kit/lists.js';
import { Drawer } from '../../kit/overlay.js';
import { Facts, Page, Section } from '../../kit/page.js';
import { usePoll } from '../../kit/poll.js';
import { hrefWith, objectHref, useNamespace, useParam } from '../../kit/router.js';
import { commandLine } from '../../kit/shell.js';
import { Table } from '../../kit/table.js';
import { Text } from '../../kit/text.js';
import { Time } from '../../kit/time.js';
import { badge, stateColumn, textCell } from './parts.js';
import { StageWorkers } from './stage-workers.js';

/**
 * @import { PluginRow, WorkerRow } from 'hadron-api'
 * @import { Column } from '../../kit/table.js'
 */

/** @param {WorkerRow} worker */
const stateOf = ({ state, stopped, draining }) =>
  badge({ state: (stopped && 'STOPPED') || (draining && 'DRAINING') || state });

/** @param {WorkerRow} worker */
const labelsOf = ({ labels }) => textCell(Object.entries(labels).map((label) => label.join('=')).join(', '));

/** @param {PluginRow} plugin */
const documentOf = (plugin) => objectHref('Plugin', fullName(plugin));

/** @type {Column<WorkerRow>[]} */
const WORKERS = [
  { title: 'Worker', sort: fullName,
    cell: (row) => html`<${NameLink} of=${row} href=${hrefWith({ worker: fullName(row) })} />` },
  { ...stateColumn(), cell: stateOf },
  { title: 'Labels', optional: true, cell: labelsOf },
  { title: 'Slots in use', width: 112, numeric: true, cell: (row) => `${row.running} / ${row.slots}` },
  { title: 'Last report', width: 120, numeric: true, cell: (row) => `${duration(row.silentMs)} ago` },
];

/** @type {Column<PluginRow>[]} */
const PLUGINS = [
  { title: 'Plugin', cell: (row) => html`<${NameLink} of=${row} href=${documentOf(row)} />` },
  { title: 'SHA-256', width: 128, mono: true, cell: (row) => row.sha256?.slice(0, 12) },
  { title: 'Offers', optional: true, cell: (row) => textCell(row.types.join(', ') || row.form) },
  { ...countColumn('Versions', (row) => row.versions.length), width: 112 },
  { title: 'Size', width: 120, numeric: true, cell: (row) => bytes(row.size) },
];

/** @param {WorkerRow} worker */
function details(worker) {
  return html`
    <${Facts} items=${[
      ['State', stateOf(worker)],
      ['Slots in use', `${worker.running} of ${worker.slots}`],
      ['Labels', labelsOf(worker) || 'none'],
      ['Started', html`<${Time} value=${worker.startedAt} />`],
    ]} />
    ${worker.work.length > 0 && html`<h3>On this worker</h3>`}
    ${worker.work.map((work) => html`
      <div class="stack tight">
        <div class="row">
          <a class="grow"
            href=${objectHref(work.kind, `${worker.namespace}/${work.name}`)}>${work.kind} ${work.name}</a>
          ${work.running > 0 && html`<span class="muted">${plural(work.running, 'task')}</span>`}
          ${badge(work)}
        </div>
        ${work.error && html`<p class="muted"><${Text} multiline value=${work.error} /></p>`}
      </div>`)}`;
}

export default function Workers() {
  const namespace = useNamespace();
  const [chosen, choose] = useParam('worker');
  /** @type {import('../../kit/poll.js').Loaded<WorkerRow[]>} */
  const workers = usePoll('/workers', { namespace, since: '2m' });
  /** @type {import('../../kit/poll.js').Loaded<PluginRow[]>} */
  const plugins = usePoll('/plugins', { namespace }, { everyMs: 10_000 });
  const shown = workers.data?.filter((worker) => fullName(worker) === chosen) ?? [];
  const scope = namespace && ['-n', namespace];
  return html`
    <${Page} title="Workers" subtitle="The processes that run stages, connectors and jobs">
      <${Section} title="Stages of pipelines"><${StageWorkers} namespace=${namespace} /><//>
      <${Section} title="Connectors and jobs">
        <${Table} label="Workers" columns=${WORKERS} rows=${workers.data} error=${workers.error}
          rowKey=${(/** @type {WorkerRow} */ row) => row.instance} selected=${shown[0]?.instance}
          onOpen=${(/** @type {WorkerRow} */ row) => choose(fullName(row))}
          empty=${html`<${Empty} icon="cpu" text="No worker for connectors and jobs has reported in the last two minutes."
            command=${commandLine(['worker', 'run', scope, '--files', 'DIR'])} />`} />
      <//>
      <${Section} title="Plugins">
        <${Table} label="Plugins" columns=${PLUGINS} rows=${plugins.data} error=${plugins.error} rowKey=${fullName}
          href=${documentOf}
          empty=${html`<${Empty} text="No plugin yet. Workers with --allow-pushed run pushed jars and programs."
            command=${commandLine(['plugin', 'push', scope, 'NAME', 'FILE'])} />`} />
      <//>
      ${shown.length > 0 && html`
        <${Drawer} title=${textCell(chosen)} onClose=${() => choose('')}>${shown.map(details)}<//>`}
    <//>`;
}
