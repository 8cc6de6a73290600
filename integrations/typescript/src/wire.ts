// Generated from the records of the HTTP API by ApiTypesTest. Do not edit.

/** A value that is not UTF-8. */
export interface BinaryHeader {
  base64: string;
}

/** Planned or applied changes of objects. */
export interface ChangeReport {
  /** whether the changes were made; false for a plan */
  applied: boolean;
  /** the version of the metadata after the request; 0 if there was nothing to delete */
  version: number;
  /** the number of objects for each action */
  summary: ChangeReportSummary;
  /** one for each object, also for an unchanged one */
  changes: ChangeRow[];
  /** all problems; with any of them, nothing is applied */
  problems: ProblemRow[];
}

/** The number of objects for each action. */
export interface ChangeReportSummary {
  /** new objects */
  create: number;
  /** objects that are changed in place */
  change: number;
  /** objects that are deleted and created again */
  replace: number;
  /** deleted objects */
  delete: number;
  /** unchanged objects */
  none: number;
}

/** The change of one object. */
export interface ChangeRow {
  /** `replace` deletes the object, and creates it again */
  action: 'create' | 'change' | 'replace' | 'delete' | 'none';
  /** such as `Stream/shop/orders` */
  object: string;
  /** the kind of the object */
  kind: string;
  /** its namespace; empty for a kind outside namespaces */
  namespace: string;
  /** its name */
  name: string;
  /** whether the change deletes data, and so must be allowed by name */
  losesData: boolean;
  /** the data that is deleted, for people; empty = none */
  loss: string;
  /** the fields that differ */
  fields: ChangeRowField[];
  /** the promises that the change breaks, such as the order of keys; missing if there are none */
  warnings?: string[];
}

/** The old and the new value of a field. */
export interface ChangeRowField {
  /** its path, such as `spec.retention.time` */
  field: string;
  /** the old value; empty = it was not set */
  from: string;
  /** the new value; empty = it is removed */
  to: string;
}

/** The reason why a request has failed. */
export interface ErrorDetails {
  /** a stable name for the cause, such as `UNKNOWN_STREAM` */
  code: string;
  /** for people; its words may change */
  message: string;
  /** what to do next; may be empty */
  advice: string;
  /** DEFINITE = the request had no effect; UNKNOWN = it may have had one */
  outcome: 'DEFINITE' | 'UNKNOWN';
  /** the mistakes in documents, if any */
  problems: ProblemRow[];
}

/** The answer to a request that has failed. */
export interface FailureBody {
  error: ErrorDetails;
  /** the usual answer of the route, if the request has run in part */
  result?: unknown;
  /** after a publish: the receipt of each record, or null if it is not confirmed */
  receipts?: (ReceiptRow | null)[];
}

/** The value of one header. */
export type HeaderValue = string | null | BinaryHeader;

/** A record that a worker sends. */
export interface NewRecord {
  key?: RecordKey;
  keyEncoding?: 'base64';
  /** a text, or any other JSON, which is sent as its text */
  value?: unknown;
  valueEncoding?: 'base64';
  /** the exact text of a JSON value */
  valueText?: string;
  /** by name; a list of values repeats the name */
  headers?: RecordHeaders;
  /** the name of each header, in their order */
  headerOrder?: string[];
  /** milliseconds since 1970 */
  timestamp?: number;
  /** the id for a stream that drops duplicates: a text or a number */
  id?: unknown;
  /** makes the record a CloudEvent of this type */
  type?: string;
}

/** A mistake in a document. */
export interface ProblemRow {
  /** empty if the problem has no place */
  file: string;
  /** counts from 1; 0 = unknown */
  line: number;
  /** a stable name for the kind of mistake */
  code: string;
  message: string;
  /** how to mend it; may be empty */
  advice: string;
}

/** The place of a published record. */
export interface ReceiptRow {
  /** the name with its namespace */
  stream: string;
  partition: number;
  offset: number;
  /** true if the stream had the record already, and did not store it again */
  duplicate: boolean;
  /** the id of the transaction, if the records were published atomically */
  transaction?: string;
}

