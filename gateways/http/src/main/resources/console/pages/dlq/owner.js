import { path } from '../../kit/api.js';
import { fullName } from '../../kit/lists.js';

/** @import { DeadLetterQueue } from 'hadron-api' */

/**
 * A group or a pipeline with a dead-letter stream.
 * @typedef {Omit<DeadLetterQueue, 'pipeline'> & {name: string, pipeline: boolean}} Owner
 */

/**
 * @param {DeadLetterQueue} row
 * @returns {Owner}
 */
export function ownerOf(row) {
  return { ...row, name: row.pipeline ?? row.group, pipeline: Boolean(row.pipeline) };
}

/** @param {Owner} owner */
export function ownerKind({ pipeline }) {
  return pipeline ? 'Pipeline' : 'Group';
}

/**
 * Tells whether the letters are in the group's own stream, on which the group's rights hold.
 * @param {Owner} owner
 */
export function keepsOwn({ stream }) {
  return stream.includes('~');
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
