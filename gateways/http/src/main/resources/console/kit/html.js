import htm from 'htm';
import { h } from 'preact';

/** @typedef {import('preact').ComponentChildren} Children */

/** Builds elements. Values become text or properties, and are never parsed as markup. */
export const html = htm.bind(h);

/** @param {unknown[]} names class names; falsy ones are left out */
export function classes(...names) {
  return names.filter(Boolean).join(' ');
}
