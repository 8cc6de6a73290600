import { Button, Search } from '../../kit/controls.js';
import { Empty } from '../../kit/empty.js';
import { html } from '../../kit/html.js';
import { countColumn, fullName, matching, NameLink, NoSuchName } from '../../kit/lists.js';
import { Notes, useReport } from '../../kit/notes.js';
import { Page, Toolbar } from '../../kit/page.js';
import { href, objectHref, useNamespace, useParam } from '../../kit/router.js';
import { State } from '../../kit/state.js';
import { Table } from '../../kit/table.js';
import { keepsOwn, lettersRoute, ownerKind, ownerOf, ownerWord } from './owner.js';

/** @import { Owner } from './owner.js' */

const lettersOf = (/** @type {Owner} */ owner) => href(lettersRoute(owner), { pipeline: owner.pipeline });

/** @type {import('../../kit/table.js').Column<Owner>[]} */
const COLUMNS = [
  {
    title: 'Given up by',
    sort: fullName,
    cell: (owner) => html`<${NameLink} of=${owner} href=${lettersOf(owner)} />`,
  },
  { title: 'Kind', width: 100, sort: ownerKind, cell: ownerKind },
  {
    title: 'State',
    width: 164,
    cell: ({ toRedrive }) => html`
      <${State} tone=${toRedrive ? 'warning' : 'good'}>${toRedrive ? 'Letters wait' : 'Nothing waits'}<//>`,
  },
  {
    title: 'Dead-letter stream',
    optional: true,
    cell: (owner) => (keepsOwn(owner)
      ? 'Its own'
      : html`<a href=${objectHref('Stream', owner.stream)}>${owner.stream.split('/')[1]}</a>`),
  },
  countColumn('To redrive', (owner) => owner.toRedrive),
  countColumn('Letters', (owner) => owner.records),
];

export default function DeadLetterList() {
  const [search, setSearch] = useParam('search');
  const { data, error } = useReport('/dlq', { namespace: useNamespace() });
  const none = html`
    <${Empty} command="hadron get groups -o yaml"
      action=${html`<${Button} href=${href('/groups')}>Show groups<//>`}
      text=${html`
        No group has given up a message, and no document names a <code>deadLetter</code> stream.`} />`;
  return html`
    <${Page} title="Dead letters" subtitle="Messages that were rejected, or have failed too often">
      <${Toolbar}><${Search} value=${search} onChange=${setSearch} placeholder="Search groups and pipelines" /><//>
      <${Table} label="Dead letters" columns=${COLUMNS} rows=${data && matching(data.json.map(ownerOf), search)}
        error=${error} rowKey=${ownerWord} href=${lettersOf} empty=${search ? html`<${NoSuchName} />` : none} />
      <${Notes} notes=${data?.notes} />
    <//>`;
}
