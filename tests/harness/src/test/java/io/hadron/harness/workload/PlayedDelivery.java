package io.hadron.harness.workload;

import io.hadron.client.Delivery;
import io.hadron.client.HadronException;
import io.hadron.proto.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A delivered message without a client behind it. */
final class PlayedDelivery implements Delivery {
    private static final AtomicLong NUMBERS = new AtomicLong();

    private final long number = NUMBERS.incrementAndGet();
    private final long offset;
    private final int attempt;
    private @Nullable HadronException failure;

    PlayedDelivery(long offset, int attempt) {
        this.offset = offset;
        this.attempt = attempt;
    }

    /** Lets the following acks fail. */
    void fails(HadronException why) {
        failure = why;
    }

    @Override
    public CompletableFuture<Void> ackAsync() {
        HadronException why = failure;
        return why == null
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(why);
    }

    @Override
    public String handOut() {
        return "1/1/" + number;
    }

    @Override
    public int attempt() {
        return attempt;
    }

    @Override
    public String stream() {
        return "default/work";
    }

    @Override
    public int partition() {
        return 0;
    }

    @Override
    public long offset() {
        return offset;
    }

    @Override
    public long term() {
        return 1;
    }

    @Override
    public long timestamp() {
        return 0;
    }

    @Override
    public @Nullable ByteBuffer keyBuffer() {
        return null;
    }

    @Override
    public @Nullable ByteBuffer valueBuffer() {
        return null;
    }

    @Override
    public List<RecordHeader> headers() {
        return List.of();
    }

    @Override
    public void ack() {}

    @Override
    public void ackAndWait() {}

    @Override
    public void nack() {}

    @Override
    public void nack(Duration delay) {}

    @Override
    public void reject(String reason) {}

    @Override
    public void extend(Duration more) {}
}
