package io.hadron.client.internal.publish;

import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.Compression;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replaces zstd by LZ4, which also runs as Java code, where no native library can be loaded. */
final class UsableCompression {
    private static final Logger LOG = LoggerFactory.getLogger(UsableCompression.class);
    private static final AtomicBoolean WARNED = new AtomicBoolean();

    private UsableCompression() {}

    static Compression of(Compression wanted) {
        if (wanted != Compression.ZSTD || BatchCodec.hasZstd()) {
            return wanted;
        }
        if (!WARNED.getAndSet(true)) {
            LOG.warn(
                    "the library of zstd cannot be loaded, so batches are compressed with LZ4. If the directory for temporary files is mounted noexec, name another one with -Djava.io.tmpdir=DIR");
        }
        return Compression.LZ4;
    }
}
