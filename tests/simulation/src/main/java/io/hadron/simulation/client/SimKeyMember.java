package io.hadron.simulation.client;

import io.hadron.core.model.ObjectId;
import io.hadron.proto.wire.Verdict;
import io.hadron.simulation.broker.SimRecords;
import java.util.List;

/**
 * A member of a group on the compacted stream. It never acks some of the replaced messages, so its
 * group ends only if key compaction makes it skip them.
 */
public final class SimKeyMember {
    private final Surroundings around;
    private final ObjectId group;
    private final CompactionChecker checker;

    public SimKeyMember(
            Surroundings around, long partition, ObjectId group, CompactionChecker checker) {
        this.around = around;
        this.group = group;
        this.checker = checker;
        around.after(
                around.dice().pick(List.of(1, 1, 4_000)),
                () -> new SimSubscription(around, partition, group, false, this::handle));
    }

    private void handle(SimSubscription.InHand message) {
        SimRecords.Fetched record = message.record();
        checker.delivered(group, message.token(), record);
        around.after(
                around.dice().between(0, 40),
                () -> {
                    boolean stuck = record.offset() % 7 == 0 && checker.isReplaced(record);
                    if (stuck || around.dice().chance(0.1)) {
                        message.settle(Verdict.NACK);
                    } else {
                        checker.acked(group, record.offset());
                        message.settle(Verdict.ACK);
                    }
                });
    }
}
