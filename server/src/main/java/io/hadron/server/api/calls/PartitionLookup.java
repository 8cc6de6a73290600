package io.hadron.server.api.calls;

import io.hadron.control.node.KnownLeaders;
import io.hadron.control.node.Partitions;
import io.hadron.control.session.Failures;
import io.hadron.control.session.LeaderHints;
import io.hadron.control.stream.MirrorWrites;
import io.hadron.control.stream.PartitionPlace;
import io.hadron.control.stream.StreamController;
import io.hadron.control.transaction.TransactionController;
import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.StreamSpec;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds the partitions of requests on this node. Any thread. */
public record PartitionLookup(Partitions partitions, Supplier<MetadataView> metadata) {
    private static final int WOKEN_AHEAD = 128;

    /**
     * Finds the partition of a control group.
     *
     * @throws RequestFailure if this node has no open replica of it; names the leader if it is
     *     known
     */
    public StreamController partition(long group) throws RequestFailure {
        return require(group, partitions.partition(group));
    }

    /** See {@link Partitions#consult}. */
    public StreamController consult(long group) throws RequestFailure {
        return require(group, partitions.consult(group));
    }

    /**
     * Wakes a vacant partition with the next ones of its stream. For requests that clients send to
     * one partition after another: each would wait for its own term.
     */
    public void wakeAhead(ObjectId stream, int index) {
        MetadataView view = metadata.get();
        for (int ahead = 0; ahead < WOKEN_AHEAD; ahead++) {
            ControlGroup next = view.controlGroup(ControlGroupKind.SPC, stream, index + ahead);
            if (next != null && Dormancy.isVacant(view, next)) {
                var _ = partitions.partition(next.id().value());
            } else if (next == null || ahead == 0) {
                return;
            }
        }
    }

    public void wakeAhead(long group) {
        StreamController partition = partitions.peek(group);
        if (partition != null) {
            wakeAhead(partition.place().stream(), partition.place().index());
        }
    }

    private StreamController require(long group, @Nullable StreamController partition)
            throws RequestFailure {
        if (partition == null) {

            LeaderHints leaders = new KnownLeaders(metadata);
            throw leaders.leaderOf(group) == null
                    ? new RequestFailure(
                            ErrorCode.UNKNOWN_PARTITION,
                            "this node has no partition with control group " + group)
                    : new RequestFailure(
                            leaders.notLeader(
                                    group, "control group " + group + " is not open on this node"));
        }
        return partition;
    }

    public TransactionController transactions(long group) throws RequestFailure {
        TransactionController controller = partitions.transactions(group);
        if (controller == null) {
            PartitionPlace place = partition(group).place();
            throw new RequestFailure(
                    place.holdsDecisions() ? ErrorCode.UNAVAILABLE : ErrorCode.INVALID_REQUEST,
                    place + " has no transaction controller on this node");
        }
        return controller;
    }

    /** A partition on any node. */
    public record Known(PartitionPlace place, StreamSpec spec) {
        public int maxRecordBytes() {
            return (int) spec.maxRecordSize().bytes();
        }
    }

    public Known known(long group) throws RequestFailure {
        MetadataView view = metadata.get();
        ControlGroup known = group < 1 ? null : view.controlGroup(new ControlGroupId(group));
        SchemaObject.StreamInfo stream = known == null ? null : view.stream(known.stream());
        if (known == null || stream == null) {
            throw new RequestFailure(
                    ErrorCode.UNKNOWN_PARTITION,
                    "there is no partition with control group " + group);
        }
        return new Known(
                new PartitionPlace(stream.id(), stream.name(), known.partition()), stream.spec());
    }

    /** Refuses new records for a stream of the broker, and for a mirror. */
    public static void requireWritable(PartitionPlace place, StreamSpec spec)
            throws RequestFailure {
        requireWritable(place);
        Failure readOnly = MirrorWrites.refusal(place.name(), spec);
        if (readOnly != null) {
            throw new RequestFailure(readOnly);
        }
    }

    public static void requireWritable(PartitionPlace place) throws RequestFailure {
        if (place.name().namespace().equals(NamespaceName.SYSTEM)) {
            throw new RequestFailure(
                    Failures.builder(
                                    ErrorCode.INVALID_NAME, place.name() + " belongs to the broker")
                            .setAdvice(
                                    "Only nodes write there, and only retention deletes. Use a stream of your own.")
                            .build());
        }
    }
}
