package io.hadron.simulation.client;

import io.hadron.control.stream.TransactionClaim;
import io.hadron.core.model.ProducerEpoch;
import io.hadron.core.transaction.kafka.KafkaOutcome;
import io.hadron.core.transaction.kafka.KafkaRequest;
import io.hadron.core.transaction.kafka.PartitionSet;
import io.hadron.history.Rule;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.simulation.broker.KafkaDoor;
import io.hadron.simulation.broker.SimUpdate;
import io.hadron.simulation.client.KafkaChecker.Attempt;
import io.hadron.simulation.controller.KafkaSetup;
import io.hadron.simulation.world.Dice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One instance of a transactional producer of Kafka's protocol. It commits, aborts with batches
 * under way, pauses beyond its timeout, and vanishes. After it was fenced it stops.
 */
public final class SimKafkaProducer {
    private static final int SILENCE_MS = 300;

    /** Shorter than the time for which simulated partitions remember sequences. */
    private static final int DELIVERY_MS = 700;

    private final Surroundings around;
    private final Dice dice;
    private final KafkaSetup targets;
    private final KafkaChecker checker;
    private final String id;
    private final boolean versionTwo;
    private final Map<Long, Integer> sequences = new HashMap<>();

    /** The transaction that waits for acks. */
    private @Nullable Attempt writing;

    private int unacked;

    /** Whether a request of this epoch may still arrive, or a sequence is missing. */
    private boolean doubtful;

    private boolean behaves;
    private boolean stopped;
    private int commits;

    public SimKafkaProducer(
            Surroundings around, KafkaSetup targets, KafkaChecker checker, String id) {
        this.around = around;
        this.dice = around.dice();
        this.targets = targets;
        this.checker = checker;
        this.id = id;
        this.versionTwo = dice.chance(0.6);
        around.after(1, () -> init(null));
    }

    private void init(@Nullable ProducerEpoch known) {
        int timeoutMs = behaves ? 5_000 : dice.pick(List.of(300, 2_000, 5_000));
        ask(
                new KafkaRequest.Init(id, timeoutMs, known),
                outcome -> {
                    if (outcome instanceof KafkaOutcome.Granted granted) {
                        checker.initialized(granted.producer());
                        newEpoch(granted.producer());
                    } else {
                        stopped = true;
                    }
                });
    }

    private void newEpoch(ProducerEpoch producer) {
        sequences.clear();
        doubtful = false;
        begin(producer);
    }

    private void begin(ProducerEpoch producer) {
        stopped |= behaves && commits > 0;
        List<Long> partitions = new ArrayList<>();
        for (int i = dice.between(versionTwo && !behaves ? 0 : 1, 4); i > 0; i--) {
            partitions.add(dice.pick(targets.partitions()));
        }
        around.after(
                dice.between(0, 60),
                () -> add(checker.begin(producer), partitions, versionTwo ? partitions.size() : 0));
    }

    private void add(Attempt attempt, List<Long> partitions, int added) {
        if (added == partitions.size()) {
            write(attempt, partitions);
            return;
        }
        int upTo = dice.between(added + 1, partitions.size());
        ask(
                new KafkaRequest.Add(
                        id,
                        attempt.producer,
                        new PartitionSet(partitions.subList(added, upTo), Long.MAX_VALUE)),
                outcome -> {
                    if (outcome instanceof KafkaOutcome.Granted) {
                        add(attempt, partitions, upTo);
                    } else {
                        init(attempt.producer);
                    }
                });
    }

    private void write(Attempt attempt, List<Long> partitions) {
        writing = attempt;
        unacked = partitions.size();
        partitions.forEach(partition -> produce(attempt, partition));
        if (unacked == 0) {
            written(attempt);
        }
        around.after(misbehaves(0.15) ? dice.between(0, 10) : DELIVERY_MS, () -> giveUp(attempt));
    }

    private void produce(Attempt attempt, long partition) {
        List<SimUpdate> updates = new ArrayList<>();
        for (int i = dice.between(1, 2); i > 0; i--) {
            updates.add(checker.write(attempt, SimKeyWriter.drawKey(around), dice.chance(0.2)));
        }
        KafkaDoor.Batch batch = batch(attempt, partition, updates);
        this.<Long>retry(
                partition,
                () -> attempt.equals(writing),
                (door, answer) -> door.produce(batch, answer),
                offset -> {
                    if (offset < 0) {
                        giveUp(attempt);
                        return;
                    }
                    for (int i = 0; i < updates.size(); i++) {
                        checker.acked(updates.get(i), offset + i);
                    }
                    if (--unacked == 0) {
                        written(attempt);
                    }
                });
    }

