package io.hadron.control.journal;

import io.hadron.core.model.NamingText;
import io.hadron.core.model.ObjectId;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.ObjectBacklog;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A machine that shares the log of a consumer controller, with its driver. It lives as long as the
 * replica. All machines of a log lead together and stop together. Shard thread only.
 */
public interface LogMachine {
    /** Returns the part that every replica has, whether it leads or not. */
    StoredMachine stored();

    /** Returns the machine's objects that have read beyond this offset of the partition. */
    List<ObjectId> readersBeyond(long end);

    /** Returns the offset after the last one of the partition that the machine refers to. */
    long knownEnd();

    /** Names one of the machine's objects for people. Returns null if it was deleted. */
    @Nullable String describe(ObjectId reader);

    /**
     * Begins a term, with the bounds of the partition. The whole log is replayed, and the schema
     * has none of the {@link #readersBeyond} the end. {@link #configure} follows.
     *
     * @return false if the machine has given up
     */
    boolean lead(long firstOffset, long committedEnd);

    /** Brings the machine in line with the schema. Only within a term. */
    void configure();

    /** Follows the first {@link #configure} of a term, and each later term of the partition. */
    void resume();

    /** The bounds of the partition may have moved. Only within a term. */
    void advanced(long committedEnd, long firstOffset);

    /** Looks for work and sets the timers, at the end of this turn. */
    void queueFlush();

    /** Appends the entries that were held back, since a snapshot must not be ahead of the log. */
    void appendAll();

    /** The shared log is committed up to here. */
    void committed(long end);

    /** Ends the term, if there is one. The channels of clients end with the failure. */
    void end(Failure why);

    /** Counts the unfinished work of each object. Only within a term. */
    List<ObjectBacklog> backlog();

    /** Names the objects that still need records of the partition below this offset. */
    List<NamingText> trimWarnings(long firstOffset);
}
