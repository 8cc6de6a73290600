import { randomUUID } from 'node:crypto';
import { isPlain } from './json.js';
import { Lease } from './leases.js';
import { checkNames, type Encoder } from './options.js';
import { asEvent, encode, madeUp, mapValues, StoredRecord } from './records.js';
import type * as wire from './wire.js';

/** Values or events by the names of the outputs. An array is a `many` output. */
export type Outputs = Record<string, unknown>;

/** The parts of a task in a unit test, as values or events. An array among the inputs is a `many`. */
export interface TaskParts {
  inputs?: Record<string, unknown>;
  item?: unknown;
  index?: number;
  cause?: wire.TaskLineCause;
  attempt?: number;
  round?: number;
  cancelling?: boolean;
  declaredOutputs?: wire.TaskLineOutput[];
}

/** A record that a group has delivered. */
export class Message extends StoredRecord {
  /** Counts from 1. */
  readonly attempt: number;
  /** Aborts when the worker shuts down. A long handler should then end soon. */
  readonly stopping: AbortSignal;
  readonly #lease: Lease;

  /** Makes a message from a value or an event, for a unit test of a handler. */
  static of(value: unknown, attempt = 1): Message {
    return new Message({ ...madeUp(value), attempt, ticket: '' }, 30_000, new AbortController().signal);
  }

  /** @internal */
  constructor(data: wire.ReceivedMessage, leaseMs: number, stopping: AbortSignal) {
    super(data);
    this.stopping = stopping;
    this.attempt = data.attempt;
    this.#lease = new Lease(`message ${this.stream}/${this.partition}/${this.offset}`, data.ticket, leaseMs, leaseMs);
  }

  /** Aborts when the lease is lost, so that another consumer may have the message. */
  get signal(): AbortSignal {
    return this.#lease.interrupt.signal;
  }

  /** @internal A field would show the token in a log of the message. */
  get lease(): Lease {
    return this.#lease;
  }

  /** @internal */
  verdict(): object {
    return { ack: true };
  }
}

/** A stage's work for one instance. */
export class Task {
  readonly pipeline: string;
  readonly stage: string;
  readonly instance: string;
  /** The revision of the pipeline's document that the instance runs; 0 from an older node. */
  readonly revision: number;
  /** The outputs that this revision expects. */
  readonly declaredOutputs: wire.TaskLineOutput[];
  /** Counts from 1. */
  readonly attempt: number;
  /** The round of the stage's loop, from 1. It is 1 outside any loop, and from an older node. */
  readonly round: number;
  /** The same in all attempts of a round. Give it to other systems. */
  readonly idempotencyKey: string;
  /** The event that has started the instance. */
  readonly root: StoredRecord;
  /** Single outputs of earlier stages, by names such as `charge.paid`. */
  readonly inputs: Record<string, StoredRecord> = {};
  /** The outputs that are `many`, or come from an `each` stage. */
  readonly inputLists: Record<string, StoredRecord[]> = {};
  /** In an `each` stage: the record at `index` of the list. */
  readonly item?: StoredRecord;
  readonly index?: number;
  /** Why an `onFailure` stage runs. */
  readonly cause?: wire.TaskLineCause;
  readonly #lease: Lease;
  /** Aborts when the worker shuts down. A long handler should then end soon. */
  readonly stopping: AbortSignal;
  readonly #notices: object[] = [];
  readonly #encoder?: Encoder;

  /** Makes a task from a value or an event, for a unit test of a handler. */
  static of(root: unknown, parts: TaskParts = {}): Task {
    checkNames(parts, 'inputs', 'item', 'index', 'cause', 'attempt', 'round', 'cancelling', 'declaredOutputs');
    const { inputs = {}, item, index = 0, cause, attempt = 1, round = 1, declaredOutputs = [] } = parts;
    if (!Number.isInteger(round) || round < 1) throw new RangeError(`round is no whole number from 1: ${round}`);
    const data = {
      ...{ pipeline: 'default/test', stage: 'test', instance: '0/0', ticket: '', attempt, cause },
      ...(item === undefined ? {} : { item: madeUp(item), index }),
      revision: 1,
      round,
      cancelling: parts.cancelling ?? false,
      declaredOutputs,
      idempotencyKey: randomUUID(),
      deadline: new Date().toISOString(),
      root: madeUp(root),
      inputs: mapValues(inputs, (input) => (Array.isArray(input) ? input.map(madeUp) : madeUp(input))),
    };
    return new Task(data, new AbortController().signal);
  }

  /** @internal */
  constructor(data: wire.ReceivedTask, stopping: AbortSignal, encoder?: Encoder) {
    this.stopping = stopping;
    this.#encoder = encoder;
    this.pipeline = data.pipeline;
    this.stage = data.stage;
    this.instance = data.instance;
    ({ revision: this.revision = 0, round: this.round = 1, declaredOutputs: this.declaredOutputs = [] } = data);
    this.attempt = data.attempt;
    this.idempotencyKey = data.idempotencyKey;
    this.root = new StoredRecord(data.root);
    for (const [name, input] of Object.entries(data.inputs)) {
      if (Array.isArray(input)) this.inputLists[name] = input.map((each) => new StoredRecord(each));
      else this.inputs[name] = new StoredRecord(input);
    }
    this.item = data.item && new StoredRecord(data.item);
    this.index = data.index;
    this.cause = data.cause;
    // The deadline is by another machine's clock, so it only counts within bounds.
    const leftMs = Date.parse(data.deadline) - Date.now();
    const name = `task ${this.pipeline}/${this.stage} ${this.instance}`;
    this.#lease = new Lease(name, data.ticket, leftMs, Math.min(Math.max(leftMs, 10_000), 60_000));
    this.#lease.cancelling = data.cancelling;
  }

  /** Aborts when the lease is lost, so that another worker may have the task. */
  get signal(): AbortSignal {
    return this.#lease.interrupt.signal;
  }

  /** Whether the instance is being cancelled. Return the outputs if any attempt has had its effect. */
  get cancelling(): boolean {
    return this.#lease.cancelling;
  }

  /** Adds a topic message, which is sent if the attempt succeeds. */
  notice(topic: string, value: unknown): void {
    this.#notices.push({ topic, ...output(value, topic, this.#encoder) });
  }

  /** @internal */
  get lease(): Lease {
    return this.#lease;
  }

  /** @internal */
  verdict(result: unknown = {}): object {
    if (!isPlain(result)) throw new TypeError('a stage returns an object with its outputs, or nothing');
    const outputs = mapValues(result, (value, name) =>
      Array.isArray(value) ? value.map((each) => output(each, name, this.#encoder)) : output(value, name, this.#encoder),
    );
    return { outputs, notices: this.#notices };
  }
}

function output(value: unknown, name: string, encoder?: Encoder): object {
  if (value == null) {
    // A failed lookup must not choose a branch, or delete a key.
    throw new TypeError(`the output ${name} is ${value}: leave it out, or use new HadronEvent(null) for no value`);
  }
  const event = asEvent(value);
  return { ...encode(event, encoder), type: event.fields.type };
}
