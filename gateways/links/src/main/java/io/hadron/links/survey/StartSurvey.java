package io.hadron.links.survey;

import static io.hadron.links.survey.KafkaSurvey.await;

import io.hadron.core.model.Retention;
import io.hadron.proto.wire.LinkKafkaTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads where partitions start, and from where their retention promises records. Kafka deletes
 * whole segments, so it usually has more than it promises.
 */
final class StartSurvey {
    /** Allows for the clocks of other nodes. */
    private static final long MARGIN_MS = 60_000;

    private final List<LinkKafkaTopic.Builder> rows = new ArrayList<>();
    private final Map<TopicPartition, OffsetSpec> starts = new HashMap<>();
    private final Map<TopicPartition, OffsetSpec> retained = new HashMap<>();

    void add(LinkKafkaTopic.Builder row, Retention retention) {
        rows.add(row);
        Duration time = retention.time();
        long sinceMs = time == null ? 0 : System.currentTimeMillis() - time.toMillis() + MARGIN_MS;
        for (int index = 0; index < row.getPartitions(); index++) {
            TopicPartition place = new TopicPartition(row.getName(), index);
            starts.put(place, OffsetSpec.earliest());
            if (retention.size() == null && !retention.compact()) {
                retained.put(
                        place,
                        sinceMs <= 0 ? OffsetSpec.earliest() : OffsetSpec.forTimestamp(sinceMs));
            }
        }
    }

    void fill(Admin admin) {
        ListOffsetsResult first = admin.listOffsets(starts);
        ListOffsetsResult kept = admin.listOffsets(retained);
        for (LinkKafkaTopic.Builder row : rows) {
            for (int index = 0; index < row.getPartitions(); index++) {
                TopicPartition place = new TopicPartition(row.getName(), index);
                row.addStarts(await(first.partitionResult(place)).offset());
                row.addRetained(
                        retained.containsKey(place)
                                ? await(kept.partitionResult(place)).offset()
                                : -1);
            }
        }
    }
}
