package io.hadron.control.consumer;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.Reply;
import io.hadron.control.stream.StreamClock;
import io.hadron.core.consumer.model.ConsumerLimits;
import io.hadron.core.model.ObjectId;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.replication.ReplicationInput;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.FailureCause;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.ReservedHeaders;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.SeekReport;
import io.hadron.storage.StorageLimits;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Seeks over a backlog of which each request can search one batch. */
class GroupSeekTest extends OnePartition {
    private static final int BATCHES = 8;

    private final AtomicLong nowMs = new AtomicLong(System.currentTimeMillis());

    @Test
    void aLongSearchResumesAndKeepsEveryDelayedMessage() throws Exception {
        try (PartitionBench bench = backlog()) {
            assertThat(ask(bench, true)).isInstanceOf(Failure.class);

            SeekReport report = finish(bench);

            assertThat(report.getKeptDelayed()).isEqualTo(2);
            assertThat(report.getUnread()).isZero();
        }
    }

    @Test
    void aSeekThatDropsDelayedMessagesTakesOneRequest() throws Exception {
        try (PartitionBench bench = backlog()) {
            assertThat(ask(bench, false)).isInstanceOf(SeekReport.class);
        }
    }

    @Test
    void aSeekReachesTheEndInTheTurnOfItsCommit() throws Exception {
        try (PartitionBench bench = backlog()) {
            AtomicReference<Object> answer = new AtomicReference<>();
            var seek =
                    new GroupSeek(
                            bench.consumers, GROUP, false, Reply.of(answer::set, answer::set));
            var _ = bench.produce(1, 10, AckLevel.MAJORITY, BATCHES);
            bench.on(() -> {
                var log = bench.partition.log();
                log.step(new ReplicationInput.Persisted(log.endOffset()));
                // The search is late at once, so the group moves in this turn.
                bench.clock.now =
                        StreamClock.of(() -> Instant.ofEpochMilli(nowMs.addAndGet(3_000)));
                seek.to(log.committedEnd());
                bench.clock.now = StreamClock.of(() -> Instant.ofEpochMilli(nowMs.get()));
            });
            bench.until(() -> answer.get() != null);
            assertThat(answer.get()).isInstanceOf(SeekReport.class);
        }
    }

    @Test
    void aNewGroupStartsAtTheEndInTheTurnOfItsCommit() throws Exception {
        try (PartitionBench bench = backlog()) {
            ObjectId late = new ObjectId(GROUP.value() + 1);
            var _ = bench.produce(1, 10, AckLevel.MAJORITY, BATCHES);
            bench.on(() -> {
                var log = bench.partition.log();
                log.step(new ReplicationInput.Persisted(log.endOffset()));
                bench.directory.start = log.committedEnd();
                bench.directory.groups.put(late, settings(false));
                bench.consumers.configure();
            });
            assertThat(bench.ask(() -> bench.consumers.machine().report(late).head()))
                    .isEqualTo(bench.directory.start);
        }
    }

    @Test
    void theSearchGoesOnBehindADamagedBatch() throws Exception {
        try (PartitionBench bench = backlog()) {
            assertThat(bench.ask(() -> disk.flipBit(PartitionBench.STREAM_GROUP, 3, 8_000)))
                    .isTrue();

            SeekReport report = finish(bench);

            assertThat(report.getKeptDelayed()).isEqualTo(2);
            assertThat(report.getUnread()).isOne();
        }
    }

    @Test
    void theSearchOutlastsAMomentWithoutBuffers() throws Exception {
        try (PartitionBench bench = backlog()) {
            bench.buffersToRefuse.set(2);

            assertThat(finish(bench).getKeptDelayed()).isEqualTo(2);
            assertThat(bench.buffersToRefuse).hasValue(0);
        }
    }

    @Test
    @Tag("slow")
    void tooManyDelayedMessagesLeaveTheGroupWhereItIs() throws Exception {
        try (PartitionBench bench = backlog()) {
            for (int sent = 0; sent <= ConsumerLimits.FREE_DELAYED; sent += 10_000) {
                var fate = bench.produce(10_000, 0, AckLevel.MAJORITY, BATCHES + sent, delay());
                bench.until(() -> fate.acks.get() == 1);
            }
            long head = bench.ask(() -> bench.consumers.machine().report(GROUP).head());

            Failure refusal = (Failure) lastAnswer(bench);

            assertThat(refusal.getCode()).isEqualTo(ErrorCode.INVALID_REQUEST.number());
            assertThat(refusal.getAdvice()).contains("--drop-delayed");
            assertThat(bench.ask(() -> bench.consumers.machine().report(GROUP).head()))
                    .isEqualTo(head);
        }
    }

    private PartitionBench backlog() {
        groups.groups.put(GROUP, settings(false));
        PartitionBench bench = new PartitionBench(disk, groups, 1, StorageLimits.DEFAULT, 1 << 10);
        bench.clock.now = StreamClock.of(() -> Instant.ofEpochMilli(nowMs.get()));
        bench.until(() -> bench.consumers.machine().groups().contains(GROUP));
        for (int i = 0; i < BATCHES; i++) {
            boolean delayed = i == 0 || i == BATCHES - 1;
            var fate =
                    bench.produce(1, 600_000, AckLevel.MAJORITY, i, delayed ? delay() : List.of());
            bench.until(() -> fate.acks.get() == 1);
        }
        return bench;
    }

    private List<RecordHeader> delay() {
        byte[] tomorrow = Long.toString(nowMs.get() + 86_400_000).getBytes(US_ASCII);
        return List.of(new RecordHeader(ReservedHeaders.DELIVER_AT, tomorrow));
    }

    private SeekReport finish(PartitionBench bench) {
        return (SeekReport) lastAnswer(bench);
    }

    private Object lastAnswer(PartitionBench bench) {
        for (int request = 0; request < 200; request++) {
            Object answer = ask(bench, true);
            if (!(answer instanceof Failure failure)
                    || FailureCause.of(failure.getCause()) != FailureCause.SEEK_UNFINISHED) {
                return answer;
            }
            assertThat(failure.getCode()).isEqualTo(ErrorCode.LIMIT_EXCEEDED.number());
        }
        throw new AssertionError("the search does not end");
    }

    private Object ask(PartitionBench bench, boolean keepsDelayed) {
        AtomicReference<Object> answer = new AtomicReference<>();
        bench.on(() -> {
            new GroupSeek(bench.consumers, GROUP, keepsDelayed, Reply.of(answer::set, answer::set))
                    .to(bench.partition.log().committedEnd());
            nowMs.addAndGet(3_000);
        });
        bench.until(() -> answer.get() != null);
        return answer.get();
    }
}
