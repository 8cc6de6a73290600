import { bytes } from '../../kit/format.js';

/**
 * @import { ObjectRow, StreamSpec, StreamStatus } from 'hadron-api'
 * @typedef {Omit<ObjectRow, 'spec' | 'status'> & {spec: StreamSpec}} Stream
 * @typedef {Stream & {status: StreamStatus}} DescribedStream
 */

/** @param {Stream} stream */
export function retentionOf({ spec: { retention = {} } }) {
  const limits = [retention.time, retention.size && `${retention.size} a partition`].filter(Boolean);
  if (retention.compact) return ['compacted', ...limits].join(', ');
  return (limits.join(' or ') || 'unlimited') + (retention.local ? ', tiered' : '');
}

/**
 * A restore fills a mirror without a link.
 * @param {Stream} stream
 */
export function badgesOf({ spec: { type, mirror } }) {
  return [type === 'OutTable' && type, mirror && (mirror.link ? 'Mirror' : 'Restoring')].filter(Boolean);
}

/**
 * Returns the reason why nobody can publish to a stream, or ''.
 * @param {Stream} stream
 */
export function whyReadOnly({ namespace, spec: { mirror } }) {
  if (mirror?.link) return 'A mirror is read-only. Publish at its source.';
  if (mirror) return 'The stream is read-only until its restore ends.';
  return namespace === '_hadron' ? 'Only the nodes write to this namespace.' : '';
}

/** @param {DescribedStream} stream */
export function sizeOf({ status: { partitions = [] } }) {
  const serving = partitions.filter((partition) => partition.serving);
  const size = bytes(serving.reduce((sum, partition) => sum + partition.sizeBytes, 0));
  return serving.length < partitions.length ? `≥ ${size}` : size;
}
