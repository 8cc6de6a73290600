import { readFileSync } from 'node:fs';
import type { AgentOptions } from 'node:https';
import { resolve } from 'node:path';
import { env } from 'node:process';
import type { ClientOptions } from './options.js';

export type TokenSource = () => string | Promise<string>;

export function tokenSource({ token, tokenFile }: ClientOptions): TokenSource | undefined {
  if (token === undefined && tokenFile === undefined) {
    token = env.HADRON_TOKEN || undefined;
    tokenFile = env.HADRON_TOKEN_FILE || undefined;
  }
  if (tokenFile !== undefined) {
    if (token !== undefined) throw new TypeError('give either a token or a token file, not both');
    const file = resolve(tokenFile);
    readFileSync(file); // reports a wrong file now
    // An asynchronous read would queue behind the handlers' work in the thread pool.
    return () => readFileSync(file, 'utf8');
  }
  if (typeof token !== 'string') return token;
  const fixed = checkedToken(token);
  return () => fixed;
}

export function checkedToken(text: string): string {
  if (!/^[!-~]+$/.test(text.trim())) throw new TypeError('the token is empty, or has a character that no token has');
  return text.trim();
}

export function readTls(options: ClientOptions): AgentOptions {
  const { caFile = env.HADRON_CA, certFile = env.HADRON_CLIENT_CERT, keyFile = env.HADRON_CLIENT_KEY } = options;
  const read = (file?: string) => (file ? readFileSync(file) : undefined);
  return { ca: read(caFile), cert: read(certFile), key: read(keyFile || certFile) };
}
