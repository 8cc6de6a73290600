package io.hadron.storage.rocksdb;

import io.hadron.storage.journal.PayloadFile;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/** The contents of the payload files by log, as rows in the database. Any thread. */
final class PayloadTable {
    private final RocksDB db;
    private final ColumnFamilyHandle family;

    PayloadTable(RocksDB db, ColumnFamilyHandle family) {
        this.db = db;
        this.family = family;
    }

    /** Visits rows. */
    interface Visitor {
        void visit(PayloadRow row) throws RocksDBException;
    }

    /** Visits the rows from a file on, ordered by file. */
    void forEachFrom(long file, Visitor visitor) throws RocksDBException {
        visit(file, Long.MAX_VALUE, visitor);
    }

    /** Visits the rows of a file. */
    void forEach(long file, Visitor visitor) throws RocksDBException {
        visit(file, file + 1, visitor);
    }

    private void visit(long from, long before, Visitor visitor) throws RocksDBException {
        try (NativeScope scope = new NativeScope()) {
            ReadOptions options = scope.own(new ReadOptions());
            options.setVerifyChecksums(true)
                    .setIterateUpperBound(scope.own(new Slice(PayloadRow.from(before))));
            RocksIterator it = scope.own(db.newIterator(family, options));
            for (it.seek(PayloadRow.from(from)); it.isValid(); it.next()) {
                visitor.visit(PayloadRow.of(it.key(), it.value()));
            }
            it.status();
        }
    }

    @Nullable PayloadRow get(long file, long group) throws RocksDBException {
        byte[] key = PayloadRow.key(file, group);
        byte[] value = db.get(family, key);
        return value == null ? null : PayloadRow.of(key, value);
    }

    /** The work that deletes the rows of some files. */
    static InternalWrite deletion(List<PayloadFile> files) {
        return new InternalWrite() {
            @Override
            void addTo(BatchAssembler assembler) {
                for (PayloadFile file : files) {
                    assembler
                            .changes()
                            .deleteRange(
                                    Changes.META,
                                    PayloadRow.from(file.number()),
                                    PayloadRow.from(file.number() + 1));
                }
            }
        };
    }
}
