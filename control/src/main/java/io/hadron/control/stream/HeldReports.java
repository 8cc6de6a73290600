package io.hadron.control.stream;

import io.hadron.core.cluster.planner.KafkaGroupStream;
import io.hadron.core.partition.Intent;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.wire.peer.KafkaHeld;
import java.util.HashMap;
import java.util.Map;

/**
 * Reports the open batches of Kafka's producers every second, since a new controller may not know
 * them. Such a transaction may rightly stay open for an hour, so it is overdue only if its
 * controller is silent. Lasts for one term.
 */
final class HeldReports {
    private static final int REPORT_MS = 1_000;
    private static final int REPORTS_PER_RECEIPT = 10;
    private static final int OVERDUE_REPORTS = 60;

    private final StreamController partition;
    private final TransactionOutbox outbox;

    /** The number of reports since the last receipt, by producer id. */
    private Map<Long, Integer> unanswered = new HashMap<>();

    private boolean ticking;
    private boolean stopped;
    private volatile int overdue;

    HeldReports(StreamController partition, TransactionOutbox outbox) {
        this.partition = partition;
        this.outbox = outbox;
    }

    /** Starts reporting, until the partition holds nothing. */
    void start() {
        if (!ticking) {
            ticking = true;
            long end = partition.log().endOffset();
            partition.shard().schedule(REPORT_MS, () -> tick(end));
        }
    }

    private void tick(long below) {
        ticking = false;
        if (stopped) {
            return;
        }
        Map<Long, Integer> counts = new HashMap<>();
        for (long id : partition.intents().transactions()) {
            Intent first = partition.intents().firstOf(id);
            if (first != null && TransactionIds.isKafka(id)) {
                start();
                if (first.from() < below) {
                    int count = unanswered.getOrDefault(id, 0) + 1;
                    counts.put(id, count);
                    report(first, count >= REPORTS_PER_RECEIPT);
                }
            }
        }
        unanswered = counts;
        overdue = (int) counts.values().stream().filter(count -> count > OVERDUE_REPORTS).count();
    }

    private void report(Intent first, boolean wantsReceipt) {
        long id = first.transaction();
        KafkaHeld.Builder held =
                KafkaHeld.newBuilder()
                        .setProducer(id)
                        .setEpoch(first.epoch())
                        .setFirstOffset(first.from())
                        .setWantsReceipt(wantsReceipt);
        if (!partition.place().name().equals(KafkaGroupStream.NAME)) {
            held.setRecords(partition.intents().openOf(id).stream().mapToLong(Intent::count).sum());
        }
        outbox.toController(id, message -> message.getKafkaBuilder().addHeld(held));
    }

    /** Takes a receipt of the producer's controller. */
    void received(long producerId) {
        unanswered.remove(producerId);
    }

    /** The number of transactions whose controller has been silent for a minute. Thread-safe. */
    int overdue() {
        return overdue;
    }

    void stop() {
        stopped = true;
    }
}
