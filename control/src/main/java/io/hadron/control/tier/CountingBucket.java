package io.hadron.control.tier;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Counts the requests to a bucket, and those that fail. */
record CountingBucket(TierBucket bucket, AtomicLong requests, AtomicLong errors)
        implements TierBucket {
    @Override
    public String location() {
        return bucket.location();
    }

    @Override
    public @Nullable String stall(String folder) {
        return bucket.stall(folder);
    }

    @Override
    public void put(
            String name, TierBucket.Content content, Consumer<TierBucket.Answer<Boolean>> then) {
        bucket.put(name, content, counted(then));
    }

    @Override
    public void get(
            String name,
            long position,
            ByteBuffer into,
            Consumer<TierBucket.Answer<Integer>> then) {
        bucket.get(name, position, into, counted(then));
    }

    @Override
    public void list(
            String folder,
            String after,
            int limit,
            Consumer<TierBucket.Answer<List<TierBucket.Entry>>> then) {
        bucket.list(folder, after, limit, counted(then));
    }

    @Override
    public void delete(String name, Consumer<TierBucket.Answer<String>> then) {
        bucket.delete(name, counted(then));
    }

    private <T> Consumer<TierBucket.Answer<T>> counted(Consumer<TierBucket.Answer<T>> then) {
        requests.incrementAndGet();
        return answer -> {
            if (answer instanceof TierBucket.Failed) {
                errors.incrementAndGet();
            }
            then.accept(answer);
        };
    }
}
