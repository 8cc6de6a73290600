import { forPeople } from './advice.js';
import { nodeAnswered, nodeLost, watch } from './connection.js';
import { queryString } from './query.js';

/**
 * @import { ErrorDetails, FailureBody } from 'hadron-api'
 * @typedef {import('./query.js').Query} Query
 * @typedef {object} Options
 * @property {Query} [query]
 * @property {unknown} [body] text and bytes are sent unchanged, anything else as JSON
 * @property {string} [type] the content type
 * @property {Record<string, string>} [headers]
 * @property {AbortSignal} [signal]
 */

// Relative to the page, so that any prefix of a proxy works.
const BASE = new URL('../api/v1', location.href).href;

// Twice the node's own limit. It frees a poll whose connection has died unnoticed.
const READ_TIMEOUT_MS = 60_000;

export class ApiError extends Error {
  /**
   * @param {number} status the HTTP status; 0 = the node was not reached, -1 = a failure without a status
   * @param {Omit<FailureBody, 'error'> & {error: Partial<ErrorDetails>}} answer the body
   * @param {string | null} [cause] the header Hadron-Cause
   */
  constructor(status, answer, cause) {
    super(answer.error.message);
    this.status = status;
    this.answer = answer;
    this.code = String(answer.error.code ?? '');
    this.advice = forPeople(String(answer.error.advice ?? ''), cause);
    this.outcome = String(answer.error.outcome ?? 'DEFINITE');
    this.problems = answer.error.problems ?? [];
  }
}

/** @param {unknown} error anything that was thrown */
export function asApiError(error) {
  if (error instanceof ApiError) return error;
  return new ApiError(-1, { error: { message: error instanceof Error ? error.message : String(error) } });
}

/**
 * Builds a path from a template, and encodes each value as one segment.
 * @param {TemplateStringsArray} texts
 * @param {(string | number)[]} values
 */
export function path(texts, ...values) {
  return String.raw(texts, ...values.map(encodeURIComponent));
}

/** @param {string} route a path below /api/v1 @param {Query} [query] */
export function apiUrl(route, query = {}) {
  return BASE + route + queryString(query);
}

/** @param {string} route @param {Query} [query] @param {AbortSignal} [leaving] */
export function get(route, query, leaving) {
  const timeout = AbortSignal.timeout(READ_TIMEOUT_MS);
  const signal = leaving ? AbortSignal.any([leaving, timeout]) : timeout;
  return send('GET', route, { query, signal });
}

/**
 * @param {string} method
 * @param {string} route
 * @param {Options} [options]
 * @returns {Promise<any>} the answer's JSON, or null without a body
 */
export async function send(method, route, options = {}) {
  const response = await request(method, route, options);
  const text = await receive(response.text(), method, options.signal);
  return text ? JSON.parse(text) : null;
}

/**
 * Returns a successful response, or throws an {@link ApiError}.
 * @param {string} method
 * @param {string} route
 * @param {Options} [options]
 */
export async function request(method, route, { query, body, type, headers, signal } = {}) {
  if (/\/\.\.?(\/|$)/.test(route)) {
    // The browser would resolve the dots, and so call another route.
    throw new ApiError(400, { error: { message: '"." and ".." are no names', advice: 'use another name' } });
  }
  const raw = body === undefined || typeof body === 'string' || body instanceof Blob || ArrayBuffer.isView(body);
  const contentType = type ?? (raw ? undefined : 'application/json');
  const sent = fetch(apiUrl(route, query), {
    method,
    signal,
    headers: { ...(contentType && { 'Content-Type': contentType }), ...headers },
    body: raw ? /** @type {BodyInit | undefined} */ (body) : JSON.stringify(body),
  });
  const response = await receive(sent, method, signal);
  if (!response.ok) throw await refusal(response, method);
  nodeAnswered();
  return response;
}

/**
 * @template T
 * @param {Promise<T>} answer
 * @param {string} method
 * @param {AbortSignal} [signal]
 */
async function receive(answer, method, signal) {
  try {
    return await watch(answer);
  } catch (error) {
    throw signal?.aborted && signal.reason?.name !== 'TimeoutError' ? error : unreachable(method);
  }
}

/** @param {Response} response @param {string} method */
async function refusal(response, method) {
  const answer = await response.json().catch(() => null);
  if (answer?.error?.message) {
    nodeAnswered();
    return new ApiError(response.status, answer, response.headers.get('Hadron-Cause'));
  }
  // Only a proxy answers in another form.
  if (response.status >= 500) return unreachable(method);
  const message = `the request was refused with status ${response.status}`;
  return new ApiError(response.status, { error: { message, advice: 'check the proxy in front of the node' } });
}

/** @param {string} method */
function unreachable(method) {
  nodeLost();
  /** @type {Partial<ErrorDetails>} */
  const rest = method === 'GET'
    ? { advice: 'check that it runs, or open the console of another node' }
    : { advice: 'check the result before you repeat the action', outcome: 'UNKNOWN' };
  return new ApiError(0, { error: { code: 'UNAVAILABLE', message: 'the node does not answer', ...rest } });
}
