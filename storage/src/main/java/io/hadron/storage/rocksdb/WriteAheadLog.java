package io.hadron.storage.rocksdb;

import io.hadron.storage.files.DirectIo;
import io.hadron.storage.journal.JournalPosition;
import io.hadron.storage.journal.OpenPayloadFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/** Commits through the database's own log, in stores of format 2. Payloads cost a second sync. */
final class WriteAheadLog implements CommitLog {
    private final Engine engine;
    private final PayloadWriter payloads;
    private final boolean always;
    private final EngineBatch batch;
    private final WriteOptions options;
    private final AtomicLong synced;
    private volatile long written;

    WriteAheadLog(Engine engine, PayloadWriter payloads, boolean always, NativeScope scope) {
        this.engine = engine;
        this.payloads = payloads;
        this.always = always;
        this.batch = scope.own(engine.newBatch());
        this.options = scope.own(new WriteOptions().setSync(always));
        this.written = engine.db().getLatestSequenceNumber();
        this.synced = new AtomicLong(written); // recovery has synced everything
    }

    @Override
    public boolean pointsWith(long queuedBytes) {
        return engine.payloads().policy().isWorthASync(queuedBytes);
    }

    @Override
    public void commit(Changes changes) throws RocksDBException, IOException {
        if (!payloads.batches().isEmpty()) {
            OpenPayloadFile file = payloads.file();
            long from = file.position();
            for (ByteBuffer payload : payloads.batches()) {
                file.put(payload);
            }
            file.finish(DirectIo.BLOCK, true);
            engine.payloads().countWrite(file.position() - from, true);
        }
        if (changes.size() > 0) {
            Changes.forEach(changes.encoded(), batch);
            batch.write(options);
            engine.backlog().countWrite();
            written = engine.db().getLatestSequenceNumber();
        }
    }

    @Override
    public void completed() throws IOException {
        if (payloads.endsAfter(0)) {
            payloads.seal();
        }
    }

    /** Moves all changes to tables, together with the position at which a journal can go on. */
    JournalPosition end() throws RocksDBException, IOException {
        JournalPosition first = JournalPosition.first(written + 1, engine.payloads().create(false));
        batch.put(first);
        batch.write(options);
        engine.db().flushWal(true);
        engine.emptyMemtables();
        return first;
    }

    @Override
    public long written() {
        return written;
    }

    @Override
    public long synced() {
        return always ? written : synced.get();
    }

    @Override
    public void sync() throws RocksDBException {
        long upTo = written;
        engine.db().flushWal(true);
        synced.accumulateAndGet(upTo, Math::max);
    }
}
