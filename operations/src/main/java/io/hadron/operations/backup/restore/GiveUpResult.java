package io.hadron.operations.backup.restore;

import java.time.Instant;
import java.util.List;

/**
 * The result of giving up a restore.
 *
 * @param point the number of its point
 * @param time of that point
 * @param deleted the objects that it had created
 */
public record GiveUpResult(long point, Instant time, List<String> deleted) {}
