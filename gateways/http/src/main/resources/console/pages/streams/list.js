import { useEffect, useMemo, useState } from 'preact/hooks';
import { path } from '../../kit/api.js';
import { Empty } from '../../kit/empty.js';
import { html } from '../../kit/html.js';
import { countColumn, fullName, matching, NameLink, NameSearch, NoSuchName, useList } from '../../kit/lists.js';
import { Page } from '../../kit/page.js';
import { usePoll } from '../../kit/poll.js';
import { objectHref, useNamespace, useParam } from '../../kit/router.js';
import { commandLine } from '../../kit/shell.js';
import { Table } from '../../kit/table.js';
import { streamOf } from '../groups/summary.js';
import { CreateStream } from './create.js';
import { badgesOf, retentionOf, sizeOf } from './facts.js';

/**
 * @import { GroupRow } from 'hadron-api'
 * @import { Column } from '../../kit/table.js'
 * @import { Loaded } from '../../kit/poll.js'
 * @import { DescribedStream, Stream } from './facts.js'
 */

const SIZE_POLL_MS = 10_000;
const SCROLLING_MS = 300;

export default function StreamList() {
  const namespace = useNamespace();
  const [search] = useParam('search');
  /** @type {Loaded<Stream[]>} */
  const streams = useList('/streams', { namespace });
  /** @type {Loaded<GroupRow[]>} */
  const groups = useList('/groups', { namespace });
  const rows = useMemo(() => streams.data && matching(streams.data, search), [streams.data, search]);
  const columns = useMemo(() => streamColumns(groups.data), [groups.data]);
  const none = html`
    <${Empty} icon="layers" text="No streams yet. Create one, or run the command."
      action=${html`<${CreateStream} label="Create a stream" />`}
      command=${commandLine(['pub', namespace ? `${namespace}/orders` : 'orders', '--create', 'hello'])} />`;
  return html`
    <${Page} title="Streams" actions=${html`<${CreateStream} label="Create stream" kind="primary" />`}>
      <${NameSearch} noun="stream" rows=${rows} />
      <${Table} label="Streams" columns=${columns} rows=${rows} error=${streams.error ?? groups.error}
        rowKey=${fullName} href=${(/** @type {Stream} */ stream) => objectHref('Stream', fullName(stream))}
        empty=${search ? html`<${NoSuchName} />` : none} />
    <//>`;
}

/**
 * @param {GroupRow[] | undefined} groups
 * @returns {Column<Stream>[]}
 */
function streamColumns(groups) {
  const byStream = Map.groupBy(groups ?? [], streamOf);
  const groupsOf = (/** @type {Stream} */ stream) => byStream.get(fullName(stream)) ?? [];
  const lag = (/** @type {Stream} */ stream) => Math.max(-1, ...groupsOf(stream).map((group) => group.lag ?? -1));
  return [
    {
      title: 'Name',
      sort: fullName,
      cell: (stream) => html`
        <${NameLink} of=${stream} href=${objectHref('Stream', fullName(stream))} />
        ${badgesOf(stream).map((badge) => html` <span class="badge neutral">${badge}</span>`)}`,
    },
    { title: 'Retention', width: 180, optional: true, cell: retentionOf },
    countColumn('Partitions', (stream) => stream.spec.partitions),
    { ...countColumn('Replicas', (stream) => stream.spec.replicas), optional: true },
    countColumn('Groups', (stream) => groups && groupsOf(stream).length),
    countColumn('Largest lag', (stream) => (lag(stream) < 0 ? null : lag(stream))),
    { title: 'Size', numeric: true, cell: (stream) => html`<${Size} ...${stream} />` },
  ];
}

/**
 * Only the leaders of a stream know its size, so only the rows that stay in view ask for it.
 * @param {Stream} stream
 */
function Size({ namespace, name }) {
  const [resting, setResting] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setResting(true), SCROLLING_MS);
    return () => clearTimeout(timer);
  }, []);
  const route = resting ? path`/objects/Stream/${namespace}/${name}` : null;
  /** @type {Loaded<DescribedStream>} */
  const { data, error } = usePoll(route, {}, { everyMs: SIZE_POLL_MS });
  return data ? sizeOf(data) : error && html`<span class="muted" title=${error.message}>unknown</span>`;
}
