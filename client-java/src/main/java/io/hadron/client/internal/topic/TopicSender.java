package io.hadron.client.internal.topic;

import io.hadron.client.Event;
import io.hadron.client.HadronException;
import io.hadron.client.internal.cluster.Backoff;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.Wait;
import io.hadron.client.internal.net.Connection;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.net.Frame;
import io.hadron.client.internal.net.ReplyHandler;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.Compression;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.TopicPublishRequest;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects published messages, and sends them in requests. Messages of one topic that follow each
 * other share a batch. Thread-safe.
 */
final class TopicSender {
    private static final int CHUNK_BYTES = 64 << 10;
    private static final long MOST_BYTES = 4L << 20;
    private static final int WINDOW = 4;

    private final Lane lane;
    private final TopicLink link;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition progress = lock.newCondition();

    // These fields need the lock.
    private final BatchBuilder builder = new BatchBuilder(new BatchCodec());
    private final Deque<Chunk> chunks = new ArrayDeque<>();
    private @Nullable Chunk open;
    private @Nullable ByteBuffer spare;
    private boolean building;
    private boolean sendQueued;
    private long sealed;
    private long answered;
    private long heldBytes;
    private @Nullable HadronException failure;

    // These fields belong to the event loop.
    private final Backoff backoff;
    private final Wait wait;
    private int unanswered;
    private boolean connecting;

    /** The batches of one request. */
    private record Chunk(ByteBuffer bytes, List<String> topics) {}

    TopicSender(Lane lane, TopicLink link) {
        this.lane = lane;
        this.link = link;
        this.backoff = new Backoff(new SplittableRandom());
        this.wait = new Wait(lane.notices(), "publishing to topics");
    }

    void publish(String topic, Event event) {
        List<RecordHeader> headers = TopicRules.headers(lane, event);
        int bound = TopicRules.bound(event, headers);
        long timestamp = lane.clock().timestampOf(event);
        lock.lock();
        try {
            boolean sameTopic =
                    building
                            && open != null
                            && open.topics.get(open.topics.size() - 1).equals(topic);
            if (!sameTopic || !builder.tryAppend(timestamp, event.key(), event.value(), headers)) {
                beginBatch(TopicRules.topic(topic), bound);
                builder.tryAppend(timestamp, event.key(), event.value(), headers);
            }
            if (!sendQueued) {
                sendQueued = true;
                lane.loop().execute(this::send);
            }
        } catch (RejectedExecutionException e) {
            throw Failures.of(ErrorCode.CANCELLED, "the client is closed");
        } finally {
            lock.unlock();
        }
    }

    private void beginBatch(String topic, int bound) {
        // The client's own thread makes the room, so it may take twice as much and cannot wait.
        if (heldBytes >= MOST_BYTES && !lane.onClientThread()) {
            await(() -> heldBytes < MOST_BYTES, "no room for a topic message");
        } else if (heldBytes >= 2 * MOST_BYTES) {
            throw Failures.of(ErrorCode.BACKPRESSURE, "no room for a topic message");
        }
        endBatch();
        if (open != null && open.bytes.remaining() < bound) {
            seal();
        }
        Chunk chunk = open;
        if (chunk == null) {
            ByteBuffer bytes =
                    spare != null && spare.capacity() >= bound
                            ? spare.clear()
                            : ByteBuffer.allocate(Math.max(CHUNK_BYTES, bound));
            spare = null;
            chunk = new Chunk(bytes, new ArrayList<>());
            open = chunk;
        }
        chunk.topics.add(topic);
        builder.begin(chunk.bytes.slice());
        building = true;
    }

    private void endBatch() {
        if (building && open != null) {
            open.bytes.position(
                    open.bytes.position()
                            + builder.build(ProducerStamp.NONE, Compression.NONE).remaining());
            building = false;
        }
    }

    private void seal() {
        endBatch();
        if (open != null) {
            heldBytes += open.bytes.capacity();
            chunks.add(open);
            sealed++;
            open = null;
        }
    }

    void flush() {
        lock.lock();
        try {
            long wanted = sealed + (open == null ? 0 : 1);
            await(() -> answered >= wanted, "topic messages are not sent yet");
            HadronException failed = failure;
            failure = null;
            if (failed != null) {
                throw HadronException.of(failed.fault(), failed);
            }
        } finally {
            lock.unlock();
        }
    }

