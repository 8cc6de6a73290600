import { html } from './html.js';

/** @param {{name: string}} props Lucide's name; the node adds each icon that a script names to the page */
export function Icon({ name }) {
  return html`<svg class="icon" aria-hidden="true"><use href=${`#icon-${name}`} /></svg>`;
}

export function Spinner() {
  return html`<span class="spinner"><${Icon} name="loader-circle" /></span>`;
}
