// A message that is being written. A part keeps its exact bytes until the user edits that part.

import { toBytes } from '../../kit/bytes.js';
import { newId } from '../../kit/event-id.js';
import { headerFields, listHeaders } from '../../kit/header-list.js';
import { operand } from '../../kit/shell.js';
import { recordsRoute } from './message.js';

/**
 * @import { Content } from '../../kit/bytes.js'
 * @import { Copyable } from '../../kit/copy-as.js'
 * @typedef {{key: Content, value: Content, headers: import('../../kit/header-list.js').Header[]}} Draft
 */

const LONGEST_INLINE = 1000;

/** With these headers, a copy would count as the same work, or reach only the group of a redrive. */
const NOT_COPIED = /^hadron-(work|original-id|redrives|redriven-.+)$/;

/**
 * Returns an empty draft, or a copy that is a new event: pipelines would drop one with the same id.
 * @param {import('./message.js').Contents} [message]
 * @returns {Draft}
 */
export function draftOf(message) {
  if (!message) return { key: { value: null }, value: { value: '' }, headers: [] };
  return {
    key: { value: message.key, encoding: message.keyEncoding },
    value: { value: message.value, encoding: message.valueEncoding },
    headers: listHeaders(message)
      .filter(({ name }) => !NOT_COPIED.test(name))
      .map((header) => header.name === 'ce_id' ? { name: header.name, value: newId() } : header),
  };
}

/**
 * Returns the reason why a draft cannot be sent, or ''.
 * @param {Draft} draft
 */
export function draftProblem({ key, value, headers }) {
  if (headers.some(({ name }) => !name)) return 'Give each header a name, or remove it.';
  try {
    [key, value, ...headers].forEach((part) => part.encoding && atob(part.value ?? ''));
    return '';
  } catch {
    return 'A field that is marked Base64 holds other text.';
  }
}

/**
 * Returns key and headers as parameters of a request, and as flags of a command.
 * @param {Draft} draft
 */
export function envelopeOf({ key, headers }) {
  const header = headers.map(({ name, value }) => `${name}=${value}`);
  return {
    query: { key: key.value, header },
    flags: [key.value && `--key=${key.value}`, ...header.map((text) => `--header=${text}`)],
  };
}

/**
 * Returns the request and the command that publish a draft. They use NDJSON where parameters would lose
 * a byte. Otherwise the value is the body: escaping could lift a large one over the limit of the API.
 * @param {string} stream
 * @param {Draft} draft
 * @returns {Copyable}
 */
export function publication(stream, draft) {
  const { key, value, headers } = draft;
  const { query, flags } = envelopeOf(draft);
  const isText = (/** @type {Content} */ part) => part.value && !part.encoding && !part.value.includes('\0');
  const plain = value.value !== null
    && (key.value === null || isText(key))
    && headers.every((header) => isText(header) && /^[\w.-]+$/.test(header.name))
    && flags.join('').length < LONGEST_INLINE;
  const text = value.value ?? '';
  const line = JSON.stringify({
    key: key.value,
    keyEncoding: key.encoding,
    value: value.value,
    valueEncoding: value.encoding,
    ...headerFields(headers),
  });

  const body = plain
    ? { query, body: value.encoding && !draftProblem(draft) ? toBytes(text, value.encoding) : text }
    : { headers: { 'Content-Type': 'application/x-ndjson' }, body: line };
  const words = plain && isText(value) && text.length < LONGEST_INLINE
    ? { command: ['pub', stream, ...flags, ...operand(text)] }
    : { command: ['pub', stream, '--ndjson', '--file', '-'], stdin: line };
  return { request: { method: 'POST', path: recordsRoute(stream), ...body }, ...words };
}
