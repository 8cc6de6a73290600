package io.hadron.storage.rocksdb;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.hadron.storage.DurableFile;
import io.hadron.storage.FatalStorageHandler;
import io.hadron.storage.OpenRequest;
import io.hadron.storage.StorageConfig;
import io.hadron.storage.StoreIdentity;
import io.hadron.storage.StoreObserver;
import io.hadron.storage.StoreOpening;
import io.hadron.storage.SyncMode;
import io.hadron.storage.files.CommitWitnessFile;
import io.hadron.storage.files.PreviousShutdown;
import io.hadron.storage.files.SetAsideFolder;
import io.hadron.storage.files.StoreIdentityFile;
import io.hadron.storage.files.StoreLock;
import io.hadron.storage.files.StorePaths;
import io.hadron.storage.journal.JournalPosition;
import io.hadron.storage.journal.PayloadPolicy;
import io.hadron.storage.journal.SparePayloadFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens and closes a store. The order of the steps matters: it lets the next start distinguish a
 * crash from a clean stop, and detect lost data. To open, the order is lock, identity, database,
 * identity with the present boot, witness, removal of the mark of the clean stop. Closing syncs the
 * data, updates the witness, and writes the mark last.
 */
final class StoreOpener {
    private static final Logger log = LoggerFactory.getLogger(StoreOpener.class);

    /** Errors of the operating system that do not prove damage of the files. */
    private static final List<String> NOT_OF_THE_FILES =
            List.of(
                    "Permission denied",
                    "Operation not permitted",
                    "Read-only file system",
                    "Too many open files",
                    "Cannot allocate memory",
                    "Disk quota exceeded",
                    "No space left on device",
                    "Input/output error",
                    "Stale file handle",
                    "Transport endpoint is not connected");

    /** A boot id that no machine has. */
    private static final String BEFORE_THE_CUT = "before-the-cut";

    private final StorageConfig config;
    private final OpenRequest request;
    private final String bootId;
    private final PayloadPolicy payloads;
    private final StorePaths files;

    StoreOpener(StorageConfig config, OpenRequest request, String bootId) {
        this(config, request, bootId, PayloadPolicy.of(config));
    }

    StoreOpener(StorageConfig config, OpenRequest request, String bootId, PayloadPolicy payloads) {
        this.payloads = payloads;
        this.config = config;
        this.request = request;
        this.bootId = bootId;
        this.files = new StorePaths(config.dir());
    }

