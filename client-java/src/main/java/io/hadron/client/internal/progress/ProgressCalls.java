package io.hadron.client.internal.progress;

import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.MetadataRequest;
import io.hadron.proto.wire.MetadataResponse;
import io.hadron.proto.wire.ProgressFindRequest;
import io.hadron.proto.wire.ProgressFindResponse;
import io.hadron.proto.wire.ProgressPlace;
import io.hadron.proto.wire.ProgressReadRequest;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Reads and installs progress. All calls block, and may be repeated. */
public final class ProgressCalls {
    private final Lane lane;

    public ProgressCalls(Lane lane) {
        this.lane = lane;
    }

    /**
     * Finds the leaders of streams, and connects to them. The result reads all progress with one
     * attempt, and without the cluster controller: the caller must check the terms.
     */
    public Supplier<ProgressReading> prepare(Collection<String> streams) {
        return prepare(streams, true);
    }

    /** As above. A point that saves the whole state of pipelines reads schedules in their place. */
    public Supplier<ProgressReading> prepare(Collection<String> streams, boolean withPipelines) {
        ProgressReadRequest scope =
                ProgressReadRequest.newBuilder()
                        .setWithoutPipelines(!withPipelines)
                        .setSchedules(!withPipelines)
                        .build();
        ProgressFindResponse found = await(() -> find(streams, true).thenCompose(this::connect));
        requireKnown(found);
        return () -> await(() -> new ProgressRound(lane, found, scope).run());
    }

    /**
     * Reads groups and schedules of these names, and Kafka's groups, with one attempt. A deposed
     * leader counts as a problem. An unknown stream has no answers.
     */
    public ProgressReading readForLink(Collection<String> streams, Collection<String> groups) {
        ProgressReadRequest scope =
                ProgressReadRequest.newBuilder()
                        .setForLink(true)
                        .setSchedules(true)
                        .addAllGroups(groups)
                        .build();
        return await(() ->
                find(streams, true)
                        .thenCompose(found -> new ProgressRound(lane, found, scope).run()));
    }

    /**
     * Returns a number that rises with each change of an object. The caller must see the stream.
     */
    public long schemaVersion(String stream) {
        return await(() -> find(List.of(stream), false)).getSchemaVersion();
    }

    /**
     * Installs progress in a stream that is being restored, after all its records.
     *
     * @return warnings: instances without an event, and Kafka's groups that take no offsets
     */
    public List<String> install(String stream, List<ProgressRow> rows) {
        ProgressUpload upload = new ProgressUpload(lane, stream, rows);
        return rows.isEmpty()
                ? List.of()
                : await(() ->
                        lane.retrying(
                                Calls.nameOf(Method.PROGRESS_INSTALL),
                                lane.requestTimeout(),
                                () ->
                                        find(List.of(stream), false)
                                                .thenCompose(found -> {
                                                    requireKnown(found);
                                                    return upload.run(found.getPlacesList());
                                                })));
    }

    private static void requireKnown(ProgressFindResponse found) {
        if (found.getUnknownCount() > 0) {
            throw Failures.of(
                    ErrorCode.UNKNOWN_STREAM, "there is no stream " + found.getUnknown(0));
        }
    }

    private CompletableFuture<ProgressFindResponse> find(
            Collection<String> streams, boolean kafka) {
        if (streams.isEmpty()) {
            return CompletableFuture.completedFuture(ProgressFindResponse.getDefaultInstance());
        }
        ProgressFindRequest.Builder request = ProgressFindRequest.newBuilder().setKafka(kafka);
        streams.forEach(name -> request.addStreams(StreamName.parse(name).toString()));
        // The metadata of any stream have the addresses of all nodes.
        MetadataRequest nodes =
                MetadataRequest.newBuilder().addStreams(request.getStreams(0)).build();
        return lane.call(Method.METADATA, nodes, MetadataResponse.parser())
                .thenAccept(lane::learn)
                .thenCombine(
                        lane.call(
                                Method.PROGRESS_FIND,
                                request.build(),
                                ProgressFindResponse.parser()),
                        (learned, found) -> found);
    }

    private CompletableFuture<ProgressFindResponse> connect(ProgressFindResponse found) {
        return CompletableFuture.allOf(
                        found.getPlacesList().stream()
                                .map(ProgressPlace::getLeader)
                                .distinct()
                                .map(lane::node)
                                .toArray(CompletableFuture<?>[]::new))
                .thenApply(connected -> found);
    }

    private <T> T await(Supplier<CompletableFuture<T>> action) {
        lane.refuseOnClientThread("a call for progress");
        return Calls.await(
                CompletableFuture.supplyAsync(action, lane.loop()).thenCompose(done -> done));
    }
}
