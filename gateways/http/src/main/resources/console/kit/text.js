import { classes, html } from './html.js';

// Characters that hide, or that reorder their neighbours. The two joiners stay: emoji and Persian need them.
const HIDDEN = /((?!\u200c|\u200d)[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}])/gu;
const ESCAPES = new Map([['\n', '\\n'], ['\r', '\\r'], ['\t', '\\t']]);

/** @param {string} character */
function mark(character) {
  const code = (character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0');
  return ESCAPES.get(character) ?? `U+${code}`;
}

/**
 * Makes hidden characters visible where only a string fits: in titles, options and SVG.
 * @param {string} text
 */
export function visible(text) {
  return text.replace(HIDDEN, (character) => ESCAPES.get(character) ?? `‹${mark(character)}›`);
}

/**
 * Shows a user's text. It cannot reorder or cover its surroundings, and hidden characters become marks.
 * @param {{value: string | null | undefined, mono?: boolean, multiline?: boolean, max?: number}} props
 */
export function Text({ value, mono, multiline, max = 500 }) {
  const whole = String(value ?? '');
  const shown = whole.length > max ? `${whole.slice(0, max).replace(/\p{Cs}$/u, '')}…` : whole;
  const parts = shown.split(HIDDEN).map((part, index) => {
    const plain = index % 2 === 0 || (multiline && (part === '\n' || part === '\t'));
    return plain ? part : html`<span class="text-mark">${mark(part)}</span>`;
  });
  return html`<bdi dir="ltr" class=${classes(mono && 'mono', multiline && 'text-lines')}>${parts}</bdi>`;
}
