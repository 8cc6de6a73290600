// The address after `#` holds the page, its filters and its selection.
import { queryString } from './query.js';
import { Store, useStore } from './store.js';

/** @import { Query } from './query.js' */

const LISTED = ['Stream', 'Group', 'Pipeline', 'Schedule', 'Connector', 'Job'];

export const address = new Store(readAddress());
addEventListener('hashchange', () => address.set(readAddress()));

function readAddress() {
  const [path, ...query] = location.hash.slice(1).split('?');
  return { path: path || '/', params: new URLSearchParams(query.join('?')) };
}

/**
 * Returns the link to a page, in the chosen namespace.
 * @param {string} path
 * @param {Query} [query]
 */
export function href(path, query) {
  return `#${path}${queryString({ ns: address.value.params.get('ns'), ...query })}`;
}

/** @param {Query} changes parameters to change in the present address; null removes one */
export function hrefWith(changes) {
  return href(address.value.path, { ...Object.fromEntries(address.value.params), ...changes });
}

/** @param {string} path @param {Query} [query] */
export function go(path, query) {
  location.hash = href(path, query);
}

/**
 * @param {Query} changes
 * @param {{push?: boolean}} [options] with `push`, the Back button undoes the change
 */
export function setParams(changes, { push = false } = {}) {
  history[push ? 'pushState' : 'replaceState'](history.state, '', hrefWith(changes));
  address.set(readAddress());
}

/**
 * @param {string} name
 * @returns {[string, (value: string | null) => void]}
 */
export function useParam(name, fallback = '') {
  const { params } = useStore(address);
  return [params.get(name) ?? fallback, (value) => setParams({ [name]: value === fallback ? null : value })];
}

/** Returns the namespace of the sidebar's switch; '' = all. */
export function useNamespace() {
  return useParam('ns')[0];
}

/**
 * Returns the link to an object's page, or to its document if the kind has no page.
 * @param {string} kind
 * @param {string} name `NAMESPACE/NAME`, or an id
 * @param {Query} [query]
 */
export function objectHref(kind, name, query) {
  if (LISTED.includes(kind)) {
    const parts = name.split('/');
    // A link into another namespace takes the sidebar's switch along.
    const ns = address.value.params.get('ns') && parts[0];
    if (parts[1]?.startsWith('kafka:')) {
      return href(`/groups/${parts[0]}`, { ns, id: name.slice(name.indexOf(':') + 1), ...query });
    }
    return href(`/${kind.toLowerCase()}s/${parts.map(encodeURIComponent).join('/')}`, { ns, ...query });
  }
  switch (kind) {
    case 'Cluster': return href('/nodes', query);
    case 'Node': return href('/nodes', { node: name, ...query });
    case 'Link': return href(`/links/${encodeURIComponent(name)}`, query);
    case 'Worker': return href('/workers', { worker: name, ...query });
    case 'Transaction': return href('/transactions', { id: name, ...query });
    case 'Namespace': return href('/streams', { ns: name, ...query });
    default: return href('/documents', { object: `${kind}/${name}`, ...query });
  }
}
