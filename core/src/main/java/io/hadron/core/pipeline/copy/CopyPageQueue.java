package io.hadron.core.pipeline.copy;

import io.hadron.core.pipeline.model.CopyItem;
import io.hadron.core.pipeline.state.PayloadRef;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Cuts the items of a copy into pages. Payloads stay in the log until their page is sent. */
public final class CopyPageQueue {
    /** A load compares each record that it reads with all of its blobs. */
    private static final int MOST_BLOBS = 2_048;

    /** Each part may cost the read of a row. */
    private static final int MOST_PARTS = 8_192;

    private static final int PART_BYTES = 96;

    private sealed interface Part {}

    private record Bytes(ByteBuffer bytes) implements Part {}

    private record Logged(PayloadRef blob) implements Part {}

    private record Deferred(Supplier<CopyItem> item) implements Part {}

    /** Begins a page. The target reserves memory for a large payload before it takes any of it. */
    private record Break(int largeBytes) implements Part {}

    private record RoundEnd(long inputEnd, long heapBytes) implements Part {}

    private final Deque<Part> parts = new ArrayDeque<>();

    /** See {@link CopyPage#needsHandlerRules}. Set before such an item is added. */
    boolean needsHandlerRules;

    /** A page whose payloads the driver has yet to read. */
    public static final class Draft {
        private final List<Part> parts = new ArrayList<>();
        private final List<PayloadRef> blobs = new ArrayList<>();
        private RoundEnd end = new RoundEnd(-1, 0);
        private int largeBytes;
        private int size;
        private boolean more = true;
        private boolean needsHandlerRules;

        public List<PayloadRef> blobs() {
            return blobs;
        }

        /** Tells whether the round, or the pass before a freeze, has further pages. */
        public boolean hasMore() {
            return more;
        }

        /** Returns the page, or no bytes if there is nothing to send. */
        public ByteBuffer encode(List<ByteBuffer> payloads) {
            ByteBuffer body = ByteBuffer.allocate(size);
            Iterator<ByteBuffer> next = payloads.iterator();
            for (Part part : parts) {
                body.put(
                        (part instanceof Bytes(ByteBuffer bytes) ? bytes : next.next())
                                .duplicate());
            }
            return size == 0
                    ? body
                    : new CopyPage(
                                    end.inputEnd,
                                    end.heapBytes,
                                    largeBytes,
                                    needsHandlerRules,
                                    body.flip())
                            .encode();
        }
    }

    CopyPageQueue() {}

    /** Visits all parts. */
    long heapBytes() {
        return parts.stream()
                .mapToLong(part ->
                        PART_BYTES
                                + (part instanceof Bytes(ByteBuffer bytes)
                                        ? bytes.remaining()
                                        : 0L))
                .sum();
    }

    int size() {
        return parts.size();
    }

    void add(CopyItem.Kind kind, long key, ByteBuffer bytes) {
        parts.add(new Bytes(new CopyItem(kind, key, bytes).framed()));
    }

    void add(PayloadRef payload) {
        if (payload.isLarge()) {
            parts.add(new Break(payload.size()));
        }
        parts.add(new Bytes(CopyItem.frame(CopyItem.Kind.PAYLOAD, 0, payload.size())));
        parts.add(new Logged(payload));
    }

    void defer(Supplier<CopyItem> item) {
        parts.add(new Deferred(item));
    }

    void endRound(long inputEnd, long heapBytes) {
        parts.add(new RoundEnd(inputEnd, heapBytes));
    }

    /**
     * Takes the next page.
     *
     * @param refill adds items to the empty queue, or returns false
     */
    Draft next(int bodyBytes, BooleanSupplier refill) {
        Draft page = new Draft();
        while ((page.size < bodyBytes
                        && page.blobs.size() < MOST_BLOBS
                        && page.parts.size() < MOST_PARTS)
                || parts.peek() instanceof RoundEnd) {
            if (parts.isEmpty() && !refill.getAsBoolean()) {
                page.more = false;
                break;
            }
            if (parts.peek() instanceof Break && page.size > 0) {
                break;
            }
            int room = bodyBytes - page.size;
            switch (parts.remove()) {
                case Bytes(ByteBuffer bytes) ->
                        take(page, bytes, Math.min(room, bytes.remaining()));
                case Logged(PayloadRef blob) -> take(page, blob, Math.min(room, blob.size()));
                case Deferred(Supplier<CopyItem> item) ->
                        parts.push(new Bytes(item.get().framed()));
                case Break(int largeBytes) -> page.largeBytes = largeBytes;
                case RoundEnd end -> {
                    page.end = end;
                    page.more = !parts.isEmpty();
                    page.needsHandlerRules = needsHandlerRules;
                    return page;
                }
            }
        }
        page.needsHandlerRules = needsHandlerRules;
        return page;
    }

    private void take(Draft page, ByteBuffer bytes, int length) {
        page.parts.add(new Bytes(bytes.slice(0, length)));
        page.size += length;
        if (length < bytes.remaining()) {
            parts.push(new Bytes(bytes.slice(length, bytes.remaining() - length)));
        }
    }

    private void take(Draft page, PayloadRef blob, int length) {
        page.blobs.add(blob.range(0, length));
        page.parts.add(new Logged(page.blobs.getLast()));
        page.size += length;
        if (length < blob.size()) {
            parts.push(new Logged(blob.range(length, blob.size() - length)));
        }
    }
}
