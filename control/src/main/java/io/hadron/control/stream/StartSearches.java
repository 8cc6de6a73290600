package io.hadron.control.stream;

import io.hadron.control.session.Reply;
import io.hadron.core.model.ObjectId;
import io.hadron.proto.wire.Failure;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the start offsets of groups and pipelines that begin at a time. A guess would skip or
 * repeat records, so a search is repeated until the tier answers. Shards may share one object;
 * calls come on the partition's shard.
 */
public final class StartSearches {
    private static final long RETRY_MS = 500;

    private record Key(ReadablePartition partition, ObjectId reader) {}

    private static final class Search {
        Consumer<Long> then = _ -> {};
        @Nullable Failure problem;
    }

    private final Predicate<ObjectId> wanted;
    private final Map<Key, Search> running = new ConcurrentHashMap<>();

    /**
     * @param wanted tells whether a reader still needs its start
     */
    public StartSearches(Predicate<ObjectId> wanted) {
        this.wanted = wanted;
    }

    /** A second call for a reader replaces the receiver, since it has the newer definition. */
    public void find(
            ReadablePartition partition, ObjectId reader, long timeMs, Consumer<Long> then) {
        Key key = new Key(partition, reader);
        boolean begins = !running.containsKey(key);
        Search search = running.computeIfAbsent(key, _ -> new Search());
        search.then = then;
        if (begins) {
            attempt(key, search, timeMs);
        }
    }

    /** Returns why a reader has not started yet, or null if the tier is not the cause. */
    public @Nullable Failure problem(ReadablePartition partition, ObjectId reader) {
        Search search = running.get(new Key(partition, reader));
        return search == null ? null : search.problem;
    }

    private void attempt(Key key, Search search, long timeMs) {
        ReadablePartition partition = key.partition;
        partition.offsetForTime(
                timeMs,
                new ReadRules(partition).ownTeam(),
                Reply.of(
                        offset -> {
                            running.remove(key);
                            search.then.accept(offset);
                        },
                        failure -> {
                            search.problem = failure;
                            partition.shard().schedule(RETRY_MS, () -> retry(key, search, timeMs));
                        }));
    }

    private void retry(Key key, Search search, long timeMs) {
        if (key.partition.isServing() && wanted.test(key.reader)) {
            attempt(key, search, timeMs);
        } else {
            running.remove(key);
        }
    }
}
