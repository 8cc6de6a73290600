import { useLayoutEffect } from 'preact/hooks';

/** @type {Map<string, number>} */
const positions = new Map();

/**
 * Returns to the old position after Back or Forward. Browsers do so only for the window.
 * @param {{current: HTMLElement | null}} scroller
 * @param {string} path
 */
export function useKeptScroll(scroller, path) {
  useLayoutEffect(() => {
    const element = /** @type {HTMLElement} */ (scroller.current);
    const top = history.state?.visited ? positions.get(path) ?? 0 : 0;
    history.replaceState({ visited: true }, '');

    // The page grows as its data arrives. Any input of the user ends the wait.
    const growth = new MutationObserver(() => {
      if (element.scrollHeight - element.clientHeight < Math.floor(top)) return;
      element.scrollTo({ top });
      growth.disconnect();
    });
    if (top > 0) growth.observe(element, { childList: true, subtree: true });
    for (const input of ['wheel', 'pointerdown', 'keydown']) {
      element.addEventListener(input, () => growth.disconnect(), { once: true, passive: true });
    }
    return () => {
      growth.disconnect();
      positions.set(path, element.scrollTop);
    };
  }, [scroller, path]);
}
