package io.hadron.control.stream;

import io.hadron.control.log.ReadResult;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.PartitionListener.Position;
import io.hadron.core.cluster.RecordHolders;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.proto.batch.BatchReader;
import io.hadron.proto.batch.RecordView;
import io.hadron.proto.batch.ReservedHeaders;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds each owner's oldest dead letter that is neither redriven nor purged. The owner's marks only
 * say where to begin: on a shared stream, an owner without letters never moves them, and must not
 * hold the letters of the others. So the log is read from there on. Shard thread only.
 */
final class UnsentLetters {
    private static final int READ_BYTES = 256 << 10;

    /** The owner has no letter from {@code from} up to {@code next}. */
    private static final class Search {
        final ObjectRef owner;
        long from;
        long next;

        /** The record at {@code next} is a letter of the owner. */
        boolean found;

        long lost;

        Search(ObjectRef owner) {
            this.owner = owner;
        }

        void restartAt(long offset) {
            from = offset;
            next = offset;
            found = false;
        }
    }

    private final StreamController partition;
    private final Map<ObjectId, Search> searches = new TreeMap<>();
    private long term;
    private boolean reading;

    UnsentLetters(StreamController partition) {
        this.partition = partition;
    }

    /** Returns the first offset that may have such a letter, for each owner. */
    Map<ObjectId, Position> positions() {
        if (term != partition.log().term()) {
            // After a forced recovery, other records may have the offsets that were read.
            term = partition.log().term();
            searches.values().forEach(search -> search.restartAt(0));
        }
        Map<ObjectId, Position> positions = new TreeMap<>();
        for (SchemaObject owner :
                RecordHolders.ofLetters(
                        partition.metadata(),
                        partition.place().name(),
                        partition.spec().retention())) {
            positions.put(owner.id(), positionOf(owner));
        }
        searches.keySet().retainAll(positions.keySet());
        return positions;
    }

    private Position positionOf(SchemaObject owner) {
        PartitionListener consumers = partition.watchers().listener();
        long start = partition.firstOffset();
        for (GroupInfo mark :
                RecordHolders.marksOf(partition.metadata(), owner, partition.place().stream())) {
            Position passed =
                    consumers == null ? Position.UNKNOWN : consumers.positionOf(mark.id());
            if (passed.equals(Position.UNKNOWN)) {
                return Position.UNKNOWN;
            }
            start = Math.max(start, passed.neededFrom());
        }
        Search search = searches.computeIfAbsent(owner.id(), _ -> new Search(owner.ref()));
        if (start < search.from || start > search.next) {
            search.restartAt(start);
        }
        return new Position(search.next, search.lost);
    }

    /** Tells whether the holder is an owner whose position may be a record of somebody else. */
    boolean isInDoubt(ObjectId holder) {
        Search search = searches.get(holder);
        return search != null && !search.found;
    }

    /**
     * Notes that size deletes records from a holder's position on. Returns false if they may all be
     * the letters of others.
     */
    boolean lose(ObjectId holder, long records) {
        Search search = searches.get(holder);
        if (search == null) {
            return true;
        }
        // Size does not wait for the search, and an only owner has written all letters.
        boolean own = search.found || searches.size() == 1;
        search.lost += own ? records : 0;
        return own;
    }

    /** Reads on, for all owners at once. After a failed read, the next check tries again. */
    void search() {
        long from =
                searches.values().stream()
                        .filter(search -> !search.found)
                        .mapToLong(search -> Math.max(search.next, partition.firstOffset()))
                        .min()
                        .orElse(Long.MAX_VALUE);
        if (reading || partition.isClosed() || from >= partition.log().committedEnd()) {
            return;
        }
        reading = true;
        long asked = term;
        boolean _ =
                partition.read(
                        from,
                        READ_BYTES,
                        new ReadRules(partition).ownTeam(),
                        result -> {
                            reading = false;
                            if (result instanceof ReadResult.Batches(List<StoredBatch> batches)) {
                                take(from, batches, asked);
                            }
                        });
    }

    private void take(long from, List<StoredBatch> batches, long asked) {
        try {
            if (batches.isEmpty() || asked != term || partition.isClosed()) {
                return;
            }
            // Every search that is not done follows the start of the log, even if its marks are
            // unknown. Otherwise it would ask for these batches again.
            long first = partition.firstOffset();
            searches.values().stream()
                    .filter(search -> !search.found && search.next < first)
                    .forEach(search -> search.restartAt(first));
            batches.forEach(batch -> pass(from, batch));
            partition.shard().execute(this::search);
        } finally {
            batches.forEach(batch -> batch.payload().release());
        }
    }

    private void pass(long from, StoredBatch batch) {
        long end = batch.lastOffset() + 1;
        for (Search search : searches.values()) {
            if (search.found || search.next < from || search.next >= end) {
                continue;
            }
            long letter = firstLetter(search.owner, batch, search.next);
            search.found = letter < end;
            search.next = letter;
        }
    }

    /** Returns the offset after the batch if the owner has no letter in the rest of it. */
    private static long firstLetter(ObjectRef owner, StoredBatch batch, long from) {
        if (BatchRecords.count(batch) > 0) {
            BatchReader records = BatchRecords.open(BatchRecords.view(batch), from, Long.MAX_VALUE);
            while (records.next()) {
                if (names(records.record(), owner)) {
                    return records.record().offset();
                }
            }
        }
        return batch.lastOffset() + 1;
    }

    /** The original may be a dead letter itself, so the last header of either kind decides. */
    private static boolean names(RecordView record, ObjectRef owner) {
        for (var header : record.headers().reversed()) {
            if (header.key().equals("hadron-dl-stage")) {
                ByteBuffer instance = record.header(ReservedHeaders.INSTANCE);
                return owner.kind() == Kind.PIPELINE
                        && instance != null
                        && StandardCharsets.UTF_8
                                .decode(instance.duplicate())
                                .toString()
                                .startsWith(owner.qualified() + "/");
            }
            byte[] value = header.value();
            if (header.key().equals("hadron-dl-group") && value != null) {
                String group = new String(value, StandardCharsets.UTF_8);
                return owner.kind() == Kind.GROUP
                        && (group.equals(owner.name())
                                || group.equals(owner.qualified().toString()));
            }
        }
        return false;
    }
}
