import { hostname } from 'node:os';
import { readTls, tokenSource } from './credentials.js';
import { InvalidError } from './errors.js';
import { Node } from './node.js';
import { checkNames } from './options.js';
import type {
  ApplyOptions,
  BatchOptions,
  ClientOptions,
  ConsumeOptions,
  Encoder,
  HandlerOptions,
  PublishOptions,
  ReadOptions,
  RunOptions,
  StageOptions,
  StartOptions,
} from './options.js';
import { asEvent, duration, encode, HadronEvent, mapValues, StoredRecord, valueBytes } from './records.js';
import type { EventFields, Run } from './records.js';
import { serve } from './running.js';
import { type Request, Transport } from './transport.js';
import type * as wire from './wire.js';
import { Message, type Outputs, Task } from './work.js';
import { type Subscription, Worker } from './worker.js';

/** A node gives no cursor over more partitions, so a wider stream is read one partition at a time. */
const CURSOR_PARTITIONS = 256;

/** A node serves a request for five minutes, and the usual timeout comes on top. */
const LONGEST_WAIT_MS = 240_000;

/** A client of one cluster. Names are `NAMESPACE/NAME`. Its idle connections do not keep the process alive. */
export class Hadron {
  readonly #transport: Transport;
  readonly #subscriptions: Subscription[] = [];
  readonly #encoder?: Encoder;
  #workers: Worker[] = [];
  #stop = new AbortController();
  #running?: Promise<void>;

  /** @param url The admin ports of some nodes, as an array or with commas. Default: HADRON_HTTP, or the local node. */
  constructor(url?: string | readonly string[], options: ClientOptions = {}) {
    checkNames(options, 'token', 'tokenFile', 'caFile', 'certFile', 'keyFile', 'timeoutMs', 'logger', 'encoder');
    this.#encoder = options.encoder;
    const { timeoutMs = 30_000, logger = console } = options;
    url ??= process.env.HADRON_HTTP || 'http://localhost:7480';
    const nodes = (typeof url === 'string' ? url.split(',') : url).map((each) => new Node(each, () => readTls(options)));
    if (nodes.length === 0 || !(timeoutMs > 0 && timeoutMs <= 86_400_000)) {
      throw new RangeError('a client needs a URL, and a timeout above 0 and up to a day');
    }
    if ((options.caFile || options.certFile) && !nodes.every((node) => node.secure)) {
      throw new TypeError('caFile and certFile need URLs with https://');
    }
    if (nodes.some((node) => node.secure)) readTls(options); // reports a wrong file now
    this.#transport = new Transport(nodes, tokenSource(options), timeoutMs, logger);
  }

  /** Stores a value or a {@link HadronEvent}. It is never sent again if it may have been stored. */
  async publish(stream: string, value: unknown, options: EventFields & PublishOptions = {}): Promise<wire.ReceiptRow> {
    const { acks, delayMs, ...fields } = options;
    const given = asEvent(value);
    const event = new HadronEvent(given.value, { ...given.fields, ...fields });
    return (await this.publishBatch(stream, [event], { acks, delayMs }))[0]!;
  }

