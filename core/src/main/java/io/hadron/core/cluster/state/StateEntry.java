package io.hadron.core.cluster.state;

import io.hadron.core.cluster.document.CompletedRequest;
import io.hadron.core.model.AuditRecord;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.Healing;
import io.hadron.core.model.KafkaGroupConfig;
import io.hadron.core.model.Managed;
import io.hadron.core.model.NodeInfo;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.Tombstone;
import io.hadron.core.tier.TierToken;
import java.util.UUID;

/** One stored entry of the state. All entries together are the state. */
public sealed interface StateEntry
        permits AccessEntry,
                StateEntry.CountersEntry,
                StateEntry.LevelEntry,
                StateEntry.HealingEntry,
                StateEntry.TierIdentityEntry,
                StateEntry.TierTokenEntry,
                StateEntry.NodeEntry,
                StateEntry.ObjectEntry,
                StateEntry.ControlGroupEntry,
                StateEntry.TombstoneEntry,
                StateEntry.RequestEntry,
                StateEntry.BranchEntry,
                StateEntry.KafkaGroupEntry,
                StateEntry.AuditEntry {
    StateKey key();

    record CountersEntry(Counters counters) implements StateEntry {
        static final StateKey KEY = new StateKey(StateKey.Table.COUNTERS, "");

        @Override
        public StateKey key() {
            return KEY;
        }
    }

    /** The cluster's feature level. There is no entry for the first level. */
    record LevelEntry(int level) implements StateEntry {
        static final StateKey KEY = new StateKey(StateKey.Table.FEATURE_LEVEL, "");

        @Override
        public StateKey key() {
            return KEY;
        }
    }

    record HealingEntry(Healing healing) implements StateEntry {
        @Override
        public StateKey key() {
            return new StateKey(StateKey.Table.HEALING, "");
        }
    }

    record TierIdentityEntry(UUID identity) implements StateEntry {
        @Override
        public StateKey key() {
            return new StateKey(StateKey.Table.TIER_IDENTITY, "");
        }
    }

    record TierTokenEntry(TierToken token) implements StateEntry {
        @Override
        public StateKey key() {
            return new StateKey(StateKey.Table.TIER_TOKEN, "");
        }
    }

    record NodeEntry(NodeInfo node) implements StateEntry {
        @Override
        public StateKey key() {
            return StateKey.of(StateKey.Table.NODES, node.id().value());
        }
    }

    record ObjectEntry(SchemaObject object) implements StateEntry {
        @Override
        public StateKey key() {
            return StateKey.of(StateKey.Table.OBJECTS, object.id().value());
        }
    }

    record ControlGroupEntry(ControlGroup group) implements StateEntry {
        @Override
        public StateKey key() {
            return StateKey.of(StateKey.Table.CONTROL_GROUPS, group.id().value());
        }
    }

    record TombstoneEntry(Tombstone tombstone) implements StateEntry {
        @Override
        public StateKey key() {
            return StateKey.of(StateKey.Table.TOMBSTONES, tombstone.id().value());
        }
    }

    record RequestEntry(CompletedRequest request) implements StateEntry {
        @Override
        public StateKey key() {
            return StateKey.of(StateKey.Table.REQUESTS, request.version());
        }
    }

    /**
     * The highest revision that a branch has deployed.
     *
     * @param namespace the namespace to whose share the name counts; empty if the first deployment
     *     had no objects, or came before feature level 20
     */
    record BranchEntry(Managed branch, String namespace) implements StateEntry {
        @Override
        public StateKey key() {
            return new StateKey(StateKey.Table.BRANCHES, branch.branch());
        }
    }

    record KafkaGroupEntry(KafkaGroupConfig config) implements StateEntry {
        @Override
        public StateKey key() {
            return new StateKey(StateKey.Table.KAFKA_GROUPS, config.group());
        }
    }

    record AuditEntry(AuditRecord record) implements StateEntry {
        @Override
        public StateKey key() {
            return StateKey.of(StateKey.Table.AUDIT, record.version());
        }
    }
}
