package io.hadron.simulation.broker;

import io.hadron.control.courier.BatchCourier;
import io.hadron.control.courier.BatchReception;
import io.hadron.control.courier.Couriers;
import io.hadron.control.log.MalformedMessageException;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.node.Partitions;
import io.hadron.control.node.TransactionRoutes;
import io.hadron.control.session.Payload;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage;
import io.hadron.proto.wire.peer.NodeMessage;
import io.hadron.simulation.sabotage.PeerSabotage;
import io.hadron.simulation.world.Dice;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Passes the messages of other nodes to the logs, couriers and transactions of one process. */
final class PeerInbox {
    private static final int COURIER_TICK_MS = 1_000;

    private final Broker broker;
    private final Peers peers;
    private final Partitions partitions;
    private final Couriers couriers;
    private final TransactionRoutes routes;
    private final PeerSabotage messages;

    PeerInbox(Broker broker, Dice dice) {
        this.broker = broker;
        this.peers = broker.peers();
        this.partitions = broker.partitions();
        this.couriers =
                new Couriers(
                        new BatchCourier(peers, dice.between(1, 1 << 30), broker.shard()::nanoTime),
                        new BatchReception(
                                peers, partitions::partition, broker.buffers(), Drivers.MAX_BATCH));
        this.routes =
                new TransactionRoutes(
                        broker.node(),
                        broker.metadata()::view,
                        partitions,
                        couriers.outgoing(),
                        peers);
        this.messages =
                new PeerSabotage(broker.bug(), broker.store(), broker.metadata()::isNamedLeader);
    }

    void keepTicking() {
        broker.life()
                .after(
                        COURIER_TICK_MS,
                        () -> {
                            couriers.outgoing().tick();
                            keepTicking();
                        });
    }

    BatchCourier courier() {
        return couriers.outgoing();
    }

    TransactionRoutes routes() {
        return routes;
    }

    void newTerm(ReplicaLog log) {
        messages.newTerm(log);
    }

    void received(NodeId from, long group, PeerMessage message, byte @Nullable [] bytes) {
        ReplicaLog log = partitions.log(group);
        PeerMessage heardMessage =
                log == null ? message : messages.received(from, message, log, this::answer);
        Payload payload =
                bytes == null ? null : broker.buffers().own(ByteBuffer.wrap(bytes.clone()));
        try {
            broker.director().queues().received(from, group, heardMessage, payload);
        } catch (MalformedMessageException e) {
            throw new IllegalStateException(e);
        }
    }

    private void answer(NodeId to, PeerMessage message) {
        // The group of the message is unknown here, so every group in that term answers. That is
        // enough for the planted bug.
        partitions.logs().stream()
                .filter(log -> log.term() == message.term())
                .forEach(log -> peers.send(to, log.group(), message, List.of()));
        peers.flush();
    }

    void received(NodeId from, NodeMessage message) {
        if (message.hasBatchPart()) {
            couriers.received(from, message.getBatchPart());
        } else if (message.hasBatchAnswer()) {
            couriers.received(from, message.getBatchAnswer());
        } else if (message.hasTransaction()) {
            routes.received(message.getTransaction());
        }
    }

    void confirmed(NodeId from, long group, long copy, int parts) {
        ReplicaLog log = partitions.log(group);
        if (log != null) {
            broker.shard().execute(() -> log.confirmed(from, copy, parts));
        }
    }

    void peerChanged(NodeId peer, boolean up) {
        if (!up) {
            couriers.down(peer);
        }
        broker.director().queues().peerChanged(peer, up);
    }
}
