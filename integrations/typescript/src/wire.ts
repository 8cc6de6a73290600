// Generated from the records of the HTTP API by ApiTypesTest. Do not edit.

/** A value that is not UTF-8. */
export interface BinaryHeader {
  base64: string;
}

/** The other end of a call. */
export interface CallLink {
  /** the name with its namespace */
  pipeline: string;
  /** of the instance; null while the call is on its way */
  id: string | null;
  /** the stage that calls */
  stage: string;
  /** the item of that stage; null = it has no each */
  index: number | null;
  /** of the calling task; empty in a link to the caller */
  state: string;
}

/** The result of cancelling instances. */
export interface CancelResult {
  /** as namespace/name */
  pipeline: string;
  /** the number of instances that have ended, or begun to compensate */
  cancelled: number;
  /** the ids of up to 1,000 of them; only if a key chose them */
  instances?: string[];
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

/** An instance with its stages and its timeline. */
export interface InstanceHistory {
  /** as namespace/name */
  pipeline: string;
  /** partition/offset of its event */
  id: string;
  /** 1, or more after reruns */
  run: number;
  /** it has ended if it is DONE, COMPENSATED, CANCELLED or DEAD_LETTERED */
  state: 'BEHIND_KEY' | 'DELAYED' | 'QUEUED' | 'RUNNING' | 'WAITING' | 'PARKED' | 'DONE' | 'COMPENSATED' | 'CANCELLED' | 'DEAD_LETTERED';
  /** the parked stages, or else those that are ready, running or waiting; joined by commas */
  at: string;
  /** the revision of the pipeline that it follows */
  revision: number;
  /** of its event, cut after 256 bytes; null = none, or hidden from the caller */
  key: string | null;
  /** the CloudEvents type of its event, like key */
  type: string | null;
  /** the CloudEvents id of its event, like key */
  eventId: string | null;
  /** when it began */
  started: string;
  /** null while it is open */
  ended: string | null;
  /** the time since its start, by the node's clock */
  ageMs: number;
  /** of its last failure; empty = none, or hidden from the caller */
  reason: string;
  /** the open instance of the same key just before it */
  behind: string | null;
  /** null unless its event has a delay that is not over */
  delayedUntil: string | null;
  /** whether it was cancelled with compensation */
  cancelling: boolean;
  /** the state of each stage */
  stages: InstanceStage[];
  /** oldest first. Of many failures in a row, the first and the last two are kept */
  timeline: InstanceStep[];
  /** the instance that has called this one */
  caller?: CallLink;
  /** when the pipeline's timeout cancels the instance */
  deadline?: string;
  /** whether the instance is queued because its tenant has all its places */
  tenantFull: boolean;
  /** the event and the outputs; only on request */
  values?: InstanceValue[];
}

/** One stage of an instance. */
export interface InstanceStage {
  /** the name of the stage */
  name: string;
  /** PENDING waits for other stages, READY for a worker, WAITING for an event or a time, and PARKED for an operator */
  state: 'PENDING' | 'READY' | 'RUNNING' | 'WAITING' | 'PARKED' | 'DONE' | 'SKIPPED' | 'FAILED' | 'STOPPED';
  /** the number of its attempts */
  attempts: number;
  /** the start of the running attempt, the end of the back-off, or the time limit of a wait */
  at: string | null;
  /** of the last attempt; empty = none */
  worker: string;
  /** why the stage is SKIPPED or STOPPED, or is held back; otherwise empty */
  detail: string;
  /** the number of items; null unless the stage has each, and has begun */
  items: number | null;
  /** items that have succeeded */
  itemsDone: number;
  /** items that are parked, or left to an onFailure stage */
  itemsGivenUp: number;
  /** whether an attempt may have had its effect, although it gave no result */
  uncertain: boolean;
  /** empty for a wait, and for a stage with each but without items */
  idempotencyKey: string;
  /** the item that has this key, a parked one if there is any */
  index: number | null;
  /** root for the event, and stage.output for the others */
  inputs: string[];
  /** the event types of a WAITING stage; empty if it only sleeps */
  awaits: string[];
  /** stages and outputs that are not done */
  waitsFor: string[];
  /** of a stage that is done */
  outputs: InstanceStageOutput[];
  /** the current round, if the stage lies in a loop */
  round?: number;
  /** the pipeline that the stage calls, with its namespace */
  calls?: string;
  /** the instances that it has called; of a long list, only the first open ones */
  children?: CallLink[];
}

/** The place of an output. */
export interface InstanceStageOutput {
  /** the name of the output */
  name: string;
  /** empty = only later stages get the output */
  stream: string;
  /** of that stream */
  partition: number;
  /** -1 while it is on its way, or if a leader change has lost the offset */
  offset: number;
  /** whether it is in its stream */
  placed: boolean;
  /** the records of a list, whose place is that of its first record; null = no list */
  count: number | null;
}

/** One line of the timeline of an instance. */
export interface InstanceStep {
  /** when it happened */
  at: string;
  /** what happened. INTERRUPTED is an attempt that the broker has ended, and does not count */
  kind: 'DONE' | 'FAILED' | 'PARKED' | 'RETRIED' | 'CANCELLED' | 'RERUN' | 'DEAD_LETTERED' | 'RECEIVED' | 'GIVEN_UP' | 'COMPENSATING' | 'REVISED' | 'INTERRUPTED' | 'RESOLVED' | 'REDRIVEN' | 'POSTPONED' | 'DROPPED' | 'LATE_RESULT' | 'ROUND' | 'IGNORED';
  /** empty = the whole instance */
  stage: string;
  /** from 1; 0 for a wait; for RERUN and ROUND, the number of the new run or round; for POSTPONED, the number of such answers so far */
  attempt: number;
  /** the duration of the attempt */
  tookMs: number;
  /** the worker, or the operator's client */
  who: string;
  /** details, such as the reason of a failure */
  text: string;
  /** of the item, from 0; null = the line is not about an item */
  index: number | null;
  /** only for a failure that a retry alone cannot mend */
  cause?: 'EVENT_NOT_KEPT' | 'AWAITED_EVENT_NOT_KEPT' | 'WAIT_WITHOUT_KEY';
}

/** The event of an instance, or one record of an output. */
export interface InstanceValue {
  /** root for the event, or stage.output */
  name: string;
  /** the position in a list, from 0, which need not be the index of an item */
  index?: number;
  /** the size of the whole value; 0 if it is unknown */
  bytes: number;
  /** why there is no record */
  missing?: string;
  /** absent if it cannot be shown */
  record?: RecordRow;
  /** the record has only the beginning of its value */
  cut?: boolean;
}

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
  /** names the record among all others */
  recordId?: string;
  /** how often the record was sent back from a dead-letter stream, if ever */
  redrives?: number;
  /** the id that a redriven record had at first */
  originalId?: string;
  /** the id by which to drop repeated work; a redrive and a restore keep it */
  workId?: string;
  /** the only group or pipeline that gets the record, as Kind/name */
  addressee?: string;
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
  /** of the pipeline's document that the instance runs */
  revision: number;
  /** the outputs that this revision declares for the stage */
  declaredOutputs: TaskLineOutput[];
  /** counts from 1; a postponed attempt keeps its number */
  attempt: number;
  /** of the stage's loop, from 1; 1 outside any loop */
  round: number;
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
  /** names the record among all others */
  recordId?: string;
  /** how often the record was sent back from a dead-letter stream, if ever */
  redrives?: number;
  /** the id that a redriven record had at first */
  originalId?: string;
  /** the id by which to drop repeated work; a redrive and a restore keep it */
  workId?: string;
  /** the only group or pipeline that gets the record, as Kind/name */
  addressee?: string;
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
  /** names the record among all others */
  recordId?: string;
  /** how often the record was sent back from a dead-letter stream, if ever */
  redrives?: number;
  /** the id that a redriven record had at first */
  originalId?: string;
  /** the id by which to drop repeated work; a redrive and a restore keep it */
  workId?: string;
  /** the only group or pipeline that gets the record, as Kind/name */
  addressee?: string;
}

