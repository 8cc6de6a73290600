// The API writes bytes as text if they are UTF-8, and otherwise as Base64.

/** @typedef {{value: string | null, encoding?: string}} Content */

/** @param {string} value @param {string} [encoding] */
export function toBytes(value, encoding) {
  if (!encoding) return new TextEncoder().encode(value);
  const binary = atob(value);
  const result = new Uint8Array(binary.length);
  for (let at = 0; at < binary.length; at++) result[at] = binary.charCodeAt(at);
  return result;
}

/** @param {Uint8Array} data */
export function toHex(data) {
  return Array.from(data, (byte) => byte.toString(16).padStart(2, '0')).join(' ');
}

/**
 * Returns lines with an offset, 16 bytes and their ASCII characters.
 * @param {Uint8Array} data
 * @param {number} from
 * @param {number} to
 */
export function hexDump(data, from, to) {
  const lines = [];
  for (let at = from; at < Math.min(to, data.length); at += 16) {
    const row = data.subarray(at, at + 16);
    const ascii = String.fromCharCode(...row).replace(/[^ -~]/g, '.');
    lines.push(`${at.toString(16).padStart(6, '0')}  ${toHex(row).padEnd(47)}  ${ascii}`);
  }
  return lines.join('\n');
}
