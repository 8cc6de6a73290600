package io.hadron.outbox;

import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.Publisher;
import io.hadron.client.Receipt;
import io.hadron.proto.ErrorCode;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Publishes one batch of rows, and finds out what became of each. */
final class Round {
    /** The codes that concern one record, so that sending it again is useless. */
    private static final Set<ErrorCode> OF_THE_ROW =
            EnumSet.of(
                    ErrorCode.RECORD_TOO_LARGE,
                    ErrorCode.BATCH_TOO_LARGE,
                    ErrorCode.INVALID_BATCH,
                    ErrorCode.INVALID_ID,
                    ErrorCode.ID_TOO_OLD);

    private final Map<Row, CompletableFuture<Receipt>> sent = new LinkedHashMap<>();
    private final List<Row> confirmed = new ArrayList<>();
    private final Map<Row, String> refused = new LinkedHashMap<>();
    private final Map<Row, Receipt> duplicates = new LinkedHashMap<>();

    /** Sends the rows in their order. The future completes when all have their result. */
    CompletableFuture<Void> send(List<Row> rows, Targets targets, @Nullable String defaultStream) {
        Map<String, String> unusable = new HashMap<>();
        Set<Publisher> used = new HashSet<>();
        for (Row row : rows) {
            String stream =
                    row.stream() == null || row.stream().isEmpty() ? defaultStream : row.stream();
            String problem =
                    stream == null
                            ? "neither the row nor the settings name a stream"
                            : unusable.get(stream);
            if (stream != null && problem == null) {
                try {
                    Publisher publisher = targets.of(stream);
                    used.add(publisher);
                    sent.put(row, publisher.publishAsync(row.event()));
                } catch (OutboxException e) {
                    if (stream.equals(defaultStream)) {
                        throw e;
                    }
                    problem = String.valueOf(e.getMessage());
                    unusable.put(stream, problem);
                }
            }
            if (problem != null) {
                refused.put(row, problem);
            }
        }
        return CompletableFuture.allOf(
                used.stream()
                        .map(publisher -> publisher.async().flush())
                        .toArray(CompletableFuture[]::new));
    }

    /**
     * Sorts the rows by their results.
     *
     * @throws HadronException if a row has failed for a reason that is not its own; all rows are
     *     then sent again
     */
    void sort(HadronClient client) {
        sent.forEach((row, result) -> {
            try {
                Receipt receipt = result.join();
                confirmed.add(row);
                if (receipt.duplicate()) {
                    duplicates.put(row, receipt);
                }
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof HadronException error)) {
                    throw e;
                }
                if (!OF_THE_ROW.contains(error.code())
                        || error.outcome() == HadronException.Outcome.UNKNOWN) {
                    throw error;
                }
                refused.put(row, error.code() + ": " + error.fault().message());
            }
        });
        for (Row row : ReusedIds.among(client, duplicates)) {
            Receipt first = Objects.requireNonNull(duplicates.remove(row));
            refused.put(
                    row,
                    ErrorCode.DUPLICATE_ID
                            + ": another record has this id, at "
                            + first.stream()
                            + "/0/"
                            + first.offset());
        }
        confirmed.removeIf(refused::containsKey);
    }

    List<Row> confirmed() {
        return confirmed;
    }

    Map<Row, String> refused() {
        return refused;
    }

    int duplicates() {
        return duplicates.size();
    }
}
