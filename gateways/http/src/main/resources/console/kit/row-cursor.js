import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useKey } from './keys.js';

/**
 * Moves the focus through a table's rows with `j` and `k`. The cursor is a key, so updates do not move it.
 * @param {{current: HTMLElement | null}} body the parent of the rows
 * @param {string[]} keys the keys of all rows
 * @param {string | undefined} selected the key of the row that is open in a drawer
 * @param {(index: number) => void} open
 */
export function useRowCursor(body, keys, selected, open) {
  const [key, setKey] = useState(/** @type {string | undefined} */ (undefined));
  const moved = useRef(false);
  const index = keys.findIndex((one) => one === (key ?? selected));

  const move = (/** @type {number} */ step) => {
    const next = Math.min(Math.max(index + step, 0), keys.length - 1);
    moved.current = next !== index;
    setKey(keys[next]);
    if (next === index) focusCursor();
    else if (selected && document.querySelector('.drawer')) open(next);
  };
  const focusCursor = () => {
    const row = body.current?.querySelector('tr[tabindex="0"]');
    if (row instanceof HTMLElement) row.focus({ preventScroll: true });
    row?.scrollIntoView({ block: 'nearest' });
  };
  useKey('j', () => body.current === leadingBody() && move(1));
  useKey('k', () => body.current === leadingBody() && move(-1));

  const focused = document.activeElement;
  useLayoutEffect(() => {
    if (moved.current) focusCursor();
    moved.current = false;
    // The browser drops the focus of a row that changes its place.
    const dropped = document.activeElement === document.body && body.current?.contains(focused);
    if (dropped && focused instanceof HTMLElement) focused.focus({ preventScroll: true });
  });
  return { index: Math.max(index, 0), move, setKey };
}

/** Of several tables, the keys go to the focused one, else to the first whose rows open. */
function leadingBody() {
  return ['tbody:focus-within', 'tbody.table-opens:has(tr)', 'tbody:has(tr)']
    .map((selector) => document.querySelector(`.table ${selector}`))
    .find(Boolean);
}
