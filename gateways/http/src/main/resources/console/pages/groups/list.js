import { html } from '../../kit/html.js';
import { matching, NameSearch, NoSuchName, useList } from '../../kit/lists.js';
import { Page } from '../../kit/page.js';
import { useNamespace, useParam } from '../../kit/router.js';
import { GroupTable } from './summary.js';

/**
 * @import { GroupRow } from 'hadron-api'
 * @import { Loaded } from '../../kit/poll.js'
 */

export default function GroupList() {
  const [search] = useParam('search');
  /** @type {Loaded<GroupRow[]>} */
  const { data, error } = useList('/groups', { namespace: useNamespace() });
  const rows = data && matching(data, search);
  return html`
    <${Page} title="Groups">
      <${NameSearch} noun="group" rows=${rows} />
      <${GroupTable} rows=${rows} error=${error} ...${search && { empty: html`<${NoSuchName} />` }} />
    <//>`;
}
