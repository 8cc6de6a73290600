import { brand } from './brand.js';
import { checkNames } from './options.js';
import { duration } from './records.js';
import type * as wire from './wire.js';

/** DEFINITE: the request has had no effect, and never will. UNKNOWN: it may have, wholly or in part. */
export type Outcome = 'DEFINITE' | 'UNKNOWN';

/** A failed request. Look at `outcome` before you repeat it. */
export class HadronError extends Error {
  override name = 'HadronError';
  advice = '';
  /** The HTTP status, if there was an answer. */
  status?: number;
  /** The pause that the node asks for. */
  retryAfterMs = 0;
  /** The mistakes in refused documents. */
  problems: wire.ProblemRow[] = [];
  /** Of a batch that has failed in part: null stands for each unconfirmed record. */
  receipts: (wire.ReceiptRow | null)[] = [];

  constructor(
    readonly code: string,
    message: string,
    public outcome: Outcome = 'DEFINITE',
    options?: ErrorOptions,
  ) {
    super(message, options);
  }

  override toString(): string {
    return `${this.message} [${this.code}, ${this.outcome}] ${this.advice}`.trimEnd();
  }
}

/** A record, a document or an argument is wrong or too large. */
export class InvalidError extends HadronError {
  override name = 'InvalidError';
}

/** A token or a certificate was refused, or a right is missing. */
export class AuthError extends HadronError {
  override name = 'AuthError';
}

/** The object does not exist. */
export class NotFoundError extends HadronError {
  override name = 'NotFoundError';
}

/** The state of the cluster forbids the request. */
export class ConflictError extends HadronError {
  override name = 'ConflictError';
}

/** No node has served the request in time, or its answer was lost. */
export class UnavailableError extends HadronError {
  override name = 'UnavailableError';
}

/** Gives a message or task up. For a task, this promises that no attempt has had an effect. */
export class Reject extends Error {
  override name = 'Reject';
}

/** Fails the attempt. The next one follows `afterMs` later, or after the declared back-off. */
export class Retry extends Error {
  override name = 'Retry';
  /** @internal */
  readonly delay?: string;

  constructor(reason = 'the handler asked for a retry', options: ErrorOptions & { afterMs?: number } = {}) {
    super(reason, options);
    checkNames(options, 'afterMs', 'cause');
    if (options.afterMs !== undefined) this.delay = duration(options.afterMs);
  }
}

const USUAL_DELAY_MS = 10_000;
const LONGEST_DELAY_MS = 7 * 86_400_000;

/** Not now: this attempt has had no effect, and does not count. The work comes again `afterMs` later. */
export class Later extends Error {
  override name = 'Later';
  /** @internal */
  readonly delay: string;

  constructor(reason: string, options: ErrorOptions & { afterMs?: number } = {}) {
    super(reason, options);
    checkNames(options, 'afterMs', 'cause');
    // A bad number, as from a missing header, must not turn the first rate limit into a failure of healthy work.
    const ms = Number(options.afterMs);
    this.delay = duration(Number.isNaN(ms) ? USUAL_DELAY_MS : Math.min(Math.max(ms, 0), LONGEST_DELAY_MS));
  }
}

const TYPES: [typeof HadronError, number[]][] = [
  [InvalidError, [400, 413, 422]],
  [AuthError, [401, 403]],
  [NotFoundError, [404]],
  [ConflictError, [409]],
  [UnavailableError, [408, 429, 502, 503, 504]],
];

/** Returns the error for an answer, which may be that of a proxy. */
export function refusal(url: string, status: number, json: unknown, retryAfter?: string): HadronError {
  const Type = TYPES.find(([, statuses]) => statuses.includes(status))?.[0] ?? HadronError;
  const { error: told, receipts = [] } = (json ?? {}) as Partial<wire.FailureBody>;
  const http = { status, retryAfterMs: 1000 * Number(retryAfter) || 0 };
  if (told?.outcome === 'DEFINITE' || told?.outcome === 'UNKNOWN') {
    const { code, message, outcome, advice, problems } = told;
    return Object.assign(new Type(code, message, outcome), http, { advice, problems, receipts });
  }
  // A proxy also answers 502, 503 or 504 after it has passed the request on.
  const outcome = status >= 300 && status < 500 ? 'DEFINITE' : 'UNKNOWN';
  return Object.assign(new Type('FOREIGN_ANSWER', `${url} answered ${status}, but not as Hadron's API`, outcome), http);
}

const ERRORS = { HadronError, InvalidError, AuthError, NotFoundError, ConflictError, UnavailableError };
for (const [name, type] of Object.entries({ ...ERRORS, Reject, Retry, Later })) brand(type, name);
