package io.hadron.client.admin;

/**
 * The result of retrying parked instances with the newest revision.
 *
 * @param changed instances that were retried
 * @param unfit instances that stay parked, because the newest revision does not fit them
 * @param unfitReason why the revision does not fit one of them; empty if it fits all
 */
public record Retried(long changed, long unfit, String unfitReason) {}
