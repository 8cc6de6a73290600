import { html } from './html.js';

/** @param {{name: string}} props the name of a symbol in assets/icons.svg, which is part of the page */
export function Icon({ name }) {
  return html`<svg class="icon" aria-hidden="true"><use href=${`#icon-${name}`} /></svg>`;
}

export function Spinner() {
  return html`<span class="spinner"><${Icon} name="loader-circle" /></span>`;
}
