import { bytes } from '../../kit/format.js';

/**
 * @typedef {{partition: number, leader: string, term: number, serving: boolean, lowMark: number,
 *   committedEnd: number, sizeBytes: number, compactedTo?: number, tombstonesRemovedTo?: number}} Partition
 * @typedef {{type?: string, partitions: number, replicas: number,
 *   retention?: {time?: string, size?: string, compact?: boolean}}} Spec
 * @typedef {{namespace: string, name: string, id: number, spec: Spec}} Stream
 * @typedef {Stream & {status: {partitions?: Partition[]}}} DescribedStream
 */

/** @param {Stream} stream */
export function retentionOf({ spec: { retention = {} } }) {
  const limits = [retention.time, retention.size && `${retention.size} a partition`].filter(Boolean);
  if (retention.compact) return ['compacted', ...limits].join(', ');
  return limits.join(' or ') || 'unlimited';
}

/** @param {DescribedStream} stream */
export function sizeOf({ status: { partitions = [] } }) {
  const serving = partitions.filter((partition) => partition.serving);
  const size = bytes(serving.reduce((sum, partition) => sum + partition.sizeBytes, 0));
  return serving.length < partitions.length ? `≥ ${size}` : size;
}
