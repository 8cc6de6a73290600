import { useLayoutEffect, useRef } from 'preact/hooks';

/** @typedef {(event: KeyboardEvent) => unknown} Handler returns false to pass the key on */

/** The name of the key that `Mod+` stands for. */
export const MOD = navigator.userAgent.includes('Mac') ? '⌘' : 'Ctrl';

const TEXT_FIELDS = 'textarea, select, input:not([type=checkbox], [type=radio])';

/** @type {Set<{key: string, handler: {current: Handler}}>} */
const bindings = new Set();

document.addEventListener('keydown', (event) => {
  if (event.defaultPrevented || event.isComposing || event.altKey) return;
  const modified = event.ctrlKey || event.metaKey;
  const key = modified ? `Mod+${event.key}` : event.key;
  const typing = event.target instanceof Element && event.target.matches(TEXT_FIELDS);
  if (document.querySelector('dialog[open]') || (typing && !modified && key !== 'Escape')) return;
  const newestFirst = [...bindings].reverse();
  if (newestFirst.some((binding) => binding.key === key && binding.handler.current(event) !== false)) {
    event.preventDefault();
  }
});

/**
 * Binds a key of the page. An open dialog takes all keys, and a text field takes the plain ones.
 * @param {string} key such as `j`, `Escape` or `Mod+Enter`
 * @param {Handler} onPress
 */
export function useKey(key, onPress, active = true) {
  const handler = useRef(onPress);
  handler.current = onPress;
  useLayoutEffect(() => {
    const binding = { key, handler };
    if (active) bindings.add(binding);
    return () => bindings.delete(binding);
  }, [key, active]);
}
