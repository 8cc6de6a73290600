package io.hadron.links.kafka;

import io.hadron.links.kafka.FetchTurns.Turn;
import io.hadron.links.kafka.KafkaLayout.Partition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.jspecify.annotations.Nullable;

/**
 * Reads all partitions that one broker leads over one connection. A virtual thread runs while there
 * are any. Thread-safe.
 */
public final class BrokerFetcher {
    private static final int PARTITION_BYTES = 2 << 20;

    /** An answer also has headers, and lists aborted transactions. */
    private static final int SLACK_BYTES = 2 << 20;

    private static final int SLOW_DISK_MS = 20_000;
    private static final int LAST_BY_LEADER = 10;
    private static final int LAST_BY_NAME = 12;

    /** The heap for answers beyond the window: Kafka sends a first batch of any size. */
    public interface LargeAnswers {
        void open(Object owner);

        /** Returns the reason against the bytes; empty = they are taken. */
        String take(Object owner, int bytes);

        /** Returns all bytes of the owner. */
        void close(Object owner);
    }

    private final BrokerLines lines;
    private final BrokerAddress address;
    private final LargeAnswers large;
    private final FetchTurns turns = new FetchTurns();
    private volatile @Nullable BrokerLine current;

    public BrokerFetcher(BrokerLines lines, BrokerAddress address, LargeAnswers large) {
        this.lines = lines;
        this.address = address;
        this.large = large;
    }

    public void add(KafkaCursor cursor, int windowBytes) {
        if (turns.add(cursor, windowBytes)) {
            Thread.ofVirtual().name("link-fetch").start(new Run());
        }
    }

    public void remove(KafkaCursor cursor) {
        BrokerLine line = current;
        if (turns.remove(cursor) && line != null) {
            line.close();
        }
    }

    private void fail(KafkaCursor cursor, Throwable cause) {
        boolean _ = turns.remove(cursor);
        cursor.listener.failed(KafkaProblem.of(cause));
    }

    private void advance(KafkaCursor cursor, Supplier<KafkaCursor.@Nullable Step> work) {
        try {
            KafkaCursor.Step step = work.get();
            if (step != null) {
                cursor.listener.read(step, turns.hold(cursor, step.batches().remaining()));
            }
        } catch (RuntimeException | OutOfMemoryError | LinkageError e) {
            fail(cursor, e);
        }
    }

    private static FetchRequestData request(Turn turn) {
        List<FetchTopic> topics = new ArrayList<>();
        for (KafkaCursor cursor : turn.cursors()) {
            Partition at = cursor.partition;
            // Kafka serves the partitions in this order, so a topic may come several times.
            if (topics.isEmpty()
                    || !topics.getLast().topic().equals(at.topic())
                    || !topics.getLast().topicId().equals(at.topicId())) {
                topics.add(new FetchTopic().setTopic(at.topic()).setTopicId(at.topicId()));
            }
            topics.getLast()
                    .partitions()
                    .add(
                            new FetchPartition()
                                    .setPartition(at.index())
                                    .setCurrentLeaderEpoch(at.epoch())
                                    .setFetchOffset(cursor.fetchOffset())
                                    .setPartitionMaxBytes(Math.min(PARTITION_BYTES, turn.bytes())));
        }
        return new FetchRequestData()
                .setIsolationLevel(IsolationLevel.READ_COMMITTED.id())
                .setMinBytes(1)
                .setMaxBytes(turn.bytes())
                .setMaxWaitMs(turn.waitMs())
                .setTopics(topics);
    }

    /** Without an epoch, only the old versions are refused by a broker that no longer leads. */
    private static SourceApi<FetchResponseData> versions(Turn turn) {
        if (turn.cursors().stream().anyMatch(cursor -> cursor.partition.epoch() < 0)) {
            return SourceApi.FETCH.upTo(LAST_BY_LEADER);
        }
        return turn.cursors().stream().allMatch(cursor -> cursor.partition.hasId())
                ? SourceApi.FETCH
                : SourceApi.FETCH.upTo(LAST_BY_NAME);
    }

