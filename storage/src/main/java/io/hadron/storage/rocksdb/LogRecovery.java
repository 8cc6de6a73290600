package io.hadron.storage.rocksdb;

import io.hadron.storage.files.PreviousShutdown;
import io.hadron.storage.files.SetAsideFolder;
import io.hadron.storage.files.StorePaths;
import io.hadron.storage.journal.PayloadPolicy;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/** Recovers a store of format 1 or 2. The database replays its own write-ahead log. */
record LogRecovery(
        StorePaths files,
        LogCheck check,
        Engine.Rehearsed rehearsed,
        @Nullable ManifestTear manifest)
        implements Recovery {
    static LogRecovery rehearse(StorePaths files, PayloadPolicy payloads, PreviousShutdown stop)
            throws IOException, RocksDBException {
        ManifestEntries entries = new ManifestEntries();
        ManifestTear manifest = ManifestTear.find(files.database(), entries);
        entries.requireWhole(files.database());
        try (CutDatabase cut = new CutDatabase(files)) {
            StorePaths seen = files;
            if (manifest != null) {
                seen = cut.endingAt(manifest.file(), manifest.position());
                ManifestTear.requireTables(Engine.liveFiles(seen), files.database());
                manifest.requireLog(Engine.firstNeededLog(seen));
            }
            LogCheck check = LogCheck.of(seen, stop);
            if (check == null) {
                throw new RocksDBException(
                        "changes are missing or damaged in the middle of its write-ahead log");
            }
            return new LogRecovery(
                    files, check.in(files.database()), check.rehearse(seen, payloads), manifest);
        }
    }

    @Override
    public long found() {
        return rehearsed.lastChange();
    }

    @Override
    public boolean machineDied() {
        return check.machineDied();
    }

    @Override
    public void keep(SetAsideFolder aside) throws IOException {
        if (manifest != null) {
            manifest.keep(aside);
        }
        check.keepLog(files, aside);
    }

    @Override
    public Engine.Past prepare() throws IOException {
        if (manifest != null) {
            manifest.cut();
        }
        check.endAtGap();
        return check.past();
    }

    @Override
    public Recovered run(Engine engine) throws RocksDBException {
        long last = engine.db().getLatestSequenceNumber();
        return new Recovered(
                last, last == found() ? rehearsed.logs() : LogTable.recover(engine), null);
    }
}
