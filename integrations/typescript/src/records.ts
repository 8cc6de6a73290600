import { randomUUID } from 'node:crypto';
import { isAnyArrayBuffer } from 'node:util/types';
import { brand } from './brand.js';
import { parse, stringify } from './json.js';
import { checkNames, type Encoder } from './options.js';
import type * as wire from './wire.js';

type Content = string | Uint8Array | null;

/** Bytes that are UTF-8 arrive as text. A repeated name has an array. */
export type Header = Content | Content[];

export interface EventFields {
  key?: Content;
  headers?: Record<string, Header>;
  /** Makes it a CloudEvent, which the triggers of pipelines can match. */
  type?: string;
  /** An OutTable stream stores each id once. */
  id?: string | bigint;
  timestamp?: Date;
}

/** A value with a key or other fields, for a batch or as the output of a stage. */
export class HadronEvent {
  /** @param value Text and bytes are stored unchanged, null as no value, and anything else as JSON. */
  constructor(
    readonly value: unknown,
    readonly fields: EventFields = {},
  ) {
    checkNames(fields, 'key', 'headers', 'type', 'id', 'timestamp');
  }
}

const UTF8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

export class StoredRecord {
  readonly stream: string;
  readonly partition: number;
  readonly offset: number;
  /** Names the record, also after a restore. A redriven record has a new one. */
  readonly recordId?: string;
  /** Use it to recognise repeated work: a redelivery, a redrive and a restore keep it. */
  readonly workId?: string;
  /** How often the record was sent back from a dead-letter stream. */
  readonly redrives: number;
  /** The `recordId` that the record had before its first redrive. */
  readonly originalId?: string;
  readonly timestamp: Date;
  /** Text if it is UTF-8. */
  readonly key: Content;
  readonly value: Uint8Array | null;
  readonly headers: Record<string, Header>;

  /** @internal */
  constructor(data: wire.RecordRow | wire.RecordPreview) {
    this.stream = data.stream;
    this.partition = data.partition;
    this.offset = data.offset;
    this.recordId = data.recordId;
    this.workId = data.workId ?? data.recordId;
    this.redrives = data.redrives ?? 0;
    this.originalId = data.originalId ?? data.recordId;
    this.timestamp = new Date(data.timestamp);
    this.key = data.key && data.keyEncoding ? Buffer.from(data.key, 'base64') : data.key;
    this.value = typeof data.value === 'string' ? Buffer.from(data.value, data.valueEncoding ? 'base64' : 'utf8') : null;
    this.headers = mapValues(data.headers, (each) => (Array.isArray(each) ? each.map(decodeHeader) : decodeHeader(each)));
  }

  /** The type of a CloudEvent. */
  get type(): string | undefined {
    return typeof this.headers.ce_type === 'string' ? this.headers.ce_type : undefined;
  }

  /** Returns the value. Throws if there is none, or if it is not UTF-8. */
  text(): string {
    if (this.value === null) throw new TypeError(`${this.stream}/${this.partition}/${this.offset} has no value`);
    return UTF8.decode(this.value);
  }

  /** Parses the value, without a check of `T`. An integer beyond 2^53 becomes a bigint. */
  json<T = unknown>(): T {
    return parse(this.text()) as T;
  }
}

/** An instance that `start` has begun. */
export interface Run {
  id: string;
  /** DONE, or the state in which it still is. PUBLISHED if no instance was seen yet. */
  state: wire.RunResult['state'];
  /** By names such as `charge.paid`. Null stands for a record that could not be read. */
  outputs: Record<string, StoredRecord | (StoredRecord | null)[] | null>;
}

export function duration(ms: number): string {
  if (!Number.isFinite(ms) || ms < 0) throw new RangeError(`${ms} is no number of milliseconds`);
  return `${Math.round(ms)}ms`;
}

export function mapValues<A, B>(object: Record<string, A>, map: (value: A, name: string) => B): Record<string, B> {
  return Object.fromEntries(Object.entries(object).map(([name, value]) => [name, map(value, name)]));
}

export function asEvent(value: unknown): HadronEvent {
  return value instanceof HadronEvent ? value : new HadronEvent(value);
}

export function encode({ value, fields }: HadronEvent, encoder?: Encoder): object {
  const { key = null, headers = {}, type, id, timestamp } = fields;
  return {
    ...encodeContent('key', key),
    ...encodeContent('value', value instanceof StoredRecord ? value.value : value, encoder),
    headers: mapValues(type === undefined ? headers : { ...headers, ce_type: type }, encodeHeader),
    id: id?.toString(),
    timestamp: timestamp?.toISOString(),
  };
}

function encodeContent(field: string, content: unknown, encoder?: Encoder): object {
  if (isAnyArrayBuffer(content)) content = new Uint8Array(content);
  if (ArrayBuffer.isView(content)) return { [field]: base64(content), [`${field}Encoding`]: 'base64' };
  return { [field]: content === null || typeof content === 'string' ? content : stringify(content, encoder) };
}

/** @internal */
export function valueBytes(value: unknown, encoder?: Encoder): string | Uint8Array {
  if (isAnyArrayBuffer(value)) return new Uint8Array(value);
  if (ArrayBuffer.isView(value)) return new Uint8Array(value.buffer, value.byteOffset, value.byteLength);
  return typeof value === 'string' ? value : stringify(value, encoder);
}

/** @internal Returns a value or an event as a node would deliver it, for unit tests. */
export function madeUp(value: unknown): wire.RecordRow {
  const event = asEvent(value);
  const place = { stream: 'default/test', partition: 0, offset: 0, term: 1, attempt: 0, recordId: randomUUID() };
  const timestamp = event.fields.timestamp?.getTime() ?? Date.now();
  return { ...place, key: null, value: null, headers: {}, ...encode(event), timestamp };
}

function encodeHeader(value: Header): unknown {
  if (Array.isArray(value)) return value.map(encodeHeader);
  return ArrayBuffer.isView(value) ? { base64: base64(value) } : value;
}

function decodeHeader(value: wire.HeaderValue): Content {
  if (value === null || typeof value === 'string') return value;
  return Buffer.from(value.base64, 'base64');
}

function base64(bytes: ArrayBufferView): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('base64');
}

brand(HadronEvent, 'HadronEvent');
brand(StoredRecord, 'StoredRecord');
