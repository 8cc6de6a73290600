package io.hadron.server.cluster;

import io.hadron.control.courier.Couriers;
import io.hadron.control.session.Payload;
import io.hadron.core.cluster.failure.JudgeInput.Link;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.PeerMessage;
import io.hadron.proto.frame.FrameException;
import io.hadron.proto.wire.peer.ClockReading;
import io.hadron.proto.wire.peer.NodeMessage;
import io.hadron.proto.wire.peer.StateParts;
import io.hadron.proto.wire.peer.SystemFlush;
import io.hadron.server.peer.PeerEvents;
import io.hadron.server.topic.TopicRouter;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the messages of other nodes, and the changes of their connections, to the parts of this
 * node. Any thread.
 */
final class PeerDispatch implements PeerEvents {
    private static final Logger LOG = LoggerFactory.getLogger(PeerDispatch.class);

    private final GroupTraffic groups;
    private final Couriers couriers;
    private final TopicRouter topics;
    private final NodeClock clock;
    private final Supplier<@Nullable MemberParts> parts;
    volatile BiConsumer<NodeId, SystemFlush> flushes = (_, _) -> {};
    volatile Consumer<Map<Long, Long>> sizes = _ -> {};

    PeerDispatch(
            GroupTraffic groups,
            Couriers couriers,
            TopicRouter topics,
            NodeClock clock,
            Supplier<@Nullable MemberParts> parts) {
        this.groups = groups;
        this.couriers = couriers;
        this.topics = topics;
        this.clock = clock;
        this.parts = parts;
    }

    @Override
    public void up(NodeId node, long session) {
        tellTime(node); // first, so that a starting node has the time before it serves
        groups.peerChanged(node, true);
        topics.peerChanged(node, true);
        MemberParts known = parts.get();
        if (known != null) {
            known.stopped().up(node);
            known.reports().up(node);
        }
        see(node, session, Link.UP);
    }

    @Override
    public void down(NodeId node) {
        groups.peerChanged(node, false);
        clock.lost(node);
        couriers.down(node);
        topics.peerChanged(node, false);
        MemberParts known = parts.get();
        if (known != null) {
            known.stopped().down(node);
            known.reports().down(node);
            known.calls().down(node);
        }
    }

    @Override
    public void lost(NodeId node, long session, boolean processGone) {
        see(node, session, processGone ? Link.GONE : Link.LOST);
        MemberParts known = parts.get();
        if (processGone && known != null) {
            known.controller().processGone(node);
        }
    }

    @Override
    public void received(NodeId from, long group, PeerMessage message, @Nullable Payload bytes)
            throws FrameException {
        groups.received(from, group, message, bytes);
    }

    @Override
    public void received(NodeId from, NodeMessage message) {
        MemberParts known = parts.get();
        if (known == null) {
            return;
        }
        switch (message.getMessageCase()) {
            case FAILURE_REPORT -> known.watch().told(from, message.getFailureReport());
            case LOG_SURVEY_REQUEST -> known.survey().asked(from, message.getLogSurveyRequest());
            case LOG_SURVEY_ANSWER -> known.survey().answered(message.getLogSurveyAnswer());
            case STOPPED_GROUPS -> known.stopped().heard(from, message.getStoppedGroups());
            case STATE_SIZES -> known.reports().sizes().heard(from, message.getStateSizes());
            case DISK_REPORT -> known.reports().disks().heard(from, message.getDiskReport());
            case PARTITION_SIZES -> sizes.accept(message.getPartitionSizes().getBytesMap());
            case LOST_CONTROLLER ->
                    known.reports().contact().heard(from, message.getLostController());
            case CLOCK_READING -> clock.heard(from, message.getClockReading());
            case STATE_PARTS -> {
                StateParts here = message.getStateParts();
                groups.confirmed(from, here.getGroup(), here.getCopy(), here.getParts());
            }
            case TRANSACTION -> groups.received(message.getTransaction());
            case TOPIC -> topics.received(from, message.getTopic());
            case BATCH_PART -> couriers.received(from, message.getBatchPart());
            case BATCH_ANSWER -> couriers.received(from, message.getBatchAnswer());
            case SYSTEM_FLUSH -> flushes.accept(from, message.getSystemFlush());
            case CALL ->
                    known.calls()
                            .called(
                                    from,
                                    message.getCall(),
                                    back -> known.network().send(from, back));
            case ANSWER -> known.calls().answered(from, message.getAnswer());
            case MESSAGE_NOT_SET ->
                    LOG.debug("node {} sends a message that only newer versions know", from);
        }
    }

    /** Sends the time of this node to another node, which compares the clocks. */
    void tellTime(NodeId node) {
        MemberParts known = parts.get();
        if (known != null) {
            ClockReading reading = clock.reading();
            known.network().send(node, NodeMessage.newBuilder().setClockReading(reading).build());
        }
    }

    private void see(NodeId node, long session, Link link) {
        MemberParts known = parts.get();
        if (known != null) {
            known.watch().sees(node, session, link);
        }
    }
}
