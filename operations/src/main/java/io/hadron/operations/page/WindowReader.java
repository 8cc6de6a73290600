package io.hadron.operations.page;

import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.internal.ClientTools;
import io.hadron.operations.Call;
import io.hadron.operations.data.LateRecords;
import io.hadron.operations.data.RecordCopy;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Reads one range of offsets forwards, and notes the records of open transactions in it. */
final class WindowReader implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(2);

    /** The parts that all windows of a page share. */
    record Source(Call call, Selection selection, long streamId, Effort effort) {}

    private final Source source;
    private final Range window;
    private final int bufferBytes;
    private final NavigableMap<Long, Long> holes = new ConcurrentSkipListMap<>();
    private @Nullable Reader reader;
    private long position;
    private long expired;

    WindowReader(Source source, Range window, int bufferBytes) {
        this.source = source;
        this.window = window;
        this.bufferBytes = bufferBytes;
        this.position = window.from();
    }

    /**
     * Returns the next record, which is valid until the next call, or a stand-in for one that is
     * too large.
     *
     * @return null at the end of the window, or once {@code stops} is true
     */
    @Nullable Message next(BooleanSupplier stops) {
        long heardNanos = System.nanoTime();
        while (position < window.to() && !stops.getAsBoolean()) {
            long before = position;
            Message message = poll();
            if (message != null) {
                return message.offset() < window.to() ? message : null;
            }
            if (position > before) {
                heardNanos = System.nanoTime();
            } else if (System.nanoTime() - heardNanos > source.call().timeout().toNanos()
                    || !source.effort().isWanted()
                    || Thread.currentThread().isInterrupted()) {
                throw LateRecords.failure(
                        reader,
                        "no record came from "
                                + source.selection().stream()
                                + "/"
                                + window.partition()
                                + " in time",
                        "Try again, or wait longer with --timeout.");
            }
        }
        return null;
    }

    private @Nullable Message poll() {
        try {
            if (reader == null) {
                reader = open();
            }
            // Without a wait first: the last offsets may hold no record.
            Message message = reader.poll(Duration.ZERO);
            if (message == null && reader.position(window.partition()) < window.to()) {
                message = reader.poll(POLL);
            }
            position = message == null ? reader.position(window.partition()) : message.offset() + 1;
            if (message != null) {
                // After a reconnect, records that were reported as undecided may still come.
                holes.remove(message.offset());
            }
            return message;
        } catch (HadronException e) {
            return passOver(e);
        }
    }

    /** Continues after deleted records, and after a batch that is too large. */
    private @Nullable Message passOver(HadronException failure) {
        position = reader == null ? position : reader.position(window.partition());
        expired += lostInTier();
        close();
        if (failure.code() == ErrorCode.BATCH_TOO_LARGE) {
            return RecordCopy.tooLarge(source.selection().stream(), window.partition(), position++);
        }
        if (failure.fault().firstOffset() <= position) {
            throw failure;
        }
        expired += window.within(position, failure.fault().firstOffset()).size();
        position = failure.fault().firstOffset();
        return null;
    }

    private Reader open() {
        return source.call()
                .client()
                .reader(source.selection().stream())
                .streamId(source.streamId())
                .partitions(window.partition())
                .from(StartAt.offset(position))
                .withAddressed(source.selection().filter().showsAddressed())
                .bufferBytes(bufferBytes)
                .memory(source.effort().memory())
                .skipUndecided((_, _, offset, records) -> holes.put(offset, offset + records))
                .open();
    }

    long position() {
        return Math.min(position, window.to());
    }

    /** Returns the number of offsets that were deleted during the read, or are lost in the tier. */
    long expired() {
        return expired + lostInTier();
    }

    private long lostInTier() {
        return reader != null
                ? ClientTools.lostOffsets(reader).entrySet().stream()
                        .mapToLong(lost ->
                                window.endingAt(position)
                                        .within(lost.getKey(), lost.getValue())
                                        .size())
                        .sum()
                : 0;
    }

    /** Returns the undecided records that were passed, with neighbours joined. */
    List<Range> holes() {
        List<Range> joined = new ArrayList<>();
        holes.headMap(position())
                .forEach((from, to) -> {
                    boolean touches = !joined.isEmpty() && joined.getLast().to() >= from;
                    joined.add(window.within(touches ? joined.removeLast().from() : from, to));
                });
        return joined;
    }

    @Override
    public void close() {
        if (reader != null) {
            reader.close();
            reader = null;
        }
    }
}
