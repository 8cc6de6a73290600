package io.hadron.simulation.client;

import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.AppendRefusal;
import io.hadron.history.Observation.Produced;
import io.hadron.history.Observation.Sender;
import io.hadron.history.Outcome;
import io.hadron.history.Span;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.simulation.broker.MemberLink;
import io.hadron.simulation.broker.StreamDoor;
import io.hadron.simulation.broker.StreamDoor.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An idempotent producer with up to five batches in flight. It resends a batch until it gets a
 * receipt, or gives up after a while. Then the outcome of all batches in flight is unknown, and the
 * producer continues with a new epoch or a new id. It gives up before the broker forgets its
 * sequence numbers.
 */
public final class SimProducer {

    private static final int IN_FLIGHT = 5;
    private static final int PATIENCE_MS = 1_500;

    private final class Batch {
        private final int sequence;
        private final List<String> values;
        private final long order;
        private final long start = surroundings.now();
        private final long session = SimProducer.this.session;
        private int unanswered;
        private boolean over;

        Batch(int sequence, List<String> values, long order) {
            this.sequence = sequence;
            this.values = values;
            this.order = order;
        }
    }

    private final Surroundings surroundings;
    private final String name;
    private final AtomicLong ids;
    private final AckLevel level;
    private final List<Batch> inFlight = new ArrayList<>();
    private long producerId;
    private int epoch;
    private int nextSequence;
    private long session;
    private long order;
    private boolean finishing;
    private boolean bursts;

    public SimProducer(Surroundings surroundings, String name, AtomicLong ids) {
        this.surroundings = surroundings;
        this.name = name;
        this.ids = ids;
        this.producerId = ids.incrementAndGet();
        this.level = surroundings.dice().pick(List.of(AckLevel.values()));
        surroundings.after(surroundings.dice().between(0, 50), this::work);
    }

    /** From now on, some batches have over a hundred records. */
    public void burst() {
        bursts = true;
    }

    private void work() {
        if (!finishing && !surroundings.rests() && inFlight.size() < IN_FLIGHT) {
            begin();
        }
        surroundings.after(surroundings.dice().between(5, 120), this::work);
    }

    private void begin() {
        int count =
                surroundings.dice().between(1, bursts && surroundings.dice().chance(0.3) ? 150 : 4);
        var values = new ArrayList<String>();
        for (int i = 0; i < count; i++) {
            values.add(name + "-" + (order + i));
        }
        var batch = new Batch(nextSequence, values, order);
        order += count;
        nextSequence += count;
        inFlight.add(batch);
        send(batch);
    }

    private void send(Batch batch) {
        if (batch.over) {
            return;
        }
        if (surroundings.now() - batch.start > PATIENCE_MS) {
            abandon();
            return;
        }
        batch.unanswered++;
        var request =
                new StreamDoor.Produce(
                        batch.values,
                        new ProducerStamp(producerId, (short) epoch, batch.sequence),
                        level,
                        2_000);
        boolean[] answered = {false};
        surroundings.call(broker ->
                broker.door()
                        .produce(
                                request,
                                answer ->
                                        surroundings.reply(() -> {
                                            answered[0] = true;
                                            answered(batch, answer);
                                        })));
        surroundings.after(
                surroundings.dice().between(100, 400),
                () -> {
                    if (!answered[0]) {
                        surroundings.locate();
                        send(batch);
                    }
                });
    }

    private void answered(Batch batch, Answer answer) {
        if (batch.over) {
            return;
        }
        switch (answer) {
            case Answer.Receipt(long offset) -> {
                inFlight.remove(batch);
                end(batch, Outcome.OK, offset);
            }
            case Answer.Refusal refusal -> {
                batch.unanswered--;
                refused(batch, refusal);
            }
            case Answer.Unknown() ->
                    surroundings.after(surroundings.dice().between(20, 100), () -> send(batch));
        }
    }

    private void refused(Batch batch, Answer.Refusal refusal) {
        if (refusal.reason() == AppendRefusal.NOT_LEADER) {
            surroundings.locate();
        }
        boolean hopeless =
                switch (refusal.reason()) {
                    case NOT_LEADER,
                            DISK_FULL,
                            BACKPRESSURE,
                            TOO_MANY_PRODUCERS,
                            PARTITIONS_CHANGED ->
                            false;
                    // A later batch arrived first. Hopeless only if no earlier batch is in flight.
                    case OUT_OF_ORDER_SEQUENCE, UNKNOWN_PRODUCER -> inFlight.getFirst() == batch;
                    case TOO_LARGE,
                            CONTROL_NOT_ALLOWED,
                            TRANSACTION_NOT_SUPPORTED,
                            UNKNOWN_TRANSACTIONAL_ID,
                            NOT_IN_TRANSACTION,
                            TRANSACTION_ENDING,
                            STALE_PRODUCER_EPOCH,
                            DUPLICATE_FORGOTTEN ->
                            true;
                };
        if (hopeless) {
            abandon();
        } else {
            surroundings.after(surroundings.dice().between(20, 100), () -> send(batch));
        }
    }

    /**
     * Gives up all batches in flight and starts a new epoch or id. Resent batches of the old one
     * are refused from then on.
     */
    private void abandon() {
        for (Batch batch : inFlight) {
            end(batch, batch.unanswered == 0 ? Outcome.FAIL : Outcome.INFO, -1);
        }
        inFlight.clear();
        session++;
        if (surroundings.dice().chance(0.5)) {
            epoch++;
        } else {
            producerId = ids.incrementAndGet();
            epoch = 0;
        }
        nextSequence = 0;
    }

    private void end(Batch batch, Outcome outcome, long baseOffset) {
        batch.over = true;
        for (int i = 0; i < batch.values.size(); i++) {
            surroundings
                    .history()
                    .add(
                            new Produced(
                                    new Sender(name, batch.session, batch.order + i),
                                    MemberLink.PARTITION,
                                    batch.values.get(i),
                                    level == AckLevel.WRITE && surroundings.isReplicated(),
                                    new Span(batch.start, surroundings.now()),
                                    outcome,
                                    outcome == Outcome.OK ? baseOffset + i : -1));
        }
    }

    /** Starts no new batches. */
    public void finish() {
        finishing = true;
    }

    public boolean isIdle() {
        return inFlight.isEmpty();
    }
}
