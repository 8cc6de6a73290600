export { Hadron } from './client.js';
export {
  AuthError,
  ConflictError,
  HadronError,
  InvalidError,
  Later,
  NotFoundError,
  Reject,
  Retry,
  UnavailableError,
  type Outcome,
} from './errors.js';
export type * from './options.js';
export { HadronEvent, type EventFields, type Header, type Run, type StoredRecord } from './records.js';
export type * as wire from './wire.js';
export type { ReceiptRow as Receipt } from './wire.js';
export { Message, type Outputs, Task, type TaskParts } from './work.js';
