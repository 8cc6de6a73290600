package io.hadron.simulation.tier;

import io.hadron.control.consumer.ChannelTable;
import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.consumer.Settlements;
import io.hadron.control.session.Reply;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.stream.StreamController;
import io.hadron.core.consumer.model.GroupStatus;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.OpenTransactions;
import io.hadron.core.model.QualifiedName;
import io.hadron.history.Rule;
import io.hadron.proto.batch.Origins;
import io.hadron.proto.wire.DeliveredRange;
import io.hadron.proto.wire.Delivery;
import io.hadron.proto.wire.SettleRequest;
import io.hadron.proto.wire.Settlement;
import io.hadron.proto.wire.Verdict;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.cluster.RunScene;
import io.hadron.simulation.controller.TierPlan;
import io.hadron.simulation.sabotage.TierSabotage;
import io.hadron.simulation.world.TierSituation;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A consumer group that starts at the first record, with its only member. */
final class TierGroup extends TierClient {
    private static final int CREDIT = 16;

    final QualifiedName name;
    private final ObjectId id;
    private final NavigableSet<Long> acked = new TreeSet<>();
    private long checkedEnd;

    /** The offset below which records could be deleted at the group's first delivery. */
    private long allowedAtStart = Long.MAX_VALUE;

    TierGroup(RunScene scene, TierChecker checker, String simpleName) {
        super(scene, checker);
        this.name = TierPlan.STREAM.sibling(new ObjectName(simpleName));
        scene.apply(TierPlan.group(name, scene.dice.pick(List.of(OpenTransactions.values()))));
        this.id = Objects.requireNonNull(scene.controller().state().group(name)).id();
    }

    @Override
    void open(Session session, StreamController partition) {
        ConsumerController consumers = session.broker.partitions().consumersOf(checker.partition);
        if (consumers != null && consumers.isLeading()) {
            TierSabotage.joining(scene.bug, consumers, id);
            new Member(session, consumers).join();
        } else {
            session.over = true;
        }
    }

    private final class Member {
        private final Session session;
        private final ConsumerController consumers;
        private final Map<Long, SimRecords.Fetched> received = new HashMap<>();
        private long number;

        Member(Session session, ConsumerController consumers) {
            this.session = session;
            this.consumers = consumers;
        }

        void join() {
            number =
                    consumers
                            .channels()
                            .open(
                                    session.feed(
                                            this::pushed,
                                            failure ->
                                                    checker.failed(consumers.partition(), failure)),
                                    id,
                                    new ChannelTable.Joining("member", CREDIT, true, false));
            session.close = () -> consumers.channels().close(number, true);
        }

        private void pushed(Delivery push, List<ByteBuffer> batches) {
            if (allowedAtStart == Long.MAX_VALUE) {
                allowedAtStart = checker.allowed();
            }
            batches.forEach(batch ->
                    codec.decode(batch).forEach(record -> received.put(record.offset(), record)));
            Origins origins = Origins.decode(push.getOrigins().asReadOnlyByteBuffer());
            // The delay lets the messages leave the disk before their next delivery.
            boolean nacks = scene.isFaulty() && scene.dice.chance(0.15);
            Settlement.Builder settlement =
                    Settlement.newBuilder()
                            .setTerm(push.getTerm())
                            .setEpoch(push.getEpoch())
                            .setDelivery(push.getDelivery())
                            .setVerdict(nacks ? Verdict.NACK : Verdict.ACK)
                            .setDelayMs(nacks ? scene.dice.between(1, 1_500) : 0);
            for (DeliveredRange range : push.getRangesList()) {

                for (long at = range.getFirst(); at < range.getFirst() + range.getCount(); at++) {
                    checker.log.shown(
                            name.toString(),
                            Objects.requireNonNull(received.get(at)),
                            origins.at(at));
                    if (!nacks) {
                        acked.add(at);
                    }
                }
                if (range.getFirst() < consumers.partition().log().lowMark()) {
                    scene.reached(TierSituation.GROUP_SERVED_FROM_TIER);
                }
            }
            if (push.getRangesCount() > 0) {
                session.later(() -> settle(settlement.build()));
            }
        }

        private void settle(Settlement settlement) {
            new Settlements(consumers, TrafficObserver.NONE)
                    .settle(
                            number,
                            SettleRequest.newBuilder().addSettlements(settlement).build(),
                            Reply.of(_ -> {}, _ -> {}));
        }
    }

    GroupStatus.@Nullable Progress progress() {
        Broker leader = checker.group() == null ? null : scene.cluster.leader(checker.partition);
        ConsumerController consumers =
                leader == null ? null : leader.partitions().consumersOf(checker.partition);
        GroupStatus status =
                consumers == null || !consumers.isLeading() ? null : consumers.machine().status(id);
        return status == null ? null : status.progress();
    }

    /** Checks that each finished message was acked, trimmed, or old before the group began. */
    void check() {
        GroupStatus.Progress progress = progress();
        if (progress == null || progress.oldestOutstanding() <= checkedEnd) {
            return;
        }
        for (TrueLog.Written each :
                checker.log.between(
                        Math.max(checkedEnd, checker.deletedBelow(allowedAtStart)),
                        progress.oldestOutstanding())) {
            if (!acked.contains(each.record().offset())) {
                checker.log.omitted(name.toString(), each.record().offset(), Rule.TS3_NO_SKIP);
            }
        }
        checkedEnd = progress.oldestOutstanding();
    }

    /** Forgets the offsets that a forced recovery may give to new records. */
    void lost(long from) {
        acked.tailSet(from).clear();
        checkedEnd = Math.min(checkedEnd, from);
        allowedAtStart = Long.MAX_VALUE;
    }

    boolean isDone() {
        GroupStatus.Progress progress = progress();
        return progress != null
                && progress.lag() == 0
                && progress.outstanding() == 0
                && checkedEnd >= checker.log.end();
    }
}
