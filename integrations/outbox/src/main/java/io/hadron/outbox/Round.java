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
                    ErrorCode.KEY_REQUIRED,
                    ErrorCode.ID_TOO_OLD);

    private final Targets targets;
    private final @Nullable String defaultStream;
    private final Map<String, String> unusable = new HashMap<>();
    private final Map<Row, CompletableFuture<Receipt>> sent = new LinkedHashMap<>();
    private final List<Row> confirmed = new ArrayList<>();
    private final Map<Row, String> refused = new LinkedHashMap<>();
    private final Map<Row, Receipt> duplicates = new LinkedHashMap<>();

    private boolean metOldId;

    Round(Targets targets, @Nullable String defaultStream) {
        this.targets = targets;
        this.defaultStream = defaultStream;
    }

    /**
     * Sends the rows in their order, up to the first whose contents the query has left out. The
     * window is fitted to that row. The future completes when all sent rows have their result.
     */
    CompletableFuture<Void> send(List<Row> rows, ReadWindow window) {
        Set<Publisher> used = new HashSet<>();
        long largest = 0;
        for (Row row : rows) {
            String stream =
                    row.stream() == null || row.stream().isEmpty() ? defaultStream : row.stream();
            String problem = row.problem() == null ? problem(row, stream, window) : row.problem();
            if (problem != null) {
                refused.put(row, problem);
                continue;
            }
            largest = Math.max(largest, row.version().bytes());
            if (row.event() == null) {
                break;
            }
            Publisher publisher = targets.of(Objects.requireNonNull(stream)).publisher();
            used.add(publisher);
            sent.put(row, publisher.publishAsync(targets.identified(row.event())));
        }
        window.fit(largest);
        return CompletableFuture.allOf(
                used.stream()
                        .map(publisher -> publisher.async().flush())
                        .toArray(CompletableFuture[]::new));
    }

    private @Nullable String problem(Row row, @Nullable String stream, ReadWindow window) {
        if (stream == null) {
            return "neither the row nor the settings name a stream";
        }
        if (unusable.containsKey(stream)) {
            return unusable.get(stream);
        }
        try {
            return sizeProblem(row.version().bytes(), targets.of(stream).maxBytes(), window);
        } catch (OutboxException e) {
            if (stream.equals(defaultStream)) {
                throw e;
            }
            unusable.put(stream, String.valueOf(e.getMessage()));
            return unusable.get(stream);
        }
    }

    private static @Nullable String sizeProblem(long bytes, int streamBytes, ReadWindow window) {
        String limit;
        if (streamBytes > 0 && bytes > streamBytes) {
            limit = "the stream's maxRecordSize is " + streamBytes;
        } else if (bytes > window.maxRowBytes()) {
            limit = "the connector's heap takes " + window.maxRowBytes() + "; raise HADRON_HEAP";
        } else {
            return null;
        }
        return ErrorCode.RECORD_TOO_LARGE + ": the row has " + bytes + " bytes, " + limit;
    }

    /**
     * Sorts the rows by their results.
     *
     * @throws HadronException if a row has failed for a reason that is not its own; all rows are
     *     then sent again
     */
    void sort(HadronClient client) {
        Map<Receipt, Row> owners = new HashMap<>();
        sent.forEach((row, result) -> {
            try {
                Receipt receipt = result.join();
                Row owner =
                        owners.putIfAbsent(
                                new Receipt(receipt.stream(), 0, receipt.offset(), false), row);
                if (owner != null && !owner.version().equals(row.version())) {
                    // One record stands for one row, also if two rows make the same event.
                    refused.put(row, Proof.taken(receipt));
                    metOldId = true;
                    return;
                }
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
                metOldId |=
                        error.code() == ErrorCode.DUPLICATE_ID
                                || error.code() == ErrorCode.ID_TOO_OLD;
            }
        });
        Map<Row, String> unproven = Proof.failures(client, duplicates);
        metOldId |= !unproven.isEmpty();
        refuse(unproven);
    }

    /** Adds refusals, also of rows that were confirmed. */
    void refuse(Map<Row, String> reasons) {
        refused.putAll(reasons);
        duplicates.keySet().removeAll(reasons.keySet());
        confirmed.removeIf(reasons::containsKey);
    }

    /** Returns true if a row is refused because the stream has seen its id, or may have. */
    boolean metOldId() {
        return metOldId;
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
