package io.hadron.server.cluster;

import com.google.protobuf.ByteString;
import io.hadron.core.model.NodeId;
import io.hadron.core.model.NodeInfo;
import io.hadron.proto.wire.NodePlace;
import io.hadron.server.config.HostPort;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of a node's process.
 *
 * @param store id of the node's store, which identifies the node
 * @param session the last registered session of the node
 * @param address for clients, {@code host:port}; empty = unknown
 * @param controller of the node's controller; empty = unknown
 * @param process id of the process that has reported the addresses; null = they are from the
 *     metadata
 * @param startedMs start time of the process
 */
public record Place(
        NodeId node,
        UUID store,
        long session,
        String address,
        String controller,
        @Nullable UUID process,
        long startedMs) {
    private static final int ID_BYTES = 16;

    static Place of(NodeInfo node) {
        return new Place(
                node.id(),
                node.storeId(),
                node.session(),
                node.address(),
                node.controllerAddress(),
                null,
                node.startedMs());
    }

    /** Whether the other place is that of another process of the same node. */
    boolean isOfAnother(Place than) {
        return process == null || !process.equals(than.process);
    }

    /** Whether this process started before the other. */
    boolean isBefore(Place other) {
        return startedMs != other.startedMs
                ? startedMs < other.startedMs
                : String.valueOf(process).compareTo(String.valueOf(other.process)) < 0;
    }

    /** Whether this place is newer than another one of the same node. */
    boolean isNewerThan(Place other) {
        return session != other.session ? session > other.session : other.isBefore(this);
    }

    NodePlace write(boolean connected) {
        return NodePlace.newBuilder()
                .setNode(node.value())
                .setStoreId(bytes(store))
                .setSession(session)
                .setAddress(address)
                .setCrcAddress(controller)
                .setProcess(process == null ? ByteString.EMPTY : bytes(process))
                .setStartedMs(startedMs)
                .setConnected(connected)
                .build();
    }

    /** Null if the place is malformed. */
    static @Nullable Place read(NodePlace place) {
        if (place.getStoreId().size() != ID_BYTES
                || place.getNode() < 1
                || !isAddress(place.getAddress())
                || !isAddress(place.getCrcAddress())) {
            return null;
        }
        return new Place(
                new NodeId(place.getNode()),
                id(place.getStoreId()),
                place.getSession(),
                place.getAddress(),
                place.getCrcAddress(),
                place.getProcess().size() == ID_BYTES ? id(place.getProcess()) : null,
                place.getStartedMs());
    }

    private static boolean isAddress(String text) {
        try {
            return text.isEmpty() || HostPort.parse("an address", text).port() > 0;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    static UUID id(ByteString bytes) {
        ByteBuffer buffer = bytes.asReadOnlyByteBuffer();
        return new UUID(buffer.getLong(), buffer.getLong());
    }

    static ByteString bytes(UUID id) {
        return ByteString.copyFrom(
                ByteBuffer.allocate(ID_BYTES)
                        .putLong(id.getMostSignificantBits())
                        .putLong(id.getLeastSignificantBits())
                        .flip());
    }
}
