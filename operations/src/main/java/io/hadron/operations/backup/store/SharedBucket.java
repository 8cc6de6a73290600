package io.hadron.operations.backup.store;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A shared store in an S3 bucket. Wrong settings are an {@code OperationFailure}, which a request
 * may throw too.
 */
public final class SharedBucket implements SharedStore {
    /** A few quick attempts hide a stale connection. The caller reports a longer outage. */
    private static final S3Times TIMES =
            new S3Times(Duration.ofMillis(50), Duration.ofMinutes(1), Duration.ZERO, 3);

    private final S3Store store;

    /**
     * Loads the client, without a request.
     *
     * @param variables the {@code AWS_} variables
     */
    public SharedBucket(String url, Map<String, String> variables) throws IOException {
        store = new S3Store(S3Place.of(url), new AwsSettings(variables, null), TIMES, _ -> {});
    }

    @Override
    public String location() {
        return store.location();
    }

    @Override
    public void put(String name, long size, Content content) throws IOException {
        store.putNew(name, S3Body.of(content, size));
    }

    @Override
    public int read(String name, long position, int length, Sink sink) throws IOException {
        return store.read(name, new S3Range(position, length, sink));
    }

    @Override
    public List<BackupStore.Entry> list(String folder, String after, int limit) throws IOException {
        return store.list(folder, after, limit);
    }

    @Override
    public void delete(String name) throws IOException {
        store.delete(name);
    }

    @Override
    public void close() {
        store.close();
    }
}
