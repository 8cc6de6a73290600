package io.hadron.gateway.work;

import java.util.List;

/**
 * The answer to a settle that also receives.
 *
 * @param results one for each item of the body, in their order
 * @param tasks the next tasks of the stage
 * @param waiting further tasks that lacked a worker in the partition of the last one
 */
record SettleAnswer(List<SettleResult> results, List<Received.Task> tasks, int waiting) {}
