package io.hadron.storage.rocksdb;

import io.hadron.storage.SyncMode;
import io.hadron.storage.files.PreviousShutdown;
import io.hadron.storage.files.SetAsideFolder;
import io.hadron.storage.files.StorePaths;
import io.hadron.storage.journal.PayloadPolicy;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The result of checking the write-ahead log.
 *
 * @param past the condition that the engine must expect
 * @param machineDied true if the log lacks changes in a way that a kill cannot cause
 * @param gap unsynced changes that are missing; null = none
 */
record LogCheck(Engine.Past past, boolean machineDied, LogTail.@Nullable Gap gap) {
    private static final Logger log = LoggerFactory.getLogger(LogCheck.class);

    /** Reads the log and changes nothing. Returns null if synced changes are missing in it. */
    static @Nullable LogCheck of(StorePaths files, PreviousShutdown stop)
            throws IOException, RocksDBException {
        if (stop.how() == PreviousShutdown.How.CLEAN) {
            return new LogCheck(Engine.Past.WHOLE, false, null);
        }
        LogTail all = LogTail.read(files.database());
        boolean cut = mayCut(files, stop, all);
        // The engine deletes unneeded files in any order, so their gaps mean nothing.
        LogTail needed =
                all.isContinued() || all.gap() != null
                        ? LogTail.read(files.database(), Engine.firstNeededLog(files))
                        : all;
        LogTail.Gap gap = needed.gap();
        if ((gap != null && stop.isSyncedAfter(gap.lastChange()))
                || (!cut && needed.isContinued() && stop.isSyncedAfter(needed.whole()))) {
            return null;
        }
        if (gap != null || cut) {
            log.warn(
                    "the write-ahead log lacks unsynced changes after change {}: it ends there now",
                    gap != null ? gap.lastChange() : all.whole());
        }
        boolean killed = all.isShortened() || (stop.mode() == SyncMode.ALWAYS && all.endsInZeros());
        return new LogCheck(
                cut || needed.isResumed() ? Engine.Past.TORN : Engine.Past.WHOLE,
                gap != null || (cut && !killed),
                gap);
    }

    /** Returns true if the log is torn in its unsynced part only. */
    private static boolean mayCut(StorePaths files, PreviousShutdown stop, LogTail tail) {
        if (!tail.isTorn() || (stop.syncedEachCommit() && tail.isContinued())) {
            return false;
        }
        // Changes before the tear may be in tables already, and their part of the log deleted.
        long synced = stop.before().synced();
        return tail.whole() >= synced || Engine.lastWholeChange(files) >= synced;
    }

    /**
     * Finds what the opening will recover, after {@link #endAtGap}. Changes no file of the store.
     */
    Engine.Rehearsed rehearse(StorePaths files, PayloadPolicy payloads)
            throws IOException, RocksDBException {
        if (gap == null) {
            return Engine.rehearse(files, payloads, past);
        }
        try (CutDatabase cut = new CutDatabase(files)) {
            return Engine.rehearse(cut.endingAt(gap.file(), gap.position()), payloads, past);
        }
    }

    /** Transfers the result for a {@link CutDatabase} to the real files. */
    LogCheck in(Path database) {
        if (gap == null) {
            return this;
        }
        Path file = database.resolve(gap.file().getFileName());
        return new LogCheck(
                past, machineDied, new LogTail.Gap(gap.lastChange(), file, gap.position()));
    }

    /** Keeps the files of a log that has lost changes: whole batches may follow the loss. */
    void keepLog(StorePaths files, SetAsideFolder aside) throws IOException {
        if (!machineDied) {
            return;
        }
        for (Path file : LogTail.files(files.database())) {
            if (gap == null) {
                aside.keep(file);
            } else {
                aside.copy(file); // a link would be cut together with the file
            }
        }
    }

    /** Removes the changes after the gap, the newest first, so that a crash leaves no other gap. */
    void endAtGap() throws IOException {
        if (gap == null) {
            return;
        }
        List<Path> files = LogTail.files(Objects.requireNonNull(gap.file().getParent()));
        for (Path file : files.subList(files.indexOf(gap.file()), files.size()).reversed()) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.truncate(file.equals(gap.file()) ? gap.position() : 0).force(true);
            }
        }
    }
}
