// Figures read as in the commands, whatever the browser's locale. An unknown figure is a dash, never a zero.

/** @typedef {number | null | undefined} Amount */

export const UNKNOWN = '–';

const WHOLE = new Intl.NumberFormat('en-US', { maximumFractionDigits: 0 });
const SHORT = new Intl.NumberFormat('en-US', { notation: 'compact', maximumFractionDigits: 1 });
const BYTE_UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

/** @param {(value: number) => string} format @returns {(value: Amount) => string} */
function orUnknown(format) {
  return (value) => typeof value === 'number' && Number.isFinite(value) ? format(value) : UNKNOWN;
}

/** 1,234 */
export const count = orUnknown(WHOLE.format);

/** 1.2k. A small rate is never rounded to zero. */
export const compact = orUnknown((value) =>
  Math.abs(value) < 1 ? String(Number(value.toPrecision(2))) : SHORT.format(value).replace('K', 'k'));

/** 1.5 MiB */
export const bytes = orUnknown((value) => {
  const unit = Math.min(Math.floor(Math.log2(Math.max(value, 1)) / 10), BYTE_UNITS.length - 1);
  const scaled = value / 1024 ** unit;
  return `${Number(scaled.toFixed(scaled < 100 ? 1 : 0))} ${BYTE_UNITS[unit]}`;
});

/** 3m 20s for 200,000 milliseconds */
export const duration = orUnknown((ms) => {
  if (ms < 1000) return `${Number(Math.max(ms, 0).toFixed(ms < 10 ? 1 : 0))}ms`;
  if (ms < 10_000) return `${Number((ms / 1000).toFixed(1))}s`;
  const seconds = Math.floor(ms / 1000);
  const parts = [seconds / 86_400, (seconds / 3600) % 24, (seconds / 60) % 60, seconds % 60]
    .map((amount, unit) => amount >= 1 ? `${Math.floor(amount)}${'dhms'[unit]}` : '');
  const largest = parts.findIndex(Boolean);
  return parts.slice(largest, largest + 2).join(' ').trim();
});

/** @param {Amount} amount @param {string} one */
export function plural(amount, one, many = `${one}s`) {
  return `${count(amount)} ${amount === 1 ? one : many}`;
}

/**
 * Capitalises a plain first word of the node's messages. Names and commands stay as they are.
 * @param {string} text
 */
export function sentence(text) {
  return text.replace(/^(?!hadron )[a-z](?=[a-z]*( |$))/, (letter) => letter.toUpperCase());
}