/** A text, or Base64 if valueEncoding says so; null = none. Only jsonValues=true brings other JSON. */
export type RecordValue = string | null | number | boolean | unknown[] | Record<string, unknown>;

/** The result of retrying parked instances. */
export interface RetryResult {
  /** as namespace/name */
  pipeline: string;
  /** the number of instances that run again */
  retried: number;
  /** instances that stay parked, because the newest revision does not fit them; only with parked and latest */
  unfit?: number;
  /** why the revision does not fit one of them; empty if it fits all */
  unfitReason?: string;
}

/** One record, or a list of them; null = it could not be read. */
export type RunOutput = RecordPreview | null | (RecordPreview | null)[];

/** A published event, and its instance if the caller has waited for it. */
export interface RunResult {
  /** as namespace/name */
  pipeline: string;
  /** partition/offset of the event */
  id: string;
  /** that of the instance; PUBLISHED = none was seen yet; NONE = the event has none */
  state: 'PUBLISHED' | 'NONE' | 'BEHIND_KEY' | 'DELAYED' | 'QUEUED' | 'RUNNING' | 'WAITING' | 'PARKED' | 'DONE' | 'COMPENSATED' | 'CANCELLED' | 'DEAD_LETTERED';
  /** 1, or more after reruns */
  run?: number;
  /** the parked stages, or else those that are ready, running or waiting; joined by commas */
  at?: string;
  /** the revision of the pipeline that it follows */
  revision?: number;
  /** of its event, cut after 256 bytes; null = none, or hidden from the caller */
  key?: string | null;
  /** the CloudEvents type of its event, like key */
  type?: string | null;
  /** the CloudEvents id of its event, like key */
  eventId?: string | null;
  /** when it began */
  started?: string;
  /** null while it is open */
  ended?: string | null;
  /** the time since its start, by the node's clock */
  ageMs?: number;
  /** of its last failure; empty = none, or hidden from the caller */
  reason?: string;
  /** the open instance of the same key just before it */
  behind?: string | null;
  /** null unless its event has a delay that is not over */
  delayedUntil?: string | null;
  /** whether it was cancelled with compensation */
  cancelling?: boolean;
  /** by stage.output: a record, or a list of records. A record that cannot be shown is null */
  outputs?: Record<string, RunOutput | null>;
}

/** The schema that a key or value names. */
export interface SchemaNote {
  /** the schema's id in the registry */
  id: number;
  /** present if the key or value is shown as JSON */
  format?: 'avro' | 'protobuf' | 'json';
  /** present if it is shown as bytes: the cause */
  error?: string;
}

/** The answer to a settle that also receives. */
export interface SettleAnswer {
  /** one for each item of the body, in their order */
  results: SettleResult[];
  /** the next tasks of the stage */
  tasks: ReceivedTask[];
  /** further tasks that lacked a worker in the partition of the last one */
  waiting: number;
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
  /** the attempt has had no effect, and does not count; the next one comes after this time */
  later?: string;
  /** the work is done, but its result cannot be sent, for this reason; a task is parked */
  unusable?: string;
  /** the reason for retryAfter or later */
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

/** An output that the stage declares. */
export interface TaskLineOutput {
  /** the key in the verdict's outputs */
  name: string;
  /** whether the handler may leave it out */
  optional: boolean;
  /** whether it is a list of records */
  many: boolean;
}

/** One record, or a list of them. */
export type TaskOutput = NewRecord | NewRecord[];
