import type { IncomingHttpHeaders } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { checkedToken, type TokenSource } from './credentials.js';
import { HadronError, InvalidError, refusal, UnavailableError } from './errors.js';
import { type Node, SILENCE_MS } from './node.js';
import type { Logger } from './options.js';
import { endsWithin, Turns } from './waiting.js';

const MAX_BODY = 8 << 20;
const MOST_CALLS = 32;

export interface Request {
  path: string;
  query?: Record<string, string | number | boolean | string[] | undefined>;
  /** Without one, the request is a GET. */
  body?: string | Uint8Array;
  contentType?: string;
}

export interface Answer<T> {
  json: T;
  headers: IncomingHttpHeaders;
  node: Node;
}

/** Sends requests to the node that has worked longest, and repeats them where that is safe. */
export class Transport {
  readonly #token?: TokenSource;
  readonly #quiet = new Set<string>();
  /** Otherwise a `Promise.all` would open a connection for each record. */
  readonly #turns = new Turns(MOST_CALLS);

  constructor(
    readonly nodes: Node[],
    token: TokenSource | undefined,
    readonly timeoutMs: number,
    readonly log: Logger,
  ) {
    this.#token = token;
  }

  /** Tries until the timeout. After an unknown outcome, only a repeatable request is sent again. */
  async call<T>(request: Request, options: { repeatable: boolean; waitsMs?: number }): Promise<Answer<T>> {
    const { repeatable, waitsMs = 0 } = options;
    const deadline = performance.now() + this.timeoutMs + waitsMs;
    let inDoubt = false;
    for (let failures = 1; ; failures++) {
      let token = '';
      try {
        return await this.#turns.take(async (waited) => {
          const left = Math.ceil((deadline - performance.now()) / 1000);
          if (waited && left <= 0) throw new UnavailableError('OVERLOADED', 'earlier calls have used up the timeout');
          token = await this.token();
          return this.send<T>(request, token, Math.max(1, repeatable ? Math.min(left, 10) : left));
        });
      } catch (error) {
        if (!(error instanceof HadronError)) throw error;
        inDoubt ||= error.outcome === 'UNKNOWN';
        if (inDoubt) error.outcome = 'UNKNOWN';
        const pauseMs = this.pauseMs(error, failures);
        const allowed = (repeatable || !inDoubt) && performance.now() + pauseMs < deadline;
        if (!allowed || !(await this.#mayPass(error, failures, token))) throw error;
        this.warn(error.code, `${request.path} failed; trying again: ${error.toString()}`);
        await sleep(pauseMs);
      }
    }
  }

  async #mayPass(error: HadronError, failures: number, token: string): Promise<boolean> {
    if (error.status === 401) return token !== (await this.token().catch(() => token));
    return error instanceof UnavailableError || (error.code === 'TLS' && failures < this.nodes.length);
  }

  pauseMs(error: HadronError, failures: number): number {
    if (failures < this.nodes.length && error.status !== 429) return 0;
    return error.retryAfterMs + Math.min(50 * 2 ** failures, SILENCE_MS) * (0.5 + Math.random() / 2);
  }

  async token(): Promise<string> {
    if (!this.#token) return '';
    try {
      const token = this.#token();
      if (typeof token !== 'string' && !(await endsWithin(token, SILENCE_MS))) {
        this.warn('token', 'Still waiting for the function that gives the token');
        if (!(await endsWithin(token, this.timeoutMs))) throw new Error('timed out');
      }
      return checkedToken(await token);
    } catch (cause) {
      throw new UnavailableError('NO_TOKEN', `cannot get the token: ${String(cause)}`, 'DEFINITE', { cause });
    }
  }

  /** Makes one attempt, in which the node may wait for the cluster for these seconds. */
  async send<T>({ path, query = {}, body, contentType }: Request, token: string, seconds: number): Promise<Answer<T>> {
    if (body && Buffer.byteLength(body) > MAX_BODY) {
      throw new InvalidError('TOO_LARGE', 'the request has more than the 8 MiB that HTTP carries');
    }
    const parameters = new URLSearchParams({ timeout: `${seconds}s` });
    for (const [name, values] of Object.entries(query)) {
      for (const value of [values ?? []].flat()) parameters.append(name, String(value));
    }
    const node = this.nodes.reduce((best, other) => (other.failedAt < best.failedAt ? other : best));
    const { status, headers, text } = await node.send({
      target: `/api/v1${path}?${parameters.toString()}`,
      headers: { 'content-type': contentType ?? 'application/json', ...(token && { authorization: `Bearer ${token}` }) },
      body,
      waitMs: 1000 * seconds,
      onSilence: () => {
        // A node that is cut off from the cluster holds each publish until its timeout.
        node.failed();
        this.warn(node.url, `Still waiting for ${node.url} to answer ${path}`);
      },
    });
    const json = tryParse<T>(text);
    if ((status === 200 || status === 202) && json) {
      const notes = tryParse<string[]>(String(headers['hadron-notes'] ?? '[]'));
      notes?.forEach((note) => this.warn(note, `${path}: ${note}`));
      return { json, headers, node };
    }
    const error = refusal(node.url, status, json, headers['retry-after']);
    if (status >= 429 || error.code === 'FOREIGN_ANSWER') node.failed();
    throw error;
  }

  /** Logs at most one line about a subject in ten seconds. */
  warn(subject: string, text: string): void {
    if (this.#quiet.has(subject)) return;
    this.#quiet.add(subject);
    setTimeout(() => this.#quiet.delete(subject), 10_000).unref();
    this.log.warn(text);
  }
}

function tryParse<T>(text: string): T | undefined {
  try {
    return JSON.parse(text) as T;
  } catch {
    return undefined;
  }
}