    private KafkaDoor.Batch batch(Attempt attempt, long partition, List<SimUpdate> updates) {
        int sequence = sequences.merge(partition, updates.size(), Integer::sum) - updates.size();
        var stamp =
                new ProducerStamp(
                        attempt.producer.id(), (short) attempt.producer.epoch(), sequence);
        return new KafkaDoor.Batch(
                partition,
                new TransactionClaim(id, versionTwo),
                stamp,
                updates.stream().map(SimUpdate::text).toList());
    }

    /** Sends one more batch in the epoch of a transaction that all its partitions have ended. */
    private void straggle(ProducerEpoch ended) {
        Attempt late = checker.begin(ended);
        long partition = dice.pick(targets.partitions());
        KafkaDoor.Batch batch = batch(late, partition, List.of(checker.write(late, "late", false)));
        Consumer<@Nullable Long> answer =
                offset -> {
                    if (offset != null && offset >= 0) {
                        checker.broken(Rule.TG_FENCING, late + " has written after its marker");
                    }
                };
        around.after(
                dice.between(0, 100),
                () ->
                        around.callLeader(
                                partition, broker -> new KafkaDoor(broker).produce(batch, answer)));
    }

    private void giveUp(Attempt attempt) {
        if (attempt.equals(writing)) {
            writing = null;
            doubtful = true;
            end(attempt, false);
        }
    }

    private void written(Attempt attempt) {
        writing = null;
        stopped |= misbehaves(0.04);
        if (misbehaves(0.03)) {
            around.callLeader(
                    targets.controller(),
                    broker ->
                            new KafkaDoor(broker)
                                    .abort(targets.controller(), attempt.producer.id()));
        }
        around.after(
                misbehaves(0.1) ? dice.between(100, 600) : 0, () -> end(attempt, !misbehaves(0.2)));
    }

    private void end(Attempt attempt, boolean commit) {
        if (commit && !stopped) {
            checker.commitAsked(attempt);
        }
        ask(
                new KafkaRequest.End(id, attempt.producer, commit, versionTwo),
                outcome -> {
                    checker.ended(attempt, commit, outcome, doubtful);
                    if (!(outcome instanceof KafkaOutcome.Granted granted)) {
                        init(attempt.producer);
                        return;
                    }
                    commits += commit ? 1 : 0;
                    if (versionTwo) {
                        // An answer to the first try came too soon to lack confirmations.
                        if (!doubtful && misbehaves(0.3)) {
                            straggle(attempt.producer);
                        }
                        newEpoch(granted.producer());
                    } else if (doubtful) {
                        init(attempt.producer); // in version 1, a late request would join the
                        // next transaction
                    } else {
                        begin(attempt.producer);
                    }
                });
    }

    private void ask(KafkaRequest request, Consumer<KafkaOutcome> then) {
        this.<KafkaOutcome>retry(
                targets.controller(),
                () -> true,
                (door, answer) ->
                        door.request(
                                targets.controller(),
                                request,
                                outcome ->
                                        answer.accept(
                                                outcome == KafkaOutcome.Refused.BUSY
                                                        ? null
                                                        : outcome)),
                then);
    }

    /**
     * Sends a request to the leader of a control group until it is answered or no longer wanted.
     */
    private <T> void retry(
            long group,
            BooleanSupplier wanted,
            BiConsumer<KafkaDoor, Consumer<@Nullable T>> request,
            Consumer<T> then) {
        if (stopped || !wanted.getAsBoolean()) {
            return;
        }
        AtomicBoolean over = new AtomicBoolean();
        Consumer<@Nullable T> heard =
                answer -> {
                    if (over.getAndSet(true) || stopped || !wanted.getAsBoolean()) {
                        return;
                    }
                    if (answer != null) {
                        then.accept(answer);
                    } else {
                        doubtful = true;
                        around.after(
                                dice.between(5, 40), () -> retry(group, wanted, request, then));
                    }
                };
        around.callLeader(
                group,
                broker ->
                        request.accept(
                                new KafkaDoor(broker),
                                answer -> around.reply(() -> heard.accept(answer))));
        around.after(SILENCE_MS, () -> heard.accept(null));
    }

    private boolean misbehaves(double probability) {
        return !behaves && dice.chance(probability);
    }

    /** Makes the instance stop after its first commit. */
    public void behave() {
        behaves = true;
    }

    /** Ends the process, whatever it has open. */
    public void kill() {
        stopped = true;
    }

    public boolean isStopped() {
        return stopped;
    }

    public boolean hasCommitted() {
        return commits > 0;
    }
}
