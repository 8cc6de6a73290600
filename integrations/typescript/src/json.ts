// JSON that keeps the digits of 64-bit numbers. Node.js 20 has no JSON.rawJSON, so they pass as marked strings.
import { randomUUID } from 'node:crypto';
import type { Encoder } from './options.js';

const MARK = randomUUID();
const MARKED = new RegExp(`"${MARK}(-?\\d+)"`, 'g');
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;

/** An integer that a number cannot hold becomes a bigint. */
export function parse(text: string): unknown {
  const plain: unknown = JSON.parse(text);
  if (!/\d{16}/.test(text)) return plain;
  const marked = text.replace(STRING_OR_NUMBER, (token) =>
    /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token)) ? `"${MARK}${token}"` : token,
  );
  if (marked.length === text.length) return plain;
  return JSON.parse(marked, (_, value: unknown) =>
    typeof value === 'string' && value.startsWith(MARK) ? BigInt(value.slice(MARK.length)) : value,
  );
}

/** Writes a bigint as a number, and refuses what JSON.stringify would turn into `null` or `{}`. */
export function stringify(root: unknown, encoder?: Encoder): string {
  const text = JSON.stringify(root, function (this: Record<string, unknown>, name, value: unknown) {
    const given = this[name];
    const own = given !== null && typeof given === 'object' ? encoder?.(given) : undefined;
    if (own !== undefined) value = own;
    // The date's toJSON has already made it null.
    if (value === null && own === undefined && given instanceof Date) throw new TypeError('JSON cannot hold an invalid date');
    if (typeof value === 'number' && !Number.isFinite(value)) throw new TypeError(`JSON cannot hold ${value}`);
    if (value !== null && typeof value === 'object' && !Array.isArray(value) && !isPlain(value)) {
      throw new TypeError(`JSON cannot hold ${Object.prototype.toString.call(value)}`);
    }
    return typeof value === 'bigint' ? `${MARK}${value}` : value;
  }) as string | undefined;
  if (text === undefined) throw new TypeError(`JSON cannot hold a value of the type ${typeof root}`);
  return text.replace(MARKED, '$1');
}

/** False for objects whose contents are not their fields, such as maps, errors and promises. */
export function isPlain(value: unknown): value is Record<string, unknown> {
  return Object.prototype.toString.call(value) === '[object Object]';
}
