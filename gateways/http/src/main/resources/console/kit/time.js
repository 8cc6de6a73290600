import { useEffect, useState } from 'preact/hooks';
import { pageVisible, zone } from './browser.js';
import { duration, UNKNOWN } from './format.js';
import { html } from './html.js';
import { useStore } from './store.js';

/** @typedef {string | number | null | undefined} Instant ISO 8601, or milliseconds since 1970 */

export function useZone() {
  return useStore(zone);
}

/** Returns the time, and renders again at an interval. */
export function useNow(everyMs = 1000) {
  const [, setNow] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => pageVisible.value && setNow(Date.now()), everyMs);
    return () => clearInterval(timer);
  }, [everyMs]);
  return Date.now();
}

/**
 * Formats a time in the chosen zone. A component that calls this also calls {@link useZone}.
 * @param {Instant} value
 */
export function formatTime(value, { millis = false, date = true } = {}) {
  const time = new Date(value ?? NaN);
  const shifted = new Date(time.getTime() - (zone.value === 'utc' ? 0 : time.getTimezoneOffset() * 60_000));
  if (Number.isNaN(shifted.getTime())) return UNKNOWN;
  const [day, clock] = shifted.toISOString().split('T');
  return (date ? `${day} ` : '') + clock.slice(0, millis ? 12 : 8);
}

/**
 * @param {string} text such as `2026-01-31 12:00`; without a zone, the chosen one applies
 * @returns {number} milliseconds since 1970, or NaN
 */
export function parseTime(text) {
  const match = /^(\d{4}-\d\d-\d\d)(?:[T ]([\d:.]+)(Z|[+-]\d\d:\d\d)?)?$/.exec(text.trim());
  if (!match) return NaN;
  const [, day, clock = '00:00', offset = zone.value === 'utc' ? 'Z' : ''] = match;
  // Date.parse takes the 30th of February for a day in March.
  return new Date(day).toJSON()?.startsWith(day) ? Date.parse(`${day}T${clock}${offset}`) : NaN;
}

/** @param {{value: Instant, millis?: boolean, date?: boolean}} props */
export function Time({ value, millis, date }) {
  useZone();
  const exact = new Date(value ?? NaN).toJSON();
  return html`<time datetime=${exact} title=${exact}>${formatTime(value, { millis, date })}</time>`;
}

/** @param {{value: Instant}} props */
export function Ago({ value }) {
  useZone();
  const seconds = Math.trunc((useNow() - new Date(value ?? NaN).getTime()) / 1000);
  if (Number.isNaN(seconds)) return UNKNOWN;
  const span = duration(Math.abs(seconds) * 1000);
  const text = seconds < 0 ? `in ${span}` : `${span.split(' ')[0]} ago`;
  return html`<time title=${formatTime(value)}>${seconds === 0 ? 'now' : text}</time>`;
}
