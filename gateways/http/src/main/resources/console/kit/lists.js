// Parts that the lists of named objects share.

import { useEffect } from 'preact/hooks';
import { Button, Search } from './controls.js';
import { Empty } from './empty.js';
import { count, plural } from './format.js';
import { classes, html } from './html.js';
import { Toolbar } from './page.js';
import { usePoll } from './poll.js';
import { setParams, useParam } from './router.js';

/** @typedef {{namespace: string, name: string}} Named */

const POLL_MS = 2000;
const ROWS_FOR_EACH_POLL = 1000;

/** @param {Named} object */
export function fullName({ namespace, name }) {
  return `${namespace}/${name}`;
}

/**
 * Polls a list. The pause grows with its length, so that an open page stays cheap for the node.
 * @param {string} route
 * @param {import('./api.js').Query} query
 */
export function useList(route, query) {
  const loaded = usePoll(route, query, { everyMs: 0 });
  useEffect(() => {
    if (loaded.loading) return undefined;
    const timer = setTimeout(loaded.reload, POLL_MS * Math.ceil((loaded.data?.length || 1) / ROWS_FOR_EACH_POLL));
    return () => clearTimeout(timer);
  }, [loaded]);
  return loaded;
}

/**
 * Filters by name, and sorts by namespace. The node has sorted the names of each namespace.
 * @template {Named} T
 * @param {T[]} objects
 * @param {string} search
 */
export function matching(objects, search) {
  const text = search.trim().toLowerCase();
  return objects
    .filter((object) => fullName(object).toLowerCase().includes(text))
    .sort((a, b) => Number(a.namespace > b.namespace) - Number(a.namespace < b.namespace));
}

/** @param {{of: Named, href: string}} props */
export function NameLink({ of: { namespace, name }, href }) {
  return html`<a class="list-name" href=${href} tabindex="-1"><span>${namespace}/</span>${name}</a>`;
}

/** @param {{noun: string, rows?: unknown[], param?: string}} props */
export function NameSearch({ noun, rows, param = 'search' }) {
  const [search, setSearch] = useParam(param);
  return html`
    <${Toolbar}>
      <${Search} value=${search} onChange=${setSearch} placeholder="Search ${noun}s" />
      <span class="label">${rows && plural(rows.length, noun)}</span>
    <//>`;
}

/** @param {{param?: string}} props */
export function NoSuchName({ param = 'search' }) {
  return html`
    <${Empty} icon="search" text="No name matches."
      action=${html`<${Button} onClick=${() => setParams({ [param]: null })}>Clear the search<//>`} />`;
}

/**
 * @template T
 * @param {string} title
 * @param {(row: T) => number | null | undefined} value
 * @returns {import('./table.js').Column<T>}
 */
export function countColumn(title, value) {
  return {
    title,
    numeric: true,
    sort: (row) => value(row) ?? -1,
    cell: (row) => html`<span class=${classes(!value(row) && 'muted')}>${count(value(row))}</span>`,
  };
}
