package io.hadron.simulation.client;

import io.hadron.history.Observation;
import io.hadron.proto.wire.Verdict;
import io.hadron.simulation.broker.SimRow;
import io.hadron.simulation.controller.TableSetup;
import java.util.Objects;
import java.util.function.LongSupplier;

/**
 * A member of the group that is ordered by key. It fails some messages, forgets a few, and fails
 * one key until that recovers.
 */
public final class SimKeyWorker {
    private final Surroundings around;
    private final LongSupplier latestClockMs;
    private boolean behaving;
    private boolean recovered;

    /**
     * @param latestClockMs a time that no wall clock of a node has passed
     */
    public SimKeyWorker(Surroundings around, TableSetup setup, LongSupplier latestClockMs) {
        this.latestClockMs = latestClockMs;
        this.around = around;
        new SimSubscription(around, setup.partition(), setup.group(), false, this::handle);
    }

    public void behave() {
        behaving = true;
    }

    public void recover() {
        recovered = true;
    }

    private void handle(SimSubscription.InHand message) {
        SimRow row = Objects.requireNonNull(SimRow.of(message.record().value()));
        long offset = message.record().offset();
        long turn = message.token().getTerm() << 32 | message.token().getDelivery();
        around.history()
                .add(
                        new Observation.KeyDelivered(
                                row.key(),
                                offset,
                                turn,
                                row.dueMs() > 0,
                                row.dueMs() - latestClockMs.getAsLong()));
        around.after(
                around.dice().between(0, 60),
                () -> {
                    int roll = behaving ? 100 : around.dice().between(1, 100);
                    if (roll <= 3) {
                        message.link().cut();
                    } else if (roll <= 20 || (!recovered && row.key().equals(SimRow.FAILING_KEY))) {
                        message.settle(Verdict.NACK);
                    } else {
                        around.history().add(new Observation.KeyAcked(offset));
                        message.settle(Verdict.ACK);
                    }
                });
    }
}
