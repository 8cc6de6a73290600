// Lines for a POSIX shell. They hold no control character but the line feed, because a terminal
// acts on pasted control characters even inside quotes.

/** @typedef {(string | string[] | false | null | undefined)[]} Words */
/** @typedef {string | Uint8Array} Input */

const BARE = /^[\w@%+:,./-][\w@%+=:,./-]*$/;
const HIDDEN = /((?:(?!\n)[\p{Cc}\p{Cf}\p{Zl}\p{Zp}])+)/u;
const utf8 = new TextEncoder();

/** @param {string} text */
const singleQuoted = (text) => `'${text.replaceAll("'", "'\\''")}'`;

/** @param {Uint8Array} bytes */
function printf(bytes) {
  const format = Array.from(bytes, (byte) => {
    const character = String.fromCharCode(byte);
    return /[\w "{}[\]:,./=]/.test(character) ? character : `\\${byte.toString(8).padStart(3, '0')}`;
  });
  return `printf '${format.join('')}'`;
}

/**
 * Quotes one argument. Throws for a zero byte, which shells drop.
 * @param {string} word
 */
export function quote(word) {
  if (word.includes('\0')) {
    throw new RangeError('An argument of a command cannot hold a zero byte. Use "Copy as curl".');
  }
  if (BARE.test(word)) return word;
  const parts = word
    .split(HIDDEN)
    .map((part, index) => (index % 2 ? `"$(${printf(utf8.encode(part))})"` : part && singleQuoted(part)));
  return parts.join('') || "''";
}

/** @param {Input | undefined} input @returns {string} */
function pipe(input) {
  if (input === undefined) return '';
  if (typeof input !== 'string') return `${printf(input)} | `;
  return HIDDEN.test(input) ? pipe(utf8.encode(input)) : `printf %s ${singleQuoted(input)} | `;
}

/**
 * Returns the last words of a command for a name that may look like an option.
 * @param {string} name
 */
export const operand = (name) => (name.startsWith('-') ? ['--', name] : [name]);

/**
 * @param {Words} words the arguments of `hadron`; empty ones are left out, unless they are in an array
 * @param {Input} [stdin]
 */
export function commandLine(words, stdin) {
  return `${pipe(stdin)}hadron ${words.flatMap((word) => word || []).map(quote).join(' ')}`;
}

/**
 * The token is a variable, so that the line can be shared. The body is piped: as an argument it
 * would be limited in size, and a leading at sign would name a file.
 * @param {{method: string, url: string, headers: Record<string, string>, body?: Input, token: boolean}} call
 */
export function curlLine({ method, url, headers, body, token }) {
  const words = [
    'curl -sS --fail-with-body',
    /[[\]{}]/.test(url) && '--globoff',
    method !== 'GET' && `-X ${method}`,
    quote(url),
    token && '-H "Authorization: Bearer $HADRON_TOKEN"',
    ...Object.entries(headers).map(([name, value]) => `-H ${quote(`${name}: ${value}`)}`),
    body !== undefined && '--data-binary @-',
  ];
  return pipe(body) + words.filter(Boolean).join(' ');
}
