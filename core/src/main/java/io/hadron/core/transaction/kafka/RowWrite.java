package io.hadron.core.transaction.kafka;

import java.util.List;

/**
 * The next batch for the log.
 *
 * @param markers the machine sends these after the commit. A driver may send them earlier to a
 *     partition that cannot store a marker without the batch
 */
public record RowWrite(RowChanges changes, List<KafkaEffect.SendMarker> markers) {}
