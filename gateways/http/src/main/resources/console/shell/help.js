import { apiUrl } from '../kit/api.js';
import { html } from '../kit/html.js';
import { MOD } from '../kit/keys.js';
import { Dialog } from '../kit/overlay.js';
import { Facts } from '../kit/page.js';

const SHORTCUTS = [
  [`${MOD} K`, 'Go to an object or a message, or find a key'],
  ['/', 'Search on this page'],
  ['j k', 'Next and previous row'],
  ['Enter', 'Open the row'],
  ['Esc', 'Close the drawer or the dialog'],
  [`${MOD} Enter`, 'Plan the documents, or confirm the dialog'],
  ['?', 'Show this list'],
];

/** @param {{onClose: () => void}} props */
export function Help({ onClose }) {
  const items = SHORTCUTS.map(([keys, effect]) => [
    html`<span class="row">${keys.split(' ').map((key) => html`<kbd>${key}</kbd>`)}</span>`,
    effect,
  ]);
  return html`
    <${Dialog} title="Keyboard shortcuts" onClose=${onClose}>
      <${Facts} items=${items} />
      <p class="label">Scripts can do all that the console does: <a href=${apiUrl('/openapi.json')}>OpenAPI</a></p>
    <//>`;
}
