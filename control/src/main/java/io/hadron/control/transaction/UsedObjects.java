package io.hadron.control.transaction;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.ObjectId;
import io.hadron.core.transaction.Statements;
import io.hadron.proto.wire.TxAck;
import io.hadron.proto.wire.TxRequest;
import java.util.Map;
import java.util.TreeMap;

/**
 * The consumer groups and the partitions that a transaction has used, for later checks of rights.
 */
final class UsedObjects {
    private final Statements statements;

    /** A partition of each consumer group. */
    private final Map<Long, Long> acked = new TreeMap<>();

    UsedObjects(Statements statements) {
        this.statements = statements;
    }

    void add(TxAck ack) {
        acked.put(ack.getConsumerGroupId(), ack.getGroup());
    }

    /** Returns one empty statement for each partition and group that still exists. */
    TxRequest asRequest(MetadataView view) {
        TxRequest.Builder request = TxRequest.newBuilder();
        for (long participant : statements.participants()) {
            ControlGroup group = view.controlGroup(new ControlGroupId(participant));
            if (group != null && group.kind() == ControlGroupKind.SPC) {
                request.addBatchesBuilder().setGroup(participant);
            }
        }
        acked.forEach((group, partition) -> {
            if (group > 0 && view.group(new ObjectId(group)) != null) {
                request.addAcksBuilder().setGroup(partition).setConsumerGroupId(group);
            }
        });
        return request.build();
    }
}