/** A message of a group. */
export interface ReceivedMessage {
  /** the name with its namespace */
  stream: string;
  partition: number;
  /** negative for a value of a pipeline that is in no stream */
  offset: number;
  /** the term of the leader that wrote the record */
  term: number;
  /** milliseconds since 1970 */
  timestamp: number;
  /** null = none */
  key: RecordKey;
  /** present if the key is not UTF-8 */
  keyEncoding?: 'base64';
  value: RecordValue;
  /** present if the value is not UTF-8 */
  valueEncoding?: 'base64';
  /** the exact text of an embedded value, if embedding has changed it */
  valueText?: string;
  /** by name; a repeated name has a list of values */
  headers: RecordHeaders;
  /** the name of each header, if the object cannot show their order */
  headerOrder?: string[];
  /** counts the deliveries to a group from 1; 0 = not delivered by a group */
  attempt: number;
  /** names the record among all others, for deduplication */
  recordId?: string;
  /** settles the message, on any node */
  ticket: string;
}

/** A task of a stage. */
export interface ReceivedTask {
  /** the name with its namespace */
  pipeline: string;
  stage: string;
  /** the id of the instance */
  instance: string;
  /** counts from 1 */
  attempt: number;
  /** equal in all attempts of the task; pass it to other systems */
  idempotencyKey: string;
  /** the attempt fails unless it is settled or extended by then */
  deadline: string;
  /** true if the instance is being cancelled with compensation */
  cancelling: boolean;
  /** the event that has started the instance */
  root: RecordRow;
  /** by name */
  inputs: Record<string, TaskInput>;
  /** the place of the item in its list, if the stage runs for each item */
  index?: number;
  /** the item, if the stage runs for each item */
  item?: RecordRow;
  /** present in an onFailure stage */
  cause?: TaskLineCause;
  /** settles the task, on any node */
  ticket: string;
}

/** The value of each header, or the values of a repeated one. */
export type RecordHeaders = Record<string, HeaderValue | HeaderValue[]>;

/** A text, or Base64 if keyEncoding says so. */
export type RecordKey = string | null;

/** A record of a stream, or its beginning. */
export interface RecordPreview {
  /** the name with its namespace */
  stream: string;
  partition: number;
  /** negative for a value of a pipeline that is in no stream */
  offset: number;
  /** the term of the leader that wrote the record */
  term: number;
  /** milliseconds since 1970 */
  timestamp: number;
  /** null = none */
  key: RecordKey;
  /** present if the key is not UTF-8 */
  keyEncoding?: 'base64';
  value: RecordValue;
  /** present if the value is not UTF-8 */
  valueEncoding?: 'base64';
  /** the exact text of an embedded value, if embedding has changed it */
  valueText?: string;
  /** by name; a repeated name has a list of values */
  headers: RecordHeaders;
  /** the name of each header, if the object cannot show their order */
  headerOrder?: string[];
  /** counts the deliveries to a group from 1; 0 = not delivered by a group */
  attempt: number;
  /** names the record among all others, for deduplication */
  recordId?: string;
  /** true if a part of key, value or headers is left out */
  cut?: boolean;
  /** the size of the whole value, if the record is cut; -1 = unknown */
  valueBytes?: number;
  /** true if the record is too large to be read over HTTP */
  tooLarge?: boolean;
  /** present if decoding was asked for, and the key names a schema */
  keySchema?: SchemaNote;
  /** the same for the value */
  valueSchema?: SchemaNote;
}

