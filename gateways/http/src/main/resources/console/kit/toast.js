import { useLayoutEffect, useRef } from 'preact/hooks';
import { asApiError } from './api.js';
import { Button } from './controls.js';
import { sentence } from './format.js';
import { html } from './html.js';
import { Icon } from './icon.js';
import { TONE_ICONS } from './state.js';
import { Store, useStore } from './store.js';
import { Text } from './text.js';

/** @typedef {{text: string, tone: import('./state.js').Tone, link?: {href: string, label: string}}} Toast */

const SHOWN_MS = 6000;
const MAX_TOASTS = 4;
const toasts = new Store(/** @type {Toast[]} */ ([]));

/**
 * Shows a short message. A failure stays until it is dismissed.
 * @param {string} text
 * @param {Partial<Omit<Toast, 'text'>>} [options]
 */
export function toast(text, { tone = 'good', link } = {}) {
  const added = { text, tone, link };
  toasts.set([...toasts.value.filter((other) => other.text !== text), added].slice(-MAX_TOASTS));
  if (tone !== 'bad') setTimeout(() => dismiss(added), SHOWN_MS);
}

/** @param {unknown} error */
export function toastError(error) {
  const { message, advice, outcome } = asApiError(error);
  const lines = [message, outcome === 'UNKNOWN' ? 'The outcome is unknown.' : '', advice];
  toast(lines.filter(Boolean).map(sentence).join('\n'), { tone: 'bad' });
}

/** @param {Toast} gone */
function dismiss(gone) {
  toasts.set(toasts.value.filter((other) => other !== gone));
}

export function Toasts() {
  const shown = useStore(toasts);
  const list = useRef(/** @type {HTMLElement | null} */ (null));
  useLayoutEffect(() => {
    // Opening the popover anew lifts it above an open dialog.
    list.current?.togglePopover(false);
    list.current?.togglePopover(true);
  }, [shown]);
  return html`
    <div ref=${list} class="toasts" popover="manual" aria-live="polite">
      ${shown.map((one) => html`
        <div key=${one.text} class="toast ${one.tone}" role="status">
          <${Icon} name=${TONE_ICONS[one.tone]} />
          <span class="grow"><${Text} value=${one.text} multiline /></span>
          ${one.link && html`<a href=${one.link.href} onClick=${() => dismiss(one)}>${one.link.label}</a>`}
          <${Button} icon="x" kind="ghost" small label="Dismiss" onClick=${() => dismiss(one)} />
        </div>`)}
    </div>`;
}
