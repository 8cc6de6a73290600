package io.hadron.storage.files;

import io.hadron.storage.StoreOpening;
import io.hadron.storage.SyncMode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The way in which the store was stopped, and the changes that the database must therefore contain.
 *
 * @param mode sync mode before the stop
 * @param before content of the witness file
 * @param vague whether an older version wrote the mark of the clean stop: see {@link
 *     #CHANGES_OF_A_DELETED_LOG}
 * @param sealed whether each commit was written with a {@code JournalSeal}
 */
public record PreviousShutdown(
        How how, SyncMode mode, CommitWitnessFile.Testimony before, boolean vague, boolean sealed) {
    private static final Logger log = LoggerFactory.getLogger(PreviousShutdown.class);

    /**
     * Older versions deleted an additional empty range after each large log. The database counts
     * this as a change, and the witness recorded its number, but the database forgets the number
     * when it is closed. At least this many changes belong to each such log, because it was
     * created, filled and deleted. A database that lacks a larger share of the changes is an old
     * copy.
     */
    private static final int CHANGES_OF_A_DELETED_LOG = 5;

    /** Ways in which a store can stop. */
    public enum How {
        CLEAN,
        PROCESS_CRASH,
        MACHINE_CRASH,
        AMNESIA
    }

    public static PreviousShutdown of(
            StorePaths files,
            StoreIdentityFile known,
            String bootId,
            CommitWitnessFile.Testimony before)
            throws IOException {
        if (Files.exists(files.cleanMarker())) {
            boolean vague = Files.size(files.cleanMarker()) == 0;
            return new PreviousShutdown(How.CLEAN, known.sync(), before, vague, known.hasSeals());
        }
        How how =
                known.bootId().equals(bootId)
                        ? How.PROCESS_CRASH
                        : afterCrashOfTheMachine(known.sync());
        return new PreviousShutdown(how, known.sync(), before, false, known.hasSeals());
    }

    /** Returns true if each commit was synced before the next one was written. */
    public boolean syncedEachCommit() {
        return mode == SyncMode.ALWAYS && before.ordered();
    }

    /**
     * Returns true if the next change was synced. Call it only if a later batch exists. The witness
     * lacks the syncs of the last second.
     */
    public boolean isSyncedAfter(long change) {
        return syncedEachCommit() || change < before.synced();
    }

    /**
     * Corrects this result after the database is open. A disk can lose unsynced data without a new
     * boot of this machine, for example if it was detached or belongs to another machine.
     *
     * @param damaged whether the write-ahead log had a tear that a kill of the process cannot cause
     */
    public PreviousShutdown seenFrom(long recovered, boolean damaged) {
        boolean lost = damaged || (recovered < before.written() && recovered >= before.synced());
        if (how != How.PROCESS_CRASH || !lost) {
            return this;
        }
        return new PreviousShutdown(afterCrashOfTheMachine(mode), mode, before, vague, sealed);
    }

    private static How afterCrashOfTheMachine(SyncMode mode) {
        return mode == SyncMode.ALWAYS ? How.MACHINE_CRASH : How.AMNESIA;
    }

    private boolean machineDied() {
        return how == How.MACHINE_CRASH || how == How.AMNESIA;
    }

    /** Checks that the database contains all changes that it must have. Returns null if it does. */
    public @Nullable StoreOpening missing(long recovered) {
        long expected = machineDied() ? before.synced() : before.written();
        if (recovered >= expected) {
            return null;
        }
        if (vague && expected - recovered <= recovered / CHANGES_OF_A_DELETED_LOG) {
            log.warn(
                    "an older version closed the store and counted {} changes more than it holds. That version"
                            + " miscounts after deleting a stream, so the store is opened. If this directory is a copy,"
                            + " check that it is the newest one",
                    expected - recovered);
            return null;
        }
        return new StoreOpening.Damaged(
                "the database recovered up to change "
                        + recovered
                        + ", but changes up to "
                        + expected
                        + " had been "
                        + (machineDied() ? "synced" : "written")
                        + ": the journal or a write-ahead log was cut or is missing, or the directory is an old copy");
    }

    /** Logs the changes that a crash of the machine may have lost. */
    public void warnOfUnsynced(long recovered) {
        long missing = before.written() - recovered;
        log.warn(
                "the machine went down while storage.sync was {}: unsynced changes may be lost. About a"
                        + " second before, the last change was {}, and the last synced change was {}. Now the last"
                        + " change is {}: {}. This does not count changes of the last second",
                mode.name().toLowerCase(Locale.ROOT),
                before.written(),
                before.synced(),
                recovered,
                missing > 0
                        ? "at least " + missing + " changes are lost"
                        : "none of these changes is lost");
    }
}
