package io.hadron.client;

/**
 * The position of a published record.
 *
 * @param stream {@code namespace/name}
 * @param partition partition, from 0
 * @param offset the record's position in the partition
 * @param duplicate whether the record was at this offset already: from an earlier attempt or, in an
 *     OutTable stream, from any record with the same id
 */
public record Receipt(String stream, int partition, long offset, boolean duplicate) {}
