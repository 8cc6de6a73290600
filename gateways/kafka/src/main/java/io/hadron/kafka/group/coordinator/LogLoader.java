package io.hadron.kafka.group.coordinator;

import io.hadron.control.stream.CoordinatorLog;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.coordinator.common.runtime.CoordinatorLoader;
import org.apache.kafka.coordinator.common.runtime.CoordinatorLoader.LoadSummary;
import org.apache.kafka.coordinator.common.runtime.CoordinatorPlayback;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.group.GroupCoordinator;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;

/**
 * Replays partitions into the library, one at a time. The library would take the late end of an
 * abandoned load for the end of the next one, so only a successful load is ever completed.
 */
final class LogLoader implements CoordinatorLoader<CoordinatorRecord> {

    private record Load(
            Tenure tenure,
            CompletableFuture<CoordinatorPlayback<CoordinatorRecord>> target,
            CompletableFuture<LoadSummary> done) {}

    private final TopicImage topics;
    private final Map<TopicPartition, Load> loads = new ConcurrentHashMap<>();

    LogLoader(TopicImage topics) {
        this.topics = topics;
    }

    /**
     * Blocks until the library serves the partition. Runs on the thread that updates the topics.
     */
    void elect(Tenure tenure, GroupCoordinator service) {
        Load load = new Load(tenure, new CompletableFuture<>(), new CompletableFuture<>());
        loads.put(tenure.place, load);
        // The library forgets the epoch at each resignation.
        service.onElection(tenure.place.partition(), 0);
        load.done().complete(new Replay(tenure, load.target().join(), topics).run());
        tenure.awaitActive();
    }

    @Override
    public CompletableFuture<LoadSummary> load(
            TopicPartition place, CoordinatorPlayback<CoordinatorRecord> target) {
        Load load = loads.get(place);
        // A load of the library's own accord follows the end of a tenure, and is resigned with it.
        return load != null && load.target().complete(target)
                ? load.done()
                : new CompletableFuture<>();
    }

    Tenure takeLoaded(TopicPartition place) {
        Load load = loads.get(place);
        if (load == null || !load.done().isDone()) {
            throw Errors.NOT_COORDINATOR.exception();
        }
        loads.remove(place, load);
        return load.tenure();
    }

    @Override
    public void close() {}

    private static final class Replay {
        private final Tenure tenure;
        private final CoordinatorPlayback<CoordinatorRecord> target;
        private final TopicImage topics;

        /** The offsets of topics that were deleted while no coordinator was loaded. */
        private final Set<OffsetCommitKey> orphans = new HashSet<>();

        private long records;
        private long bytes;

        Replay(Tenure tenure, CoordinatorPlayback<CoordinatorRecord> target, TopicImage topics) {
            this.tenure = tenure;
            this.target = target;
            this.topics = topics;
        }

        LoadSummary run() {
            long startMs = System.currentTimeMillis();
            for (long next = 0; next < tenure.inheritedEnd(); ) {
                CoordinatorLog.Page page = tenure.read(next);
                page.batches().forEach(this::replay);
                next = page.next();
                target.updateLastWrittenOffset(next);
                target.updateLastCommittedOffset(next);
            }
            for (OffsetCommitKey orphan : orphans) {
                target.updateLastWrittenOffset(tenure.append(GroupRecords.tombstone(orphan), 0));
            }
            return new LoadSummary(startMs, System.currentTimeMillis(), 0, records, bytes);
        }

        /**
         * Markers are never replayed: the batch of a committed transaction counts as a plain one.
         */
        private void replay(CoordinatorLog.Batch stored) {
            RecordBatch batch = MemoryRecords.readableRecords(stored.bytes()).firstBatch();
            long producer = stored.open() ? batch.producerId() : RecordBatch.NO_PRODUCER_ID;
            short epoch = stored.open() ? batch.producerEpoch() : RecordBatch.NO_PRODUCER_EPOCH;
            bytes += batch.sizeInBytes();
            for (Record record : batch) {
                CoordinatorRecord parsed = GroupRecords.parse(record);
                if (!noteOrphan(parsed)) {
                    target.replay(record.offset(), producer, epoch, parsed);
                    tenure.keys.add(record, producer);
                    records++;
                }
            }
        }

        private boolean noteOrphan(CoordinatorRecord record) {
            if (!(record.key() instanceof OffsetCommitKey key)) {
                return false;
            }
            if (record.value() != null
                    && topics.wasDeleted(
                            ((OffsetCommitValue) record.value().message()).topicId())) {
                orphans.add(key);
                return true;
            }
            orphans.remove(key);
            return false;
        }
    }
}
