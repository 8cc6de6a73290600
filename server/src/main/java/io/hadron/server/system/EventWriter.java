package io.hadron.server.system;

import io.hadron.control.log.ReadResult;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.node.Partitions;
import io.hadron.control.session.BufferPool;
import io.hadron.control.session.Failures;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.SystemStreams;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.SchemaObject;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.server.api.calls.RequestFailure;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Writes {@code _hadron/events} while this node leads it. It reads the last record, and appends the
 * next ones only if the log is still as it was read. So no event is written twice, whatever became
 * of earlier attempts and leaders.
 */
final class EventWriter implements WriterLoop.Round {
    private static final long REST_MS = 5_000;

    /** The state of a leader's log. */
    private record LogEnd(long term, long end, long committed, long lastRecord) {
        static LogEnd of(StreamController partition) {
            ReplicaLog log = partition.log();
            return new LogEnd(
                    partition.isServing() ? log.term() : -1,
                    log.endOffset(),
                    log.committedEnd(),
                    partition.visible().lastRecordOffset());
        }
    }

    private final Supplier<MetadataView> metadata;
    private final Partitions partitions;
    private final BufferPool buffers;
    private final RecordSource source;
    private long writtenVersion;

    EventWriter(
            Supplier<MetadataView> metadata,
            Partitions partitions,
            BufferPool buffers,
            RecordSource source) {
        this.metadata = metadata;
        this.partitions = partitions;
        this.buffers = buffers;
        this.source = source;
    }

    @Override
    public long run() throws RequestFailure, InterruptedException {
        MetadataView view = metadata.get();
        SchemaObject.StreamInfo stream = view.stream(SystemStreams.EVENTS);
        ControlGroup group =
                stream == null ? null : view.controlGroup(ControlGroupKind.SPC, stream.id(), 0);
        if (group == null
                || !group.leader().equals(source.node())
                || view.layoutVersion() == writtenVersion) {
            return REST_MS;
        }
        StreamController partition = partitions.partition(group.id().value());
        if (partition == null) {
            throw new RequestFailure(ErrorCode.UNAVAILABLE, "the partition is not open yet");
        }
        ChangeEvents events =
                new ChangeEvents(view, source.cluster(), partition.clock().real().wallMs());
        boolean more = true;
        while (more) {
            more = writeBatch(partition, events);
        }
        writtenVersion = view.layoutVersion();
        return REST_MS;
    }

    private boolean writeBatch(StreamController partition, ChangeEvents events)
            throws RequestFailure, InterruptedException {
        LogEnd seen =
                Append.await(
                        CompletableFuture.supplyAsync(
                                () -> LogEnd.of(partition), partition.shard()));
        if (seen.term() < 0 || seen.end() != seen.committed()) {
            throw new RequestFailure(
                    ErrorCode.UNAVAILABLE, "the partition waits for a majority of its replicas");
        }
        List<SystemRecord> records =
                events.after(
                        seen.lastRecord() < 0
                                ? EventPosition.START
                                : positionAt(partition, seen.lastRecord()));
        if (records.isEmpty()) {
            return false;
        }
        Append.run(
                records,
                ProducerStamp.NONE,
                buffers,
                call -> partition.shard().execute(() -> appendAt(partition, seen, call)));
        return true;
    }

    private static void appendAt(StreamController partition, LogEnd seen, ProduceCall call) {
        if (LogEnd.of(partition).equals(seen)) {
            partition.produce(call);
        } else {
            call.release().run();
            call.answer().failed(Failures.of(ErrorCode.LEADER_CHANGED, "the log has changed"));
        }
    }

    private static EventPosition positionAt(StreamController partition, long offset)
            throws RequestFailure, InterruptedException {
        CompletableFuture<ReadResult> read = new CompletableFuture<>();
        CompletableFuture<String> header = read.thenApply(result -> header(result, offset));
        partition
                .shard()
                .execute(() -> {
                    if (partition.isServing()) {
                        boolean _ = partition.read(offset, 1, read::complete);
                    } else {
                        header.complete("");
                    }
                });
        String text = Append.await(header);
        if (text.isEmpty()) {
            throw new RequestFailure(
                    ErrorCode.UNAVAILABLE,
                    "its last record, at offset " + offset + ", cannot be read");
        }
        return EventPosition.parse(text);
    }

    private static String header(ReadResult result, long offset) {
        if (!(result instanceof ReadResult.Batches(List<StoredBatch> batches))
                || batches.isEmpty()) {
            return "";
        }
        try {
            BatchReader reader =
                    BatchRecords.open(BatchRecords.view(batches.getFirst()), offset, offset + 1);
            ByteBuffer value = reader.next() ? reader.record().header(EventPosition.HEADER) : null;
            return value == null ? "" : StandardCharsets.UTF_8.decode(value).toString();
        } finally {
            batches.forEach(batch -> batch.payload().release());
        }
    }
}
