package io.hadron.outbox;

import io.hadron.client.Event;
import io.hadron.client.Fault;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.Receipt;
import io.hadron.client.StartAt;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.WorkIds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Compares rows with the records that the stream has for their ids. The receipt of a duplicate
 * proves nothing: after a restore or a TRUNCATE, new rows get old ids.
 */
final class Proof {
    /** A new reader is cheaper than reading further than this. */
    private static final long NEAR = 2_000;

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private Proof() {}

    /** Returns the rows that are not provably on the stream, each with the reason. */
    static Map<Row, String> failures(HadronClient client, Map<Row, Receipt> duplicates) {
        List<Map.Entry<Row, Receipt>> sorted = new ArrayList<>(duplicates.entrySet());
        sorted.sort(
                Map.Entry.comparingByValue(
                        Comparator.comparing(Receipt::stream).thenComparingLong(Receipt::offset)));
        Map<Row, String> failures = new LinkedHashMap<>();
        for (int from = 0, to = 1; from < sorted.size(); from = to++) {
            while (to < sorted.size()
                    && isNear(sorted.get(to - 1).getValue(), sorted.get(to).getValue())) {
                to++;
            }
            compare(client, sorted.subList(from, to), failures);
        }
        return failures;
    }

    private static boolean isNear(Receipt before, Receipt next) {
        return before.stream().equals(next.stream()) && next.offset() - before.offset() <= NEAR;
    }

    private static void compare(
            HadronClient client, List<Map.Entry<Row, Receipt>> near, Map<Row, String> failures) {
        Receipt first = near.getFirst().getValue();
        long kept = client.admin().offsets(first.stream(), StartAt.first()).getFirst().lowMark();
        if (near.getLast().getValue().offset() < kept) {
            near.forEach(row -> failures.put(row.getKey(), gone(row.getValue())));
            return;
        }
        try (Reader reader =
                client.reader(first.stream())
                        .from(StartAt.offset(Math.max(kept, first.offset())))
                        .skipUndecided((_, _) -> {})
                        .open()) {
            Message stored = null;
            for (Map.Entry<Row, Receipt> row : near) {
                Receipt receipt = row.getValue();
                long offset = receipt.offset();
                while (offset >= kept && (stored == null || stored.offset() < offset)) {
                    stored = next(reader);
                }
                if (stored == null || stored.offset() != offset) {
                    failures.put(row.getKey(), gone(receipt));
                    continue;
                }
                Event event = Objects.requireNonNull(row.getKey().event());
                String part = difference(event, stored.key(), stored.value(), stored.headers());
                if (part != null) {
                    failures.put(row.getKey(), taken(receipt) + "; it differs in " + part);
                }
            }
        }
    }

    /** Names the first part in which a stored record differs from an event; null = none. */
    static @Nullable String difference(
            Event event,
            byte @Nullable [] key,
            byte @Nullable [] value,
            List<RecordHeader> stored) {
        if (!Arrays.equals(key, event.key())) {
            return "the key";
        }
        if (!Arrays.equals(value, event.value())) {
            return "the value";
        }
        // Older connectors wrote no such header, and an upgrade may find their last batch.
        boolean timed =
                stored.stream().anyMatch(header -> header.key().equals(RowFormat.CREATED_HEADER));
        List<RecordHeader> own =
                (timed ? event : event.withoutHeader(RowFormat.CREATED_HEADER))
                        .publishedHeaders(() -> "", "");
        String header = firstMissing(own, stored);
        // The work id is no part of the row, and its checksum covers the time of publishing.
        List<RecordHeader> ofRow =
                stored.stream().filter(other -> !other.key().equals(WorkIds.HEADER)).toList();
        return header == null ? firstMissing(ofRow, own) : header;
    }

    private static @Nullable String firstMissing(List<RecordHeader> wanted, List<RecordHeader> in) {
        for (RecordHeader header : wanted) {
            if (in.stream()
                    .noneMatch(other ->
                            other.key().equals(header.key())
                                    && Arrays.equals(other.value(), header.value()))) {
                return header.key();
            }
        }
        return null;
    }

    static String taken(Receipt receipt) {
        return ErrorCode.DUPLICATE_ID + ": another record has this id, at " + place(receipt);
    }

    private static String gone(Receipt receipt) {
        return ErrorCode.DUPLICATE_ID
                + ": the stream knows this id, but its record at "
                + place(receipt)
                + " is gone and cannot be compared";
    }

    private static String place(Receipt receipt) {
        return receipt.stream() + "/0/" + receipt.offset();
    }

    private static Message next(Reader reader) {
        Message message = reader.poll(PATIENCE);
        if (message == null) {
            String cause = reader.waitsFor();
            throw HadronException.of(
                    Fault.of(
                            ErrorCode.TIMEOUT,
                            "the first record of a duplicate did not arrive"
                                    + (cause == null ? "" : ": " + cause)));
        }
        return message;
    }
}
