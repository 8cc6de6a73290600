package io.hadron.kafka.records;

import io.hadron.control.fetch.FetchWatch;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of a consumer between its fetches (KIP-227). A request names only those whose
 * position has changed, and an answer only those with news. Idle partitions rest in a {@link
 * FetchWatch}, and cost a fetch nothing. The requests of one connection use it one after another;
 * only {@link #close} may come from any thread.
 */
final class FetchSession {

    private static final long SESSION_BYTES = 2 << 10;

    /** An entry here, and its place in the watch. */
    private static final long PARTITION_BYTES = 512;

    /** A request has the name or the id of a topic, and a constant for the other. */
    record Key(String topic, Uuid topicId, int partition) {}

    /** A partition with the reader's position, and the offsets that the reader was last told. */
    static final class Entry {
        final Key key;
        FetchPartition asked;

        /** The control group while the partition rests in the watch, else 0. */
        private long group;

        private long highWatermark = -1;
        private long lastStable = -1;
        private long start = -1;

        private Entry(Key key, FetchPartition asked) {
            this.key = key;
            this.asked = asked;
        }

        /** Notes the offsets of an answer. Returns true if the reader must get it. */
        private boolean learn(PartitionData answer) {
            boolean failed = answer.errorCode() != Errors.NONE.code();
            boolean news =
                    failed
                            || hasRecords(answer)
                            || answer.highWatermark() != highWatermark
                            || answer.lastStableOffset() != lastStable
                            || answer.logStartOffset() != start;
            highWatermark = failed ? -1 : answer.highWatermark();
            lastStable = answer.lastStableOffset();
            start = answer.logStartOffset();
            return news;
        }
    }

    final int id = ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE);
    private final boolean usesTopicIds;
    private final Map<Key, Entry> entries = new LinkedHashMap<>();
    private final Map<Long, Entry> resting = new HashMap<>();

    /** The partitions that the next fetch must read, in this order. */
    private final SequencedSet<Entry> due = new LinkedHashSet<>();

    private FetchWatch watch = new FetchWatch();
    private @Nullable Object conditions;
    private int nextEpoch = 1;
    private long bytes = SESSION_BYTES;
    private boolean closed;

    FetchSession(boolean usesTopicIds) {
        this.usesTopicIds = usesTopicIds;
    }

    /** Returns the most heap that the session of a full request takes. */
    static long bytesFor(FetchRequestData request) {
        long sum = SESSION_BYTES;
        for (FetchTopic topic : request.topics()) {
            sum += topic.partitions().size() * bytesOf(topic.topic());
        }
        return sum;
    }

    /** Each entry may have come with a copy of the name. */
    private static long bytesOf(String topic) {
        return PARTITION_BYTES + 2L * topic.length();
    }

    long bytes() {
        return bytes;
    }

    /** Counts the epoch of an incremental request, or refuses it with an {@code ApiException}. */
    void advance(int epoch, boolean topicIds) {
        if (epoch != nextEpoch) {
            throw Errors.INVALID_FETCH_SESSION_EPOCH.exception();
        }
        if (topicIds != usesTopicIds) {
            throw Errors.FETCH_SESSION_TOPIC_ID_ERROR.exception();
        }
        nextEpoch = FetchMetadata.nextEpoch(epoch);
    }

    /** Adds, moves and removes partitions. */
    void update(FetchRequestData request) {
        for (FetchTopic topic : request.topics()) {
            for (FetchPartition asked : topic.partitions()) {
                put(new Key(topic.topic(), topic.topicId(), asked.partition()), asked);
            }
        }
        for (ForgottenTopic topic : request.forgottenTopicsData()) {
            for (int partition : topic.partitions()) {
                forget(new Key(topic.topic(), topic.topicId(), partition));
            }
        }
    }

    private void put(Key key, FetchPartition sent) {
        FetchPartition asked = sent.duplicate(); // without unknown fields, which may be of any size
        Entry entry = entries.get(key);
        if (entry == null) {
            entry = new Entry(key, asked);
            entries.put(key, entry);
            bytes += bytesOf(key.topic());
        }
        entry.asked = asked;
        endRest(entry);
        due.add(entry);
    }

    private void forget(Key key) {
        Entry entry = entries.remove(key);
        if (entry != null) {
            bytes -= bytesOf(key.topic());
            endRest(entry);
            due.remove(entry);
        }
    }

    private void endRest(Entry entry) {
        if (entry.group != 0) {
            watch.drop(entry.group);
            resting.remove(entry.group);
            entry.group = 0;
        }
    }

    /**
     * Returns the partitions that a fetch must read.
     *
     * @param now all that an idle partition's answer depends on, beside its log. If it has changed,
     *     every partition is looked up and checked again
     */
    Collection<Entry> due(Object now) {
        if (!now.equals(conditions) && !resting.isEmpty()) {
            renewWatch();
            resting.values().forEach(entry -> entry.group = 0);
            resting.clear();
            due.addAll(entries.values());
        }
        conditions = now;
        return due;
    }

    private synchronized void renewWatch() {
        watch.close();
        if (!closed) {
            watch = new FetchWatch();
        }
    }

    FetchWatch watch() {
        return watch;
    }

    /** Returns the entry of a partition that has left the watch for the present fetch. */
    Entry woken(long group) {
        Entry entry = Objects.requireNonNull(resting.remove(group));
        entry.group = 0;
        return entry;
    }

    /**
     * Notes the answer of a partition. Returns true if the reader must get it.
     *
     * @param group 0 if the partition was not found
     */
    boolean answered(Entry entry, long group, PartitionData answer) {
        if (answer.errorCode() == Errors.NONE.code() && watch.holds(group)) {
            due.remove(entry);
            entry.group = group;
            resting.put(group, entry);
        } else {
            watch.drop(group);
            due.add(entry);
        }
        return entry.learn(answer);
    }

    /** Puts a partition behind all others, so that a limit of bytes starves none. */
    void served(Entry entry) {
        due.addLast(entry);
    }

    static boolean hasRecords(PartitionData answer) {
        return answer.records().sizeInBytes() > 0;
    }

    synchronized void close() {
        closed = true;
        watch.close();
    }
}
