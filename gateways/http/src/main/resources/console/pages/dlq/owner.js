import { path } from '../../kit/api.js';
import { fullName } from '../../kit/lists.js';

/**
 * A group or a pipeline with a dead-letter stream.
 * @typedef {{namespace: string, name: string, pipeline: boolean, stream: string, records: number,
 *   toRedrive: number}} Owner
 */

/**
 * @param {Omit<Owner, 'name' | 'pipeline'> & {group: string, pipeline?: string}} row a row of `GET /dlq`
 * @returns {Owner}
 */
export function ownerOf(row) {
  return { ...row, name: row.pipeline ?? row.group, pipeline: Boolean(row.pipeline) };
}

/** @param {Owner} owner */
export function ownerKind({ pipeline }) {
  return pipeline ? 'Pipeline' : 'Group';
}

/** @param {Owner} owner */
export function lettersRoute({ namespace, name }) {
  return path`/dlq/${namespace}/${name}`;
}

/**
 * Returns the owner's name in a command. A group and a pipeline may share a name.
 * @param {Owner} owner
 */
export function ownerWord(owner) {
  return (owner.pipeline ? 'Pipeline/' : '') + fullName(owner);
}
