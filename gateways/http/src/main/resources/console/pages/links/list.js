import { GuardedButton } from '../../kit/action.js';
import { Empty } from '../../kit/empty.js';
import { html } from '../../kit/html.js';
import { countColumn, useList } from '../../kit/lists.js';
import { Page } from '../../kit/page.js';
import { missingRight, need } from '../../kit/rights.js';
import { go, objectHref } from '../../kit/router.js';
import { Table } from '../../kit/table.js';
import { Text } from '../../kit/text.js';
import { LAG_COLUMNS, linkStatusOf, STATE_COLUMN } from './mirrors.js';

/**
 * @import { MirrorPartition } from 'hadron-api'
 * @import { Loaded } from '../../kit/poll.js'
 * @import { Link, Status } from './mirrors.js'
 */

const nameOf = (/** @type {Link} */ link) => link.name;
const hrefOf = (/** @type {Link} */ link) => objectHref('Link', link.name);

/** @type {import('../../kit/table.js').Column<Link & Status & {mirrors?: number}>[]} */
const COLUMNS = [
  { title: 'Name', sort: nameOf,
    cell: (link) => html`<a class="list-name" href=${hrefOf(link)} tabindex="-1">${link.name}</a>` },
  { ...STATE_COLUMN, width: 208 },
  { title: 'Source', width: 320, optional: true, cell: (link) => html`<${Text} mono value=${link.spec.url} />` },
  countColumn('Mirrors', (link) => link.mirrors),
  ...LAG_COLUMNS,
];

export default function LinkList() {
  /** @type {Loaded<Link[]>} */
  const links = useList('/objects', { kind: 'Link' });
  /** @type {Loaded<MirrorPartition[]>} */
  const status = useList('/mirrors', {});
  const byLink = Map.groupBy(status.data ?? [], (row) => row.link);
  const rows = status.loading ? undefined : links.data?.map((link) => ({
    ...link,
    ...(status.data ? linkStatusOf(byLink.get(link.name) ?? []) : { state: 'Unknown' }),
  }));
  const create = html`
    <${GuardedButton} icon="plus" needs=${[need('cluster: admin')]} onClick=${() => go('/documents', { new: 'Link' })}>
      New link
    <//>`;
  const forbidden = missingRight([need('cluster: view')]);
  const empty = forbidden
    ? html`<${Empty} icon="lock" text=${forbidden} />`
    : html`
      <${Empty} icon="link" text="No link yet. A link copies streams from another cluster, or topics from Kafka."
        command="hadron apply -f link.yaml" />`;
  return html`
    <${Page} title="Links" actions=${create}>
      <${Table} label="Links" columns=${COLUMNS} rows=${rows} error=${links.error ?? status.error} rowKey=${nameOf}
        href=${hrefOf} empty=${empty} />
    <//>`;
}
