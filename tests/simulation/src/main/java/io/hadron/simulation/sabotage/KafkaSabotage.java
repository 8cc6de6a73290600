package io.hadron.simulation.sabotage;

import io.hadron.control.node.TransactionRoutes;
import io.hadron.control.stream.StreamController;
import io.hadron.core.transaction.kafka.KafkaRequest;
import io.hadron.core.transaction.kafka.ProducerRow;
import io.hadron.proto.wire.peer.KafkaJoin;
import io.hadron.proto.wire.peer.KafkaTxItems;
import io.hadron.proto.wire.peer.TransactionMessage;
import io.hadron.simulation.world.CrashPoint;
import io.hadron.simulation.world.Life;

/**
 * Passes the crash points of Kafka's transactions, repeats some messages late, and plants the bugs.
 */
public final class KafkaSabotage {
    private static final int ECHO_EVERY = 3;
    private static final int LONGEST_ECHO_MS = 300;

    private final TransactionRoutes routes;
    private final PlantedBug bug;
    private final Life life;
    private long sent;

    KafkaSabotage(TransactionRoutes routes, PlantedBug bug, Life life) {
        this.routes = routes;
        this.bug = bug;
        this.life = life;
    }

    void send(TransactionMessage original) {
        KafkaTxItems items = original.getKafka();
        pass(items.getJoinsCount(), CrashPoint.BEFORE_STATEMENT);
        pass(items.getJoinedCount(), CrashPoint.STATEMENT_HELD);
        pass(items.getEndsCount(), CrashPoint.BEFORE_DECISION);
        pass(items.getEndedCount(), CrashPoint.BEFORE_DONE);
        pass(items.getHeldCount(), CrashPoint.BEFORE_QUESTION);
        TransactionMessage message = tampered(original.toBuilder());
        routes.send(message);
        // The network alone rarely delays a message into the producer's next transaction.
        if (++sent % ECHO_EVERY == 0) {
            life.after(sent * 37 % LONGEST_ECHO_MS, () -> routes.send(message));
        }
    }

    private void pass(int items, CrashPoint point) {
        if (items > 0) {
            life.pass(point);
        }
    }

    private TransactionMessage tampered(TransactionMessage.Builder message) {
        KafkaTxItems.Builder items = message.getKafkaBuilder();
        switch (bug) {
            case KAFKA_JOIN_NOT_AWAITED ->
                    items.getJoinsList().forEach(join -> grant(message.getFrom(), join));
            case KAFKA_LATE_JOIN_COUNTS ->
                    items.getJoinedBuilderList()
                            .forEach(joined -> joined.setNumber(2 * joined.getNumber()));
            case KAFKA_LAST_MARKER_FORGOTTEN -> {
                StreamController sender = routes.partitions().partition(message.getFrom());
                if (sender != null) {
                    sender.transactions().lastMarkers().expire(Long.MAX_VALUE, true, _ -> false);
                }
            }
            case KAFKA_NOBODY_REPORTS -> items.clearHeld();
            default -> {}
        }
        return message.build();
    }

    private void grant(long partition, KafkaJoin join) {
        TransactionMessage.Builder answer = TransactionMessage.newBuilder().setTo(partition);
        answer.getKafkaBuilder()
                .addJoinedBuilder()
                .setJoin(join)
                .setNumber(join.getLast().getNumber() + 1);
        life.after(0, () -> routes.send(answer.build()));
    }

    /** Returns the request that reaches the controller. */
    public static KafkaRequest atDoor(
            PlantedBug bug, KafkaRequest request, StreamController controller) {
        if (bug == PlantedBug.KAFKA_EPOCH_NOT_CHECKED && request instanceof KafkaRequest.End end) {
            for (ProducerRow row : controller.transactions().kafkaRows().rows()) {
                if (row.producer().id() == end.producer().id()) {
                    return new KafkaRequest.End(
                            end.transactionalId(), row.producer(), end.commit(), end.raisesEpoch());
                }
            }
        }
        return request;
    }
}