  /** Stores values or events, in one request of up to 8 MiB. */
  async publishBatch(stream: string, values: readonly unknown[], options: BatchOptions = {}): Promise<wire.ReceiptRow[]> {
    checkNames(options, 'atomic', 'acks', 'delayMs');
    const { atomic, acks, delayMs } = options;
    const events = values.map(asEvent);
    if (events.length === 0) return [];
    if (new Set(events.map((event) => event.fields.type === undefined)).size > 1) {
      throw new TypeError('either all events of a batch have a type, or none');
    }
    const request = {
      path: `/streams/${pathOf(stream)}/records`,
      query: { type: events[0]?.fields.type, atomic, acks, after: delayMs === undefined ? delayMs : duration(delayMs) },
      body: events.map((event) => JSON.stringify(encode(event, this.#encoder))).join('\n'),
      contentType: 'application/x-ndjson',
    };
    return (await this.#transport.call<wire.ReceiptRow[]>(request, { repeatable: false })).json;
  }

  /** Yields the records up to the stream's end. */
  async *read(stream: string, options: ReadOptions = {}): AsyncGenerator<StoredRecord, void> {
    checkNames(options, 'start', 'partition', 'key', 'type');
    const { start, partition, key, type } = options;
    const { log } = this.#transport;
    const path = `/streams/${pathOf(stream)}/records`;
    const from = start instanceof Date ? start.toISOString() : start;
    const query: Request['query'] = { from, partition, key, type, count: 1000 };
    do {
      let page;
      try {
        page = await this.#transport.call<wire.RecordRow[]>({ path, query }, { repeatable: true });
      } catch (error) {
        if (!(error instanceof InvalidError) || partition !== undefined || query.cursor) throw error;
        const probe = { path, query: { ...query, count: 1, cursor: 'none' } };
        const partitions = Number((await this.#transport.call(probe, { repeatable: true })).headers['hadron-partitions']);
        if (!(partitions > CURSOR_PARTITIONS)) throw error;
        for (let each = 0; each < partitions; each++) yield* this.read(stream, { ...options, partition: each });
        return;
      }
      const { json, headers } = page;
      const { 'hadron-expired': expired, 'hadron-undecided': undecided } = headers;
      if (expired) log.warn(`${stream}: the read skipped ${plural(String(expired), 'deleted offset')}`);
      if (undecided) log.warn(`${stream}: the read left out ${plural(String(undecided), 'record')} of open transactions`);
      for (const data of json) yield new StoredRecord(data);
      query.cursor = headers['hadron-cursor'];
    } while (query.cursor);
  }

  /** Creates or changes the objects of a YAML text, all or none. */
  async apply(documents: string, options: ApplyOptions = {}): Promise<wire.ChangeReport> {
    checkNames(options, 'namespace', 'allowDataLoss');
    const request = { path: '/apply', query: { ...options }, body: documents, contentType: 'application/yaml' };
    const report = (await this.#transport.call<wire.ChangeReport>(request, { repeatable: true })).json;
    for (const { kind, namespace, name, warnings = [] } of report.changes) {
      const object = [kind, namespace, name].filter(Boolean).join('/');
      for (const warning of warnings) this.#transport.log.warn(`${object}: ${warning}`);
    }
    return report;
  }

  /**
   * Publishes an event that starts an instance, and waits up to `waitMs` for its outputs. It fails with a HadronError if
   * the instance is parked or ends in another way than DONE during the wait.
   */
  async start(pipeline: string, value: unknown, options: StartOptions = {}): Promise<Run> {
    checkNames(options, 'key', 'type', 'id', 'waitMs');
    const { key, type, id, waitMs = 0 } = options;
    if (!(waitMs >= 0 && waitMs <= LONGEST_WAIT_MS)) {
      throw new RangeError(`waitMs is 0 to ${LONGEST_WAIT_MS}; follow a longer instance with show`);
    }
    const request = {
      path: `/pipelines/${pathOf(pipeline)}/run`,
      query: { key, type, id, wait: waitMs > 0 ? duration(waitMs) : undefined },
      body: valueBytes(value, this.#encoder),
      contentType: 'application/octet-stream',
    };
    const { json } = await this.#transport.call<wire.RunResult>(request, { repeatable: false, waitsMs: waitMs });
    const record = (row: wire.RecordPreview | null) => row && new StoredRecord(row);
    const outputs = mapValues(json.outputs ?? {}, (each) => (Array.isArray(each) ? each.map(record) : record(each)));
    return { id: json.id, state: json.state, outputs };
  }

  /** Returns the state, the stages and the timeline of an instance, whose id is `PARTITION/OFFSET`. */
  async show(pipeline: string, instance: string, options: { values?: boolean } = {}): Promise<wire.InstanceHistory> {
    checkNames(options, 'values');
    const request = { path: `/pipelines/${pathOf(pipeline)}/instances/${checkedId(instance)}`, query: options };
    return (await this.#transport.call<wire.InstanceHistory>(request, { repeatable: true })).json;
  }

  /**
   * Cancels an open instance: its running attempts end, and then its `onFailure` stages run.
   * With `abandon`, or `compensate: false`, it ends at once, and nothing is undone.
   */
  async cancel(pipeline: string, instance: string, options: { abandon?: boolean; compensate?: boolean } = {}): Promise<void> {
    checkNames(options, 'abandon', 'compensate');
    // A node of 1.2 compensates only if it is told to.
    const how = options.abandon === true || options.compensate === false ? 'abandon' : 'compensate';
    await this.#order(pipeline, 'cancel', { instance: checkedId(instance), [how]: true });
  }

  /** Gives the parked stages of an instance their attempts again; with `latest`, in the newest revision. */
  async retry(pipeline: string, instance: string, options: { latest?: boolean } = {}): Promise<void> {
    checkNames(options, 'latest');
    await this.#order(pipeline, 'retry', { instance: checkedId(instance), ...options });
  }

  /** Skips time on a node of `server dev --virtual-time`, and waits for the handlers of all that comes due. */
  async advance(ms: number): Promise<void> {
    const request = { path: '/clock/advance', query: { by: duration(ms) }, body: '' };
    await this.#transport.call(request, { repeatable: false, waitsMs: LONGEST_WAIT_MS });
  }

  #order(pipeline: string, verb: string, query: Request['query']) {
    return this.#transport.call({ path: `/pipelines/${pathOf(pipeline)}/${verb}`, query, body: '' }, { repeatable: false });
  }

  /** Registers a handler for a group. A return acks the message, and an exception fails the attempt. */
  consume(group: string, handler: (message: Message) => unknown, options: ConsumeOptions = {}): this {
    checkNames(options, 'concurrency', 'renewForMs', 'leaseMs');
    const { leaseMs = 30_000 } = options;
    const parse = (data: wire.ReceivedMessage) => new Message(data, leaseMs, this.#stop.signal);
    return this.#add({ path: `/groups/${pathOf(group)}`, query: { lease: duration(leaseMs) }, parse, handler }, options);
  }

  /** Registers a handler for a stage. It returns its outputs by name. The stage's `timeout` is its lease. */
  stage(
    pipeline: string,
    stage: string,
    handler: (task: Task) => Outputs | void | Promise<Outputs | void>,
    options: StageOptions = {},
  ): this {
    checkNames(options, 'concurrency', 'renewForMs', 'name');
    const { name = `${hostname().slice(0, 80)}-${process.pid}` } = options;
    const path = `/pipelines/${pathOf(pipeline)}/stages/${encodeURIComponent(stage)}`;
    const parse = (data: wire.ReceivedTask) => new Task(data, this.#stop.signal, this.#encoder);
    const names = { pipeline: decodeURIComponent(pathOf(pipeline)), stage };
    const byDefault = options.concurrency === undefined;
    return this.#add({ path, query: { name }, stage: names, byDefault, parse, handler }, options);
  }

  #add(source: Omit<Subscription, keyof HandlerOptions>, { concurrency = 1, renewForMs = 3_600_000 }: HandlerOptions) {
    if (this.#running) throw new Error('register all handlers before run()');
    if (typeof source.handler !== 'function') throw new TypeError('the handler comes before the options');
    if (!Number.isInteger(concurrency) || concurrency < 1 || !(renewForMs >= 0)) {
      throw new RangeError('concurrency is a whole number from 1, and renewForMs is not negative');
    }
    this.#subscriptions.push({ ...source, concurrency, renewForMs });
    return this;
  }

  /**
   * Runs the handlers until {@link stop}, SIGTERM or Ctrl-C, and then lets the running ones end. It outlasts any
   * outage. It fails with a HadronError for a lasting refusal, and if work was left unfinished.
   */
  async run(options: RunOptions = {}): Promise<void> {
    checkNames(options, 'graceMs', 'signal');
    if (this.#running || this.#subscriptions.length === 0) throw new Error('the client runs already, or has no handler');
    const workers = this.#subscriptions.map((each) => new Worker(this.#transport, each));
    this.#workers = workers;
    try {
      await (this.#running = serve(workers, this.#transport, this.#stop, options));
    } finally {
      this.#running = undefined;
      this.#workers = [];
      this.#stop = new AbortController();
    }
  }

  /** For a liveness probe: {@link run} is under way, and each handler can take work. An outage changes nothing. */
  get alive(): boolean {
    return this.#workers.length > 0 && this.#workers.every((worker) => worker.canWork());
  }

  /** Makes {@link run} finish its work and return. A handler may call it. */
  stop(): void {
    this.#stop.abort();
  }

  /** Stops the handlers if they run, waits for their end, and closes the idle connections. */
  async close(): Promise<void> {
    if (this.#running) {
      this.stop();
      await Promise.allSettled([this.#running]);
    }
    for (const node of this.#transport.nodes) node.close();
  }
}

function checkedId(instance: string): string {
  if (!/^\d+\/\d+$/.test(instance)) throw new TypeError(`the id of an instance is PARTITION/OFFSET, not ${instance}`);
  return instance;
}

function pathOf(name: string): string {
  const slash = name.lastIndexOf('/');
  return [slash > 0 ? name.slice(0, slash) : 'default', name.slice(slash + 1)].map(encodeURIComponent).join('/');
}

function plural(count: string, noun: string): string {
  return count === '1' ? `${count} ${noun}` : `${count} ${noun}s`;
}
