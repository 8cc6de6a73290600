import { count } from './format.js';
import { classes, html } from './html.js';

/** @import { Children } from './html.js' */

/**
 * @param {{title: Children, subtitle?: Children, state?: Children, actions?: Children,
 *   children: Children}} props
 */
export function Page({ title, subtitle, state, actions, children }) {
  return html`
    <div class="page">
      <header class="page-header">
        <div class="page-title">
          <div class="row wrap"><h1>${title}</h1>${state}</div>
          ${subtitle && html`<div class="muted">${subtitle}</div>`}
        </div>
        ${actions && html`<div class="row wrap">${actions}</div>`}
      </header>
      ${children}
    </div>`;
}

/**
 * @param {{tabs: {id: string, label: string, count?: number}[], value: string,
 *   onChange: (id: string) => void}} props
 */
export function Tabs({ tabs, value, onChange }) {
  const chosen = Math.max(0, tabs.findIndex((tab) => tab.id === value));
  const onKeyDown = (/** @type {KeyboardEvent & {currentTarget: HTMLElement}} */ event) => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (!step || event.altKey) return;
    const next = (chosen + step + tabs.length) % tabs.length;
    event.currentTarget.querySelectorAll('button')[next].focus();
    onChange(tabs[next].id);
  };
  return html`
    <div class="tabs" role="tablist" onKeyDown=${onKeyDown}>
      ${tabs.map((tab, index) => html`
        <button type="button" role="tab" aria-selected=${index === chosen} tabindex=${index === chosen ? 0 : -1}
          onClick=${() => onChange(tab.id)}>
          ${tab.label}
          ${typeof tab.count === 'number' && html`<span class="badge neutral">${count(tab.count)}</span>`}
        </button>`)}
    </div>`;
}

/** @param {{title?: Children, actions?: Children}} props */
function Heading({ title, actions }) {
  if (!title && !actions) return null;
  return html`<header class="heading"><h2>${title}</h2><div class="row wrap">${actions}</div></header>`;
}

/** @param {{title?: Children, actions?: Children, flush?: boolean, children: Children}} props */
export function Card({ title, actions, flush, children }) {
  return html`
    <section class="card">
      <${Heading} title=${title} actions=${actions} />
      <div class=${flush ? 'card-flush' : 'card-body stack'}>${children}</div>
    </section>`;
}

/** @param {{title: Children, actions?: Children, children: Children}} props */
export function Section({ title, actions, children }) {
  return html`<section class="stack tight"><${Heading} title=${title} actions=${actions} />${children}</section>`;
}

/** @param {{children: Children}} props */
export function Toolbar({ children }) {
  return html`<div class="toolbar row wrap">${children}</div>`;
}

/** @param {{items: ([Children, Children] | false)[]}} props names and values; falsy items are left out */
export function Facts({ items }) {
  return html`
    <dl class="facts">${items.map((item) => item ? html`<dt>${item[0]}</dt><dd>${item[1]}</dd>` : null)}</dl>`;
}

/** @param {{children: Children}} props */
export function Figures({ children }) {
  return html`<div class="figures live">${children}</div>`;
}

/**
 * @param {{label: string, value: Children, unit?: string, hint?: Children,
 *   tone?: import('./state.js').Tone, href?: string}} props
 */
export function Figure({ label, value, unit, hint, tone, href }) {
  return html`
    <${href ? 'a' : 'div'} class="figure" href=${href}>
      <span class="label">${label}</span>
      <span class=${classes('figure-value', tone, tone && 'toned')}>
        ${value}${unit && html`<span class="figure-unit">${unit}</span>`}
      </span>
      ${hint && html`<span class="label">${hint}</span>`}
    <//>`;
}