    StoreOpening open(FatalStorageHandler fatal, StoreObserver observer) {
        StoreLock lock = null;
        StoreOpening opening = null;
        try {
            NativeLibrary.load();
        } catch (UnsatisfiedLinkError e) {
            return new StoreOpening.Unusable(
                    "RocksDB's library cannot be loaded ("
                            + e.getMessage()
                            + "). If "
                            + System.getProperty("java.io.tmpdir")
                            + " is mounted noexec, name a directory that allows programs: HADRON_JVM_OPTS=-Djava.io.tmpdir=DIR");
        }
        try {
            if (files.isEmpty() && request.absence() == OpenRequest.Absence.REFUSE) {
                return new StoreOpening.EmptyWhereExpected(config.dir());
            }
            Files.createDirectories(config.dir());
            lock = StoreLock.tryAcquire(files.lock());
            if (lock == null) {
                return new StoreOpening.Locked(config.dir(), StoreLock.holder(files.lock()));
            }
            Faults faults = new Faults(fatal);
            opening =
                    files.isEmpty()
                            ? create(lock, faults, observer)
                            : reopen(lock, faults, observer);
            return opening;
        } catch (RocksDBException e) {
            return refusal(e);
        } catch (StoreIdentityFile.Unreadable e) {
            return new StoreOpening.Damaged(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return new StoreOpening.Unusable(e.toString());
        } finally {
            if (lock != null && !(opening instanceof StoreOpening.Opened)) {
                closeQuietly(lock);
            }
        }
    }

    private StoreOpening create(StoreLock lock, Faults faults, StoreObserver observer)
            throws IOException, RocksDBException {
        UUID storeId = request.storeId() == null ? UUID.randomUUID() : request.storeId();
        StoreIdentity identity =
                new StoreIdentity(request.clusterId(), request.nodeId(), storeId, 1);
        // The identity file comes last. A directory without it is the result of a crash during
        // creation, and contains no acknowledged data.
        Engine engine = Engine.open(files, config, payloads, Engine.Past.NONE, faults);
        RocksStore store = null;
        try {
            CommitWitnessFile witness =
                    CommitWitnessFile.open(files.witness(), identity.storeId(), 0);
            witness.write(0, 0);
            DurableFile.syncFolder(files.witness());
            new StoreIdentityFile(
                            StoreIdentityFile.WITHOUT_JOURNAL, identity, bootId, config.sync())
                    .write(files.identity());
            store =
                    start(
                            new Parts(
                                    identity,
                                    lock,
                                    witness,
                                    engine,
                                    new LogTable(),
                                    null,
                                    StoreIdentityFile.WITHOUT_JOURNAL),
                            faults,
                            observer);
            return new StoreOpening.Fresh(store);
        } finally {
            if (store == null) {
                engine.close();
            }
        }
    }

    private record Parts(
            StoreIdentity identity,
            StoreLock lock,
            CommitWitnessFile witness,
            Engine engine,
            LogTable logs,
            @Nullable JournalPosition journal,
            int format) {}

    private RocksStore start(Parts parts, Faults faults, StoreObserver observer)
            throws IOException, RocksDBException {
        parts.engine().payloads().deleteOrphans();
        RocksStore store =
                new RocksStore(
                        new RocksStore.OpenParts(
                                config,
                                files,
                                parts.identity(),
                                parts.lock(),
                                parts.witness(),
                                parts.engine(),
                                parts.logs(),
                                parts.journal(),
                                parts.format()),
                        faults,
                        observer);
        store.start();
        return store;
    }

    private StoreOpening reopen(StoreLock lock, Faults faults, StoreObserver observer)
            throws IOException, RocksDBException {
        if (!Files.exists(files.identity())) {
            return new StoreOpening.Damaged(
                    "the directory " + config.dir() + " is not empty and has no identity file");
        }
        StoreIdentityFile known = StoreIdentityFile.read(files.identity());
        StoreOpening refused = check(known);
        if (refused != null) {
            return refused;
        }
        CommitWitnessFile.Testimony testimony = testimony(known.identity().storeId());
        if (testimony == null || !testimony.storeId().equals(known.identity().storeId())) {
            return new StoreOpening.Damaged(
                    "the witness file is missing, unreadable or another store's");
        }
        PreviousShutdown stop = PreviousShutdown.of(files, known, bootId, testimony);
        // A real opening gives up the old log, so the decision must come before it.
        Recovery recovery =
                known.format() > StoreIdentityFile.WITHOUT_JOURNAL
                        ? JournalRecovery.rehearse(
                                files,
                                payloads,
                                stop,
                                known.format() > StoreIdentityFile.WITHOUT_SEALS
                                        && config.sync() == SyncMode.ALWAYS)
                        : LogRecovery.rehearse(files, payloads, stop);
        PreviousShutdown seen = stop.seenFrom(recovery.found(), recovery.machineDied());
        refused = seen.missing(recovery.found());
        if (refused != null) {
            return refused;
        }
        makeRoomForRecovery();
        if (recovery.unsure()) {
            // First, because the opening removes the evidence.
            DurableFile.replace(files.unsureMarker(), new byte[0]);
        }
        SetAsideFolder aside = new SetAsideFolder(files);
        recovery.keep(aside);
        if (recovery.machineDied() || seen.how() != stop.how()) {
            // Opening removes the tear, which is the proof of the crash. If this start also
            // crashes, the changed boot id still shows that the machine went down.
            new StoreIdentityFile(known.format(), known.identity(), BEFORE_THE_CUT, known.sync())
                    .write(files.identity());
        }

        Engine engine = Engine.open(files, config, payloads, recovery.prepare(), faults);
        RocksStore store = null;
        try {
            Recovery.Recovered result = recovery.run(engine);
            JournalPosition journal = result.journal();
            long recovered = result.last();
            stop = stop.seenFrom(recovered, recovery.machineDied());
            refused = stop.missing(recovered);
            if (refused != null) {
                return refused;
            }
            boolean amnesia = stop.how() == PreviousShutdown.How.AMNESIA;
            if (amnesia) {
                stop.warnOfUnsynced(recovered);
            }
            if (journal == null && (amnesia || stop.how() == PreviousShutdown.How.MACHINE_CRASH)) {
                for (Path orphan : engine.payloads().orphans()) {
                    aside.keep(orphan);
                }
            }
            StoreIdentity identity = amnesia ? nextIncarnation(known.identity()) : known.identity();
            int format = Math.max(known.format(), StoreIdentityFile.WITHOUT_JOURNAL);
            CommitWitnessFile witness = takeOver(identity, format, testimony.turn(), result);

            store =
                    start(
                            new Parts(
                                    identity,
                                    lock,
                                    witness,
                                    engine,
                                    result.logs(),
                                    journal,
                                    format),
                            faults,
                            observer);
            return opened(stop.how(), store);
        } finally {
            if (store == null) {
                engine.close();
            }
        }
    }

    /**
     * Marks the store as in use. A crash between two steps must neither hide a loss of data nor
     * fake one. The identity is first, because a raised incarnation tells the other nodes of a
     * loss. The witness is next, because it may know of changes that are lost. The mark of the
     * clean stop is removed last.
     */
    private CommitWitnessFile takeOver(
            StoreIdentity identity, int format, long turn, Recovery.Recovered result)
            throws IOException {
        JournalPosition journal = result.journal();
        long recovered = journal == null ? result.last() : journal.commit();

        new StoreIdentityFile(format, identity, bootId, config.sync()).write(files.identity());
        CommitWitnessFile witness =
                CommitWitnessFile.open(files.witness(), identity.storeId(), turn);
        // Recovery has written all changes to tables and synced them.
        witness.write(recovered, recovered);
        StorePaths.deleteDurably(files.cleanMarker());
        return witness;
    }

    /** The content of the witness file. If that is lost, the mark of the clean stop replaces it. */
    private CommitWitnessFile.@Nullable Testimony testimony(UUID storeId) throws IOException {
        CommitWitnessFile.Testimony said =
                Files.exists(files.witness()) ? CommitWitnessFile.read(files.witness()) : null;
        if (said != null || !Files.exists(files.cleanMarker())) {
            return said;
        }
        String last = Files.readString(files.cleanMarker(), US_ASCII).strip();
        if (!last.matches("[0-9]{1,18}")) {
            return null;
        }
        log.warn(
                "the witness file is missing or unreadable; the mark of the clean stop replaces it");
        long change = Long.parseLong(last);
        return new CommitWitnessFile.Testimony(storeId, change, change, 0, true);
    }

    /**
     * Deletes spare files, and the ballast file if the disk is nearly full. Recovery writes about
     * as much data as the memtables held.
     */
    private void makeRoomForRecovery() throws IOException {
        new SparePayloadFiles(files.payloads()).deleteOld();
        if (Files.getFileStore(config.dir()).getUsableSpace() < config.space().fullBelow()) {
            StorePaths.deleteDurably(files.ballast());
        }
    }

    private @Nullable StoreOpening check(StoreIdentityFile known) {
        if (known.format() > StoreIdentityFile.FORMAT) {
            return new StoreOpening.NewerFormat(known.format(), StoreIdentityFile.FORMAT);
        }
        StoreIdentity identity = known.identity();
        if (!identity.clusterId().equals(request.clusterId())
                || identity.nodeId() != request.nodeId()) {
            return new StoreOpening.ForeignStore(
                    "the store in "
                            + config.dir()
                            + " belongs to node "
                            + identity.nodeId()
                            + " of cluster "
                            + identity.clusterId()
                            + ", not to node "
                            + request.nodeId()
                            + " of cluster "
                            + request.clusterId());
        }
        if (request.storeId() != null && !request.storeId().equals(identity.storeId())) {
            return new StoreOpening.ForeignStore(
                    "the store in "
                            + config.dir()
                            + " has the id "
                            + identity.storeId()
                            + ", the cluster knows this node with "
                            + request.storeId());
        }
        return null;
    }

    private static StoreIdentity nextIncarnation(StoreIdentity identity) {
        return new StoreIdentity(
                identity.clusterId(),
                identity.nodeId(),
                identity.storeId(),
                identity.incarnation() + 1);
    }

    private static StoreOpening opened(PreviousShutdown.How stop, RocksStore store) {
        return switch (stop) {
            case CLEAN -> new StoreOpening.Clean(store);
            case PROCESS_CRASH -> new StoreOpening.ProcessCrash(store);
            case MACHINE_CRASH -> new StoreOpening.MachineCrash(store, false);
            case AMNESIA -> new StoreOpening.MachineCrash(store, true);
        };
    }

    static StoreOpening refusal(RocksDBException e) {
        Status status = e.getStatus();
        String reason = "the database does not open: " + e.getMessage();
        if (status != null
                && (status.getSubCode() == Status.SubCode.NoSpace
                        || status.getSubCode() == Status.SubCode.LockTimeout)) {
            return new StoreOpening.Unusable(reason);
        }
        // The engine also reports corruption if such an error prevents it from opening a table.
        boolean refusedBySystem = NOT_OF_THE_FILES.stream().anyMatch(reason::contains);
        return refusedBySystem
                ? new StoreOpening.Unusable(reason)
                : new StoreOpening.Damaged(reason);
    }

    /**
     * Makes all data durable, then writes the mark of the clean stop. After a fatal fault, it does
     * neither.
     */
    static void close(RocksStore.OpenParts parts, Faults faults) {
        long sequence = -1;
        try (StoreLock lock = parts.lock();
                CommitWitnessFile witness = parts.witness()) {
            try (Engine engine = parts.engine()) {
                if (faults.first() == null) {
                    sequence = engine.settle();
                    witness.write(sequence, sequence);
                }
            }
            if (sequence >= 0) {
                DurableFile.replace(
                        parts.files().cleanMarker(), (sequence + "\n").getBytes(US_ASCII));
            }
        } catch (RocksDBException | IOException | RuntimeException e) {
            faults.report("close", e);
        }
    }

    private static void closeQuietly(StoreLock lock) {
        try {
            lock.close();
        } catch (IOException e) {
            log.warn("the lock of the store could not be released", e);
        }
    }
}
