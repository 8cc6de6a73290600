import http from 'node:http';
import https from 'node:https';
import { AuthError, type HadronError, UnavailableError } from './errors.js';

/** A longer wait is logged, and a node that is silent for longer than expected is left. */
export const SILENCE_MS = 2000;

const FRESH_MS = 1000;
const TICK_MS = 250;
const SLOWEST_BYTES_PER_MS = 250;

export interface Exchange {
  target: string;
  headers?: http.OutgoingHttpHeaders;
  /** Without one, the request is a GET. */
  body?: string | Uint8Array;
  /** The time that a healthy node may take. */
  waitMs: number;
  onSilence?: () => void;
}

export interface Reply {
  status: number;
  headers: http.IncomingHttpHeaders;
  text: string;
}

/**
 * The connections to one node. A publish into a dead connection, or to a frozen node, would have an unknown
 * outcome. So a connection that is new or has been idle first gets a request without an effect.
 */
export class Node {
  readonly url: string;
  readonly secure: boolean;
  failedAt = -Infinity;
  #patienceMs = SILENCE_MS;
  readonly #tls: () => https.AgentOptions;
  /** Each agent has one socket, so that a request takes the socket that was tested. */
  readonly #idle: { agent: http.Agent; usedAt: number }[] = [];

  constructor(text: string, tls: () => https.AgentOptions) {
    const url = URL.canParse(text) ? new URL(text) : undefined;
    if (!url || !/^https?:$/.test(url.protocol) || url.username || url.password) {
      throw new TypeError('a URL names the admin port of a node, without a password: http://localhost:7480');
    }
    this.url = url.origin + url.pathname.replace(/(\/api\/v1)?\/*$/, '');
    this.secure = url.protocol === 'https:';
    this.#tls = tls;
  }

  async send(exchange: Exchange): Promise<Reply> {
    const started = performance.now();
    const idle = this.#takeIdle();
    let agent = idle?.agent;
    let sent = false;
    try {
      const options = { keepAlive: true, maxSockets: 1 };
      agent ??= this.secure ? new https.Agent({ ...options, ...this.#tls() }) : new http.Agent(options);
      if (!idle || started - idle.usedAt > FRESH_MS) {
        const { status } = await this.#exchange(agent, { target: '/health', waitMs: 0 });
        if ([502, 503, 504].includes(status)) throw new Error(`its proxy answered ${status}`);
      }
      sent = true;
      const reply = await this.#exchange(agent, exchange);
      this.#idle.push({ agent, usedAt: performance.now() });
      if (performance.now() - started < SILENCE_MS) this.#patienceMs = SILENCE_MS;
      return reply;
    } catch (cause) {
      agent?.destroy();
      throw this.#unanswered(cause as NodeJS.ErrnoException, sent);
    }
  }

  #takeIdle() {
    for (let idle; (idle = this.#idle.pop()); idle.agent.destroy()) {
      if (Object.values(idle.agent.freeSockets)[0]?.[0]?.readyState === 'open') return idle;
    }
    return undefined;
  }

  #exchange(agent: http.Agent, { target, headers, body, waitMs, onSilence }: Exchange): Promise<Reply> {
    const limitMs = waitMs + this.#patienceMs + (body?.length ?? 0) / SLOWEST_BYTES_PER_MS;
    let timer: NodeJS.Timeout;
    return new Promise<Reply>((resolve, reject) => {
      let silentMs = 0;
      // Ticks are counted, so that a blocked event loop is not taken for a silent node.
      timer = setInterval(() => {
        silentMs += TICK_MS;
        if (silentMs === SILENCE_MS) onSilence?.();
        if (silentMs >= limitMs) reject(Object.assign(new Error('timed out'), { code: 'ETIMEDOUT' }));
      }, TICK_MS);
      const options = { agent, headers, method: body === undefined ? 'GET' : 'POST' };
      const request = (this.secure ? https : http).request(this.url + target, options, (response) => {
        let text = '';
        response.setEncoding('utf8').on('error', reject);
        response.on('data', (part: string) => {
          text += part;
          silentMs = 0;
        });
        response.on('end', () => resolve({ status: response.statusCode ?? 0, headers: response.headers, text }));
      });
      request.on('error', reject).end(body);
    }).finally(() => clearInterval(timer));
  }

  #unanswered(cause: NodeJS.ErrnoException, sent: boolean): HadronError {
    this.failed(cause.code === 'ETIMEDOUT');
    this.close();
    const why = cause.message || cause.code;
    if (sent) return new UnavailableError('NO_ANSWER', `${this.url} has not answered: ${why}`, 'UNKNOWN', { cause });
    return /CERT|SSL|SIGNATURE|^EPROTO$/.test(cause.code ?? '')
      ? new AuthError('TLS', `no TLS connection to ${this.url}: ${why}`, 'DEFINITE', { cause })
      : new UnavailableError('UNREACHABLE', `cannot reach ${this.url}: ${why}`, 'DEFINITE', { cause });
  }

  /** Puts the node last. A silent one stays last for a while, and then gets more time: it may be slow. */
  failed(silent = false): void {
    this.failedAt = Math.max(this.failedAt, performance.now() + (silent ? 15_000 : 0));
    if (silent) this.#patienceMs = Math.min(2 * this.#patienceMs, 16_000);
  }

  close(): void {
    for (const { agent } of this.#idle.splice(0)) agent.destroy();
  }
}
