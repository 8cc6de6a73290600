import { classes, html } from './html.js';
import { Icon } from './icon.js';

/**
 * @import { Children } from './html.js'
 * @typedef {'good' | 'warning' | 'bad' | 'neutral' | 'accent'} Tone
 */

export const TONE_ICONS = {
  good: 'circle-check',
  warning: 'triangle-alert',
  bad: 'circle-x',
  neutral: 'circle-dashed',
  accent: 'circle-dot',
};

/**
 * A state is an icon and a word, so that it never depends on colour.
 * @param {{tone?: Tone, icon?: string, title?: string, children: Children}} props
 */
export function State({ tone = 'neutral', icon = TONE_ICONS[tone], title, children }) {
  return html`<span class="state ${tone}" title=${title}><${Icon} name=${icon} />${children}</span>`;
}

/** @param {{tone?: Tone, icon?: string, title?: Children, action?: Children, children?: Children}} props */
export function Notice({ tone = 'neutral', icon, title, action, children }) {
  const plain = tone === 'neutral' || tone === 'accent';
  return html`
    <div class="notice ${tone}" role=${tone === 'bad' ? 'alert' : 'note'}>
      <${Icon} name=${icon ?? (plain ? 'info' : TONE_ICONS[tone])} />
      <div class="grow">${title && html`<div class="notice-title">${title}</div>`}${children}</div>
      ${action && html`<div class="notice-action row">${action}</div>`}
    </div>`;
}

/** @param {{value?: number, label: string, tone?: Tone}} props `value` is from 0 to 1, or absent if unknown */
export function Progress({ value = NaN, label, tone = 'accent' }) {
  const done = Number.isNaN(value) ? undefined : Math.round(Math.min(Math.max(value, 0), 1) * 100);
  return html`
    <div class=${classes('progress', tone, done === undefined && 'progress-unknown')} role="progressbar"
      aria-label=${label} aria-valuenow=${done} title=${label}>
      <div style=${{ width: `${done ?? 30}%` }} />
    </div>`;
}
