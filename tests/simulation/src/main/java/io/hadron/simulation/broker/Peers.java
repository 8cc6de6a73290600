package io.hadron.simulation.broker;

import io.hadron.control.courier.CourierPort;
import io.hadron.control.log.PeerPort;
import io.hadron.control.session.Payload;
import io.hadron.core.cluster.failure.JudgeInput.Link;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage;
import io.hadron.history.Observation;
import io.hadron.proto.wire.peer.NodeMessage;
import io.hadron.simulation.world.CrashPoint;
import io.hadron.simulation.world.Trace;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The connections of one process to other nodes. Each direction can fail separately. Messages of
 * control groups are sent when they are flushed; held ones only with another, or when they are
 * released.
 */
public final class Peers implements PeerPort, CourierPort {

    private record Peer(long session, long heardMs) {}

    /**
     * The state of a connection, as this process sees it.
     *
     * @param session the other process's session; 0 if none was ever seen
     */
    public record Sight(long session, Link link) {}

    /** How held acks have left. */
    public enum Held {
        ACKS_ACCOMPANIED,
        ACKS_RELEASED
    }

    private record Queued(NodeId to, long beat, Consumer<Broker> arrival) {}

    private static final int HEARTBEAT_MS = 100;
    private static final int LOST_AFTER_MS = 500;
    private static final int PATIENCE_MS = 800;

    private final Broker broker;
    private final TreeMap<NodeId, Peer> up = new TreeMap<>();
    private final TreeMap<NodeId, Sight> lost = new TreeMap<>();
    private final Set<NodeId> due = new TreeSet<>();
    private final Set<Held> reached = EnumSet.noneOf(Held.class);
    private long beats;
    private List<Queued> queued = new ArrayList<>();

    Peers(Broker broker) {
        this.broker = broker;
        broker.life().after(0, this::beat);
    }

    private void beat() {
        broker.life().after(HEARTBEAT_MS, this::beat);
        // Counted in beats, since the timers of a paused process are late.
        if (!queued.isEmpty() && queued.getFirst().beat < beats) {
            broker.audit()
                    .problem(
                            "P9: node " + broker.node() + " holds a message for a whole heartbeat");
        }
        beats++;
        long silentSince = broker.life().now() - LOST_AFTER_MS;
        for (NodeId node : broker.directory().nodes()) {
            if (!node.equals(broker.node())) {
                Peer peer = up.get(node);
                if (peer != null && peer.heardMs < silentSince) {
                    lost(node, Link.LOST);
                }
                deliver(node, receiver -> receiver.peers().heard(broker.node(), broker.session()));
            }
        }
    }

    /** Sends to the process that runs on the node at this moment. */
    private void deliver(NodeId to, Consumer<Broker> arrival) {
        Broker receiver = broker.directory().process(to);
        if (receiver != null) {
            broker.links()
                    .send(
                            broker.node(),
                            to,
                            () -> receiver.life().run(() -> arrival.accept(receiver)));
        }
    }

    @Override
    public void send(NodeId to, long group, PeerMessage message, List<Payload> batches) {
        noteHeld(to, Held.ACKS_ACCOMPANIED);
        hold(to, group, message, batches);
        due.add(to);
    }

    @Override
    public void release(NodeId to) {
        noteHeld(to, Held.ACKS_RELEASED);
        due.add(to);
        flush();
    }

    private void noteHeld(NodeId to, Held way) {
        if (!reached.contains(way)
                && !due.contains(to)
                && queued.stream().anyMatch(message -> message.to.equals(to))) {
            reached.add(way);
            broker.history().add(new Observation.Reached(way.name()));
        }
    }

    @Override
    public void hold(NodeId to, long group, PeerMessage message, List<Payload> batches) {
        broker.life()
                .pass(
                        message instanceof PeerMessage.StateOffer
                                ? CrashPoint.BEFORE_STATE_PART
                                : CrashPoint.BEFORE_PEER_MESSAGE);
        byte @Nullable [] bytes = batches.isEmpty() ? null : copy(batches);
        batches.forEach(Payload::release);
        if (isUp(to)) {
            Trace.print(
                    broker.life().now(),
                    broker.node(),
                    () -> "group " + group + " sends to " + to + " " + message);
            broker.audit().sent(broker.node(), group, message);
            queued.add(
                    new Queued(
                            to,
                            beats,
                            receiver ->
                                    receiver.inbox()
                                            .received(broker.node(), group, message, bytes)));
        }
    }

    private static byte[] copy(List<Payload> batches) {
        int size = batches.stream().mapToInt(Payload::size).sum();
        ByteBuffer all = ByteBuffer.allocate(size);
        batches.forEach(batch -> all.put(batch.bytes()));
        return all.array();
    }

    @Override
    public void flush() {
        List<Queued> all = queued;
        queued = new ArrayList<>();
        for (Queued message : all) {
            if (due.contains(message.to)) {
                deliver(message.to, message.arrival);
            } else {
                queued.add(message);
            }
        }
        due.clear();
    }

    @Override
    public void confirm(NodeId to, long group, long copy, int parts) {
        deliver(to, receiver -> receiver.inbox().confirmed(broker.node(), group, copy, parts));
    }

    @Override
    public void send(NodeId to, NodeMessage message) {
        deliver(to, receiver -> receiver.inbox().received(broker.node(), message));
    }

    @Override
    public long patienceMs() {
        return PATIENCE_MS;
    }

    private void heard(NodeId from, long session) {
        Peer peer = up.get(from);
        if (peer != null && session < peer.session) {
            return;
        }
        if (peer != null && session > peer.session) {
            lost(from, Link.GONE);
            peer = null;
        }
        up.put(from, new Peer(session, broker.life().now()));
        if (peer == null) {
            broker.inbox().peerChanged(from, true);
        }
    }

    /** The connection to a process broke because the process died. */
    public void broken(NodeId from, long session) {
        Peer peer = up.get(from);
        if (peer != null && peer.session == session) {
            lost(from, Link.GONE);
        }
    }

    private void lost(NodeId node, Link link) {
        Peer peer = up.remove(node);
        queued.removeIf(message -> message.to.equals(node));
        lost.put(node, new Sight(peer == null ? 0 : peer.session, link));
        broker.inbox().peerChanged(node, false);
    }

    @Override
    public boolean isUp(NodeId node) {
        return up.containsKey(node);
    }

    /** The state of the connection to a node, as this process sees it. */
    public Sight sight(NodeId node) {
        Peer peer = up.get(node);
        return peer != null
                ? new Sight(peer.session, Link.UP)
                : lost.getOrDefault(node, new Sight(0, Link.LOST));
    }
}
