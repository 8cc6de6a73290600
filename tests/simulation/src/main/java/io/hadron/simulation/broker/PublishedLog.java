package io.hadron.simulation.broker;

import io.hadron.core.model.KafkaMarker;
import io.hadron.core.partition.Marker;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.ControlBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** The committed records of a partition, as they were before any replica removed one. */
public final class PublishedLog {
    private final SimRecords records = new SimRecords();
    private final Map<Long, List<SimRecords.Fetched>> intents = new HashMap<>();
    private final Map<Long, List<Long>> kafkaIntents = new HashMap<>();
    private final NavigableMap<Long, SimRecords.Fetched> visible = new TreeMap<>();
    private final SortedMap<String, Long> newest = new TreeMap<>();

    public void committed(ByteBuffer batch) {
        BatchView view = BatchView.of(batch, batch.position());
        ByteBuffer value = ControlBatch.valueOf(view, ControlBatch.MARKER);
        if (value != null) {
            Marker marker = Marker.decode(value);
            marker.kept()
                    .forEach(base ->
                            show(Objects.requireNonNullElse(intents.remove(base), List.of())));
            marker.dropped().forEach(intents::remove);
        } else if ((value = ControlBatch.valueOf(view, ControlBatch.KAFKA_MARKER)) != null) {
            end(KafkaMarker.decode(value));
        } else if (view.isTransactional()) {
            if (TransactionIds.isKafka(view.producerId())) {
                kafkaIntents
                        .computeIfAbsent(view.producerId(), _ -> new ArrayList<>())
                        .add(view.baseOffset());
            }
            intents.put(view.baseOffset(), records.decode(batch));
        } else {
            show(records.decode(batch));
        }
    }

    private void end(KafkaMarker marker) {
        for (long base : kafkaIntents.getOrDefault(marker.producer().id(), List.of())) {
            List<SimRecords.Fetched> ended = Objects.requireNonNull(intents.remove(base));
            if (marker.commit()) {
                show(ended);
            }
        }
        kafkaIntents.remove(marker.producer().id());
    }

    private void show(List<SimRecords.Fetched> decided) {
        for (SimRecords.Fetched record : decided) {
            visible.put(record.offset(), record);
            if (SimUpdate.wrote(record)) {
                newest.merge(SimUpdate.of(record).key(), record.offset(), Math::max);
            }
        }
    }

    /** The records by offset, without those of open and rolled-back transactions. */
    public NavigableMap<Long, SimRecords.Fetched> visible() {
        return visible;
    }

    /** The offset of the newest visible record of each key. */
    public SortedMap<String, Long> newest() {
        return newest;
    }

    public boolean isReplaced(SimRecords.Fetched record) {
        return newest.getOrDefault(SimUpdate.of(record).key(), -1L) > record.offset();
    }

    /** Whether a marker is still to come for a committed batch. */
    public boolean hasIntents() {
        return !intents.isEmpty();
    }
}
