package io.hadron.objectstore;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A shared store in an S3 bucket. Wrong settings are a {@link StoreSettingsException}, which a
 * request may throw too.
 */
public final class SharedS3Store implements SharedStore {
    /** A few quick attempts hide a stale connection. The caller reports a longer outage. */
    private static final S3Timeouts TIMES =
            new S3Timeouts(Duration.ofMillis(50), Duration.ofMinutes(1), Duration.ZERO, 3);

    private final S3ObjectStore store;

    /**
     * Loads the client, without a request.
     *
     * @param variables the {@code AWS_} variables
     */
    public SharedS3Store(String url, Map<String, String> variables) throws IOException {
        store =
                new S3ObjectStore(
                        S3Location.of(url), new AwsSettings(variables, null), TIMES, _ -> {});
    }

    @Override
    public String location() {
        return store.location();
    }

    @Override
    public void put(String name, long size, Content content) throws IOException {
        try {
            store.putNew(name, S3Body.of(content, size));
        } catch (S3Failure e) {
            throw e.status() == 0 ? explained(e, name) : e;
        }
    }

    /**
     * A server that refuses a large upload closes the connection, and the JDK then drops its
     * answer. An empty file gets the same refusal with its cause.
     */
    private IOException explained(S3Failure broken, String name) throws IOException {
        String probe = name.substring(0, name.indexOf('/') + 1) + "write-test";
        try {
            store.putNew(probe, S3Body.of(new byte[0]));
            return broken;
        } catch (ObjectStore.Taken _) {
            return broken;
        } catch (S3Failure e) {
            return e.status() == 0 ? broken : e;
        }
    }

    @Override
    public int read(String name, long position, int length, Sink sink) throws IOException {
        return store.read(name, new S3Range(position, length, sink));
    }

    @Override
    public List<ObjectStore.Entry> list(String folder, String after, int limit) throws IOException {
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
