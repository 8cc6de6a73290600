package io.hadron.simulation.broker;

import io.hadron.control.session.Reply;
import io.hadron.control.stream.StreamController;
import io.hadron.proto.batch.ControlBatch;
import io.hadron.simulation.sabotage.PlantedBug;
import io.hadron.simulation.sabotage.TierSabotage;
import io.hadron.simulation.world.Dice;
import java.util.List;

/** The periodic maintenance of a process's partitions. */
final class Housekeeping {

    private static final int PERIOD_MS = 200;
    private static final int KEPT = 20;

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
                        TierSabotage.retaining(broker.bug(), partition, full);
                        partition.enforceRetention();
                    }
                    StreamController stream = broker.peekStream();
                    if (stream != null && stream.isServing() && dice.chance(0.03)) {
                        trim(stream);
                    }
                    if (stream != null
                            && stream.isServing()
                            && stream.spec().isDense()
                            && dice.chance(0.05)) {
                        delete(stream);
                    }
                });
        broker.door().checkWaits();
    }

    /** Deletes a few records on request, mostly up to an offset inside a batch. */
    private void delete(StreamController stream) {
        long wish = stream.firstOffset() + dice.between(1, 5);
        if (wish > stream.log().committedEnd() - KEPT || broker.retention().isStopped()) {
            return;
        }
        long group = stream.log().group();
        long term = stream.log().term();
        broker.retention().allowed(group, wish);
        stream.start()
                .raise(
                        wish,
                        Reply.of(
                                first ->
                                        broker.audit().dense().deleted(term, Math.min(wish, first)),
                                _ -> {}));
        if (broker.bug() == PlantedBug.DENSE_DELETION_TAKES_OFFSET) {
            stream.log()
                    .appendControl(
                            ControlBatch.of(ControlBatch.KAFKA_START, new byte[Long.BYTES], 0));
        }
    }

    /** Deletes old records, and tells {@link Retention} first how far the deletion may go. */
    private void trim(StreamController stream) {
        long low = stream.log().lowMark();
        long span = stream.log().committedEnd() - low;
        if (span > 30 && !broker.retention().isStopped()) {
            long wish = low + dice.between(1, (int) (span - KEPT));
            broker.retention().allowed(stream.log().group(), wish);
            stream.trim(wish, mark -> {});
        }
    }
}
