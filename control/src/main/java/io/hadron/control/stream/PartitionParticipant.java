package io.hadron.control.stream;

import io.hadron.core.model.Ending;
import io.hadron.core.partition.Intent;
import io.hadron.core.partition.Marker;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.wire.peer.TransactionMessage;
import io.hadron.proto.wire.peer.TxDecision;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The leader of a partition as a participant of transactions, during one term: it turns decisions
 * into markers.
 */
final class PartitionParticipant {
    /** Markers wait this long, so that they share a write and delay no later transaction. */
    private static final long MARKER_DELAY_MS = 40;

    private static final int INTENTS_PER_MARKER = 65_536;

    /**
     * Groups pass an undecided intent after one to two of these periods. Most transactions end
     * sooner, so their records keep their order and are never parked.
     */
    private static final long GRACE_MS = 10;

    /** Retention ends only transactions that have been open for this long. */
    private static final long RETENTION_PATIENCE_MS = 5_000;

    private record Confirmation(long controller, long transaction) {}

    private final StreamController partition;
    private final StreamClock clock;
    private final TransactionOutbox outbox;
    private final Inquiry inquiry;
    private final KafkaParticipant kafka;

    /** For the next marker: whether the intent at a base offset is kept. */
    private final Map<Long, Boolean> verdicts = new LinkedHashMap<>();

    private final Set<Confirmation> confirmations = new LinkedHashSet<>();
    private boolean markerQueued;
    private boolean graceRuns;
    private long passableEnd;
    private boolean stopped;

    PartitionParticipant(StreamController partition, StreamServices services) {
        this.partition = partition;
        this.clock = services.clock();
        this.outbox =
                new TransactionOutbox(partition.log().group(), partition.shard(), services.post());
        this.inquiry = new Inquiry(partition.shard(), outbox, this::nativeTransactions);
        this.kafka = new KafkaParticipant(partition, services);
    }

    /** The native machine would answer a question about one of Kafka's producers with "drop". */
    private List<Long> nativeTransactions() {
        return stopped
                ? List.of()
                : partition.intents().transactions().stream()
                        .filter(id -> !TransactionIds.isKafka(id))
                        .toList();
    }

    KafkaParticipant kafka() {
        return kafka;
    }

    /** Takes over the open intents of earlier terms. */
    void resume() {
        watch();
        if (partition.intents().transactions().stream().anyMatch(TransactionIds::isKafka)) {
            kafka.reports().start();
        }
    }

    /** Registers an intent that this leader has appended. */
    void appended(Intent intent) {
        partition.intents().appended(intent);
        watch();
        if (TransactionIds.isKafka(intent.transaction())) {
            kafka.reports().start();
        }
    }

    private void watch() {
        inquiry.start();
        if (!graceRuns) {
            graceRuns = true;
            long end = partition.log().endOffset();
            partition.shard().schedule(GRACE_MS, () -> graceOver(end));
        }
    }

    private void graceOver(long end) {
        graceRuns = false;
        if (stopped) {
            return;
        }
        if (partition.intents().decidedEnd(passableEnd) < end) {
            partition.watchers().wake();
        }
        passableEnd = end;
        if (partition.intents().undecidedFrom(end) != null) {
            watch();
        }
    }

    /** Groups may pass undecided intents below this offset. */
    long passableEnd() {
        return passableEnd;
    }

    void received(TransactionMessage message) {
        PartitionTier tier = partition.tier();
        if (tier != null && tier.hasLostOutcomes()) {
            // A new marker would hide the loss from the next leader. Decisions are repeated.
            return;
        }
        if (message.hasKafka()) {
            kafka.received(message.getFrom(), message.getKafka());
            return;
        }
        for (TxDecision decision : message.getDecisionsList()) {
            Set<Long> named = new HashSet<>(decision.getBaseOffsetsList());
            for (Intent intent : partition.intents().openOf(decision.getId())) {
                boolean kept = named.contains(intent.from());
                verdicts.putIfAbsent(intent.from(), kept);
                if (kept && partition.intents().show(intent)) {
                    partition.decided(intent);
                }
            }
            if (decision.getEnding() == Ending.COMMITTED.code()) {
                confirmations.add(new Confirmation(message.getFrom(), decision.getId()));
            }
            if (verdicts.size() >= INTENTS_PER_MARKER) {
                mark();
            }
        }
        if (!markerQueued) {
            markerQueued = true;
            partition.shard().schedule(MARKER_DELAY_MS, this::mark);
        }
    }

    /**
     * A confirmation needs a marker even without intents: a deposed leader may lack them, and
     * cannot commit it.
     */
    private void mark() {
        markerQueued = false;
        if (stopped || (verdicts.isEmpty() && confirmations.isEmpty())) {
            return;
        }
        List<Long> kept = new ArrayList<>();
        List<Long> dropped = new ArrayList<>();
        verdicts.forEach((offset, keep) -> (keep ? kept : dropped).add(offset));
        List<Confirmation> due = List.copyOf(confirmations);
        verdicts.clear();
        confirmations.clear();
        Runnable confirm =
                () ->
                        due.forEach(each ->
                                outbox.to(each.controller(), 0).addDone(each.transaction()));
        if (MirrorWrites.refusal(partition) != null) {
            confirm.run(); // a mirror has no intent, and no offset for a marker
        } else {
            partition.transactions().append(new Marker(kept, dropped), clock.wallMs(), confirm);
        }
    }

    /**
     * Asks for the end of the native transactions that keep retention from reaching this offset.
     */
    void obstructed(long wantedLowMark) {
        partition.intents().open().headMap(wantedLowMark).values().stream()
                .map(Intent::transaction)
                .distinct()
                .filter(id -> inquiry.ageMs(id) >= RETENTION_PATIENCE_MS)
                .forEach(id -> outbox.toController(id, message -> message.addObstructing(id)));
    }

    int overdue() {
        return inquiry.overdue() + kafka.reports().overdue();
    }

    void stop() {
        stopped = true;
        kafka.stop();
    }
}
