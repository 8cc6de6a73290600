package io.hadron.kafka.records;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.SchemaObject.StreamInfo;
import io.hadron.kafka.api.KafkaErrors;
import io.hadron.kafka.topic.Topics;
import io.hadron.proto.wire.Failure;
import io.hadron.server.api.ApiConnection;
import io.hadron.server.api.Catalog;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import java.util.function.IntFunction;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Finds the partitions that one request names, in one version of the metadata. Not thread-safe. */
final class Targets {
    /**
     * @param group the control group, if the error is {@code NONE}
     */
    record Target(long group, Errors error) {
        boolean isFound() {
            return error == Errors.NONE;
        }

        boolean isUnknown() {
            return error == Errors.UNKNOWN_TOPIC_ID || error == Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
    }

    private final Catalog catalog;
    private final MetadataView view;
    private final String operation;
    private final Right right;
    private final boolean mayBeBehind;
    private boolean missed;

    /**
     * @param operation the name of the request in the audit trail
     */
    Targets(ApiConnection door, String operation, Right right) {
        this(new Catalog(door), operation, right, false);
    }

    private Targets(Catalog catalog, String operation, Right right, boolean mayBeBehind) {
        this.catalog = catalog;
        this.view = catalog.view();
        this.operation = operation;
        this.right = right;
        this.mayBeBehind = mayBeBehind;
    }

    Catalog catalog() {
        return catalog;
    }

    /**
     * Returns the targets in the present metadata. A node that could not catch up calls no topic
     * unknown.
     */
    Targets again(boolean caughtUp) {
        return new Targets(catalog, operation, right, !caughtUp);
    }

    /** Returns true if a partition was unknown, which newer metadata may change. */
    boolean hasMissed() {
        return missed;
    }

    /**
     * Returns the finder of a topic's partitions. A missing right hides whether the topic exists.
     */
    IntFunction<Target> topic(String name) {
        return partitions(name, Topics.find(view, name));
    }

    IntFunction<Target> topic(Uuid id) {
        StreamInfo stream = Topics.find(view, id);
        return stream == null
                ? _ -> unknown(Errors.UNKNOWN_TOPIC_ID)
                : partitions(Topics.name(stream), stream);
    }

    private IntFunction<Target> partitions(String name, @Nullable StreamInfo stream) {
        // The guard remembers a right by partition, but must search the roles for a name.
        ControlGroup first = stream == null ? null : Topics.partition(view, stream, 0);
        if (first == null || !catalog.allows(Needs.partition(right, first.id().value()))) {
            Failure refusal = catalog.refusal(operation, Topics.needs(right, name));
            if (refusal != null) {
                return _ -> new Target(0, KafkaErrors.ofRead(refusal));
            }
        }
        return index -> {
            ControlGroup group = stream == null ? null : Topics.partition(view, stream, index);
            return group == null
                    ? unknown(Errors.UNKNOWN_TOPIC_OR_PARTITION)
                    : new Target(group.id().value(), Errors.NONE);
        };
    }

    private Target unknown(Errors error) {
        missed = true;
        return new Target(0, mayBeBehind ? Errors.NOT_LEADER_OR_FOLLOWER : error);
    }
}
