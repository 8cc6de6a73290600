/** Takes the client's remarks. `console` and the usual loggers fit. */
export interface Logger {
  warn(message: string): void;
  error(message: string): void;
}

/** Gets each object within a value. Returns its substitute in the JSON, or undefined to leave it as it is. */
export type Encoder = (value: object) => unknown;

export interface ClientOptions {
  /** A token, or a function that is asked before each request. Default: HADRON_TOKEN. */
  token?: string | (() => string | Promise<string>);
  /** Is read before each request. Default: HADRON_TOKEN_FILE. */
  tokenFile?: string;
  /** A PEM file with the trusted authorities. Default: HADRON_CA, or those of Node.js. */
  caFile?: string;
  /** The client's certificate. Default: HADRON_CLIENT_CERT. */
  certFile?: string;
  /** Its key. Default: HADRON_CLIENT_KEY. */
  keyFile?: string;
  /** How long a call tries. Default: 30 seconds. */
  timeoutMs?: number;
  /** Default: `console`. */
  logger?: Logger;
  /** Converts the objects that JSON lacks, such as a Map. */
  encoder?: Encoder;
}

export interface PublishOptions {
  /** Default: `majority`. */
  acks?: 'write' | 'majority' | 'all';
  /** Groups get the records only after this time. */
  delayMs?: number;
}

export interface BatchOptions extends PublishOptions {
  /** All records appear, or none. */
  atomic?: boolean;
}

export interface ReadOptions {
  /** An offset, a time, or an age such as `15m`. Default: the first record. */
  start?: string | number | Date;
  partition?: number;
  key?: string;
  type?: string;
}

export interface ApplyOptions {
  /** Of documents that name none. */
  namespace?: string;
  /** The objects that may lose data, such as `Stream/shop/orders`. */
  allowDataLoss?: string[];
}

export interface StartOptions {
  key?: string;
  /** Default: the pipeline's only trigger. */
  type?: string;
  /** A repeat of the id and the key starts nothing, and answers with the first instance. */
  id?: string;
  /** How long to wait for the end and the outputs, at most four minutes. Default: not at all. */
  waitMs?: number;
}

export interface HandlerOptions {
  /** The most handlers that run at a time. Default: 1, and a stage then warns once if its tasks queue. */
  concurrency?: number;
  /** How long the lease of a running handler is renewed. Default: one hour. */
  renewForMs?: number;
}

export interface ConsumeOptions extends HandlerOptions {
  /** The messages of a dead consumer come again after this time. Default: 30 seconds. */
  leaseMs?: number;
}

export interface StageOptions extends HandlerOptions {
  /** The worker's name in timelines. Default: the host and the process id. */
  name?: string;
}

export interface RunOptions {
  /** The time that running handlers get after a stop. Default: 20 seconds. */
  graceMs?: number;
  /** Stops the handlers. With it, SIGTERM and SIGINT are left to the program. */
  signal?: AbortSignal;
}

/** @internal Without tsc, a misspelt `atomic` or `key` would be dropped in silence. */
export function checkNames<T extends object>(options: T, ...known: (keyof T & string)[]): void {
  if (typeof options !== 'object') throw new TypeError('the options are an object');
  const unknown = Object.keys(options).find((name) => !(known as string[]).includes(name));
  if (unknown) throw new TypeError(`unknown option ${unknown}; known are ${known.join(', ')}`);
}
