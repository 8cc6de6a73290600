package io.hadron.simulation.broker;

import io.hadron.control.stream.StreamController;
import io.hadron.simulation.world.Dice;
import java.util.List;

/** The periodic maintenance of a process's partitions. */
final class Housekeeping {

    private static final int PERIOD_MS = 200;

    private final Broker broker;
    private final Dice dice;

    Housekeeping(Broker broker, Dice dice) {
        this.broker = broker;
        this.dice = dice;
        broker.life().after(PERIOD_MS, this::work);
    }

    private void work() {
        broker.life().after(PERIOD_MS, this::work);
        boolean full = broker.life().faults().isDiskFull();
        broker.shard()
                .execute(() -> {
                    for (StreamController partition : List.copyOf(broker.partitions().all())) {
                        partition.setDiskFull(full);
                        partition.enforceRetention();
                    }
                    StreamController stream = broker.peekStream();
                    if (stream != null && stream.isServing() && dice.chance(0.03)) {
                        trim(stream);
                    }
                });
        broker.door().checkWaits();
    }

    /** Deletes old records, and tells {@link Retention} first how far the deletion may go. */
    private void trim(StreamController stream) {
        long low = stream.log().lowMark();
        long span = stream.log().committedEnd() - low;
        if (span > 30 && !broker.retention().isStopped()) {
            long wish = low + dice.between(1, (int) (span - 20));
            broker.retention().allowed(stream.log().group(), wish);
            stream.trim(wish, mark -> {});
        }
    }
}
