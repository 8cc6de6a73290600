/** @typedef {Record<string, string | number | boolean | string[] | null | undefined>} Query */

/**
 * Returns `?a=1&b=2`, or '' without parameters. Empty and false values are left out.
 * An array repeats the name, also for an empty item.
 * @param {Query} query
 */
export function queryString(query) {
  const pairs = Object.entries(query).flatMap(([name, values]) => [values].flat()
    .filter((value) => value || value === 0 || Array.isArray(values))
    .map((value) => `${encode(name)}=${encode(String(value))}`));
  return pairs.length > 0 ? `?${pairs.join('&')}` : '';
}

/** @param {string} text */
function encode(text) {
  return encodeURIComponent(text.toWellFormed()).replaceAll('%2F', '/');
}
