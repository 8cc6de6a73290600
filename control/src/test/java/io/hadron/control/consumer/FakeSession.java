package io.hadron.control.consumer;

import com.google.protobuf.MessageLite;
import io.hadron.control.session.Caller;
import io.hadron.control.session.Feed;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.proto.wire.Delivery;
import io.hadron.proto.wire.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A client that reads everything at once and remembers it. */
public final class FakeSession {
    final Map<Long, MessageLite> answers = new ConcurrentHashMap<>();
    public final Map<Long, Failure> failures = new ConcurrentHashMap<>();
    public final List<MessageLite> pushes = new CopyOnWriteArrayList<>();
    final AtomicInteger endedChannels = new AtomicInteger();

    /** While this is incomplete, the first push fills the socket. */
    volatile CompletableFuture<Void> reading = CompletableFuture.completedFuture(null);

    <T extends MessageLite> Reply<T> reply(long id) {
        return Reply.of(
                value -> {
                    if (answers.put(id, value) != null) {
                        throw new IllegalStateException("answered twice: " + id);
                    }
                },
                failure -> failures.put(id, failure));
    }

    <A extends MessageLite, P extends MessageLite> Feed<A, P> channel(long id) {
        return new Feed<>() {
            @Override
            public Caller caller() {
                return new Caller(1, "fake", "nowhere");
            }

            @Override
            public void opened(A answer) {
                reply(id).answer(answer);
            }

            @Override
            public void push(P header, List<Payload> batches) {
                batches.forEach(Payload::release);
                pushes.add(header);
            }

            @Override
            public long pendingBytes() {
                return reading.isDone() || pushes.isEmpty() ? 0 : Integer.MAX_VALUE;
            }

            @Override
            public void onWritable(Runnable action) {
                var _ = reading.thenRun(action);
            }

            @Override
            public void end(Failure failure) {
                endedChannels.incrementAndGet();
                failures.put(id, failure);
            }
        };
    }

    @Nullable MessageLite answer(long id) {
        return answers.get(id);
    }

    boolean answered(long id) {
        return answers.containsKey(id) || failures.containsKey(id);
    }

    List<Delivery> deliveries() {
        List<Delivery> found = new ArrayList<>();
        pushes.forEach(push -> found.add((Delivery) push));
        return found;
    }

    long delivered() {
        return deliveries().stream()
                .flatMap(delivery -> delivery.getRangesList().stream())
                .mapToLong(range -> range.getCount())
                .sum();
    }
}
