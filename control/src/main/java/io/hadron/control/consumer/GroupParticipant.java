package io.hadron.control.consumer;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.session.Failures;
import io.hadron.control.stream.Inquiry;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.control.stream.TransactionOutbox;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.ConsumerOutcome;
import io.hadron.core.consumer.model.DeliveryToken;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.consumer.model.SettleItemResult;
import io.hadron.core.machine.InvariantViolation;
import io.hadron.core.model.Ending;
import io.hadron.core.model.ObjectId;
import io.hadron.core.partition.Intent;
import io.hadron.core.partition.IntentTable;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.Settlement;
import io.hadron.proto.wire.peer.TransactionMessage;
import io.hadron.proto.wire.peer.TxDecision;
import io.hadron.proto.wire.peer.TxLock;
import io.hadron.proto.wire.peer.TxLockAnswer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The leader of a consumer controller as a participant of transactions: it locks messages, and
 * releases parked ones.
 */
final class GroupParticipant {
    private final ReplicaLog log;
    private final LeadingMachine leader;
    private final ReadablePartition partition;
    private final TransactionOutbox outbox;
    private final Inquiry inquiry;

    GroupParticipant(ReplicaLog log, LeadingMachine leader, ReadablePartition partition) {
        this.log = log;
        this.leader = leader;
        this.partition = partition;
        this.outbox = new TransactionOutbox(log.group(), partition.shard(), partition.post());
        this.inquiry = new Inquiry(partition.shard(), outbox, this::lockers);
    }

    private Set<Long> lockers() {
        Set<Long> all = new LinkedHashSet<>();
        if (leader.isLeading()) {
            leader.machine().groups().forEach(group -> all.addAll(leader.machine().lockers(group)));
        }
        return all;
    }

    /**
     * Catches up with the decisions that the partition has seen while this replica did not lead.
     */
    void resume() {
        if (!lockers().isEmpty()) {
            inquiry.start();
        }
        IntentTable intents = partition.intents();
        for (ObjectId group : leader.machine().groups()) {
            OffsetRanges parked = leader.machine().parked(group);
            OffsetRanges.Builder visible = OffsetRanges.builder();
            OffsetRanges.Builder dropped = OffsetRanges.builder();
            for (int i = 0; i < parked.size(); i++) {
                for (long offset = parked.from(i); offset < parked.to(i); offset++) {
                    if (intents.undecidedAt(offset) == null) {
                        (intents.isDropped(offset) ? dropped : visible).add(offset);
                    }
                }
            }
            decided(visible.build(), true);
            decided(dropped.build(), false);
        }
    }

    void decided(Intent intent) {
        decided(
                OffsetRanges.of(intent.from(), intent.to()),
                !partition.intents().isDropped(intent.from()));
    }

    private void decided(OffsetRanges ranges, boolean visible) {
        if (leader.isLeading() && !ranges.isEmpty()) {
            leader.step(new ConsumerInput.RecordsDecided(ranges, visible));
        }
    }

    void received(TransactionMessage message) {
        message.getLocksList().forEach(lock -> lock(new LockReply(message.getFrom(), lock)));
        for (TxDecision decision : message.getDecisionsList()) {
            Ending ending = Ending.of(decision.getEnding());
            if (ending != null) {
                leader.step(
                        new ConsumerInput.EndLocks(decision.getId(), ending, decision.getShared()));
            }
        }
    }

    private void lock(LockReply reply) {
        ConsumerInput input;
        try {
            Settlement messages = Settlement.parseFrom(reply.lock.getMessages());
            input =
                    new ConsumerInput.LockMessages(
                            new ObjectId(reply.lock.getConsumerGroup()),
                            reply.lock.getId(),
                            new DeliveryToken(
                                    messages.getTerm(),
                                    messages.getEpoch(),
                                    messages.getDelivery()),
                            Settlements.ranges(messages));
        } catch (InvalidProtocolBufferException
                | InvariantViolation
                | IllegalArgumentException
                | ArithmeticException e) {
            reply.lost(
                    Failures.of(
                            ErrorCode.INVALID_REQUEST, "ack in a transaction: " + e.getMessage()));
            return;
        }
        leader.step(input, reply);
        inquiry.start();
    }

    void applied(long transaction) {
        outbox.toController(transaction, message -> message.addDone(transaction));
    }

    int overdue() {
        return inquiry.overdue();
    }

    private final class LockReply implements ConsumerReply {
        private final long controller;
        private final TxLock lock;
        private boolean answered;

        private LockReply(long controller, TxLock lock) {
            this.controller = controller;
            this.lock = lock;
        }

        @Override
        public void decided(List<SettleItemResult> results) {
            if (log.isAlone() && lock.getSoleNode() == log.node().value()) {
                partition
                        .shard()
                        .whenQueued(() -> {
                            if (leader.isLeading()) {
                                settled(results);
                            }
                        });
            }
        }

        @Override
        public void settled(List<SettleItemResult> results) {
            SettleItemResult result = results.getFirst();
            if (result.locked()) {
                lost(
                        Failures.of(
                                ErrorCode.MESSAGE_LOCKED,
                                "another transaction has locked a message of "
                                        + partition.place()));
            } else if (result.isStale()) {
                lost(
                        Failures.of(
                                ErrorCode.STALE_DELIVERY,
                                "the consumer no longer holds "
                                        + partition.place()
                                        + "/"
                                        + result.stale().first()));
            } else {
                answer(ByteString.EMPTY);
            }
        }

        @Override
        public void outcome(ConsumerOutcome outcome) {
            lost(Objects.requireNonNull(ChannelTable.refusal(outcome)));
        }

        @Override
        public void lost(Failure failure) {
            answer(failure.toByteString());
        }

        private void answer(ByteString failure) {
            if (answered) {
                return;
            }
            answered = true;
            outbox.to(controller, failure.size())
                    .addLockAnswers(
                            TxLockAnswer.newBuilder()
                                    .setId(lock.getId())
                                    .setStatement(lock.getStatement())
                                    .setFailure(failure));
        }
    }
}