    private void await(BooleanSupplier done, String otherwise) {
        Duration timeout = lane.options().requestTimeout();
        long left = timeout.toNanos();
        try {
            while (!done.getAsBoolean()) {
                if (left <= 0 && lane.slowdowns().delayedPublishes(timeout)) {
                    left = timeout.toNanos();
                } else if (left <= 0) {
                    throw Failures.of(
                            ErrorCode.TIMEOUT, otherwise + " after " + timeout.toSeconds() + " s");
                }
                left = progress.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Failures.of(ErrorCode.CANCELLED, otherwise + ", and the thread was interrupted");
        }
    }

    private void send() {
        if (connecting) {
            return;
        }
        connecting = true;
        link.get()
                .whenComplete((connection, error) -> {
                    if (error == null) {
                        connecting = false;
                        wait.over(true);
                        send(connection);
                    } else if (Calls.errorOf(error) instanceof HadronException.Unauthorized why) {
                        connecting = false;
                        wait.over(false);
                        drop(why);
                    } else {
                        pause(Calls.errorOf(error));
                    }
                });
    }

    /** Drops the waiting messages, since no node accepts this client. The next flush throws. */
    private void drop(HadronException why) {
        boolean first = false;
        lock.lock();
        try {
            for (Chunk chunk = next(); chunk != null; chunk = next()) {
                answered++;
                heldBytes -= chunk.bytes.capacity();
                // An earlier failure stays, because its outcome may be unknown.
                first |= failure == null;
                failure = failure == null ? why : failure;
            }
            progress.signalAll();
        } finally {
            lock.unlock();
        }
        if (first) {
            lane.notices().tell("topic messages are dropped: " + why.getMessage());
        }
    }

    private void pause(HadronException why) {
        connecting = true;
        wait.meets(why, Wait.NO_LIMIT);
        lane.later(
                backoff.nextMs(Duration.ZERO),
                () -> {
                    connecting = false;
                    send();
                });
    }

    private void send(Connection connection) {
        Chunk chunk;
        while (unanswered < WINDOW && connection.isOpen() && (chunk = next()) != null) {
            int size = chunk.bytes.capacity();
            unanswered++;
            connection.request(
                    Method.TOPIC_PUBLISH,
                    TopicPublishRequest.newBuilder().addAllTopics(chunk.topics).build(),
                    List.of(chunk.bytes.flip()),
                    lane.options().requestTimeout(),
                    new ReplyHandler() {
                        @Override
                        public void replied(Frame frame) {
                            backoff.reset();
                            answered(size, null);
                        }

                        @Override
                        public void failed(HadronException error) {
                            link.failed(connection, error);
                            lane.notices()
                                    .tell(
                                            (error.code() == ErrorCode.FORBIDDEN
                                                            ? "topic messages were refused: "
                                                            : "topic messages may be lost: ")
                                                    + error.getMessage());
                            if (error.retryable() && !connecting) {
                                pause(error);
                            }
                            answered(size, error);
                        }
                    });
            reuse(chunk.bytes);
        }
    }

    private @Nullable Chunk next() {
        lock.lock();
        try {
            if (chunks.isEmpty()) {
                seal();
            }
            sendQueued = !chunks.isEmpty();
            return chunks.poll();
        } finally {
            lock.unlock();
        }
    }

    private void reuse(ByteBuffer bytes) {
        lock.lock();
        try {
            spare = bytes.capacity() == CHUNK_BYTES ? bytes : spare;
        } finally {
            lock.unlock();
        }
    }

    private void answered(int size, @Nullable HadronException error) {
        unanswered--;
        boolean more;
        lock.lock();
        try {
            answered++;
            heldBytes -= size;
            // A later refusal must not hide that the outcome of earlier messages is unknown.
            if (error != null
                    && (failure == null || failure.outcome() != HadronException.Outcome.UNKNOWN)) {
                failure = error;
            }
            more = open != null || !chunks.isEmpty();
            sendQueued = more;
            progress.signalAll();
        } finally {
            lock.unlock();
        }
        if (more) {
            send();
        }
    }
}
