package io.hadron.client.internal.progress;

import io.hadron.client.HadronException;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.OffsetPairs;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.ProgressInstall;
import io.hadron.proto.wire.ProgressInstallRequest;
import io.hadron.proto.wire.ProgressInstallResponse;
import io.hadron.proto.wire.ProgressInstalled;
import io.hadron.proto.wire.ProgressPlace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;

/**
 * Sends the rows of one stream to its leaders. A further run sends the rest. Runs on the event
 * loop.
 */
final class ProgressUpload {
    private static final int REQUEST_BYTES = 256 << 10;
    private static final int NAMED_RANGES = 20;

    private final Lane lane;
    private final String stream;
    private final Set<ProgressRow> open;
    private final Set<String> warnings = new LinkedHashSet<>();

    ProgressUpload(Lane lane, String stream, List<ProgressRow> rows) {
        this.lane = lane;
        this.stream = stream;
        this.open = new LinkedHashSet<>(rows);
    }

    /** Takes the places in the order of their partitions, and returns the warnings. */
    CompletableFuture<List<String>> run(List<ProgressPlace> places) {
        Map<String, Deque<ProgressRow>> byLeader = new HashMap<>();
        for (ProgressRow row : open) {
            if (row.partition() < 0 || row.partition() >= places.size()) {
                throw Failures.of(
                        ErrorCode.INVALID_REQUEST, stream + " has no partition " + row.partition());
            }
            byLeader.computeIfAbsent(
                            places.get(row.partition()).getLeader(), node -> new ArrayDeque<>())
                    .add(row);
        }
        return CompletableFuture.allOf(
                        byLeader.entrySet().stream()
                                .map(led -> send(led.getKey(), led.getValue(), places))
                                .toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> List.copyOf(warnings));
    }

    private CompletableFuture<Void> send(
            String node, Deque<ProgressRow> rows, List<ProgressPlace> places) {
        if (rows.isEmpty()) {
            return CompletableFuture.allOf();
        }
        List<ProgressRow> sent = new ArrayList<>();
        ProgressInstallRequest.Builder request = ProgressInstallRequest.newBuilder();
        for (int bytes = 0; bytes < REQUEST_BYTES && !rows.isEmpty(); ) {
            ProgressRow row = rows.remove();
            sent.add(row);
            bytes += row.entry.getSerializedSize();
            request.addInstalls(
                    ProgressInstall.newBuilder()
                            .setGroup(places.get(row.partition()).getGroup())
                            .setEntry(row.entry));
        }
        return lane.node(node)
                .thenCompose(connection ->
                        Calls.send(
                                connection,
                                Method.PROGRESS_INSTALL,
                                request.build(),
                                ProgressInstallResponse.parser(),
                                lane.requestTimeout()))
                .thenAccept(response -> take(sent, response))
                .thenCompose(taken -> send(node, rows, places));
    }

    private void take(List<ProgressRow> sent, ProgressInstallResponse response) {
        HadronException failure = null;
        for (int i = 0; i < sent.size(); i++) {
            ProgressRow row = sent.get(i);
            ProgressInstalled result = response.getResults(i);
            if (isWarning(row, result.getFailure())) {
                warnings.add(
                        "the offsets of kafka:"
                                + row.name()
                                + " on "
                                + stream
                                + " are not restored: "
                                + result.getFailure().getMessage());
            } else if (result.hasFailure()) {
                failure = failure != null ? failure : Failures.of(result.getFailure());
                continue;
            } else if (result.getLostCount() > 0) {
                warnings.add(lost(row, OffsetPairs.decode(result.getLostList())));
            }
            open.remove(row);
        }
        if (failure != null) {
            throw failure;
        }
    }

    /**
     * A Kafka group that is in use, or a cluster without a listener, must not keep records away.
     */
    private static boolean isWarning(ProgressRow row, Failure failure) {
        return row.owner() == ProgressRow.Owner.KAFKA_GROUP
                && (failure.getCode() == ErrorCode.IN_USE.number()
                        || failure.getCode() == ErrorCode.NOT_AVAILABLE_YET.number());
    }

    private String lost(ProgressRow row, long[] bounds) {
        StringJoiner named = new StringJoiner(", ");
        long count = 0;
        for (int i = 0; i < bounds.length; i += 2) {
            long last = bounds[i + 1] - 1;
            count += last + 1 - bounds[i];
            if (i < 2 * NAMED_RANGES) {
                named.add(row.partition() + "/" + bounds[i] + (last > bounds[i] ? "-" + last : ""));
            }
        }
        return "the pipeline "
                + row.name()
                + " has lost "
                + count
                + " of its open instances, because "
                + stream
                + " lacks their events: "
                + named
                + (bounds.length > 2 * NAMED_RANGES ? ", ..." : "");
    }
}
