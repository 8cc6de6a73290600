import { Button, Search } from '../../kit/controls.js';
import { Empty } from '../../kit/empty.js';
import { html } from '../../kit/html.js';
import { Toolbar } from '../../kit/page.js';
import { useParam } from '../../kit/router.js';
import { Table } from '../../kit/table.js';

/** @typedef {{name: string, roles?: string[]}} Named */

/**
 * A table of users, tokens or roles, with a filter. Further properties go to the table.
 * @param {{of: import('../../kit/poll.js').Loaded<Named[]>, empty?: import('../../kit/html.js').Children}} props
 */
export function NamedList({ of: { data, error }, empty, ...rest }) {
  const [filter, setFilter] = useParam('q');
  const wanted = filter.trim().toLowerCase();
  const rows = data?.filter(({ name, roles = [] }) =>
    [name, ...roles].some((text) => text.toLowerCase().includes(wanted)));
  const noMatch = html`
    <${Empty} icon="search" text="Nothing matches the filter."
      action=${html`<${Button} onClick=${() => setFilter('')}>Clear the filter<//>`} />`;
  return html`
    <${Toolbar}><${Search} placeholder="Filter by name or role" value=${filter} onChange=${setFilter} /><//>
    <${Table} rows=${rows} error=${error} empty=${wanted ? noMatch : empty}
      rowKey=${(/** @type {Named} */ row) => row.name} ...${rest} />`;
}
