import { Search } from '../../kit/controls.js';
import { plural } from '../../kit/format.js';
import { html } from '../../kit/html.js';
import { matching, NoSuchName, useList } from '../../kit/lists.js';
import { Page, Toolbar } from '../../kit/page.js';
import { useNamespace, useParam } from '../../kit/router.js';
import { GroupTable } from './summary.js';

export default function GroupList() {
  const [search, setSearch] = useParam('search');
  const { data, error } = useList('/groups', { namespace: useNamespace() });
  const rows = data && matching(data, search);
  return html`
    <${Page} title="Groups">
      <${Toolbar}>
        <${Search} value=${search} onChange=${setSearch} placeholder="Search groups" />
        <span class="label">${rows && plural(rows.length, 'group')}</span>
      <//>
      <${GroupTable} rows=${rows} error=${error} ...${search && { empty: html`<${NoSuchName} />` }} />
    <//>`;
}
