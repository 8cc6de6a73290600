import { href, objectHref } from '../kit/router.js';
import { sectionOf, SECTIONS } from './routes.js';

/**
 * @typedef {{kind: string, namespace?: string, name: string}} Named
 * @typedef {{title: string, kind: string, href: string}} Destination
 */

const MAX_MATCHES = 8;
const PLACE = /^(?:(.+)\/)?(\d+\/\d+)$/;

/**
 * Returns the places that a typed text may mean, best first. Any text may also be a key.
 * @param {string} text
 * @param {Named[]} objects
 * @returns {Destination[]}
 */
export function destinations(text, objects) {
  const pages = SECTIONS.map(({ title, path }) => ({ title, kind: 'Page', href: href(path) }));
  if (!text) return pages;
  const [, owner = '', place] = PLACE.exec(text) ?? [];
  const matches = place
    ? best(owner, objects.filter(({ kind }) => kind === 'Stream' || kind === 'Pipeline'), fullName)
      .map((object) => placeIn(object, place))
    : best(text, [...pages, ...best(text, objects, fullName).map(pageOf)], ({ title }) => title);
  return [...matches, { title: `Find the key “${text}”`, kind: 'Messages and instances', href: keyHref(text) }];
}

/** @param {Destination} destination */
export function iconOf(destination) {
  return sectionOf(destination.href)?.icon ?? 'search';
}

/**
 * A whole name comes first, then the start of a name, then any part.
 * @template T
 * @param {string} text
 * @param {T[]} items
 * @param {(item: T) => string} nameOf
 */
function best(text, items, nameOf) {
  const wanted = text.toLowerCase();
  const forms = [`/${wanted}\n`, `/${wanted}`, wanted];
  return items
    .map((item) => ({ item, rank: forms.findIndex((form) => `/${nameOf(item).toLowerCase()}\n`.includes(form)) }))
    .filter(({ rank }) => rank >= 0)
    .sort((a, b) => a.rank - b.rank)
    .slice(0, MAX_MATCHES)
    .map(({ item }) => item);
}

/** @param {string} key */
function keyHref(key) {
  return href('/find', { key });
}

/** @param {Named} object */
function fullName({ kind, namespace, name }) {
  if (kind === 'Node') return `Node ${name}`;
  return namespace && kind !== 'Namespace' ? `${namespace}/${name}` : name;
}

/** @param {Named} object */
function pageOf(object) {
  const [{ kind, name }, title] = [object, fullName(object)];
  return { title, kind, href: objectHref(kind, kind === 'Node' ? name : title) };
}

/** @param {Named} object a stream or a pipeline @param {string} place `PARTITION/OFFSET` */
function placeIn(object, place) {
  const title = `${fullName(object)}/${place}`;
  return object.kind === 'Stream'
    ? { title, kind: 'Message', href: objectHref('Stream', fullName(object), { message: place }) }
    : { title, kind: 'Instance', href: objectHref('Pipeline', title) };
}