/** A record of a stream. */
export interface RecordRow {
  /** the name with its namespace */
  stream: string;
  partition: number;
  /** negative for a value of a pipeline that is in no stream */
  offset: number;
  /** the term of the leader that wrote the record */
  term: number;
  /** milliseconds since 1970 */
  timestamp: number;
  /** null = none */
  key: RecordKey;
  /** present if the key is not UTF-8 */
  keyEncoding?: 'base64';
  value: RecordValue;
  /** present if the value is not UTF-8 */
  valueEncoding?: 'base64';
  /** the exact text of an embedded value, if embedding has changed it */
  valueText?: string;
  /** by name; a repeated name has a list of values */
  headers: RecordHeaders;
  /** the name of each header, if the object cannot show their order */
  headerOrder?: string[];
  /** counts the deliveries to a group from 1; 0 = not delivered by a group */
  attempt: number;
  /** names the record among all others, for deduplication */
  recordId?: string;
}

/** A text, or Base64 if valueEncoding says so; null = none. Only jsonValues=true brings other JSON. */
export type RecordValue = string | null | number | boolean | unknown[] | Record<string, unknown>;

/** The schema that a key or value names. */
export interface SchemaNote {
  /** the schema's id in the registry */
  id: number;
  /** present if the key or value is shown as JSON */
  format?: 'avro' | 'protobuf' | 'json';
  /** present if it is shown as bytes: the cause */
  error?: string;
}

/** A ticket with one verdict. */
export interface SettleEntry {
  /** as a receive has returned it */
  ticket: string;
  /** if given, it must be that of the ticket's task */
  idempotencyKey?: string;
  /** true = the work is done */
  ack?: boolean;
  /** the task is done, with these outputs by name */
  outputs?: Record<string, TaskOutput>;
  /** topic messages to send when the task is done */
  notices?: SettleEntryNotice[];
  /** the answer to a request */
  reply?: NewRecord;
  /** the attempt has failed for this reason; the back-off gives the delay */
  fail?: string;
  /** the attempt has failed; the next one comes after this time, such as 30s */
  retryAfter?: string;
  /** the reason for retryAfter */
  reason?: string;
  /** no further attempt can succeed, for this reason */
  reject?: string;
  /** the work needs this much more time, such as 30s */
  extend?: string;
}

/** A message for a topic. */
export interface SettleEntryNotice {
  topic: string;
  key?: RecordKey;
  keyEncoding?: 'base64';
  /** a text, or any other JSON, which is sent as its text */
  value?: unknown;
  valueEncoding?: 'base64';
  /** the exact text of a JSON value */
  valueText?: string;
  /** by name; a list of values repeats the name */
  headers?: RecordHeaders;
  /** the name of each header, in their order */
  headerOrder?: string[];
  /** milliseconds since 1970 */
  timestamp?: number;
  /** the id for a stream that drops duplicates: a text or a number */
  id?: unknown;
  /** makes the record a CloudEvent of this type */
  type?: string;
}

/** The result of one verdict. */
export interface SettleResult {
  ticket: string;
  /** OK = it is stored; STALE_DELIVERY = the ticket is no longer valid; UNAVAILABLE = settle it again; UNKNOWN = it may be stored; otherwise the code of a refusal */
  result: string;
  /** true if an earlier request has stored this verdict */
  alreadyApplied?: boolean;
  /** true if the task is done, but its notices were not sent */
  noticesDropped?: boolean;
  /** the new deadline of an extended task, in ISO 8601 */
  deadline?: string;
  /** whether the instance of an extended task is being cancelled */
  cancelling?: boolean;
  /** after a failure: DEFINITE = the verdict is not stored; UNKNOWN = it may be */
  outcome?: 'DEFINITE' | 'UNKNOWN';
  /** the cause of a failure, for people */
  message?: string;
  /** what to do after a failure */
  advice?: string;
}

/** One record, or a list of them. */
export type TaskInput = RecordRow | RecordRow[];

/** The reason why an onFailure stage runs. */
export interface TaskLineCause {
  /** true if the instance was cancelled */
  cancelled: boolean;
  /** the stage that has failed */
  stage: string;
  reason: string;
  /** true if the failed stage may have had its effect */
  uncertain: boolean;
  /** the key of the task whose effect is uncertain */
  idempotencyKey?: string;
}

/** One record, or a list of them. */
export type TaskOutput = NewRecord | NewRecord[];
