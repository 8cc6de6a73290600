package io.hadron.simulation.sabotage;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.consumer.GroupOperations;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.node.TransactionRoutes;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.ProduceAnswer;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.StreamController;
import io.hadron.control.stream.TransactionPost;
import io.hadron.control.transaction.TransactionController;
import io.hadron.control.transaction.TransactionDesk;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.consumer.model.ConsumerInput;
import io.hadron.core.consumer.model.OffsetRanges;
import io.hadron.core.model.Ending;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.TxInfo;
import io.hadron.proto.wire.peer.TransactionMessage;
import io.hadron.proto.wire.peer.TxDecision;
import io.hadron.simulation.world.CrashPoint;
import io.hadron.simulation.world.Life;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * Passes the crash points of transactions, and plants their bugs between the drivers and the post.
 */
public final class TransactionSabotage implements TransactionPost {
    private static final int TICK_MS = 20;
    private static final int LEASE_MS = 100;
    private static final List<Long> ALL_OFFSETS = LongStream.range(0, 2_000).boxed().toList();

    private final TransactionRoutes routes;
    private final PlantedBug bug;
    private final Life life;
    private final KafkaSabotage kafka;
    private final Map<Long, Long> ledTerms = new HashMap<>();

    public TransactionSabotage(TransactionRoutes routes, PlantedBug bug, Life life) {
        this.routes = routes;
        this.bug = bug;
        this.life = life;
        this.kafka = new KafkaSabotage(routes, bug, life);
        if (bug.needsTransactions()) {
            life.after(TICK_MS, this::tick);
        }
    }

    @Override
    public MetadataView metadata() {
        return routes.metadata();
    }

    @Override
    public void publish(long group, ProduceCall call) {
        life.pass(CrashPoint.BEFORE_STATEMENT);
        ProduceAnswer answer =
                new IntentWatch(call.answer(), bug == PlantedBug.HELD_BEFORE_COMMITTED, life);
        routes.publish(
                group,
                new ProduceCall(
                        call.batch(),
                        call.payload(),
                        call.acks(),
                        call.timeoutMs(),
                        answer,
                        call.release()));
    }

    private record IntentWatch(ProduceAnswer answer, boolean hasty, Life life)
            implements ProduceAnswer {
        @Override
        public boolean wantsOffset() {
            return hasty || answer.wantsOffset();
        }

        @Override
        public boolean sharesStore() {
            return answer.sharesStore();
        }

        @Override
        public void admitted(long baseOffset) {
            if (hasty) {
                life.after(0, () -> acked(baseOffset, 0, false));
            } else {
                answer.admitted(baseOffset);
            }
        }

        @Override
        public void acked(long baseOffset, long term, boolean duplicate) {
            life.pass(CrashPoint.STATEMENT_HELD);
            answer.acked(baseOffset, term, duplicate);
        }

        @Override
        public void failed(Failure failure) {
            answer.failed(failure);
        }
    }

    @Override
    public void send(TransactionMessage message) {
        if (message.hasKafka()) {
            kafka.send(message);
            return;
        }
        pass(message.getLocksCount(), CrashPoint.BEFORE_STATEMENT);
        pass(message.getLockAnswersCount(), CrashPoint.STATEMENT_HELD);
        pass(message.getDecisionsCount(), CrashPoint.BEFORE_DECISION);
        pass(message.getDoneCount(), CrashPoint.BEFORE_DONE);
        pass(message.getAskedCount(), CrashPoint.BEFORE_QUESTION);
        routes.send(bug.needsTransactions() ? tampered(message.toBuilder()) : message);
    }

    private void pass(int items, CrashPoint point) {
        if (items > 0) {
            life.pass(point);
        }
    }

    private TransactionMessage tampered(TransactionMessage.Builder message) {
        long to = message.getTo();
        long from = message.getFrom();
        List<TxDecision.Builder> commits =
                message.getDecisionsBuilderList().stream()
                        .filter(decision -> decision.getEnding() == Ending.COMMITTED.code())
                        .toList();
        switch (bug) {
            case DECISION_NAMES_NOTHING ->
                    commits.forEach(commit -> commit.addAllBaseOffsets(ALL_OFFSETS));
            case DONE_BEFORE_DURABLE ->
                    later(
                            0,
                            TransactionMessage.newBuilder()
                                    .setTo(from)
                                    .setFrom(to)
                                    .addAllDone(
                                            commits.stream()
                                                    .map(TxDecision.Builder::getId)
                                                    .toList()));
            case LEASE_ENDS_LOCK ->
                    message.getLocksList().forEach(lock -> later(LEASE_MS, drop(to, lock.getId())));
            case NOBODY_ASKS -> message.clearAsked();
            case DEPOSED_LEADER_GUESSES -> {
                TransactionController replica = routes.partitions().transactions(to);
                if (replica != null && replica.desk() == null) {
                    message.getAskedList().forEach(id -> later(0, drop(from, id)));
                }
            }
            default -> {}
        }
        return message.build();
    }

    private static TransactionMessage.Builder drop(long participant, long id) {
        return TransactionMessage.newBuilder()
                .setTo(participant)
                .addDecisions(TxDecision.newBuilder().setId(id).setEnding(Ending.LOST.code()));
    }

    private void later(int delayMs, TransactionMessage.Builder message) {
        life.after(delayMs, () -> routes.send(message.build()));
    }

    private void tick() {
        life.after(TICK_MS, this::tick);
        for (StreamController partition : routes.partitions().all()) {
            partition
                    .shard()
                    .execute(() -> {
                        if (partition.isServing()) {
                            meddle(partition);
                        }
                    });
        }
    }

    private void meddle(StreamController partition) {
        long group = partition.log().group();
        if (bug == PlantedBug.RETENTION_PASSES_INTENT && !partition.intents().open().isEmpty()) {
            partition.log().trim(partition.log().committedEnd());
        }
        TransactionController controller = routes.partitions().transactions(group);
        TransactionDesk desk = controller == null ? null : controller.desk();
        if (bug == PlantedBug.ROLLBACK_WHILE_DECIDING && desk != null) {
            for (TxInfo info : desk.list().getTransactionsList()) {
                if (info.getState() == TxInfo.State.DECIDING) {
                    metadata()
                            .controlGroups()
                            .forEach(each -> later(0, drop(each.id().value(), info.getId())));
                }
            }
        }
        ConsumerController consumers = routes.partitions().consumersOf(group);
        if (consumers != null && consumers.isLeading() && losesParked(consumers.log())) {
            GroupOperations.change(
                    consumers,
                    new ConsumerInput.RecordsDecided(OffsetRanges.of(0, Long.MAX_VALUE), false),
                    Reply.of(_ -> {}, _ -> {}));
        }
    }

    private boolean losesParked(ReplicaLog log) {
        Long before = ledTerms.put(log.group(), log.term());
        return switch (bug) {
            case OPEN_IS_NO_RECORD -> true;
            case PARKING_LOST_WITH_TERM -> before == null || before != log.term();
            case PARKING_LOST_IN_SNAPSHOT -> before == null && log.lowMark() > 0;
            default -> false;
        };
    }
}
