package io.hadron.operations.schema;

/**
 * The use of the disk quota of a namespace.
 *
 * @param diskUsedBytes the bytes that count against the quota
 * @param diskQuotaBytes the quota, from which on the namespace takes no new records
 */
public record NamespaceStatus(long diskUsedBytes, long diskQuotaBytes)
        implements ObjectStatus, ObjectRow.Status {}
