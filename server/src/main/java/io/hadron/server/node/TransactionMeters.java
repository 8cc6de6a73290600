package io.hadron.server.node;

import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.node.Partitions;
import io.hadron.control.stream.StreamController;
import io.hadron.control.transaction.TransactionController;
import io.hadron.server.metrics.BrokerMetrics;
import java.util.concurrent.atomic.LongAdder;

/** The metrics of the transaction controllers and participants that this node leads. */
final class TransactionMeters {
    private final LongAdder committed = new LongAdder();
    private final LongAdder rolledBack = new LongAdder();

    TransactionMeters(BrokerMetrics metrics, Partitions partitions) {
        metrics.counter(
                "hadron.transactions.committed",
                "Transactions that were committed",
                committed::sum);
        metrics.counter(
                "hadron.transactions.rolled.back",
                "Transactions that were rolled back",
                rolledBack::sum);
        metrics.gauge(
                "hadron.transactions.open",
                "Transactions that are open",
                () ->
                        partitions.transactions().stream()
                                .mapToInt(TransactionController::openCount)
                                .sum());
        metrics.gauge(
                "hadron.transactions.oldest.seconds",
                "Age of the oldest open transaction",
                () ->
                        partitions.transactions().stream()
                                        .mapToLong(TransactionController::oldestMs)
                                        .max()
                                        .orElse(0)
                                / 1e3);
        metrics.gauge(
                "hadron.transactions.undecided.long",
                "Transactions that a partition or its groups have held for more than a minute",
                () -> overdue(partitions));
        metrics.gauge(
                "hadron.kafka.transactional.ids",
                "Transactional ids of Kafka's producers",
                () ->
                        partitions.transactions().stream()
                                .mapToInt(TransactionController::kafkaIds)
                                .sum());
    }

    private static long overdue(Partitions partitions) {
        long sum =
                partitions.transactions().stream()
                        .mapToInt(TransactionController::kafkaStuck)
                        .sum();
        for (StreamController partition : partitions.all()) {
            ConsumerController consumers = partitions.consumersOf(partition.log().group());
            sum += partition.visible().overdue() + (consumers == null ? 0 : consumers.overdue());
        }
        return sum;
    }

    void committed() {
        committed.increment();
    }

    void rolledBack() {
        rolledBack.increment();
    }
}
