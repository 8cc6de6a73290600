// Reads JSON as pieces of its text. JSON.parse would round large numbers, and drop repeated names.

/** @typedef {{text: string, kind: 'name' | 'string' | 'literal' | 'mark'}} Piece */

const MARKS = '{}[]:,';
const DEEPEST_INDENT = 24;
const DEEPEST_FIELD = 3;

/** @param {string} text */
export function isJson(text) {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** @param {string} text @param {number} from */
function skipSpace(text, from) {
  let at = from;
  while (text.charCodeAt(at) <= 32) at++;
  return at;
}

/** @param {string} text @param {number} start */
function tokenEnd(text, start) {
  let at = start + 1;
  if (MARKS.includes(text[start])) return at;
  if (text[start] === '"') {
    while (at < text.length && text[at] !== '"') at += text[at] === '\\' ? 2 : 1;
    return at + 1;
  }
  while (text.charCodeAt(at) > 32 && !MARKS.includes(text[at])) at++;
  return at;
}

const opens = (/** @type {string} */ mark) => mark === '{' || mark === '[';
const closes = (/** @type {string} */ mark) => mark === '}' || mark === ']';

/**
 * Indents a range of JSON. Only the space between tokens changes.
 * @param {string} text
 * @param {number} from
 * @param {number} to
 */
export function indentJson(text, from, to) {
  /** @type {Piece[]} */
  const pieces = [];
  let depth = 0;
  let previous = '';
  for (let at = skipSpace(text, 0); at < Math.min(to, text.length);) {
    const first = text[at];
    const end = tokenEnd(text, at);
    const next = skipSpace(text, end);
    if (closes(first) && depth > 0) depth--;
    if (end > from) {
      if (previous === ',' || opens(previous) !== closes(first)) {
        const indent = '  '.repeat(Math.min(depth, DEEPEST_INDENT));
        pieces.push({ text: pieces.length ? `\n${indent}` : indent, kind: 'mark' });
      }
      const token = text.slice(Math.max(at, from), Math.min(end, to));
      pieces.push({ text: first === ':' ? ': ' : token, kind: kindOf(first, text[next]) });
    }
    if (opens(first)) depth++;
    previous = first;
    at = next;
  }
  return pieces;
}

/** @param {string} first @param {string} following */
function kindOf(first, following) {
  if (first === '"') return following === ':' ? 'name' : 'string';
  return MARKS.includes(first) ? 'mark' : 'literal';
}

/**
 * Returns the fields of an object by paths such as `customer.id`. The text may be cut off: a field
 * that does not end in it is left out.
 * @param {string} text
 */
export function jsonFields(text) {
  /** @type {Map<string, string>} */
  const fields = new Map();
  addFields(fields, text, []);
  return fields;
}

/** @param {Map<string, string>} fields @param {string} text @param {string[]} parents */
function addFields(fields, text, parents) {
  let at = skipSpace(text, 0);
  if (text[at] !== '{') return;
  do {
    const nameStart = skipSpace(text, at + 1);
    const nameEnd = tokenEnd(text, nameStart);
    const colon = skipSpace(text, nameEnd);
    if (text[nameStart] !== '"' || text[colon] !== ':') return;
    const names = [...parents, unquote(text.slice(nameStart, nameEnd))];
    const start = skipSpace(text, colon + 1);
    const end = valueEnd(text, start);
    const value = text.slice(start, end);
    if (value[0] === '{' && names.length < DEEPEST_FIELD) addFields(fields, value, names);
    else if (end < text.length) fields.set(names.join('.'), unquote(value));
    at = skipSpace(text, end);
  } while (text[at] === ',');
}

/** @param {string} text @param {number} start */
function valueEnd(text, start) {
  let end = start;
  let depth = 0;
  do {
    const at = skipSpace(text, end);
    depth += Number(opens(text[at])) - Number(closes(text[at]));
    end = tokenEnd(text, at);
  } while (depth > 0 && end < text.length);
  return end;
}

/** @param {string} token */
function unquote(token) {
  return token[0] === '"' && isJson(token) ? String(JSON.parse(token)) : token;
}
