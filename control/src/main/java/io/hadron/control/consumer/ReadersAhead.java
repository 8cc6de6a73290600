package io.hadron.control.consumer;

import io.hadron.control.stream.StreamController;
import io.hadron.core.consumer.ConsumerEntry;
import io.hadron.core.consumer.ConsumerEntryCodec;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.SchemaObject.PipelineInfo;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * The groups and pipelines that have read beyond the end of their partition, as after a forced
 * recovery. They would take new records for finished, so they must be deleted.
 */
record ReadersAhead(Set<ObjectId> groups, List<ObjectId> pipelines) {
    static ReadersAhead of(ConsumerJournal journal, long end) {
        Set<ObjectId> groups = new TreeSet<>(journal.machine().groups());
        groups.removeIf(id -> Objects.requireNonNull(journal.machine().report(id)).head() <= end);
        return new ReadersAhead(
                groups,
                journal.pipelines().view().ids().stream()
                        .filter(id ->
                                Objects.requireNonNull(journal.pipelines().view().pipeline(id))
                                                .head()
                                        > end)
                        .toList());
    }

    /** Names the ones that still exist. */
    List<String> left(GroupDirectory directory, StreamController partition) {
        List<String> names = new ArrayList<>();
        groups.stream()
                .filter(directory::exists)
                .forEach(id -> names.add("the group " + directory.groupName(id)));
        for (ObjectId id : pipelines) {
            PipelineInfo pipeline = partition.post().metadata().pipeline(id);
            if (pipeline != null) {
                names.add("the pipeline " + pipeline.name());
            }
        }
        return names;
    }

    /** Logs the deletion of the groups before the machine leads, which it cannot do with them. */
    void removeGroups(ConsumerJournal journal, long nowMs) {
        for (ObjectId id : groups) {
            byte[] record = ConsumerEntryCodec.encode(List.of(new ConsumerEntry.GroupRemoved(id)));
            journal.machine().replay(ByteBuffer.wrap(record));
            journal.append(record, nowMs);
        }
    }
}
