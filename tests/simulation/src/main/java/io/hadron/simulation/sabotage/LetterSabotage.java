package io.hadron.simulation.sabotage;

import io.hadron.control.consumer.GroupDirectory;
import io.hadron.control.node.Partitions;
import io.hadron.control.stream.PartitionPlace;
import io.hadron.control.stream.ProduceAnswer;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.core.consumer.model.ConsumerEffect;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.GroupSettings;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.TargetPartition;
import io.hadron.core.partition.AppendRefusal;
import io.hadron.core.partition.BatchInfo;
import io.hadron.proto.batch.RecordBatchLayout;
import io.hadron.proto.wire.Failure;
import io.hadron.simulation.world.CrashPoint;
import io.hadron.simulation.world.Life;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * Planted bugs and crash points between the consumer controller and the streams of its dead letters
 * and outputs.
 */
public record LetterSabotage(
        GroupDirectory directory, Partitions partitions, PlantedBug bug, Life life)
        implements GroupDirectory {

    @Override
    public void publish(TargetPartition target, ProduceCall call) {
        life.pass(CrashPoint.BEFORE_DEAD_LETTER);
        switch (bug) {
            case ANONYMOUS_DEAD_LETTERS -> directory.publish(target, anonymous(call));
            case OTHER_BATCHES_AFTER_FAIL_OVER ->
                    directory.publish(target, isInherited(call) ? anonymous(call) : call);
            case REPORT_DEAD_LETTERS_EARLY -> {
                directory.publish(target, answered(call, Nobody.LISTENS));
                call.answer().acked(0, 1, false);
            }
            default -> directory.publish(target, answered(call, new Watched(call.answer(), life)));
        }
    }

    /** Whether the batch holds outputs that an earlier leader has decided. */
    private boolean isInherited(ProduceCall call) {
        ByteBuffer bytes = call.payload().bytes();
        return partitions.logs().stream()
                .anyMatch(log ->
                        bytes.getLong(RecordBatchLayout.PRODUCER_ID)
                                        == PipelineSabotage.producerId(log.group())
                                && bytes.getShort(RecordBatchLayout.PRODUCER_EPOCH) < log.term());
    }

    private static ProduceCall answered(ProduceCall call, ProduceAnswer answer) {
        return new ProduceCall(
                call.batch(),
                call.payload(),
                call.acks(),
                call.timeoutMs(),
                answer,
                call.release());
    }

    /** The same batch without its producer id. */
    private static ProduceCall anonymous(ProduceCall call) {
        ByteBuffer bytes = call.payload().bytes();
        bytes.putLong(RecordBatchLayout.PRODUCER_ID, -1);
        bytes.putShort(RecordBatchLayout.PRODUCER_EPOCH, (short) -1);
        bytes.putInt(RecordBatchLayout.BASE_SEQUENCE, -1);
        var crc = new CRC32C();
        crc.update(bytes.duplicate().position(RecordBatchLayout.ATTRIBUTES));
        bytes.putInt(RecordBatchLayout.CRC, (int) crc.getValue());
        BatchInfo named = call.batch();
        return new ProduceCall(
                BatchInfo.plain(named.count(), named.sizeBytes(), named.maxTimestampMs()),
                call.payload(),
                call.acks(),
                call.timeoutMs(),
                call.answer(),
                call.release());
    }

    private record Watched(ProduceAnswer answer, Life life) implements ProduceAnswer {

        @Override
        public void acked(long baseOffset, long term, boolean duplicate) {
            life.pass(CrashPoint.DEAD_LETTER_COMMITTED);
            answer.acked(baseOffset, term, duplicate);
        }

        @Override
        public void failed(Failure failure) {
            answer.failed(failure);
        }

        @Override
        public void refused(AppendRefusal reason, Failure failure) {
            answer.refused(reason, failure);
        }
    }

    enum Nobody implements ProduceAnswer {
        LISTENS;

        @Override
        public void acked(long baseOffset, long term, boolean duplicate) {}

        @Override
        public void failed(Failure failure) {}
    }

    @Override
    public boolean isGone(TargetPartition target) {
        return directory.isGone(target);
    }

    @Override
    public boolean deletesByAge(TargetPartition target) {
        return directory.deletesByAge(target);
    }

    @Override
    public boolean exists(ObjectId group) {
        return directory.exists(group);
    }

    @Override
    public String groupName(ObjectId group) {
        return directory.groupName(group);
    }

    @Override
    public void groupsOf(
            ReadablePartition partition, Collection<ObjectId> known, Consumer<ConsumerInput> then) {
        directory.groupsOf(
                partition,
                known,
                input ->
                        then.accept(
                                bug == PlantedBug.KEY_NOT_LOOKED_AT
                                                && input
                                                        instanceof
                                                        ConsumerInput.GroupConfigured group
                                        ? unordered(group)
                                        : input));
    }

    private static ConsumerInput unordered(ConsumerInput.GroupConfigured group) {
        GroupSettings old = group.settings();
        return new ConsumerInput.GroupConfigured(
                group.group(),
                group.revision(),
                new GroupSettings(
                        old.maxInFlight(),
                        old.maxDeliveries(),
                        old.backoff(),
                        old.deadLetter(),
                        old.ackTimeoutMs(),
                        old.maxOutstanding()),
                group.startOffset());
    }

    @Override
    public void skipped(PartitionPlace place, ConsumerEffect.Skipped skipped) {
        directory.skipped(place, skipped);
    }

    @Override
    public boolean waitsForTransactions(ObjectId group) {
        return directory.waitsForTransactions(group);
    }
}