    private void deliver(Turn turn, FetchResponseData answer, boolean byId) {
        Map<TopicPartition, PartitionData> found = new HashMap<>();
        for (var topic : answer.responses()) {
            String key = byId ? topic.topicId().toString() : topic.topic();
            topic.partitions()
                    .forEach(data ->
                            found.put(new TopicPartition(key, data.partitionIndex()), data));
        }
        boolean allIdle = true;
        for (KafkaCursor cursor : turn.cursors()) {
            Partition at = cursor.partition;
            // A throttled answer has no partitions.
            PartitionData data =
                    found.get(
                            byId
                                    ? new TopicPartition(at.topicId().toString(), at.index())
                                    : at.key());
            if (data != null) {
                boolean first = allIdle;
                // A read from tiered storage takes room even if it brings nothing.
                allIdle &=
                        data.errorCode() == 0
                                && cursor.fetchOffset() >= data.lastStableOffset()
                                && FetchResponse.recordsSize(data) == 0;
                advance(cursor, () -> cursor.fetched(data, first, FetchTurns.nowMs()));
            }
        }
    }

    private final class Run implements Runnable {
        private @Nullable BrokerLine line;
        private boolean tooLarge;

        @Override
        public void run() {
            try {
                for (Turn turn = turns.next(); turn != null; turn = turns.next()) {
                    // A fetch finds room only after the last large answer is stored.
                    if (turn.kind() == FetchTurns.Kind.FETCH) {
                        large.close(this);
                        large.open(this);
                    }
                    take(turn);
                }
            } catch (InterruptedException e) {
                throw new IllegalStateException("nobody else knows this thread", e);
            } finally {
                large.close(this);
                disconnect();
            }
        }

        private void take(Turn turn) {
            tooLarge = false;
            try {
                switch (turn.kind()) {
                    case CHECK -> check(turn.cursors());
                    case FETCH -> fetch(turn);
                    case ENDS -> askEnds(turn.cursors());
                }
            } catch (RuntimeException | Error e) {
                disconnect();
                if (tooLarge && turn.cursors().size() > 1) {
                    halve(turn);
                    return;
                }
                turn.cursors().forEach(cursor -> fail(cursor, e));
                if (!tooLarge) {
                    // The next connection may lead to another log.
                    turns.all().stream()
                            .filter(KafkaCursor::isChecked)
                            .forEach(cursor -> fail(cursor, e));
                }
            }
        }

        /** Finds the partition whose batch is too large, so that the others go on. */
        private void halve(Turn turn) {
            int count = turn.cursors().size();
            take(new Turn(turn.kind(), turn.cursors().subList(0, count / 2), turn.bytes() / 2, 0));
            take(
                    new Turn(
                            turn.kind(),
                            turn.cursors().subList(count / 2, count),
                            turn.bytes() / 2,
                            0));
        }

        private void check(List<KafkaCursor> cursors) {
            var answers =
                    new LogQuestions(
                            line(),
                            cursors.stream()
                                    .collect(
                                            Collectors.toMap(
                                                    cursor -> cursor.partition,
                                                    KafkaCursor::epoch)));
            for (KafkaCursor cursor : cursors) {
                advance(
                        cursor,
                        () -> cursor.check(answers.sight(cursor.partition), FetchTurns.nowMs()));
            }
        }

        private void askEnds(List<KafkaCursor> cursors) {
            var ends =
                    LogQuestions.offsets(
                            line(),
                            cursors.stream().map(cursor -> cursor.partition).toList(),
                            ListOffsetsRequest.LATEST_TIMESTAMP);
            for (KafkaCursor cursor : cursors) {
                advance(
                        cursor,
                        () ->
                                cursor.endsAt(
                                        LogQuestions.offset(ends, cursor.partition),
                                        FetchTurns.nowMs()));
            }
        }

        private void fetch(Turn turn) {
            BrokerLine open = line();
            SourceApi<FetchResponseData> api = versions(turn);
            FetchResponseData answer =
                    open.call(api, _ -> request(turn), bytes -> admit(bytes, turn));
            KafkaProblem.check(answer.errorCode(), "a fetch from " + address);
            open.allowSilence(SLOW_DISK_MS + answer.throttleTimeMs());
            deliver(turn, answer, open.version(api) > LAST_BY_NAME);
        }

        private void admit(int bytes, Turn turn) {
            String refusal = bytes > turn.bytes() + SLACK_BYTES ? large.take(this, bytes) : "";
            if (!refusal.isEmpty()) {
                tooLarge = true;
                throw KafkaProblem.unreachable(refusal);
            }
        }

        private BrokerLine line() {
            if (line == null || !line.isUsable()) {
                disconnect();
                line = lines.open(address);
                line.allowSilence(SLOW_DISK_MS);
                current = line;
            }
            return line;
        }

        private void disconnect() {
            if (line != null) {
                line.close();
            }
        }
    }
}
