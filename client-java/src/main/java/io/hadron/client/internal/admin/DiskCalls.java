package io.hadron.client.internal.admin;

import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.StatusRequest;
import io.hadron.proto.wire.StatusResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Asks nodes about their disks. */
public final class DiskCalls {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private DiskCalls() {}

    /**
     * Returns the bytes that each node can still store. Leaves out the nodes that do not tell.
     * Blocks.
     */
    public static Map<String, Long> room(Lane lane, List<String> nodes) {
        BlockingCalls calls = new BlockingCalls(lane);
        // The metadata have the addresses of the nodes.
        calls.metadata(List.of());
        Map<String, Long> room = new HashMap<>();
        calls.await(() ->
                CompletableFuture.allOf(
                        nodes.stream()
                                .map(node -> ask(lane, node, room))
                                .toArray(CompletableFuture<?>[]::new)));
        return room;
    }

    private static CompletableFuture<Void> ask(Lane lane, String node, Map<String, Long> room) {
        StatusRequest request = StatusRequest.newBuilder().setRoom(true).build();
        return lane.node(node)
                .thenCompose(connection ->
                        Calls.send(
                                connection,
                                Method.STATUS,
                                request,
                                StatusResponse.parser(),
                                TIMEOUT))
                .exceptionally(error -> StatusResponse.getDefaultInstance())
                .thenAccept(status -> {
                    if (status.hasRoomBytes()) {
                        room.put(node, status.getRoomBytes());
                    }
                });
    }
}
