package io.hadron.operations.work;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A record of a source's stream {@code progress}. A turn commits its count together with its
 * records, so the sum is exact. The planner replaces old counts with their total.
 */
public sealed interface Progress {
    /** The first byte of a {@link Read}. A new layout gets a new number. */
    byte READ = 1;

    /** The first byte of a {@link Total}. */
    byte TOTAL = 2;

    /**
     * The figures of a source.
     *
     * @param records the stored records since the connector was created or reset
     * @param lastMs the time of the last turn that stored a record; 0 = never
     * @param backlog the listed splits that have no task yet
     */
    record Sum(long records, long lastMs, long backlog) {
        public static final Sum NONE = new Sum(0, 0, 0);

        public Sum plus(Read read) {
            return read.records() == 0
                    ? this
                    : new Sum(records + read.records(), read.timeMs(), backlog);
        }
    }

    /**
     * One turn.
     *
     * @param endedShard the id of the shard whose end the turn has reached; empty = none
     */
    record Read(long records, long timeMs, String endedShard) implements Progress {}

    /** The sum of all turns below the offset {@code end}. */
    record Total(Sum sum, long end) implements Progress {}

    default Event event() {
        ByteBuffer bytes =
                switch (this) {
                    case Read(long records, long timeMs, String endedShard) -> {
                        byte[] id = endedShard.getBytes(UTF_8);
                        yield ByteBuffer.allocate(1 + 2 * Long.BYTES + id.length)
                                .put(READ)
                                .putLong(records)
                                .putLong(timeMs)
                                .put(id);
                    }
                    case Total(Sum sum, long end) ->
                            ByteBuffer.allocate(1 + 4 * Long.BYTES)
                                    .put(TOTAL)
                                    .putLong(sum.records())
                                    .putLong(sum.lastMs())
                                    .putLong(sum.backlog())
                                    .putLong(end);
                };
        return Event.record(null, bytes.array());
    }

    static Progress decode(byte @Nullable [] value) {
        ByteBuffer in = ByteBuffer.wrap(value == null ? new byte[1] : value);
        try {
            return switch (in.get()) {
                case READ -> new Read(in.getLong(), in.getLong(), UTF_8.decode(in).toString());
                case TOTAL ->
                        new Total(new Sum(in.getLong(), in.getLong(), in.getLong()), in.getLong());
                default -> throw unreadable();
            };
        } catch (BufferUnderflowException e) {
            throw unreadable();
        }
    }

    private static OperationFailure unreadable() {
        return OperationFailure.failed(
                "a progress record has an unknown format",
                "Use the version of the newest worker, or reset the connector.");
    }

    /** Adds up the stream. This needs no worker. */
    static Sum read(HadronClient client, String stream) {
        while (true) {
            try (Reader reader =
                    client.reader(stream).bufferBytes(1 << 20).skipUndecided((_, _) -> {}).open()) {
                Sum sum = addUp(reader);
                if (sum == null) {
                    throw new OperationFailure(
                            FailureKind.UNAVAILABLE,
                            stream + " does not answer",
                            "Check hadron cluster status, and try again.");
                }
                return sum;
            } catch (HadronException.OutOfRange _) {
                // The planner has trimmed the stream meanwhile, so a newer total follows.
            }
        }
    }

    private static @Nullable Sum addUp(Reader reader) {
        Duration timeout = Duration.ofSeconds(10);
        Sum sum = Sum.NONE;
        SortedMap<Long, Read> later = new TreeMap<>();
        while (!reader.caughtUp()) {
            long asked = System.nanoTime();
            Message message = CatchUp.next(reader, timeout);
            if (message != null) {
                switch (decode(message.value())) {
                    case Read read -> later.put(message.offset(), read);
                    case Total total -> {
                        sum = total.sum();
                        later.headMap(total.end()).clear();
                    }
                }
            } else if (System.nanoTime() - asked >= timeout.toNanos()) {
                return null;
            }
        }
        for (Read read : later.values()) {
            sum = sum.plus(read);
        }
        return sum;
    }
}
