package io.hadron.raft.machine;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataOutcome;
import io.hadron.core.cluster.TierCommand;
import io.hadron.core.cluster.state.Transition;
import io.hadron.core.model.Kind;
import io.hadron.raft.codec.EntryCodec;
import io.hadron.storage.MetadataChange;
import io.hadron.storage.MetadataImage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;

/** Turns changes of the state into writes of the store. */
final class StoreChanges {
    private StoreChanges() {}

    static List<MetadataChange> of(Transition transition) {
        List<MetadataChange> changes = new ArrayList<>();
        transition
                .changes()
                .forEach((key, entry) ->
                        changes.add(
                                new MetadataChange(
                                        EntryCodec.key(key),
                                        entry.map(EntryCodec::encode).orElse(null))));
        return changes;
    }

    /** The changes that leave exactly these encoded entries in the store. */
    static List<MetadataChange> replacing(MetadataImage stored, Iterable<byte[]> entries) {
        List<MetadataChange> changes = new ArrayList<>();
        TreeSet<byte[]> keys = new TreeSet<>(Arrays::compareUnsigned);
        for (byte[] entry : entries) {
            byte[] key = EntryCodec.key(EntryCodec.decode(entry).key());
            keys.add(key);
            changes.add(MetadataChange.put(key, entry));
        }
        for (byte[] key : stored.entries().keySet()) {
            if (!keys.contains(key)) {
                changes.add(MetadataChange.delete(key));
            }
        }
        return changes;
    }

    /**
     * True if records may be acknowledged because of this change. Such a change is synced before it
     * takes effect. Otherwise, after a power cut, damage to its entry in the log would look like a
     * write that never finished, and the node would go on without a stream, or give out a producer
     * id twice. A change of rights counts too, so that a revoked token stays revoked.
     */
    static boolean guardsRecords(Transition transition) {
        return transition.outcome() instanceof MetadataOutcome.ProducerIdsAllocated
                || transition.state().access().version() == transition.state().version()
                || (transition.outcome() instanceof MetadataOutcome.ChangeSetApplied applied
                        && applied.changes().stream()
                                .anyMatch(change -> change.ref().kind() != Kind.NAMESPACE));
    }

    /** True if logs may be trimmed or packs deleted because of this change, so it is synced too. */
    static boolean guardsTier(MetadataCommand command, Transition transition) {
        return command instanceof TierCommand && !transition.changes().isEmpty();
    }
}
