package io.hadron.operations.cluster;

/**
 * The maintenance after it was announced or ended.
 *
 * @param maintenanceUntil its end in ISO 8601; empty = it has ended
 */
public record MaintenanceResult(String maintenanceUntil) {}
