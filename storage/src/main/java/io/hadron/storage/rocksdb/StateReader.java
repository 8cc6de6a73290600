package io.hadron.storage.rocksdb;

import io.hadron.storage.StateVisitor;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Range;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;

/**
 * Reads the states of state machines. Damage is fatal, because a state machine cannot run without
 * its state.
 */
final class StateReader {
    private final Engine engine;

    StateReader(Engine engine) {
        this.engine = engine;
    }

    byte @Nullable [] get(long group, byte[] key) throws RocksDBException {
        return engine.db().get(engine.state(), Keys.state(group, key));
    }

    long bytes(long group) {
        try (Slice from = new Slice(Keys.group(group));
                Slice to = new Slice(Keys.group(group + 1))) {
            return engine.db()
                    .getApproximateSizes(
                            engine.state(),
                            List.of(new Range(from, to)),
                            SizeApproximationFlag.INCLUDE_FILES)[0];
        }
    }

    /** Visits the entries with a prefix. Returns false if the visitor stopped the visit. */
    boolean forEach(long group, byte[] prefix, StateVisitor visitor) throws RocksDBException {
        byte[] from = Keys.state(group, prefix);
        return visit(from, Keys.after(from), visitor);
    }

    /** Visits the entries from one key up to, but without, another. */
    boolean forEach(long group, byte[] from, byte[] to, StateVisitor visitor)
            throws RocksDBException {
        return Arrays.compareUnsigned(from, to) >= 0
                || visit(Keys.state(group, from), Keys.state(group, to), visitor);
    }

    private boolean visit(byte[] from, byte[] to, StateVisitor visitor) throws RocksDBException {
        try (NativeScope scope = new NativeScope()) {
            ReadOptions options = scope.own(new ReadOptions());
            options.setVerifyChecksums(true).setIterateUpperBound(scope.own(new Slice(to)));
            RocksIterator it = scope.own(engine.db().newIterator(engine.state(), options));
            for (it.seek(from); it.isValid(); it.next()) {
                byte[] key = it.key();
                if (!visitor.visit(
                        Arrays.copyOfRange(key, Keys.GROUP_BYTES, key.length), it.value())) {
                    return false;
                }
            }
            it.status();
        }
        return true;
    }
}
