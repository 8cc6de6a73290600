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
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Finds rows whose id the stream knows from another record, as after a restart of the table's
 * sequence. They would be dropped as duplicates.
 */
final class ReusedIds {
    /** A new reader is cheaper than reading further than this. */
    private static final long NEAR = 2_000;

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private ReusedIds() {}

    /**
     * Returns the rows that differ from the record of their receipt. A record that retention has
     * removed cannot be compared.
     */
    static List<Row> among(HadronClient client, Map<Row, Receipt> duplicates) {
        List<Map.Entry<Row, Receipt>> sorted = new ArrayList<>(duplicates.entrySet());
        sorted.sort(
                Map.Entry.comparingByValue(
                        Comparator.comparing(Receipt::stream).thenComparingLong(Receipt::offset)));
        List<Row> different = new ArrayList<>();
        for (int from = 0, to = 1; from < sorted.size(); from = to++) {
            while (to < sorted.size()
                    && isNear(sorted.get(to - 1).getValue(), sorted.get(to).getValue())) {
                to++;
            }
            compare(client, sorted.subList(from, to), different);
        }
        return different;
    }

    private static boolean isNear(Receipt before, Receipt next) {
        return before.stream().equals(next.stream()) && next.offset() - before.offset() <= NEAR;
    }

    private static void compare(
            HadronClient client, List<Map.Entry<Row, Receipt>> near, List<Row> different) {
        Receipt first = near.getFirst().getValue();
        long kept = client.admin().offsets(first.stream(), StartAt.first()).getFirst().lowMark();
        if (near.getLast().getValue().offset() < kept) {
            return;
        }
        try (Reader reader =
                client.reader(first.stream())
                        .from(StartAt.offset(Math.max(kept, first.offset())))
                        .skipUndecided((_, _) -> {})
                        .open()) {
            Message stored = null;
            for (Map.Entry<Row, Receipt> row : near) {
                long offset = row.getValue().offset();
                while (offset >= kept && (stored == null || stored.offset() < offset)) {
                    stored = next(reader);
                }
                Event event = row.getKey().event();
                if (stored != null
                        && stored.offset() == offset
                        && !(Arrays.equals(stored.key(), event.key())
                                && Arrays.equals(stored.value(), event.value()))) {
                    different.add(row.getKey());
                }
            }
        }
    }

    private static Message next(Reader reader) {
        Message message = reader.poll(PATIENCE);
        if (message == null) {
            throw HadronException.of(
                    Fault.of(ErrorCode.TIMEOUT, "the first record of a duplicate did not arrive"));
        }
        return message;
    }
}
